/** The rows that `lab` times for the known answers. */
import { chosenWork, FACTORS } from './_known-work.ts';

const { work, steps } = chosenWork();

function row(factor: number): object {
  const call = (state: Int32Array): void => {
    state[0] = work(factor * steps, state[0]);
  };
  return { setup: () => new Int32Array(1), threads: [call] };
}

export default Object.fromEntries(Object.entries(FACTORS).map(([name, factor]) => [name, row(factor)]));
