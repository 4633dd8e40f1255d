/** `npm run calibrate -- --profile FILE`: measures this machine for `--machine`. */

import { dirname } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { type FileFormat, JSON_OBJECT } from '../../io/file-formats.ts';
import { isJsonName } from '../../io/json.ts';
import { rejectForeign, writeMarked } from '../../io/write.ts';
import { findLab } from '../../lab/find.ts';
import { planLab } from '../../lab/measure/measure.ts';
import type { RunProgress } from '../../lab/measure/run.ts';
import { isBusy } from '../../results/caveats/disturbance.ts';
import { disturbanceNotice } from '../../results/caveats/disturbance-notice.ts';
import type { StoredRun } from '../../results/format/schema.ts';
import { labsAtOneDistance } from '../../results/values/trials-at-distance.ts';
import { simulatedMachine, USUAL } from '../../simulate/machine.ts';
import { profileFrom } from '../../simulate/profile-from.ts';
import { waitingCosts } from '../../simulate/waiting-costs.ts';
import { measureInto } from '../lab/measure.ts';
import { FLAGS, readRequest } from '../lab/request.ts';
import { saveRun } from '../lab/save.ts';
import { readArguments } from '../terminal/arguments.ts';
import { fromCaller, toCaller } from '../terminal/caller-folder.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { writableFolder } from '../terminal/writable-folder.ts';

/** Labs, and those of their subjects that a profile needs. */
export const MEASURED = { latency: 'cas-one-line,add,swap,compare-exchange', 'line-state': 'load' } as const;

const PROFILE: FileFormat = { ...JSON_OBJECT, mark: /"lineBytes"/ };

export async function calibrateProfile(file: string): Promise<number> {
  if (!isJsonName(file))
    throw new UsageError(`Expected a .json file for --profile, found '${file}': name one, such as mine.json.`);
  const path = fromCaller(file);
  writableFolder(dirname(path), 'profile');
  rejectForeign(path, PROFILE);
  const stop = new AbortController();
  const output = new Output(false, stop);
  const progress: RunProgress = {
    visit: (done, { id }, _what, share) => output.progress.bar(done, id, share),
    trial: () => {},
  };
  const records: StoredRun[] = [];
  for (const [name, subjects] of Object.entries(MEASURED)) {
    const lab = await findLab(name);
    const request = await readRequest(lab, readArguments(['--subjects', subjects, '--backend', 'wasm'], FLAGS));
    const record = await measureInto(request.out, planLab(lab, request), output, { progress, signal: stop.signal });
    const { result } = await saveRun(request.out, record);
    if (result) output.line(`Result:  ${toCaller(result)}`);
    records.push(record);
    if (stop.signal.aborted) return EXIT.interrupted;
  }
  const runs = labsAtOneDistance(records);
  for (const run of runs) {
    const notice = disturbanceNotice(run);
    if (notice !== null) paragraph(output, `In ${run.lab.name}: ${notice}`, 'yellow');
  }
  if (runs.some(isBusy)) {
    paragraph(output, 'No machine profile was written, because every simulation would inherit these errors.', 'bold');
    await output.flush();
    return EXIT.inconclusive;
  }
  const [latency, lineState] = runs;
  const usual = simulatedMachine(USUAL).profile;
  const costs = { ...usual.costs, ...(await waitingCosts()) };
  const profile = profileFrom(latency, lineState, { ...usual, costs });
  writeMarked(path, `${JSON.stringify(profile, null, 2)}\n`, PROFILE);
  output.line(`Machine profile: ${toCaller(path)}`);
  output.line(`Use it:  ${commandLine('lab:locks', `--machine ${file}`)}`);
  await output.flush();
  return EXIT.done;
}
