/** A worker that checks the programs of a user's module. Reports the number of each job that it begins. */

import { parentPort } from 'node:worker_threads';
import { OPT_OUTS, type OptOut } from '../../adapter/adapter.ts';
import type { FoundModule } from '../../adapter/inspect.ts';
import type { Answer } from '../examine-all.ts';
import type { Exploration } from '../explore/exploration.ts';
import { ScheduleError } from '../explore/schedule.ts';
import { check, type Replayed, type Result, replay } from './check.ts';
import { counterexample } from './counterexample.ts';
import { MIN_PREEMPTIONS, type ModuleOptions } from './module-options.ts';
import { programsOf, untriedOf } from './module-programs.ts';
import { loaderOf } from './modules/loader.ts';
import { Sources } from './modules/sources.ts';
import { EXPLORED_ROUNDS } from './polling.ts';
import type { Scenario } from './scenario.ts';
import { whyNotReplayed, withoutVersion, withVersion } from './schedule-version.ts';
import { patchBuiltIns } from './shared-memory.ts';

export interface ModuleJob extends ModuleOptions {
  readonly found: FoundModule;
  /** Among the module's programs. */
  readonly index: number;
}

const SEARCH_RUNS = 5000;
const RANDOM_RUNS = 300;
const SHORTENING_RUNS = 2000;
const TIME_SLICE = 40;
const MAX_TIMEOUTS = 200;
/** Longer timeouts are safety nets: they expire only if no thread can run. */
const EARLY_MS = 100;

const SHARES_NOTHING =
  'its threads share no memory and no channel. Each has its own copy of the module: create what they share in setup().';

const sourcesByPath = new Map<string, Sources>();

patchBuiltIns();

export default async function checkJob({ job, at }: { job: ModuleJob; at: number }): Promise<Answer> {
  parentPort?.postMessage(at);
  const startedAt = performance.now();
  const { path, prepared } = job.found;
  if (!sourcesByPath.has(path)) sourcesByPath.set(path, new Sources(prepared));
  const sources = sourcesByPath.get(path)!;
  let outcome: Outcome | string;
  do
    outcome = await explore(job, sources).catch((error) => {
      if (error instanceof ScheduleError) return whyNotReplayed(job.schedule!, error);
      throw error;
    });
  while (await sources.bundleMissing());
  if (typeof outcome === 'string') return { refused: outcome, isUsage: true };
  const { name, optOut } = programsOf(job.found)[job.index];
  if (optOut) outcome = withOptOut(outcome, optOut);
  const exploration: Exploration = {
    program: name,
    states: 0,
    steps: 0,
    executions: 0,
    depth: 0,
    seconds: (performance.now() - startedAt) / 1000,
    ...outcome,
  };
  return { exploration, complaint: outcome.failure?.sentence ?? outcome.reason ?? null };
}

type Outcome = Pick<Exploration, 'verdict'> & Partial<Exploration>;

function withOptOut(outcome: Outcome, key: OptOut): Outcome {
  const hint = `If ${OPT_OUTS[key].reason}, add ${key}: false to the adapter.`;
  if (outcome.failure) return { ...outcome, failure: { ...outcome.failure, hint } };
  return outcome.reason ? { ...outcome, reason: `${outcome.reason} ${hint}` } : outcome;
}

