/** `crosscore/check`: the model checker for ordinary JavaScript, for tests. See docs/guide/own-code.md. */
import Module from 'node:module';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { commandLine } from '../../io/command-line.ts';
import type { Examined } from '../examine.ts';
import type { CleanRuns } from '../explore/exploration.ts';
import { failureText } from '../explore/failure-text.ts';
import { checkTasks, defaultTimeoutMs, moduleTasks, replayArguments } from './check-module.ts';
import { cleanRunsText } from './clean-runs.ts';
import { MIN_PREEMPTIONS, type ModuleOptions } from './module-options.ts';

/** @public */
export type { Adapter, CreateOptions, OpenOptions } from '../../user-modules/adapter.ts';
/** @public */
export type { MainScenario, Scenario } from '../../user-modules/scenario.ts';

export interface CheckOptions {
  /** Only the programs or scenarios whose name contains this. */
  readonly program?: string;
  /** All interleavings with up to this many preemptions must pass. Default: 2. */
  readonly preemptions?: number;
  /** The time limit of each program. For a deeper search, raise `preemptions`. Default: 30,000, or 20,000 for a plain program. */
  readonly timeoutMs?: number;
  /** `false` allows data races. */
  readonly races?: boolean;
  /** `false`: no timeout or timer expires while a thread is in `Atomics.wait` or `waitAsync`. */
  readonly timeouts?: boolean;
  /** Timers and timeouts of up to this length may expire while a thread can run. Default: 100. */
  readonly timersMs?: number;
  /** A program that is too large for the search passes after so many random runs without a failure. */
  readonly acceptRuns?: number;
  /** The arguments of a plain program. */
  readonly args?: readonly string[];
  /** Of the random interleavings. Default: 1. */
  readonly seed?: number;
}

/** What has passed. */
export interface Passed {
  readonly program: string;
  /** All interleavings with at most this many preemptions; Infinity if there are no others, and -1 for none. */
  readonly preemptions: number;
  readonly runs: number;
  /** Whether a thread had to wait for a timeout in some interleaving. */
  readonly needsTimeouts: boolean;
  /** What the check has left out, apart from further preemptions. */
  readonly untried?: readonly string[];
  /** If it has passed only because of `acceptRuns`: the random runs without a failure. */
  readonly cleanRuns?: CleanRuns;
  /** What is suspicious but no failure. */
  readonly remarks?: readonly string[];
}

/** The message has the violated property, the trace and the command that replays it. @public */
export class CheckError extends Error {
  override name = 'CheckError';
  readonly verdict: 'failed' | 'inconclusive';

  constructor(verdict: 'failed' | 'inconclusive', message: string) {
    super(message);
    this.verdict = verdict;
  }
}

const COLUMNS = 120;

/**
 * Model-checks a program, a module that exports scenarios, or an adapter of a lock, queue or other synchronization object.
 *
 * @param module - its URL, or its path from the current folder.
 * @throws CheckError unless every program passes.
 * @example await check(new URL('./counter.scenario.js', import.meta.url));
 */
export async function check(module: URL | string, options: CheckOptions = {}): Promise<Passed[]> {
  const {
    program,
    preemptions = MIN_PREEMPTIONS,
    timeoutMs,
    timersMs,
    acceptRuns,
    args = [],
    seed = 1,
    races,
    timeouts,
    ...rest
  } = options;
  if (Object.keys(rest).length > 0) throw new TypeError(`check() has no option '${Object.keys(rest)[0]}'.`);
  for (const [name, value] of Object.entries({ preemptions, timeoutMs, timersMs, acceptRuns, seed }))
    if (value !== undefined && (!Number.isInteger(value) || value < 0))
      throw new RangeError(`Expected ${name} to be a whole number, found ${value}.`);
  if (acceptRuns === 0) throw new RangeError('Expected acceptRuns to be at least 1, found 0.');
  if (!Array.isArray(args) || args.some((one) => typeof one !== 'string'))
    throw new TypeError('Expected args to be an array of strings.');
  if (timersMs !== undefined && timeouts === false) throw new TypeError('Use either timersMs or timeouts: false.');
  if (typeof module !== 'string' && !(module instanceof URL))
    throw new TypeError('check() takes the URL or path of a module, because it instruments the code that it runs.');
  if (!('registerHooks' in Module))
    throw new Error(`check() needs Node.js 22.15 or newer, found ${process.versions.node}.`);
  // Not a static import, which an older Node.js would reject with a SyntaxError.
  const { findModule, refusal, refuseNearMiss } = await import('../../user-modules/inspect.ts');
  const found = await findModule(
    String(module).startsWith('file:') ? fileURLToPath(module) : resolve(String(module)),
    args,
  );
  const tasks = moduleTasks(found, program);
  if (tasks.length === 0) refuseNearMiss(found);
  if (tasks.length === 0) throw new RangeError(`No program of ${found.path} has '${program}' in its name.`);
  const settings: ModuleOptions = {
    seed,
    preemptions,
    timeoutMs: timeoutMs ?? defaultTimeoutMs(found),
    ...(timersMs !== undefined && { timersMs }),
    ...(acceptRuns !== undefined && { acceptRuns }),
    ...(races === false && { races }),
    ...(timeouts === false && { timeouts }),
  };
  const answers: Examined[] = [];
  const stop = new AbortController();
  await checkTasks(
    tasks,
    settings,
    stop.signal,
    () => {},
    (_, answer) => {
      if ('refused' in answer) {
        refuseNearMiss(found);
        throw refusal(found.path, [answer.refused]);
      }
      answers.push(answer);
      if (answer.exploration.failure) stop.abort();
    },
  );

  const explorations = answers.map(({ exploration }) => exploration);
  const failed = explorations.find(({ failure }) => failure);
  if (failed?.failure) {
    if ('shape' in found && found.shape.notShared) throw refusal(found.path, [found.shape.notShared]);
    const again = commandLine(
      'explore',
      replayArguments(found.path, found, failed.program, settings, failed.failure.schedule),
    );
    const lines = [`${found.name}: ${failed.program}`, ...failureText(failed.failure, COLUMNS), again];
    throw new CheckError('failed', lines.join('\n'));
  }
  const open = explorations.find(({ reason }) => reason);
  if (open) {
    const done = open.cleanRuns ? `${cleanRunsText(open.cleanRuns)}\n` : '';
    throw new CheckError('inconclusive', `${done}${found.name}: ${open.program}: inconclusive: ${open.reason}`);
  }
  return explorations.map((one) => ({
    program: one.program,
    preemptions: one.bound ?? Number.POSITIVE_INFINITY,
    runs: one.executions,
    needsTimeouts: one.hasNeededTimer ?? false,
    untried: one.untried ?? [],
    ...(one.cleanRuns && { cleanRuns: one.cleanRuns }),
    ...(one.remarks && { remarks: one.remarks }),
  }));
}
