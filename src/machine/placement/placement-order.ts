import type { Cpu } from '../types.ts';

/**
 * Orders in which CPUs are filled. Each takes the usable CPUs and returns a deterministic permutation of them. CPUs are
 * sorted by (package, node, die, L3, cluster, L2, core); a level that is missing counts as equal.
 *
 * CPU 0 gets no special treatment. Some tools use it last, because interrupts used to arrive there; we know of no
 * measurement that supports this, and it would leave CPU 0's core half used. To avoid CPU 0, give a list of CPUs.
 */
export type PlacementOrder = (usable: readonly Cpu[]) => Cpu[];

/** Fills siblings first, then cores under the same cache, then the next cache, node and package. */
export const compactOrder: PlacementOrder = (usable) => [...usable].sort((a, b) => byPreference(a, b) || byTree(a, b));

/** One thread per core, neighbours first; siblings only when every core has a thread. */
export const coresOrder: PlacementOrder = (usable) => {
  const rank = usableRanks(usable);
  return [...usable].sort((a, b) => rank(a) - rank(b) || byPreference(a, b) || byTree(a, b));
};

/**
 * As far apart as possible: round-robin over packages, and within each over nodes, dies, L3, clusters and L2. Siblings
 * come last; within a package, isolated CPUs and the strongest cores come first.
 */
export const scatterOrder: PlacementOrder = (usable) => {
  const rank = usableRanks(usable);
  const layers = Map.groupBy(
    [...usable].sort((a, b) => rank(a) - rank(b)),
    rank,
  );
  return [...layers.values()].flatMap((layer) =>
    takeTurns(
      layer,
      (cpu) => cpu.package,
      (ofPackage) => equallyPreferred(ofPackage).flatMap((equals) => spread(equals, BELOW_PACKAGE)),
    ),
  );
};

type Level = (cpu: Cpu) => number | undefined;

const BELOW_PACKAGE: readonly Level[] = [
  (cpu) => cpu.numa,
  (cpu) => cpu.die,
  (cpu) => cpu.l3,
  (cpu) => cpu.cluster,
  (cpu) => cpu.l2,
];

const TREE: readonly Level[] = [(cpu) => cpu.package, ...BELOW_PACKAGE];

function spread(cpus: readonly Cpu[], levels: readonly Level[]): Cpu[] {
  const [level, ...below] = levels;
  if (level === undefined) return compactOrder(cpus);
  return takeTurns(cpus, level, (group) => spread(group, below));
}

/** Round-robin over the groups of a level, each sorted by `order`; the group with the first CPU starts. */
function takeTurns(cpus: readonly Cpu[], level: Level, order: PlacementOrder): Cpu[] {
  const queues = [...Map.groupBy(compactOrder(cpus), level).values()].map(order);
  const longest = Math.max(0, ...queues.map((queue) => queue.length));
  return Array.from({ length: longest }, (_, i) =>
    queues.filter((queue) => i < queue.length).map((queue) => queue[i]),
  ).flat();
}

function equallyPreferred(cpus: readonly Cpu[]): Cpu[][] {
  const ordered = compactOrder(cpus);
  return [...Map.groupBy(ordered, (cpu) => ordered.findIndex((first) => byPreference(first, cpu) === 0)).values()];
}

/** Isolated CPUs first, since they are the quietest; then the strongest kind of core. */
function byPreference(a: Cpu, b: Cpu): number {
  return Number(b.isolated) - Number(a.isolated) || (b.kind ?? 0) - (a.kind ?? 0);
}

function byTree(a: Cpu, b: Cpu): number {
  for (const level of TREE) {
    const difference = (level(a) ?? -1) - (level(b) ?? -1);
    if (difference !== 0) return difference;
  }
  return a.core - b.core || a.id - b.id;
}

/**
 * A CPU's rank among the usable siblings of its core. `smtRank` does not work here: it has a gap if the first sibling
 * is not allowed, and an isolated CPU must come before its sibling.
 */
function usableRanks(usable: readonly Cpu[]): (cpu: Cpu) => number {
  const ranks = new Map<number, number>();
  const threads = new Map<number, number>();
  for (const cpu of compactOrder(usable)) {
    const rank = threads.get(cpu.core) ?? 0;
    ranks.set(cpu.id, rank);
    threads.set(cpu.core, rank + 1);
  }
  return (cpu) => ranks.get(cpu.id)!;
}
