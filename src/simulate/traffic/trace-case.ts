/** Simulates one case briefly, and counts its transfers and atomic writes per operation. */
import type { Kind } from '../../contract.ts';
import { isExerciseFile } from '../../kernel/exercise-files.ts';
import { namesInCode } from '../../kernel/word-names.ts';
import type { CellSetup } from '../../lab/harness/cell.ts';
import { SimulatedCell } from '../cell.ts';
import type { SimulatedMachine } from '../machine.ts';
import { programOf } from '../program.ts';
import type { Operation } from '../role-code.ts';
import { Trace } from '../trace.ts';
import { withCores } from './machine-of-run.ts';
import { variableNamer } from './variable-names.ts';

interface KindOfOperation extends Operation {
  /** All threads make one call per operation. */
  readonly isCollective?: true;
  readonly minEvents: number;
  readonly startNs?: number;
}

const OPERATIONS: Readonly<Partial<Record<Kind, KindOfOperation>>> = {
  // A ring must wrap around several times before it is in its steady state.
  ring: { calls: ['tryPush', 'tryPop'], mayFail: true, isCollective: true, minEvents: 150_000 },
  lock: { calls: ['unlock'], milestone: { call: 'lock' }, minEvents: 30_000 },
  // Without a common start, the first threads of a sharded counter use up the events before the last ones begin.
  counter: { calls: ['add'], minEvents: 30_000, startNs: 1e8 },
  barrier: { calls: ['arriveAndWait'], isCollective: true, minEvents: 20_000 },
};

const MAX_EVENTS = 300_000;
const MIN_CALLS = 400;
const CALLS_PER_THREAD = 6;
const WARMUP_SHARE = 1 / 3;
/** The last operations are left out, since some threads have not been simulated up to their time. */
const TAIL_SHARE = 0.1;
/** The trace ends the trial long before. */
const TRIAL_MS = 2000;
const SEED = 1;

export type CaseSetup = Omit<CellSetup, 'kernel'>;

export interface TracedCase {
  readonly setup: CaseSetup;
  readonly trace: Trace;
  /** When the operations after the warm-up completed, ascending. */
  readonly operationsNs: readonly number[];
  readonly perOperation: { readonly transfers: number; readonly atomicWrites: number; readonly ns: number };
  nameOf(line: number): string;
}

/**
 * Unpinned threads get a core each.
 *
 * @param roundEndsWith - a function that the subject imports, and calls at the end of each round.
 * @param namesAllVariables - see `TrafficSpec`.
 * @throws if the case cannot be compiled, fails, or is too slow to simulate.
 */
export async function traceCase(
  setup: CaseSetup,
  machine: SimulatedMachine,
  roundEndsWith?: string,
  namesAllVariables: boolean = isExerciseFile(setup.subject.path),
): Promise<TracedCase> {
  const { subject } = setup;
  const { kind } = subject.spec;
  let operation = OPERATIONS[kind];
  if (operation === undefined) throw new Error(`The operations of a ${kind} cannot be counted.`);
  if (roundEndsWith !== undefined) operation = { ...operation, milestone: { call: roundEndsWith, isInternal: true } };
  const threads = setup.cpus.length;
  const { minEvents, startNs = 0 } = operation;
  const length = {
    startNs,
    minEvents,
    maxEvents: MAX_EVENTS,
    minCalls: Math.max(MIN_CALLS, CALLS_PER_THREAD * threads),
  };
  const trace = new Trace(operation, threads, length);
  const host = setup.cpus.includes(null) ? withCores(machine, threads) : machine;
  await new SimulatedCell({ ...setup, kernel: null }, host, SEED, trace).trial(TRIAL_MS);

  const counting = operation.isCollective ? trace.cpus.slice(-1) : trace.cpus;
  const allNs = counting
    .flatMap(({ completedNs }) => completedNs.filter((ns) => ns > trace.countsFromNs))
    .sort((a, b) => a - b);
  const operationsNs = allNs.slice(Math.floor(WARMUP_SHARE * allNs.length), -Math.ceil(TAIL_SHARE * allNs.length));
  if (new Set(operationsNs).size < 2) throw new Error(`With ${threads} threads, too few operations completed.`);
  const layout = isExerciseFile(subject.path) ? namesInCode(subject) : subject.spec.layout;
  const lineWords = machine.profile.lineBytes / 4;
  const nameOf = variableNamer(trace, programOf(setup, operation), layout, lineWords, namesAllVariables);
  return {
    setup,
    trace,
    operationsNs,
    perOperation: countPerOperation(trace, operationsNs, operation.isCollective ? threads : 1),
    nameOf,
  };
}

function countPerOperation(
  { transfers, cpus }: Trace,
  operationsNs: readonly number[],
  callsPerOperation: number,
): TracedCase['perOperation'] {
  const [fromNs, toNs] = [operationsNs[0], operationsNs[operationsNs.length - 1]];
  const isCounted = (ns: number): boolean => ns > fromNs && ns <= toNs;
  const operations = cpus.flatMap(({ completedNs }) => completedNs.filter(isCounted)).length / callsPerOperation;
  const mean = (total: number): number => Number((total / operations).toPrecision(3));
  return {
    transfers: mean(transfers.filter(({ arrivedNs }) => isCounted(arrivedNs)).length),
    atomicWrites: mean(cpus.flatMap(({ atomicWritesNs }) => atomicWritesNs.filter(isCounted)).length),
    ns: mean(toNs - fromNs),
  };
}
