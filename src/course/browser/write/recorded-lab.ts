/** A lab's handout with what a recorded run has found, which the page shows after the learner's predictions. */
import { readFileSync } from 'node:fs';
import { type Html, html } from '../../../io/html/html.ts';
import { day } from '../../../io/moment.ts';
import { discover } from '../../../kernel/registry.ts';
import { Findings } from '../../../lab/conclude/findings.ts';
import { overviewTables } from '../../../lab/conclude/overview-tables.ts';
import { findLab } from '../../../lab/find.ts';
import { withOwn } from '../../../lab/plan/own-registry.ts';
import { buildViews } from '../../../report/page/build-views.ts';
import { renderTwin, renderView, type Shown } from '../../../report/page/section.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { cpuCountText } from '../../../results/text/cpu-count.ts';
import { captionWithNotes, type OverviewTable } from '../../../results/values/overview-table.ts';
import { summarize } from '../../../results/values/summary.ts';
import type { Asked, LabQuestions } from '../../predict/find.ts';
import { formOf } from '../../predict/form.ts';
import type { PageLab, PageQuestion, PageRound } from '../data.ts';
import type { Handouts } from './handouts.ts';

/** The paragraph that ends a round of questions, and names its tables in italics. */
const LOOK = /^\*\*Look\*\*(.*(?:\n.+)*)/gm;

interface SectionView {
  /** That of the section. */
  readonly title: string;
  readonly view: Shown;
}

export async function recordedLab(
  { lab, handout, rounds }: LabQuestions,
  record: LabResult,
  handouts: Handouts,
  hasSolutions: boolean,
): Promise<PageLab> {
  const spec = await findLab(lab);
  const subjects = withOwn(spec, await discover()).subjects.map((subject) => subject.spec);
  const findings = new Findings(record, subjects);
  const tables = overviewTables(spec.overview, findings);
  const views = await viewsOf(record);
  const markdown = readFileSync(handout, 'utf8').replaceAll('\r\n', '\n');
  const looks = [...markdown.matchAll(LOOK)].map(([, paragraph]) => paragraph.replaceAll('\n', ' '));
  const marked = markdown.replaceAll(LOOK, '<div class="round"></div>\n\n$&');
  return {
    ...handouts.handout(handout, marked, { hasSolutions, linksSources: true }),
    origin: originOf(record),
    rounds: rounds.map(({ asked }, at) => ({
      questions: asked.map((one) => answered(one, findings)),
      ...evidence(namesIn(looks[at]), tables, views, at),
    })),
  };
}

/** A name is that of a table of the lab's one screen, or else of a view or a section of its report. */
function evidence(
  names: readonly string[],
  tables: readonly OverviewTable[],
  views: readonly SectionView[],
  round: number,
): Pick<PageRound, 'html' | 'charts'> {
  const isNamed = (name: string, { title }: { readonly title: string }): boolean => title.startsWith(name);
  const shownTables = tables.filter((table) => names.some((name) => isNamed(name, table)));
  const found = names
    .filter((name) => !tables.some((table) => isNamed(name, table)))
    .flatMap((name) => views.find(({ view }) => isNamed(name, view)) ?? views.find((one) => isNamed(name, one)) ?? []);
  const shown = [...new Set(found)].map(({ title, view }) => ({
    ...view,
    id: `${view.id}-${round}`,
    title: title === view.title ? title : `${title}: ${view.title}`,
  }));
  return {
    html: html`${shownTables.map(renderTable)}${shown.map((view) => renderView('Recorded', view))}`.text,
    charts: Object.fromEntries(shown.flatMap(({ id, result }) => (result.chart ? [[id, result.chart]] : []))),
  };
}

async function viewsOf(record: LabResult): Promise<SectionView[]> {
  const views: SectionView[] = [];
  for (const summary of summarize(record))
    for (const view of await buildViews(record, summary)) views.push({ title: summary.section.title, view });
  return views;
}

function originOf({ machine, startedAt }: LabResult): string {
  const virtual = machine.os.virt === null ? '' : ` (virtual, ${machine.os.virt})`;
  const hardware = `${machine.cpu.model ?? 'an unknown CPU'}, ${cpuCountText(machine)}${virtual}`;
  return `${hardware}, Node.js ${machine.runtime.node}, on ${day(startedAt)}`;
}

/** A mark has the measured value, whichever answer it is for. */
function answered({ question, prediction }: Asked, findings: Findings): PageQuestion {
  const { read, example } = formOf(prediction);
  const mark = read(example)?.(findings);
  const missing = mark?.needs
    ? `Not measured: it needs ${mark.needs}.`
    : 'No single value answers this. Compare it with the results below.';
  return { ...question, part: prediction.part ?? '', recorded: mark?.measured || missing };
}

function namesIn(look: string): string[] {
  return [...look.matchAll(/\*([^*]+)\*/g)].map(([, name]) => name);
}

function renderTable(overview: OverviewTable): Html {
  const { title, heads, rows } = overview;
  const table = renderTwin(title, { head: ['', ...heads], rows: rows.map(({ name, values }) => [name, ...values]) });
  return html`<h3>${title}</h3>${table}<p class="note">${captionWithNotes(overview)}</p>`;
}
