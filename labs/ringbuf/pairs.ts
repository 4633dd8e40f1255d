/** N producers and N consumers on one ring: the lab's curve over thread counts. */
import { boundaryFinding } from '../../src/lab/conclude/curve-findings.ts';
import {
  curvesOf,
  rangeText,
  type Step,
  stepFinding,
  stepOf,
  type Trend,
  trendOver,
} from '../../src/lab/conclude/curve-steps.ts';
import { opensWithCurve } from '../../src/lab/plan/thread-counts.ts';
import {
  ascending,
  type Cell,
  cellsOf,
  crossoverOf,
  type Findings,
  isObject,
  named,
  type Params,
  pickAll,
  type QuestionSpec,
  RATE,
  type RingSpec,
  type SectionSpec,
  type Statement,
  type SweepContext,
  sectionFor,
  statedValue,
  type TableSpec,
} from '../../src/lab.ts';
import { statedClause } from '../../src/results/text/figure-text.ts';
import { marginOf } from '../../src/results/values/contest.ts';
import { placesByCpu } from '../../src/results/values/cpu-order.ts';
import { takesLock } from './subjects.ts';
import { LOCKED_RING } from './versus-lock.ts';

const section = 'many-to-many';
const LOCK_FREE_RING = 'mpmc-vyukov';

const isOnCurve = named(LOCK_FREE_RING, LOCKED_RING);
const takesMany = (ring: RingSpec): boolean =>
  !isObject(ring) && ring.producers === 'many' && ring.consumers === 'many';

export const manyToMany: SectionSpec = sectionFor('ring', {
  id: section,
  title: 'Many producers, many consumers',
  question: 'How does throughput change when more and more threads share both ends of the ring?',
  setup: 'Half of the threads push integers into one ring as fast as they can, and the others pop them.',
  law: 'the producers contend for one index and the consumers for the other, or all of them for one lock',
  scenario: 'many',
  effort: 'thorough',
  withCurve: { effort: 'default' },
  subjects: (ring) => isOnCurve(ring) || (takesMany(ring) && 'thorough'),
  backends: { js: 'thorough' },
  sweep: (context) => countsOf(context).map(inHalves),
  baseline: () => false, // rings are compared at one thread count
  views: ['curves'],
  x: 'threads',
  workload: { over: takesLock, isPreferred: () => false },
  takeaways: [crossoverOf({ section, over: takesLock })],
});

export const PAIRS_TABLE: TableSpec = {
  id: 'pairs',
  name: 'N producers and N consumers, by total threads',
  section,
  quantity: RATE,
  valuesAre: 'million items per second',
  byThreads: true,
  curve: { quantity: 'throughput', label: 'million items per second' },
  bars: 'none',
  prefersWasm: true,
  addsUserRows: true,
  rows: [
    { subject: LOCK_FREE_RING, detail: 'no lock' },
    { subject: LOCKED_RING, detail: 'under a lock' },
  ],
  reportNote: socketsNote,
};

export const PAIRS_TREND: QuestionSpec = stepFinding(PAIRS_TABLE, (found) => wholeCurves(found).at(0), describeCurves);
export const PAIRS_BOUNDARY: QuestionSpec = boundaryFinding(PAIRS_TABLE);

const VERBS: Readonly<Record<Trend, string>> = { falls: 'falls', grows: 'rises', holds: 'goes', unclear: 'goes' };

/** Returns each ring from its fewest threads to its most, in the order of the table. */
function wholeCurves(found: Findings): Step[] {
  return curvesOf(found, PAIRS_TABLE).flatMap((curve) => stepOf(found, curve, 0, -1));
}

/** It gives the throughputs themselves, because the ring that loses the larger share is often still the faster one. */
function describeCurves(first: Step, found: Findings): Statement {
  const steps = wholeCurves(found).slice(0, 2);
  const clauses = steps.map((step) => {
    const [from, to] = [step.from, step.to].map((row) => statedValue(found.figure(row, undefined, {}, RATE)[0]));
    return `${step.curve.name} ${VERBS[trendOver(found, step)]} from ${from} to ${to}`;
  });
  const isContended = steps.every((step) => trendOver(found, step) === 'falls');
  return {
    sentence: `${rangeText(first)}, the throughput of ${clauses.join(', and that of ')}`,
    remarks: [compareEnds(found, steps)],
    cause: isContended
      ? 'Each push and each pop writes a cache line for which more and more threads compete.'
      : undefined,
  };
}

function compareEnds(found: Findings, steps: readonly Step[]): string | undefined {
  const [faster, slower] = steps.toSorted((a, b) => Number(a.to.perOpNs) - Number(b.to.perOpNs));
  const gain = slower && found.figure(faster.to, slower.to).at(0);
  if (gain === undefined) return undefined;
  const { record, floor } = found;
  return `With ${faster.to.cell.threads} threads, ${statedClause(gain, cellsOf(record), floor, marginOf(record, gain))}`;
}

/** The lab's own counts begin with 4, and may be odd where they fill a part of the machine. */
function countsOf(context: SweepContext): readonly number[] {
  const { threads, isBrief, effort } = context;
  const counts = isBrief ? threads.map((count) => count - (count % 2)) : threads;
  const hasOnePair = opensWithCurve(context) && (isBrief || effort === 'thorough');
  return ascending(hasOnePair ? [2, ...counts] : counts).filter((count) => count >= 2);
}

function inHalves(threads: number): Params {
  const producers = threads >> 1;
  return { producers, consumers: threads - producers };
}

/** The last point of the curve is split between two sockets, although one socket may have room for it. */
function socketsNote(found: Findings): string | undefined {
  const cells = pickAll(found, { section }).map(({ cell }) => cell);
  const split = cells.find((cell) => hasEndsOnTwoSockets(cell, found));
  return split && `With ${split.threads} threads, the producers are on one socket and the consumers on another.`;
}

function hasEndsOnTwoSockets({ placement, params }: Cell, { record }: Findings): boolean {
  const places = placesByCpu(record.machine.topology.places ?? []);
  const sockets = placement.cpus.map((cpu) => places.get(cpu ?? -1)?.package);
  const ends = [sockets.slice(0, params.producers), sockets.slice(params.producers)];
  return ends.every((end) => new Set(end).size === 1) && new Set(sockets).size === 2;
}
