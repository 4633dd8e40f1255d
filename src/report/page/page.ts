/** The report of one run as one HTML file that needs no network: renders from the record alone. */
import { renderDocument } from '../../io/html/document.ts';
import { type Html, html } from '../../io/html/html.ts';
import { day, moment } from '../../io/moment.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { type SectionSummary, summarize } from '../../results/summary.ts';
import { adviceSentence, answerSentence, type Cells, cellsOf, repeatSentence } from '../../results/words.ts';
import { pageScripts } from './chart-scripts.ts';
import {
  facts,
  figureTable,
  renderClaims,
  renderMachine,
  renderMethod,
  renderSubjects,
  renderSummary,
  renderWarnings,
} from './facts.ts';
import { anchor, chartData, drawView, folded, renderSection, type Shown } from './section.ts';
import { loadView } from './view-folder.ts';

export interface PageSource {
  /** Name of the result file, without folders. */
  readonly fileName: string;
  /** SHA-256 of its bytes, in hexadecimal. */
  readonly sha256: string;
}

/** @throws RangeError when a section asks for a view that does not exist. */
export async function renderPage(record: LabResult, source: PageSource): Promise<string> {
  const summaries = summarize(record);
  const shown = await Promise.all(summaries.map((summary) => buildViews(record, summary)));
  const cells = cellsOf(record);
  const body = html`<a class="skip" href="#content">Skip to the answers</a>

${renderHeader(record, cells)}
${renderContents(record)}
<main id="content">
${renderAnswers(record, cells)}
<section id="machine" aria-labelledby="machine-title">
<h2 id="machine-title">Machine and warnings</h2>
<div class="columns">
<div><h3>Machine</h3>${renderMachine(record)}</div>
<div><h3>Warnings</h3>${renderSummary(record, summaries)}</div>
</div>
</section>
${summaries.map((summary, at) => renderSection(record, summary, shown[at]))}
${part('claims', 'Claims', record.claims.length > 0 && renderClaims(record.claims, cells))}
${part('subjects', 'Algorithms', record.subjects.length > 0 && renderSubjects(record.subjects))}
${part('not-measured', 'Not measured', record.notMeasured.length > 0 && facts(record.notMeasured.map(({ what, reason }) => [what, reason])))}
${part('warnings', 'All warnings', record.warnings.length > 0 && renderWarnings(record.warnings))}
${part('method', 'Method', renderMethod(record))}
${part('reproduce', 'Reproduce', renderReproduce(record, source))}
</main>
${chartData(shown.flat())}`;
  const title = `${record.lab.name} lab, ${record.machine.label ?? record.machine.id ?? 'unknown machine'}, ${day(record.startedAt)}`;
  return renderDocument({ title, body, scripts: pageScripts() });
}

async function buildViews(record: LabResult, summary: SectionSummary): Promise<Shown[]> {
  const views = await Promise.all(summary.section.views.map(loadView));
  return views.map((view) =>
    drawView(`${anchor(summary.section.id)}-${view.name}`, view, view.build(record, summary.section, summary)),
  );
}

function renderHeader(record: LabResult, cells: Cells): Html {
  const { machine, advice = [] } = record;
  const meta = [
    machine.label,
    machine.cpu.model,
    `${machine.topology.cpus} CPUs`,
    moment(record.startedAt),
    `${Math.round(record.durationMs / 1000)} s`,
  ];
  const repeat = repeatSentence(record);
  return html`<header>
<p class="kicker">crosscore laboratory / ${record.lab.name}</p>
<h1>${record.headline}</h1>
${advice.length > 0 && html`<ul class="advice">${advice.map((one) => html`<li>${adviceSentence(one, cells)}</li>`)}${repeat !== null && html`<li>${repeat}</li>`}</ul>`}
<p class="meta">${meta.filter((part) => part !== null).join(' · ')}</p>
</header>`;
}

function renderContents(record: LabResult): Html {
  const links = [
    ['machine', 'Machine and warnings'],
    ...record.sections.map(({ id, title }) => [anchor(id), title]),
    ...(record.claims.length > 0 ? [['claims', 'Claims']] : []),
    ...(record.subjects.length > 0 ? [['subjects', 'Algorithms']] : []),
    ['method', 'Method'],
    ['reproduce', 'Reproduce'],
  ];
  return html`<nav aria-label="Contents"><ul>${links.map(([id, title]) => html`<li><a href="#${id}">${title}</a></li>`)}</ul></nav>`;
}

function renderAnswers({ answers }: LabResult, cells: Cells): Html {
  return html`<dl class="answers">${answers.map(
    (answer) => html`<div><dt>${answer.question}</dt><dd>${answerSentence(answer, cells)}
${(answer.figures?.length ?? 0) > 1 && folded('Figures', figureTable(answer.question, answer.figures ?? [], cells))}</dd></div>`,
  )}</dl>`;
}

function part(id: string, title: string, content: Html | false): Html | false {
  if (content === false) return false;
  return html`<section id="${id}" aria-labelledby="${id}-title"><h2 id="${id}-title">${title}</h2>${content}</section>`;
}

function renderReproduce({ command, lab, runId, seriesId }: LabResult, { fileName, sha256 }: PageSource): Html {
  const dirty = lab.dirty ? ', with uncommitted changes' : '';
  return html`<pre tabindex="0"><code>${command}</code></pre>
${facts([
  ['Raw data', html`<code class="hash">${fileName}</code>`],
  ['SHA-256', html`<code class="hash">${sha256}</code>`],
  ['Run', html`<code>${runId}</code>${runId === seriesId ? '' : html`, series <code>${seriesId}</code>`}`],
  ['Version', `${lab.version}${lab.commit === null ? '' : `, commit ${lab.commit}${dirty}`}`],
  ['Configuration', html`<code class="hash">${lab.configHash}</code>`],
])}`;
}
