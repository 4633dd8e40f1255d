/** Names of a section's cells in charts and sentences, without what all of them have in common. */

import { counted } from '../../io/counted.ts';
import type { Cell, Section } from '../format/schema.ts';
import type { SectionSummary, SummaryRow } from '../values/summary.ts';
import { paramText } from './param-text.ts';
import { partsOf, withDetails } from './row-label.ts';
import { backendName } from './series-style.ts';
import { subjectName } from './subject-name.ts';

/** Names a case outside of its section: `futex with 8 threads`. */
export function caseName({ subject, threads, params }: Cell): string {
  return `${subjectName(subject)} with ${counted(Math.max(threads, params.threads ?? 1), 'thread')}`;
}

/** `spsc-cached (batch 16)` */
export function sweptLabel({ label, x }: Pick<SummaryRow, 'label' | 'x'>, section: Section): string {
  return x === null || section.x === null ? label : withDetails(label, [paramText(section.x, x)]);
}

type Trait = 'backend' | 'case' | 'parameter';

/** `spsc-cached in WebAssembly (batch 16)`: what all cells of the section have in common is left out. */
export function cellName(row: SummaryRow, summary: SectionSummary, without?: Trait): string {
  const traits = traitsWhere(false, row, summary).filter(([trait]) => trait !== without);
  const isBackend = ([trait]: readonly [Trait, string]) => trait === 'backend';
  const name = [partsOf(row.label)[0], ...traits.filter(isBackend).map(([, text]) => text)].join(' ');
  return withDetails(
    name,
    traits.filter((trait) => !isBackend(trait)).map(([, text]) => text),
  );
}

/** What the names leave out: `in WebAssembly`, `2 threads`. For the title of an axis. */
export function sharedTraits(summary: SectionSummary): string[] {
  return traitsWhere(true, summary.rows[0], summary).map(([, text]) => text);
}

function traitsWhere(isShared: boolean, row: SummaryRow, { rows, section }: SectionSummary): [Trait, string][] {
  const texts: Readonly<Record<Trait, (one: SummaryRow) => string>> = {
    backend: ({ cell }) => `in ${backendName(cell)}`,
    case: ({ label }) => partsOf(label)[1].join(', '),
    parameter: ({ x }) => (x === null || section.x === null ? '' : paramText(section.x, x)),
  };
  return (['backend', 'case', 'parameter'] as const)
    .filter((trait) => (new Set(rows.map(texts[trait])).size === 1) === isShared)
    .map((trait): [Trait, string] => [trait, texts[trait](row)])
    .filter(([, text]) => text !== '');
}
