/** Cuts the part that a diagram shows out of a trace. */
import type { TrafficDiagram } from '../../results/format/schema.ts';
import type { TracedCase } from './trace-case.ts';

/** More would be unreadable, and make the files large. */
const MAX_TRANSFERS = 80;
const MAX_OPERATIONS = 1000;
const CANDIDATES = 40;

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
): Pick<TrafficDiagram, 'operations' | 'lanes' | 'messages'> {
  const { trace, setup, nameOf } = traced;
  const startNs = typicalStartNs(traced, durationNs);
  const endNs = startNs + durationNs;
  const relative = (ns: number): number => Math.round(10 * (ns - startNs)) / 10;
  const inside = (times: readonly number[]): number[] =>
    times.filter((ns) => ns > startNs && ns <= endNs).map(relative);
  const ends = setup.scenario.spec.ends?.(setup.params, 0);
  const lanes = trace.cpus.map(({ completedNs, atomicWritesNs, stalls }, cpu) => ({
    name: ends?.[cpu] ?? `core ${cpu}`,
    completedNs: inside(completedNs),
    atomicWritesNs: inside(atomicWritesNs),
    stalls: stalls
      .map(({ fromNs, toNs }) => ({
        fromNs: relative(Math.max(fromNs, startNs)),
        toNs: relative(Math.min(toNs, endNs)),
      }))
      .filter(({ fromNs, toNs }) => fromNs < toNs),
  }));
  const messages = trace.transfers
    .filter(({ sentNs, arrivedNs }) => arrivedNs > startNs && sentNs < endNs)
    .map((transfer) => ({
      ...transfer,
      line: nameOf(transfer.line),
      sentNs: relative(transfer.sentNs),
      arrivedNs: relative(transfer.arrivedNs),
    }));
  return { operations: inside(traced.operationsNs).length, lanes, messages };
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
