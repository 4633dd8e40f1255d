/**
 * With work between its operations, a loop gets hot slowly, so V8 may still compile it during the trials. The compiler's
 * threads then take a CPU from a measured one, which a warm program would not see.
 */
import type { ThreadTrial } from '../harness/cell.ts';
import type { PlannedCell } from '../plan/plan.ts';
import { isObject } from '../subject-predicates.ts';

/** Returns how long the worst thread waited for the compiler, or 0 if it may have waited for the case's own threads. */
export function compilerDelayNs(cell: PlannedCell, threads: readonly ThreadTrial[]): number {
  if (!hasOnlyCompilerAsRival(cell)) return 0;
  return Math.max(0, ...threads.map(({ times, loss }) => Math.min(Number(times.runDelayNs), loss?.rivalNs ?? 0)));
}

/** In these loops, algorithms and the library's objects make no garbage and start no workers. A user's code may do both. */
function hasOnlyCompilerAsRival({ backend, subject, scenario: { spec }, placement }: PlannedCell): boolean {
  const hasCpuEach = !placement.oversubscribed && !placement.cpus.includes(null);
  const canHaveWork = spec.sliceable === true && Object.values(spec.params).some(({ isWork }) => isWork);
  return backend === 'js' && hasCpuEach && canHaveWork && (subject.spec.peer === undefined || isObject(subject.spec));
}
