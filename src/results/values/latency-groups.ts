/** Infers SMT siblings, L3 groups and sockets from a latency matrix alone. */
import { averageLinkage, type Link } from '../../stats/average-linkage.ts';
import { median } from '../../stats/median.ts';
import type { LabResult } from '../format/schema.ts';
import type { Pair } from './pair-matrix.ts';

export type Latency = Pick<Pair, 'cpus' | 'ns'>;

/** A partition of the CPUs whose groups are clearly nearer within than to each other. */
export interface Level {
  /** `socket` may also be a NUMA node or a die. `cluster`: a level that fits none of the others. */
  readonly kind: 'smt' | 'l3' | 'socket' | 'cluster';
  /** CPU numbers, ascending. A CPU without a partner is a group of its own. */
  readonly groups: readonly (readonly number[])[];
  /** Median of the pairs that share a group here, but none of an inner level. */
  readonly withinNs: number;
  /** Median of the pairs that first share a group one level further out. */
  readonly betweenNs: number;
}

export const MIN_CPUS = 4;
/** Levels are at least this factor apart. In published matrices, steps within a mesh or a ring stay below 1.3. */
const MIN_STEP = 1.5;
/** Published SMT siblings take 4 to 14 ns, and two cores that share an L2 cache 40 ns or more. */
const MAX_SMT_NS = 30;
/** Chiplets in one socket can be as far apart as sockets, but are faster within. */
const MIN_WITHIN_SOCKET_NS = 30;
const MIN_BETWEEN_SOCKETS_NS = 100;
const MAX_SOCKETS = 8;
/** The clusters of a laptop can be as far apart as sockets, but are smaller. */
const MIN_SOCKET_CPUS = 8;

type Topology = LabResult['machine']['topology'];

export function cpusOf(pairs: readonly Latency[]): number[] {
  return [...new Set(pairs.flatMap(({ cpus }) => cpus))].sort((a, b) => a - b);
}

/**
 * Clusters the CPUs by the logarithm of their latency, and cuts the tree wherever the latency jumps.
 *
 * @param topology - what the machine reports, if that is known. It may rule out sockets, but never changes a group.
 * @returns the levels, innermost first; none if all pairs are about equally far apart.
 */
export function inferLevels(pairs: readonly Latency[], topology: Topology | null = null): Level[] {
  const cpus = cpusOf(pairs);
  if (cpus.length < MIN_CPUS) return [];
  const index = new Map(cpus.map((cpu, at) => [cpu, at]));
  const links = pairs.map(({ cpus: [a, b], ns }): Link => [index.get(a) ?? 0, index.get(b) ?? 0, Math.log(ns)]);
  const cuts = cutsOf(cpus, averageLinkage(cpus.length, links)).map((groups, at, all) =>
    at > 0 && at === all.length - 1 ? withSlowHalf(groups, all[at - 1]) : groups,
  );
  // One slow pair of siblings makes a cut of its own: the outermost cut into pairs is the level.
  const pairCuts = cuts.filter((groups) => groups.every(({ length }) => length <= 2));
  const partitions = [...pairCuts.slice(-1), ...cuts.slice(pairCuts.length)];
  const tests = partitions.map(sharesGroup);
  const byLevel = Map.groupBy(pairs, (pair) => tests.findIndex((shares) => shares(pair)));
  const medianAt = (at: number) => median((byLevel.get(at < tests.length ? at : -1) ?? []).map(({ ns }) => ns));
  const levels = partitions.map((groups, at) => ({ groups, withinNs: medianAt(at), betweenNs: medianAt(at + 1) }));
  return named(levels, topology === null || mayHaveSockets(topology));
}

/** A hypervisor may hide them. */
function mayHaveSockets({ trust, places = [] }: Topology): boolean {
  return trust === 'virtual' || new Set(places.map((place) => `${place.package} ${place.numa}`)).size !== 1;
}

/** Tests whether both CPUs of a pair are in one of the groups. */
export function sharesGroup(groups: Level['groups']): (pair: Latency) => boolean {
  const groupOf = new Map(groups.flatMap((group, at) => group.map((cpu) => [cpu, at] as const)));
  return ({ cpus: [a, b] }) => groupOf.get(a) === groupOf.get(b);
}

/** The partition before each merge that is a step above the previous one. */
function cutsOf(cpus: readonly number[], merges: readonly Link[]): number[][][] {
  let clusters = cpus.map((_, at) => at);
  const cuts: number[][][] = [];
  for (const [at, [a, b, height]] of merges.entries()) {
    if (at > 0 && height - merges[at - 1][2] >= Math.log(MIN_STEP))
      cuts.push([...Map.groupBy(cpus, (_, item) => clusters[item]).values()]);
    const [kept, joined] = [clusters[a], clusters[b]];
    clusters = clusters.map((cluster) => (cluster === joined ? kept : cluster));
  }
  return cuts;
}

/**
 * In the published matrices of two AMD sockets, the chiplets of one socket are as far from each other as from the other
 * socket, probably because the line's memory is there. Only one half forms a group, and the rest is the other half.
 */
function withSlowHalf(groups: number[][], inner: readonly (readonly number[])[]): number[][] {
  const half = groups.find(({ length }) => 2 * length === groups.flat().length);
  const others = groups.filter((group) => group !== half);
  if (half === undefined || others.length !== inner.filter(([cpu]) => !half.includes(cpu)).length) return groups;
  return [half, others.flat().sort((a, b) => a - b)].sort(([a], [b]) => a - b);
}

function named(levels: readonly Omit<Level, 'kind'>[], allowsSockets: boolean): Level[] {
  const l3 = levels.find((level) => !isPaired(level));
  return levels.map((level, at): Level => {
    if (isPaired(level)) return { ...level, kind: level.withinNs <= MAX_SMT_NS ? 'smt' : 'cluster' };
    if (allowsSockets && at === levels.length - 1 && looksLikeSockets(level)) return { ...level, kind: 'socket' };
    return { ...level, kind: level === l3 ? 'l3' : 'cluster' };
  });
}

function isPaired({ groups }: Pick<Level, 'groups'>): boolean {
  return groups.every(({ length }) => length <= 2);
}

function looksLikeSockets({ groups, withinNs, betweenNs }: Omit<Level, 'kind'>): boolean {
  const areEqual = groups.every(({ length }) => length === groups[0].length && length >= MIN_SOCKET_CPUS);
  return (
    areEqual && groups.length <= MAX_SOCKETS && withinNs >= MIN_WITHIN_SOCKET_NS && betweenNs >= MIN_BETWEEN_SOCKETS_NS
  );
}
