/** Thread counts: those of a run, derived from the topology, and those that sections choose from them. */
import type { Params } from '../../contract.ts';
import type { Cpu, Topology } from '../../machine/types.ts';
import { FEWEST_COUNTS } from '../../stats/scaling-fit.ts';
import type { Effort, LabSpec, SweepContext, ThreadRange } from '../spec.ts';

/** The most threads of a cell, also with `--threads`. */
export const MAX_THREADS = 1024;
/** A quick run has no time to start more, unless `--budget` gives it more time. */
export const MAX_QUICK_THREADS = 32;
/** Where oversubscribing all CPUs takes more threads, two CPUs are crowded instead. */
const MAX_OVERSUBSCRIBED = 64;
/** From one point of a curve to the next. */
const MAX_STEP: Readonly<Record<Exclude<Effort, 'quick'>, number>> = { default: 4, thorough: 2 };
/** A table has room for so many thread counts in 80 columns. */
export const MAX_SHOWN_COUNTS = 7;
const MAX_DOUBLING_COUNTS: Readonly<Record<Effort, number>> = {
  quick: 5,
  default: MAX_SHOWN_COUNTS,
  thorough: Infinity,
};
/** With fewer CPUs, a curve has too few points to open a lab. */
export const MIN_CPUS_FOR_CURVE = 4;

/**
 * 1, 2, the counts that fill all cores, a socket, a kind of core, an L3 cache and a NUMA node, and all of `order`. More points
 * follow where the gaps are wide, or too few threads have a core each to fit a scaling law. A quick run has only the ends.
 *
 * @param order - the CPUs as threads fill them; `null` for each that the system does not describe.
 */
export function curveOver(order: readonly (Cpu | null)[], effort: Effort): number[] {
  const end = order.length;
  if (effort === 'quick') return ascending([1, 2, Math.max(1, end)]);
  const [cores, ...groups] = boundariesOf(order);
  let points = ascending([1, 2, ...groups, cores, end].filter((count) => count > 0));
  for (;;) {
    const own = points.filter((count) => count <= cores);
    const point = inWidestGap(points, MAX_STEP[effort]) ?? (own.length < FEWEST_COUNTS ? inWidestGap(own, 1) : null);
    if (point === null) return points;
    points = ascending([...points, point]);
  }
}

/**
 * Returns 1, 2, all of `order` and the machine's boundaries. While the preset has room for more counts, a power of two
 * divides the widest step that more than doubles the threads.
 *
 * @param order - as for `curveOver`.
 */
export function doublingOver(order: readonly (Cpu | null)[], effort: Effort): number[] {
  const max = MAX_DOUBLING_COUNTS[effort];
  const byImportance = new Set([1, 2, order.length, ...boundariesOf(order)].filter((count) => count > 0));
  let points = ascending([...byImportance].slice(0, max));
  while (points.length < max) {
    const point = inWidestGap(points, 2);
    if (point === null) break;
    points = ascending([...points, point]);
  }
  return points;
}

/** Returns the counts that fill all cores, a socket, a kind of core, an L3 cache and a NUMA node, in this order. */
function boundariesOf(order: readonly (Cpu | null)[]): number[] {
  const until = (isPast: (cpu: Cpu, at: number) => boolean): number => {
    const at = order.findIndex((cpu, at) => cpu !== null && isPast(cpu, at));
    return at < 0 ? order.length : at;
  };
  const cores = until(({ core }, at) => order.findIndex((other) => other?.core === core) < at);
  const groups = (['package', 'kind', 'l3', 'numa'] as const).map((level) =>
    until((cpu) => cpu[level] !== order[0]?.[level]),
  );
  return [cores, ...groups];
}

/**
 * The number of cores of the fastest kind on a hybrid machine that cannot pin, as a Mac; otherwise empty. `--pin kind:P` does
 * not work there, so every curve keeps this point: it is the last one that needs no slower core.
 */
export function fastestCores({ trust, cpus, kinds }: Topology): number[] {
  if (trust !== 'unknown' || kinds.length === 0) return [];
  const { size } = new Set(
    cpus.flatMap(({ allowed, kind, core }) => (allowed && kind === kinds.length - 1 ? core : [])),
  );
  return size === 0 ? [] : [size];
}

/** The middle of the widest gap on a log scale, a power of two if possible; `null` if none is wider than a factor of `step`. */
function inWidestGap(points: readonly number[], step: number): number | null {
  const [gap] = points
    .slice(1)
    .map((to, at) => ({ from: points[at], to }))
    .filter(({ from, to }) => to - from > 1 && to > step * from)
    .sort((a, b) => b.to / b.from - a.to / a.from || b.to - a.to);
  if (!gap) return null;
  const power = 2 ** Math.round(Math.log2(gap.from * gap.to) / 2);
  return power > gap.from && power < gap.to ? power : (gap.from + gap.to) >> 1;
}