/** A string is the reason to refuse the module. */
async function explore(job: ModuleJob, sources: Sources): Promise<Outcome | string> {
  const { found, index, seed, preemptions = MIN_PREEMPTIONS, timeoutMs } = job;
  const code = loaderOf(sources);
  const program = programsOf(found)[index];
  const scenario: Scenario = {
    ...program.scenario,
    withinMs: Number.POSITIVE_INFINITY,
    ...(job.timeouts === false ? { earlyMs: 0, waitsStopTime: true } : { earlyMs: EARLY_MS }),
    maxTimeouts: MAX_TIMEOUTS,
    timeSlice: TIME_SLICE,
    ordersWakeUps: true,
    ordersPrepare: true,
    keepsAlive: true,
    allowsRaces: job.races === false,
  };
  const repeat = async (schedule: string): Promise<Outcome> => {
    const replayed = await replay(code, scenario, schedule);
    const reason = whyInconclusive(replayed);
    const steps = replayed.log.length;
    if (reason) return { verdict: 'budget-spent', steps, reason };
    if (replayed.failure === undefined) return { verdict: 'sampled', steps, executions: 1 };
    return { verdict: 'failed', steps, failure: counterexample(replayed, program, withVersion(schedule)) };
  };
  if (job.schedule) return repeat(withoutVersion(job.schedule));

  const budget = { searchRuns: SEARCH_RUNS, randomRuns: RANDOM_RUNS, shorteningRuns: SHORTENING_RUNS, seed };
  const result = await check(code, scenario, { ...budget, required: { bound: preemptions, timeoutMs } });
  const { runs: executions, steps, bound, hasNeededTimer, hasPolled } = result;
  if (result.schedule) {
    const repeated = await repeat(result.schedule).catch((error) => {
      if (!(error instanceof ScheduleError)) throw error;
    });
    const isRepeatable = repeated && repeated.verdict !== 'sampled';
    const reason = `is not deterministic, as a failure could not be repeated: ${result.failure}`;
    return { ...(isRepeatable ? repeated : { verdict: 'budget-spent', reason }), executions, steps };
  }
  const helpers = [...(program.unusedHelpers ?? [])];
  const misspelt = helpers.find(({ remedy }) => remedy);
  if (misspelt && bound >= 0)
    return `The scenario '${program.name}' has ${misspelt.key}(), which never runs: ${misspelt.remedy}.`;
  const uncalled = helpers.map(({ key }) => `${key}(), unless the scenario's own code calls it`);
  const covered = { executions, steps, hasNeededTimer, hasPolled, untried: [...uncalled, ...untried(job, result)] };
  if (bound >= 0 && !result.isAnyShared && 'scenarios' in found && found.scenarios[index].threads > 1)
    return { verdict: 'budget-spent', reason: SHARES_NOTHING, ...covered };
  if (bound === Number.POSITIVE_INFINITY) return { verdict: 'exhaustive', ...covered };
  if (bound >= preemptions) return { verdict: 'exhaustive-to-bound', bound, seed, ...covered };
  const reached = bound < 0 ? '' : ` Those with at most ${bound} have passed.`;
  const reason = `has too many interleavings with ${preemptions} preemptions for its time budget of ${timeoutMs / 1000} s.${reached}`;
  return { verdict: 'budget-spent', reason, ...covered };
}

function untried({ found, races, timeouts }: ModuleJob, result: Result): string[] {
  const isAdapter = 'shape' in found;
  return [
    !isAdapter && !result.isAnyShared && 'a second thread',
    ...result.untried,
    result.hasPolled &&
      `preemptions after the first ${EXPLORED_ROUNDS} rounds of a polling loop, and its rounds beyond about 100,000`,
    result.hasLongTimeout && `timeouts of over ${EARLY_MS} ms that expire while a thread can run`,
    timeouts === false && 'waits that time out',
    races === false && 'the reorderings that data races allow on real CPUs',
    ...(isAdapter ? untriedOf(found.shape) : []),
  ].filter((one) => one !== false);
}

function whyInconclusive({ machine, log, failure, isOutOfTimeouts }: Replayed): string | undefined {
  const last = log.at(-1)?.step;
  if (last?.kind === 'giveUp') return String(last.detail);
  if (machine.isInconclusive) return failure;
  if (failure === undefined || !isOutOfTimeouts) return undefined;
  // Threads are stuck if they keep checking in vain, or only intervals fire. A series of sleeps may still come to an end.
  const recent = log.slice(-MAX_TIMEOUTS).flatMap(({ step }) => step ?? []);
  const onlySleeps =
    recent.every(({ cell }) => cell < 0) && recent.some(({ kind, detail }) => kind === 'timer' && !detail);
  const isStuck = failure.startsWith('Needs a timer') && !onlySleeps;
  return isStuck ? undefined : 'needs more timeouts in one interleaving than the checker lets expire.';
}
