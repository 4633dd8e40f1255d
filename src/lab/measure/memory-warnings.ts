import { counted, listed } from '../../io/counted.ts';
import { isMisplaced, memoryDoubt } from '../../results/caveats/placement-doubts.ts';
import type { Cell, LabResult, Warning } from '../../results/format/schema.ts';
import type { CellRun } from './visit.ts';

/** Warnings about memory that was requested on a NUMA node and not verified there. */
export function memoryWarnings(cells: readonly Cell[], machine: LabResult['machine']): Warning[] {
  const doubtful = cells.filter((cell) => cell.trials.length > 0 && memoryDoubt(cell, { machine }) !== null);
  return [...Map.groupBy(doubtful, isMisplaced)].map(([misplaced, those]): Warning => {
    const reason = memoryDoubt(those[0], { machine });
    const where = counted(those.length, 'cell');
    const common = { severity: 'warn', evidence: { reason, cells: those.map(({ id }) => id) } } as const;
    return misplaced
      ? {
          code: 'placement/memory-misplaced',
          ...common,
          message: `Memory was not on the requested NUMA node in ${where} (${reason}). These rows are marked, and no finding uses them.`,
          cure: 'Free memory on that node. In a container, allow mbind (--cap-add SYS_NICE).',
        }
      : {
          code: 'placement/memory-unverified',
          ...common,
          message:
            `The NUMA node of the memory was not verified in ${where}; these rows are marked. ${those[0].placement.memReason ?? ''}`.trim(),
          cure: null,
        };
  });
}

/** V8 decides in each thread whether to allocate surviving objects in the old generation, which can change a rate fivefold. */
export function garbageWarnings(runs: readonly CellRun[]): Warning[] {
  const retaining = runs.filter(({ cell, pace }) => cell.subject.functions && pace?.retainsObjects);
  const subjects = [...new Set(retaining.map(({ cell }) => cell.subject.spec.name))];
  if (subjects.length === 0) return [];
  const message = `Many objects of ${listed(subjects)} survive garbage collections, whose cost can differ severalfold between threads and programs.`;
  const cure = 'Confirm the result in your own program, or keep less data alive in each call.';
  return [{ code: 'scenario/retained-objects', severity: 'warn', message, evidence: { subjects }, cure }];
}
