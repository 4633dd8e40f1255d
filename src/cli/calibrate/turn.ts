/** One of several runs of a calibration, in a process of its own. Its arguments are those of `npm run calibrate`. */
import type { Cell } from '../../results/format/schema.ts';
import { Turn } from '../lab/turns.ts';
import { readArguments } from '../terminal/arguments.ts';
import { EXIT, runCommand } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { FLAGS, measureCalibration, readCalibration } from './request.ts';

await runCommand(async () => {
  const stop = new AbortController();
  const turn = new Turn<readonly Cell[]>(stop);
  const request = await readCalibration(readArguments(process.argv.slice(2), FLAGS));
  const progress = {
    block: () => turn.wait(),
    visit: (done: number, total: number, { id }: { id: string }) => turn.step(done, total, id),
    trial: () => {},
  };
  await turn.finish(await measureCalibration(request, new Output(false, stop), progress, stop.signal));
  return EXIT.done;
});
