import { counted } from '../../io/counted.ts';
import { isMisplaced, memoryDoubt } from '../../results/caveats/placement-doubts.ts';
import type { Cell, LabResult, Warning } from '../../results/format/schema.ts';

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
          message: `Memory was not on the requested NUMA node in ${where} (${reason}). These rows are marked and decide no claim.`,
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
