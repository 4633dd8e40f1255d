/** Which of a run's cases are counted, and which are drawn. */
import type { Params } from '../../contract.ts';
import type { Plan, PlannedCell } from '../../lab/plan/plan.ts';
import type { TrafficSpec } from '../../lab/spec.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import { failureOf } from '../../results/values/value.ts';

const MAX_OWN_DIAGRAMS = 2;

export interface DrawnCase {
  readonly cell: PlannedCell;
  readonly name: string;
  readonly caption: string;
  readonly focus?: string | undefined;
  readonly roundEndsWith?: string | undefined;
}

/** The counted cases all have one thread count. Diagrams with their own count need only a case to derive from. */
export function chooseCases(
  spec: TrafficSpec,
  plan: Plan,
  record: LabResult,
): { counted: PlannedCell[]; drawn: DrawnCase[] } {
  const own = record.request.choice.mine ?? [];
  const subjects = spec.subjects?.concat(own, record.request.choice.subjects ?? []);
  const sections = plan.sections.filter((section) => spec.sections.includes(section.spec.id));
  const eligible = [...new Set(sections.flatMap(({ cells }) => cells))]
    .filter(({ subject }) => subjects?.includes(subject.spec.name) ?? true)
    .filter(({ nodes }) => !spec.acrossNodes || new Set(nodes).size > 1)
    .filter(({ id }) => isComparable(record, id));
  const threads = commonThreads(eligible.filter((cell) => cell.threads <= spec.maxThreads));
  const counted = eligible.filter((cell) => cell.threads === threads);

  const candidates = spec.diagramThreads === undefined ? counted : [...counted, ...eligible];
  const declared = spec.diagrams.flatMap((diagram) => {
    const names = [diagram.subject].flat();
    const cell = names
      .flatMap((name) => candidates.filter((candidate) => matches(candidate, name, diagram.params)))
      .at(0);
    const { caption, focus, roundEndsWith } = diagram;
    return cell ? { cell, name: diagram.name ?? cell.subject.spec.name, caption, focus, roundEndsWith } : [];
  });
  const ofUser = own.flatMap((name) => {
    const cell = candidates.find(({ subject }) => subject.spec.name === name);
    return cell ? { cell, name, caption: cell.subject.spec.title } : [];
  });
  return { counted, drawn: [...declared, ...ofUser.slice(0, MAX_OWN_DIAGRAMS)] };
}

/** The model describes WebAssembly, and a short simulation has no room for time slices. */
function isComparable(record: LabResult, cellId: string): boolean {
  const cell = record.cells.find(({ id }) => id === cellId);
  if (cell?.backend !== 'wasm' || failureOf(cell) !== null) return false;
  return cell.threads > 1 && cell.threads <= cpusOf(cell, record);
}

/** Returns the largest of the thread counts that have the most cases. */
function commonThreads(cells: readonly PlannedCell[]): number | undefined {
  const groups = [...Map.groupBy(cells, ({ threads }) => threads).values()];
  groups.sort((a, b) => b.length - a.length || b[0].threads - a[0].threads);
  return groups.at(0)?.[0].threads;
}

function matches(cell: PlannedCell, subject: string, params: Params = {}): boolean {
  return (
    cell.subject.spec.name === subject && Object.entries(params).every(([name, value]) => cell.params[name] === value)
  );
}
