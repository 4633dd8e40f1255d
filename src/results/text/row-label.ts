import type { Cell, Section } from '../format/schema.ts';
import { threadsOf } from '../values/case-roles.ts';
import { paramText } from './param-text.ts';
import { backendName } from './series-style.ts';
import { subjectName } from './subject-name.ts';

/** The value of the swept parameter in this cell; `threads` is one too. `null` where the section has no sweep. */
export function sweepValue(cell: Cell, x: string | null): number | null {
  if (x === null) return null;
  if (x === 'threads') return threadsOf(cell);
  return Object.hasOwn(cell.params, x) ? cell.params[x] : null;
}

/**
 * What readers call each cell of a section, by cell id: the lab's label or the subject, followed by whatever else
 * tells the cells apart. Backend and swept parameter are left out, as they have columns of their own.
 */
export function rowLabels(stored: readonly Cell[], { x, y, plan }: Section): Map<string, string> {
  const cells = stored.map((cell) => {
    const label = plan.cases[cell.id]?.label;
    return label === undefined ? cell : { ...cell, label };
  });
  const labels = new Map<string, string>();
  for (const alike of Map.groupBy(cells, (cell) => `${cell.subject}\0${bracketed(cell)}\0${cell.backend}`).values()) {
    // The same traits at every point, so that a curve keeps its name where another one has a gap.
    const points = Map.groupBy(alike, (cell) => `${sweepValue(cell, x)} ${sweepValue(cell, y ?? null)}`);
    const shown = new Set([y, ...points.values().flatMap(varyingTraits)]);
    for (const cell of alike) {
      const details = [...traitsOf(cell)].filter(([name]) => shown.has(name)).map(([, text]) => text);
      labels.set(cell.id, withDetails(bracketed(cell), details));
    }
  }
  return labels;
}

function varyingTraits(cells: readonly Cell[]): string[] {
  const traits = cells.map(traitsOf);
  const varying = [...traits[0].keys()].filter((name) => new Set(traits.map((one) => one.get(name))).size > 1);
  // Where it is no parameter, the number of threads follows from those that are.
  return varying.filter((name) => name !== 'threads' || name in cells[0].params || varying.length === 1);
}

/** Returns the lab's label of a case, or else its algorithm. */
export function labelOf({ subject, label = subject }: Pick<Cell, 'subject' | 'label'>): string {
  return label.replace(subject, subjectName(subject));
}

/** Labs write `SUBJECT, CASE` or `CASE, SUBJECT`; in a sentence `SUBJECT (CASE)` stays one thing. */
export function bracketed(cell: Cell): string {
  const [label, subject] = [labelOf(cell), subjectName(cell.subject)];
  if (label.startsWith(`${subject}, `)) return withDetails(subject, [label.slice(subject.length + 2)]);
  if (label.endsWith(`, ${subject}`)) return withDetails(subject, [label.slice(0, -subject.length - 2)]);
  return label;
}

/** `load` → `load (own)` → `load (own, 2 threads)` */
export function withDetails(name: string, details: readonly string[]): string {
  if (details.length === 0) return name;
  const [subject, inner] = partsOf(name);
  return `${subject} (${[...inner, ...details].join(', ')})`;
}

/** `load (own)` → `load in WebAssembly (own)` */
export function withBackend(name: string, cell: Pick<Cell, 'backend' | 'simulated'>): string {
  const [subject, inner] = partsOf(name);
  return withDetails(`${subject} in ${backendName(cell)}`, inner);
}

/** `load (own)` → `load`, [`own`] */
export function partsOf(name: string): [subject: string, details: string[]] {
  const [, subject, details] = name.match(/^(.+?) \((.+)\)$/) ?? [];
  return details === undefined ? [name, []] : [subject, [details]];
}

function traitsOf(cell: Cell): Map<string, string> {
  const traits = [...Object.entries(cell.params), ['threads', threadsOf(cell)] as const].map(
    ([name, value]) => [name, paramText(name, value)] as const,
  );
  // A lab's label names the placement where it matters.
  return new Map(cell.label === undefined ? [...traits, ['placement', cell.placement.policy]] : traits);
}
