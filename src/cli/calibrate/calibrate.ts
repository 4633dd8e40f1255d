/**
 * `npm run calibrate`: measures identical cells against each other and stores how much they differ, for later verdicts.
 */

import { commandLine } from '../../io/command-line.ts';
import { CalibrationFailed } from '../../lab/calibration/calibration.ts';
import { measureCalibration } from '../../lab/calibration/measure.ts';
import { compilePlan } from '../../lab/measure/compile-plan.ts';
import type { RunProgress } from '../../lab/measure/run.ts';
import { sampleOtherLoad } from '../../machine/environment/other-load.ts';
import { machineWarnings } from '../../machine/environment/warnings.ts';
import { describeEnvironment, takeSnapshot, withOtherLoad } from '../../machine/environment.ts';
import { describeMachine } from '../../machine/fingerprint.ts';
import { liveRead } from '../../machine/read.ts';
import type { Cell } from '../../results/format/schema.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { fromCaller, REPORTS } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { INTERRUPTS, Output } from '../terminal/output.ts';
import { runInTurns } from '../terminal/series-runner.ts';
import { writableFolder } from '../terminal/writable-folder.ts';
import { printPlan } from './print.ts';
import { calibrateProfile } from './profile.ts';
import { type CalibrationRequest, FLAGS, readCalibration } from './request.ts';
import { finishCalibration } from './result.ts';

export default {
  usage: '[flags]',
  flags: FLAGS,
  examples: ['--quick', '--runs 6', '--profile mine.json'],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  if (args.words.length > 0)
    throw new UsageError(
      `Unexpected argument '${args.words[0]}': ${commandLine('calibrate')} takes only flags. See --help.`,
    );
  const profile = args.text('profile');
  return profile === undefined ? calibrate(args) : calibrateProfile(profile);
}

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
  const loadBefore = await sampleOtherLoad();
  const cells = await (runs > 1
    ? measureSeries(request, args.argv, output, stop.signal)
    : measureOnce(request, output, stop.signal));
  if (stop.signal.aborted) return interrupted(output);

  const described = describeEnvironment(liveRead, before, takeSnapshot(liveRead, before));
  const environment = withOtherLoad(described, [loadBefore, await sampleOtherLoad(), await sampleOtherLoad()]);
  const flags = `${args.has('quick') ? '--quick ' : ''}${runs > 1 ? `--runs ${runs} ` : ''}--pin ${pin} --seed ${seed}`;
  const calibrated = {
    at,
    command: commandLine('calibrate', flags),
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
  const progress: RunProgress = {
    visit: (done, { id }, _what, share) => output.progress.bar(done, id, share),
    trial: () => {},
  };
  const cells = await measureCalibration(request, output.progress.compiling(), progress, signal);
  output.progress.end();
  return [[...cells]];
}

/** @throws CalibrationFailed if a process has no result. */
async function measureSeries(
  request: CalibrationRequest,
  argv: readonly string[],
  output: Output,
  signal: AbortSignal,
): Promise<Cell[][]> {
  await compilePlan(request.calibration.plan, output.progress.compiling()); // once for all runs, which find the kernels in the cache
  const { results, lost } = await runInTurns<Cell[]>([{ argv: ['calibrate-turn', ...argv] }], request, output, signal);
  if (lost.length === 0) return [...results];
  throw new CalibrationFailed(`No noise floor: a run ended without a result. ${lost[0].stderr}`.trim());
}

/** An incomplete calibration is not stored. */
function interrupted({ progress }: Output): number {
  progress.end();
  process.stderr.write('Interrupted: nothing was stored.\n');
  return EXIT.interrupted;
}
