/**
 * The tables and charts of recorded runs that a lab's handout asks for, in a comment such as
 * `<!-- recorded: table:costs contended/fairness flag simulated:latency/strategies -->`. These are the ids of a table of
 * the lab's screen, of a section with one of its views, and of a section that counts outcomes. `extra:` marks a section
 * that the default run lacks.
 */
import { type Html, html } from '../../../io/html/html.ts';
import { ContractError, discover } from '../../../kernel/registry.ts';
import { Findings } from '../../../lab/conclude/findings.ts';
import { gridsOf, ownTableOf } from '../../../lab/conclude/overview-tables.ts';
import { findLab } from '../../../lab/find.ts';
import { withOwn } from '../../../lab/plan/own-registry.ts';
import type { ChartSpec } from '../../../report/charts/view.ts';
import { buildViews } from '../../../report/page/build-views.ts';
import { outcomesTable } from '../../../report/page/outcomes.ts';
import { anchor, renderChartOrTable, renderTwin, renderView, scrolling } from '../../../report/page/section.ts';
import { MODEL_ERROR_SENTENCE } from '../../../results/caveats/model-error.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { withDetails } from '../../../results/text/row-label.ts';
import { backendName } from '../../../results/text/series-style.ts';
import { countsOutcomes } from '../../../results/values/outcomes.ts';
import { captionWithNotes, shownTable } from '../../../results/values/overview-table.ts';
import { type SectionSummary, summarize } from '../../../results/values/summary.ts';
import type { PageFigures } from '../data.ts';
import { valuesTable } from './values-table.ts';

const COMMENT = /<!-- recorded: (.+?) -->/g;
const REFERENCE = /^(simulated:|extra:)?(?:table:(.+)|([^/]+)(?:\/(.+))?)$/;

export interface RecordedRuns {
  readonly real: LabResult;
  /** Shows what the real machine lacks, such as a second NUMA node. */
  readonly simulated: LabResult | null;
  /** The same machine's run of sections that a default run lacks. Without such a run, it is `real`. */
  readonly extra: LabResult;
}

interface Reference {
  readonly text: string;
  readonly isSimulated: boolean;
  readonly isExtra: boolean;
  readonly table: string | undefined;
  readonly section: string | undefined;
  readonly view: string | undefined;
}

/** Where a figure stands. A page may show the same one under two headings, which screen readers must tell apart. */
interface Slot {
  readonly id: string;
  readonly heading: string;
  readonly isFirstOfSection: boolean;
}

interface Figure {
  readonly html: Html;
  readonly charts: Readonly<Record<string, ChartSpec>>;
}

export function figureReferences(markdown: string): Reference[] {
  const texts = [...markdown.matchAll(COMMENT)].flatMap(([, list]) => list.split(' '));
  return texts.map((text) => {
    const [, run, table, section, view] = REFERENCE.exec(text) ?? [];
    return { text, isSimulated: run === 'simulated:', isExtra: run === 'extra:', table, section, view };
  });
}

/**
 * @param markdown - one section of the handout.
 * @param prefix - makes the ids of its charts unique in the page.
 * @throws ContractError if the section refers to nothing, or to a figure that the run lacks.
 */
