/** Where a table leads: the files that it measured, the command that repeats it, and how to measure an edited copy of a row. */

import { localPackagePath } from '../../io/command-line.ts';
import { type Content, type Html, html } from '../../io/html/html.ts';
import { IS_BUILT } from '../../io/paths.mjs';
import { shellWord } from '../../io/shell-word.ts';
import { isFunctionLab } from '../../results/format/function-lab.ts';
import type { Cell, LabResult, OverviewTable, Subject, TableRow } from '../../results/format/schema.ts';
import { changedCommand, type FlagChanges } from '../../results/format/stored-command.ts';
import { DOUBLING_SECTION } from '../../results/format/suite-result.ts';
import { screenFindings } from '../../results/text/finding-text.ts';
import { SCENARIO_LAB } from '../../results/values/function-views.ts';
import { renderCode } from './code.ts';
import type { FirstMention } from './first-mention.ts';
import { sourceLink } from './links.ts';
import { folded } from './section.ts';

type SourcedTable = Pick<OverviewTable, 'sections' | 'barColumn'> & {
  readonly rows: readonly Pick<TableRow, 'cells'>[];
};

/** The fold below a table of the lab's one screen. @param trials - those of the sections that the table stands for. */
export function renderTableSources(
  record: LabResult,
  table: SourcedTable,
  first: FirstMention,
  trials: readonly Html[],
): Content {
  const cells = casesOf(
    record,
    table.rows.flatMap((row) => row.cells),
  );
  const sections = table.sections ?? sectionsWith(record, cells);
  // The trials of a table's only section end with the same files and command.
  const isRepeated = sections.length === 1 && trials.length === 1;
  const sources = !isRepeated && renderSources(record, cells, sections, first);
  const content = [sources, trials, renderCopySteps(record, table, sections)];
  return folded(`${trials.length > 0 ? 'Trials, source' : 'Source'} code, and how to repeat or change it`, content);
}

/** @param sections - the ids of those that measured the cases. */
export function renderSources(
  record: LabResult,
  cells: readonly Cell[],
  sections: readonly string[],
  first: FirstMention,
): Content {
  const algorithms = cells.flatMap((cell) => subjectOf(record, cell)?.file ?? []);
  const scenarios = cells.flatMap(({ scenarioFile }) => scenarioFile ?? []);
  const command = repeatCommand(record, sections);
  return html`${first.key(cells.map(({ subject }) => subject))}<dl class="facts sources">
${renderFiles('Algorithms', algorithms, record)}
${renderFiles('Benchmark', scenarios, record)}
${command !== null && html`<dt>Repeat</dt><dd><code>${command}</code></dd>`}
</dl>`;
}

function renderFiles(name: string, files: readonly string[], { sourceRoot }: LabResult): Content {
  const items = [...new Set(files)].map((file) => html`${sourceLink(file, sourceRoot)} `);
  return items.length > 0 && html`<dt>${name}</dt><dd>${items}</dd>`;
}

/** Returns the run's command, narrowed to these sections, or `null` if no command measures them alone. */
export function repeatCommand(
  record: LabResult,
  sections: readonly string[],
  changes: FlagChanges = {},
): string | null {
  if (isFunctionLab(record.lab.name) || record.lab.name === SCENARIO_LAB) return changedCommand(record, { seed: null });
  if (sections.includes(DOUBLING_SECTION)) return null;
  const ids = new Set(sections.map((id) => declaredSection(record, id)));
  return changedCommand(record, { seed: null, section: [...ids].join(','), ...changes });
}

/** Returns what `--section` calls a section that the planner has derived from a declared one. */
function declaredSection({ sections, request }: LabResult, id: string): string {
  const whole = sections.find((section) => section.id === id)?.plan?.partOf ?? id;
  return request?.workload?.sections.find((declared) => whole === `${declared}-custom`) ?? whole;
}

function renderCopySteps(record: LabResult, table: SourcedTable, sections: readonly string[]): Content {
  const steps = copySteps(record, table, sections);
  return (
    steps.length > 0 &&
    html`<p class="note">To measure a changed copy beside its original:</p>${renderCode(steps.join('\n'))}`
  );
}

/** Returns the lines for a shell. The example is a row that a finding is about, or else the first that can be copied. */
export function copySteps(record: LabResult, table: SourcedTable, sections: readonly string[]): string[] {
  // A lab of the user's own modules takes no --also.
  if (record.subjects.some(({ facts }) => facts.peer === 'adapter')) return [];
  const shown = table.rows.map(({ cells }) => cells[table.barColumn]);
  const cited = screenFindings(record.overview)
    .map(({ figure }) => figure.cells[0])
    .filter((id) => shown.includes(id));
  for (const cell of casesOf(record, [...cited, ...shown])) {
    const subject = subjectOf(record, cell);
    if (subject?.file === undefined || !isBuiltInKernel(record, subject)) continue;
    const copy = unusedName(record, `my-${subject.name}`);
    const command = repeatCommand(record, sectionsWith(record, [cell], sections), {
      ...(!cell.simulated && { backend: cell.backend }),
      also: `${copy}.ts`,
      subjects: `${subject.name},${copy}`,
    });
    if (command === null) return [];
    return [
      `cp ${installationFolder()}${shellWord(subject.file)} ${shellWord(`${copy}.ts`)}`,
      `# In the copy, set name: '${copy}' near the end, and make your change.`,
      command,
    ];
  }
  return [];
}

/** Objects and third-party baselines only call their code, and a user's file is the user's to find. */
function isBuiltInKernel({ request }: LabResult, { name, file = '', facts }: Subject): boolean {
  const isWrapper = facts.object !== undefined || facts.peer !== undefined;
  return file.startsWith('src/') && file.endsWith(`/${name}.ts`) && !isWrapper && !request?.choice.mine?.includes(name);
}

/** The steps must not overwrite the copy that this run has measured. */
function unusedName({ request }: LabResult, stem: string): string {
  let name = stem;
  for (let number = 2; request?.choice.mine?.includes(name); number++) name = `${stem}-${number}`;
  return name;
}

/** Returns the path from the user's folder to crosscore's sources, for a shell. */
function installationFolder(): string {
  if (!IS_BUILT) return '';
  return localPackagePath(process.cwd()) ?? '"$(npm root -g)"/crosscore/';
}

/** Returns the first section that has each case. @param among - ids; absent: all. */
function sectionsWith({ sections }: LabResult, cases: readonly Cell[], among?: readonly string[]): string[] {
  const candidates = sections.filter(({ id }) => among?.includes(id) ?? true);
  return cases.flatMap((cell) => candidates.find(({ cells }) => cells.includes(cell.id))?.id ?? []);
}

function casesOf({ cells }: LabResult, ids: readonly (string | null)[]): Cell[] {
  return ids.flatMap((id) => cells.find((cell) => cell.id === id) ?? []);
}

function subjectOf({ subjects }: LabResult, cell: Cell): Subject | undefined {
  return subjects.find(({ name }) => name === cell.subject);
}