/** For a caller of `LabSpec.threads` that knows only the number of CPUs. */
function plainRange(cpus: number): ThreadRange {
  const order = Array<null>(Math.min(cpus, MAX_THREADS)).fill(null);
  const [curve, doubling] = [curveOver(order, 'default'), doublingOver(order, 'default')];
  return { curve, doubling, maxWorkers: MAX_THREADS, maxThreads: MAX_THREADS, canCrowd: false };
}

/** The most threads of a run that have a CPU each; at least 2. */
export function curveEnd(cpus: number, { curve }: ThreadRange = plainRange(cpus)): number {
  return Math.max(...curve);
}

/**
 * A lab's `threads`: the curve from `min` threads on, then oversubscription.
 *
 * @param perCpu - threads per CPU in the oversubscribed cells.
 */
export function scalingCounts(min: 1 | 2, perCpu: readonly number[] = [4]): LabSpec['threads'] {
  return (cpus, range = plainRange(cpus)) => {
    const curve = range.curve.filter((count) => count >= min);
    const over = perCpu.map((each) => each * cpus);
    const max = Math.min(MAX_OVERSUBSCRIBED, range.maxThreads, range.maxWorkers);
    if (curveEnd(cpus, range) >= cpus && Math.max(...over) <= max) return ascending([...curve, ...over]);
    return range.canCrowd ? curve : [...curve, ...overAllCpus(cpus, range)];
  };
}

/** The `threads` of a lab that opens with a curve: `scalingCounts` with the counts of `doublingOver`. */
export function doublingCounts(min: 1 | 2, perCpu?: readonly number[]): LabSpec['threads'] {
  return (cpus, range = plainRange(cpus)) => scalingCounts(min, perCpu)(cpus, { ...range, curve: range.doubling });
}

/** A count that oversubscribes all CPUs, as unpinned threads must: 2 to 4 per CPU. None if the memory does not hold them. */
export function overAllCpus(cpus: number, { maxWorkers, maxThreads }: ThreadRange = plainRange(cpus)): number[] {
  const wanted = Math.max(2 * cpus, Math.min(4 * cpus, MAX_OVERSUBSCRIBED));
  const count = Math.min(wanted, maxWorkers, maxThreads > cpus ? maxThreads : MAX_THREADS);
  return count > cpus ? [count] : [];
}

/** Each count once. */
export function ascending(counts: readonly number[]): number[] {
  return [...new Set(counts)].sort((a, b) => a - b);
}

/** The whole curve for the subjects that a section is about; for the others, only its ends and `fastestCores`. */
export function curveFor(context: SweepContext, isMain: boolean): readonly number[] {
  const end = mostPerCpu(context) ?? 2;
  const kept = [1, 2, ...fastestCores(context.topology)];
  return context.threads.filter((count) => isMain || !context.isBrief || kept.includes(count) || count >= end);
}

/** The context without counts above `max`. */
export function upTo(context: SweepContext, max: number): SweepContext {
  return { ...context, threads: context.threads.filter((count) => count <= max) };
}

/** The most threads that have a CPU each; `null` without two of them. */
export function mostPerCpu({ threads, cpus }: SweepContext): number | null {
  const most = Math.max(...threads.filter((count) => count <= cpus));
  return most >= 2 ? most : null;
}

/** Returns whether the run has enough threads with a CPU each for a curve. */
export function opensWithCurve(context: SweepContext): boolean {
  return (mostPerCpu(context) ?? 0) >= MIN_CPUS_FOR_CURVE;
}

/** The points of a lab's curve. Oversubscription is a workload of its own, unless `--threads` names such a count. */
export function wholeCurve({ threads, cpus, maxThreads = cpus }: SweepContext): { threads: number }[] {
  return atThreads(...threads.filter((count) => count <= maxThreads));
}

/** The first and the last point of a lab's curve. */
export function curveEnds({ threads, cpus }: SweepContext): { threads: number }[] {
  return atThreads(...outermost(threads.filter((count) => count <= cpus)));
}

/** The most threads, where they outnumber the CPUs; else `null`. */
export function mostOversubscribed({ threads, cpus }: SweepContext): number | null {
  const most = Math.max(...threads);
  return most > cpus ? most : null;
}

/** The fewest and the most of these. */
export function outermost(counts: readonly number[]): number[] {
  return counts.length === 0 ? [] : [...new Set([Math.min(...counts), Math.max(...counts)])];
}

/** A sweep over these counts; `null` is none. */
export function atThreads(...counts: readonly (number | null)[]): { threads: number }[] {
  return counts.flatMap((threads) => (threads === null ? [] : [{ threads }]));
}

/** Parameter sets with as many threads as have a CPU each; none without two of them. */
export function onePerCpu(context: SweepContext, sets: readonly Params[]): Params[] {
  return atThreads(mostPerCpu(context)).flatMap(({ threads }) => sets.map((params) => ({ threads, ...params })));
}

/** The parameter set at each thread count from `min` on that has a CPU for each thread. */
export function alongCurve({ threads, cpus, isBrief }: SweepContext, min: 1 | 2, params: Params = {}): Params[] {
  const counts = ascending(isBrief ? [min, ...threads] : threads).filter((count) => count >= min && count <= cpus);
  return counts.map((count) => ({ threads: count, ...params }));
}
