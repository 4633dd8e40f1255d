import type { LabResult } from '../../src/results/format/schema.ts';

/** Returns stored trials as if `--subjects` had named some algorithms, and `--also` had brought those of `mine`. */
export function narrowedRun(record: LabResult, names: string[] | null, mine: string[] = []): LabResult {
  const cells = record.cells.filter(({ subject }) => names?.includes(subject) ?? true);
  const isKept = (id: string | null) => cells.some((cell) => cell.id === id);
  const sections = record.sections
    .map((section) => ({
      ...section,
      cells: section.cells.filter(isKept),
      baseline: isKept(section.baseline) ? section.baseline : null,
    }))
    .filter((section) => section.cells.length > 0);
  const choice = { effort: 'default', backends: ['js', 'wasm'], threads: null, pin: 'cores', capacitySlots: 1024 };
  return { ...record, cells, sections, request: { choice: { ...choice, subjects: names, mine }, workloadHashes: {} } };
}
