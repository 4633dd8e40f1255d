/** The role of each case of a section: its thread count, relative to the machine and to the rest of its sweep. */
import type { Cell, Role } from '../format/schema.ts';

export interface SweepPoint {
  /** Equal for cases that differ only in their threads. */
  readonly sweep: string;
  readonly threads: number;
  /** How many CPUs the threads have. */
  readonly cpus: number;
}

export function rolesOf(points: readonly SweepPoint[]): Role[] {
  const sweeps = Map.groupBy(points, ({ sweep }) => sweep);
  return points.map(({ sweep, threads, cpus }) => {
    if (threads === 1) return 'one-thread';
    const isOversubscribed = threads > cpus;
    const alike = (sweeps.get(sweep) ?? []).filter((other) => other.threads > other.cpus === isOversubscribed);
    if (alike.some((other) => other.threads > threads)) return 'sweep';
    return isOversubscribed ? 'oversubscribed' : 'one-per-cpu';
  });
}

/** With those that the subject starts itself, as a thread pool does. */
export function threadsOf({ threads, params }: Pick<Cell, 'threads' | 'params'>): number {
  return Math.max(threads, params.threads ?? 1);
}

/** The parameters of a case that are the same on every machine, sorted by name. */
export function fixedParams(
  params: Cell['params'],
  sizedToMachine: readonly string[],
): [name: string, value: number][] {
  return Object.entries(params)
    .filter(([name]) => !sizedToMachine.includes(name))
    .sort(([a], [b]) => (a < b ? -1 : 1));
}
