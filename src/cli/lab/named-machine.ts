import { isJsonName } from '../../io/json.ts';
import { type SimulatedMachine, simulatedMachine } from '../../simulate/machine.ts';
import { fromCaller } from '../terminal/caller-folder.ts';

/** The simulated machine that the user named. The path of a profile is relative to the user's folder. */
export function namedMachine(asked: string): SimulatedMachine {
  return simulatedMachine(isJsonName(asked) ? fromCaller(asked) : asked);
}