export async function recordedFigures(markdown: string, runs: RecordedRuns, prefix: string): Promise<PageFigures> {
  const heading = markdown.split('\n')[0].replace(/^#+ /, '');
  const place = `In the handout of the lab ${runs.real.lab.name}, "${heading}"`;
  const references = figureReferences(markdown);
  if (references.length === 0) throw new ContractError(`${place} needs a comment <!-- recorded: IDS -->.`);
  const parts: Html[] = [];
  const charts: Record<string, ChartSpec> = {};
  for (const [index, reference] of references.entries()) {
    const record = recordFor(reference, runs);
    const { section, isSimulated } = reference;
    const first = references.find((other) => other.section === section && other.isSimulated === isSimulated);
    const slot = { id: `${prefix}-${index}`, heading, isFirstOfSection: first === reference };
    const figure = record && (await figureFor(reference, record, slot));
    if (!figure) throw new ContractError(`${place} refers to ${reference.text}, which the recorded run lacks.`);
    if (reference.isSimulated && !references[index - 1]?.isSimulated)
      parts.push(
        html`<p class="controls">The results below are from the simulated machine ${record.request.machine}. ${MODEL_ERROR_SENTENCE}</p>`,
      );
    parts.push(figure.html);
    Object.assign(charts, figure.charts);
  }
  return { html: html`${parts}`.text, charts };
}

function recordFor({ isSimulated, isExtra }: Reference, runs: RecordedRuns): LabResult | null {
  if (isSimulated) return runs.simulated;
  return isExtra ? runs.extra : runs.real;
}

export async function findingsIn(record: LabResult): Promise<Findings> {
  const { subjects } = withOwn(await findLab(record.lab.name), await discover());
  return new Findings(
    record,
    subjects.map(({ spec }) => spec),
  );
}

async function figureFor({ table, section, view }: Reference, record: LabResult, slot: Slot): Promise<Figure | null> {
  if (table !== undefined) return tableFigure(record, table, slot);
  const summary = summarize(record).find((summary) => summary.section.id === section);
  if (summary === undefined) return null;
  return view === undefined ? outcomesFigure(record, summary) : viewFigure(record, summary, view, slot);
}

async function tableFigure(record: LabResult, id: string, { heading }: Slot): Promise<Figure | null> {
  const { overview } = await findLab(record.lab.name);
  const findings = await findingsIn(record);
  const grid = gridsOf(findings, overview?.tables ?? []).find(({ spec }) => spec.id === id);
  if (grid === undefined) return null;
  const table = shownTable(record, ownTableOf(findings, grid));
  const { title, heads, rows } = table;
  const twin = renderTwin(`${heading}, ${title}`, {
    head: ['', ...heads.map((head) => head || 'value')],
    rows: rows.map(({ name, detail, values }) => [withDetails(name, detail ? [detail] : []), ...values]),
  });
  return { html: html`<h3>${title}</h3>${twin}<p class="note">${captionWithNotes(table)}</p>`, charts: {} };
}

function outcomesFigure(record: LabResult, summary: SectionSummary): Figure | null {
  if (!countsOutcomes(summary)) return null;
  const { title } = summary.section;
  return { html: html`<h3>${title}</h3>${scrolling(title, outcomesTable(record, summary))}`, charts: {} };
}

async function viewFigure(
  record: LabResult,
  summary: SectionSummary,
  name: string,
  { id, heading, isFirstOfSection }: Slot,
): Promise<Figure | null> {
  const { section } = summary;
  const view = (await buildViews(record, summary)).find((built) => built.id === `${anchor(section.id)}-${name}`);
  if (view === undefined) return null;
  const named = section.title === view.title ? view.title : `${section.title}: ${view.title}`;
  const title = withDetails(named, sharedBackend(summary));
  const shown = { ...view, id, title };
  const { chart, sentence, table, repeatsMeasurements } = view.result;
  // A report has the table of the section's cases beside each view, so a view may leave their values out.
  const lacksValues = isFirstOfSection && (table === null || !repeatsMeasurements);
  const values = lacksValues && valuesTable(`${heading}, ${title}`, record, summary);
  if (chart !== null) return { html: html`${renderView(heading, shown)}${values}`, charts: { [id]: chart } };
  return { html: html`<h3>${title}</h3><p>${sentence}</p>${renderChartOrTable(heading, shown)}${values}`, charts: {} };
}

/** Otherwise each case names its own. */
function sharedBackend({ rows }: SectionSummary): string[] {
  const backends = new Set(rows.map(({ cell }) => `in ${backendName(cell)}`));
  return backends.size === 1 ? [...backends] : [];
}
