/** Cuts the part that a diagram shows out of a trace. */
import type { TrafficDiagram } from '../../results/format/schema.ts';
import { episodeEndsOf, holdsOf, roundsOf, type Span } from './phases.ts';
import type { TracedCase } from './trace-case.ts';

/** More would be unreadable, and make the files large. */
const MAX_TRANSFERS = 80;
const MAX_OPERATIONS = 1000;
const CANDIDATES = 40;
/** The share of a barrier's diagram before its first episode. */
const LEAD_IN = 0.03;

/** Returns a duration for all diagrams: that of some operations of the slowest case, unless another gets too dense. */
export function commonDurationNs(cases: readonly TracedCase[], operations: number): number {
  const slowestNs = Math.max(...cases.map(({ perOperation }) => perOperation.ns));
  const limitsNs = cases.map(
    ({ perOperation: { ns, transfers }, operationsNs }) =>
      ns * Math.min(MAX_OPERATIONS, MAX_TRANSFERS / transfers, operationsNs.length / 2),
  );
  return Number(Math.min(operations * slowestNs, ...limitsNs).toPrecision(2));
}

export function excerpt(
  traced: TracedCase,
  durationNs: number,
): Pick<TrafficDiagram, 'operations' | 'lanes' | 'messages' | 'episodeEndsNs'> {
  const { trace, setup, nameOf } = traced;
  const { kind } = setup.subject.spec;
  const episodes = kind === 'barrier' ? episodeEndsOf(trace) : [];
  const typicalNs = typicalStartNs(traced, durationNs);
  // A barrier's diagram starts with an episode, so that it shows a whole one.
  const episodeNs = episodes.map((endsNs) => Math.min(...endsNs)).findLast((ns) => ns <= typicalNs);
  const startNs = episodeNs === undefined ? typicalNs : episodeNs - LEAD_IN * durationNs;
  const endNs = startNs + durationNs;
  const relative = (ns: number): number => Math.round(10 * (ns - startNs)) / 10;
  const inside = (times: readonly number[]): number[] =>
    times.filter((ns) => ns > startNs && ns <= endNs).map(relative);
  const clip = <S extends Span>(spans: readonly S[]): S[] =>
    spans
      .filter(({ fromNs, toNs }) => toNs > startNs && fromNs < endNs)
      .map((span) => ({
        ...span,
        fromNs: relative(Math.max(span.fromNs, startNs)),
        toNs: relative(Math.min(span.toNs, endNs)),
      }));

  const ends = setup.scenario.spec.ends?.(setup.params, 0);
  const nodes = new Set(setup.nodes).size > 1 ? setup.nodes : undefined;
  const lanes = trace.cpus.map((cpu, nth) => ({
    name: ends?.[nth] ?? `core ${nth}`,
    ...(nodes?.[nth] != null && { node: nodes[nth] }),
    completedNs: inside(cpu.completedNs),
    atomicWritesNs: inside(cpu.atomicWritesNs),
    stalls: clip(cpu.stalls).filter(({ fromNs, toNs }) => fromNs < toNs),
    ...(kind === 'lock' && { holds: clip(holdsOf(trace, cpu)) }),
    ...(kind === 'barrier' && { rounds: clip(roundsOf(cpu)) }),
  }));
  const episodeEndsNs = episodes.filter((endsNs) => inside(endsNs).length > 0).map((endsNs) => endsNs.map(relative));
  const messages = trace.transfers
    .filter(({ sentNs, arrivedNs }) => arrivedNs > startNs && sentNs < endNs)
    .map((transfer) => ({
      ...transfer,
      line: nameOf(transfer.line),
      sentNs: relative(transfer.sentNs),
      arrivedNs: relative(transfer.arrivedNs),
    }));
  return {
    operations: inside(traced.operationsNs).length,
    lanes,
    messages,
    ...(kind === 'barrier' && { episodeEndsNs }),
  };
}

/** Returns the start of the window whose operations, transfers and atomic writes are closest to the averages. */
function typicalStartNs({ trace, operationsNs, perOperation }: TracedCase, durationNs: number): number {
  const arrivalsNs = trace.transfers.map(({ arrivedNs }) => arrivedNs);
  const writesNs = trace.cpus.flatMap(({ atomicWritesNs }) => atomicWritesNs);
  const operations = durationNs / perOperation.ns;
  const stepNs = (operationsNs[operationsNs.length - 1] - durationNs - operationsNs[0]) / CANDIDATES;
  const windows = Array.from({ length: CANDIDATES }, (_, nth) => {
    const startNs = operationsNs[0] + nth * stepNs;
    const deviation = (times: readonly number[], expected: number): number => {
      const found = times.filter((ns) => ns > startNs && ns <= startNs + durationNs).length;
      return Math.abs(found - expected) / Math.max(1, expected);
    };
    const error =
      deviation(operationsNs, operations) +
      deviation(arrivalsNs, operations * perOperation.transfers) +
      deviation(writesNs, operations * perOperation.atomicWrites);
    return { startNs, error };
  });
  return windows.reduce((best, window) => (window.error < best.error ? window : best)).startNs;
}
