/**
 * `npm run calibrate`: measures identical cells against each other and stores how much they differ, for later verdicts.
 */
import { join } from 'node:path';
import { CalibrationFailed } from '../../lab/calibration/calibration.ts';
import { describeEnvironment, takeSnapshot } from '../../machine/environment.ts';
import { describeMachine } from '../../machine/fingerprint.ts';
import { liveRead } from '../../machine/read.ts';
import { machineWarnings } from '../../machine/warnings.ts';
import type { Cell } from '../../results/format/schema.ts';
import { createRandom } from '../../stats/random.ts';
import { REPORTS } from '../lab/calibrated-floor.ts';
import { compilePlan } from '../lab/plan-kernels.ts';
import { takeTurns } from '../lab/turns.ts';
import { type Arguments, argumentsOfRuns } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import { command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { INTERRUPTS, Output } from '../terminal/output.ts';
import { writableFolder } from '../terminal/writable-folder.ts';
import { printPlan } from './print.ts';
import { calibrateProfile } from './profile.ts';
import { type CalibrationRequest, FLAGS, measureCalibration, readCalibration } from './request.ts';
import { finishCalibration } from './result.ts';

const ONE_RUN = join(import.meta.dirname, 'turn.ts');

const HELP =
  'npm run calibrate -- [flags]: measure how much identical code differs on this machine. Labs use this noise floor.';

await command(HELP, FLAGS, async (args) => {
  if (args.words.length > 0)
    throw new UsageError(`Expected flags after npm run calibrate --, found '${args.words[0]}': see --help.`);
  const profile = args.text('profile');
  return profile === undefined ? calibrate(args) : calibrateProfile(profile);
});

async function calibrate(args: Arguments): Promise<number> {
  const at = new Date().toISOString();
  const request = await readCalibration(args);
  const { calibration, topology, pin, seed, runs } = request;
  const folder = writableFolder(fromCaller(args.text('out') ?? REPORTS));
  const machine = describeMachine(topology);
  const before = takeSnapshot();

  const stop = new AbortController(); // aborted when stdout is closed
  const output = new Output(args.has('json'), stop);
  for (const signal of INTERRUPTS) process.on(signal, () => process.exit(interrupted(output)));
  output.event('start', { pairs: calibration.pairs.length, blocks: calibration.settings.blocks, seed, runs });
  printPlan(output, machine, request);
  const cells = await (runs > 1 ? measureSeries : measureOnce)(request, output, stop.signal);
  if (stop.signal.aborted) return interrupted(output);

  const environment = describeEnvironment(liveRead, before, takeSnapshot(liveRead, before));
  const flags = `${args.has('quick') ? '--quick ' : ''}${runs > 1 ? `--runs ${runs} ` : ''}--pin ${pin} --seed ${seed}`;
  const calibrated = {
    at,
    command: `npm run calibrate -- ${flags}`,
    machine: { id: machine.id, profile: machine.profile, node: machine.runtime.node },
    pin,
    cells,
    seed,
    warnings: machineWarnings(machine, environment),
  };
  try {
    return finishCalibration(output, calibration, calibrated, folder);
  } catch (error) {
    if (!(error instanceof CalibrationFailed)) throw error;
    process.stderr.write(`${error.message}\n`);
    return EXIT.incorrect;
  } finally {
    await output.flush();
  }
}

async function measureOnce(request: CalibrationRequest, output: Output, signal: AbortSignal): Promise<Cell[][]> {
  const progress = {
    visit: (done: number, total: number, cell: { id: string }) => output.progress.step(done, total, cell.id),
    trial: () => {},
  };
  return [[...(await measureCalibration(request, output, progress, signal))]];
}

/** @throws CalibrationFailed if a process has no result. */
async function measureSeries(request: CalibrationRequest, output: Output, signal: AbortSignal): Promise<Cell[][]> {
  const { calibration, seed, runs } = request;
  await compilePlan(calibration.plan, output.progress); // once for all runs, which find the kernels in the cache
  const calls = argumentsOfRuns(process.argv.slice(2), seed, runs);
  const ended = await takeTurns<Cell[]>(ONE_RUN, calls, output.progress, createRandom(seed), signal);
  output.progress.end();
  return ended.map(({ result, stderr }) => {
    if (result === null) throw new CalibrationFailed(`No noise floor: a run ended without a result. ${stderr}`.trim());
    return result;
  });
}

/** An incomplete calibration is not stored. */
function interrupted({ progress }: Output): number {
  progress.end();
  process.stderr.write('Interrupted: nothing was stored.\n');
  return EXIT.interrupted;
}
