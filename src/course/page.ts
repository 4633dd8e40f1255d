/** An attempt at an exercise as one HTML page that needs no network. Renders from plain data alone. */
import { DIAGRAM_SHEET, executionDiagram } from '../check/explore/space-time.ts';
import { renderDocument } from '../io/html/document.ts';
import { type Content, type Html, html } from '../io/html/html.ts';
import { scriptOf } from '../io/html/page-script.ts';
import { shivizLog } from '../net/shiviz.ts';
import { MOST_EVENTS, spaceTime } from '../net/space-time.ts';
import { pageScripts } from '../report/page/chart-scripts.ts';
import { chartData, drawView, folded, renderTwin, renderView } from '../report/page/section.ts';
import type { RungResult } from './climb.ts';
import { COST_HEAD, costRows } from './cost-rows.ts';
import type { Exercise, Rung, Story } from './exercise.ts';
import type { Judgement } from './judge.ts';
import { lawView } from './law-view.ts';
import { storyText } from './story-text.ts';

export interface CoursePage extends Judgement {
  /** An exercise, or as much of it. */
  readonly exercise: Pick<Exercise, 'id' | 'title' | 'task'> & {
    readonly rungs: readonly Pick<Rung, 'name' | 'property' | 'budget'>[];
  };
  /** Repeats it. */
  readonly command: string;
  readonly handout?: Link | null;
  /** The handout of the next exercise. */
  readonly next?: Link | null;
  /** The counterexample on the page of `play`. */
  readonly play?: Link | null;
}

export interface Link {
  readonly title: string;
  readonly href: string;
}

/** Room for a column per node or thread; the page scrolls. */
const TEXT_COLUMNS = 140;
export const SHEETS: readonly URL[] = [new URL('page.css', import.meta.url), DIAGRAM_SHEET];
export const MARK_CAUSES: URL = new URL('../net/mark-causes.ts', import.meta.url);

export function coursePage(source: CoursePage): string {
  const { exercise, results, curves, tables = [], command, handout, next, play } = source;
  const { id, title, task, rungs } = exercise;
  const last = results.at(-1);
  const failed = last?.outcome.verdict === 'pass' ? undefined : last?.outcome;
  const happened = [
    play && html`<p><a href="${play.href}">${play.title}</a></p>`,
    failed?.story && renderStory(failed.story, failed.sentence, id),
    failed?.printed?.length && html`<pre tabindex="0">${failed.printed.join('\n')}</pre>`,
  ].filter(Boolean);
  const costs = last?.outcome.verdict === 'pass' ? costRows(rungs, source) : [];
  const shown = curves ? [drawView('law-chart', curves, lawView(curves))] : [];
  const body = html`<a class="skip" href="#content">Skip to the result</a>
<header>
<p class="kicker">crosscore course / ${id}</p>
<h1>${title}</h1>
<p>${task}</p>
${(handout || next) && html`<nav class="handouts" aria-label="Handouts">${handout && html`<a href="${handout.href}">Handout</a>`} ${next && html`<a href="${next.href}" rel="next">Next exercise: ${next.title}</a>`}</nav>`}
</header>
<main id="content">
<ol class="rungs">${rungs.map((rung, at) => renderRung(rung, results[at]))}</ol>
${last && renderResult(last, rungs.length)}
${failed?.state && part('state', 'The state', html`<p>${failed.state.title}</p>${renderTwin('The state', failed.state)}`)}
${part('story', 'What happened', happened.length > 0 && happened)}
${part('law', 'The law', shown.length > 0 && shown.map((view) => renderView(title, view)))}
${tables.map((table, nth) => part(`table-${nth + 1}`, table.title, [table.warning && html`<p class="result unknown">${table.warning}</p>`, renderTwin(table.title, table)]))}
${part('measured', 'Compared with the solution', costs.length > 0 && renderTwin('Measured', { head: COST_HEAD, rows: costs }))}
${part('repeat', 'Repeat', html`<pre tabindex="0"><code>${command}</code></pre>`)}
</main>
${chartData(shown)}`;
  const scripts = [...(curves ? pageScripts() : []), scriptOf(MARK_CAUSES)];
  return renderDocument({ title: `${id} ${title}`, sheets: SHEETS, body, scripts });
}

export function part(id: string, title: string, content: Content): Html | false {
  if (content === false) return false;
  return html`<section aria-labelledby="${id}"><h2 id="${id}">${title}</h2>${content}</section>`;
}

const VERDICTS = { pass: 'passed', fail: 'failed', unknown: 'inconclusive', open: 'not tried' } as const;

function renderRung({ name, property }: Pick<Rung, 'name' | 'property'>, result: RungResult | undefined): Html {
  const verdict = result?.outcome.verdict ?? 'open';
  return html`<li class="${verdict}"><strong>${name}</strong> <em>${VERDICTS[verdict]}</em><p>${property}</p></li>`;
}

function renderResult({ rung, outcome }: RungResult, count: number): Html {
  if (outcome.verdict === 'pass') return html`<p class="result pass">All ${count} checks passed.</p>`;
  return html`<p class="result ${outcome.verdict}"><strong>${rung}: ${VERDICTS[outcome.verdict]}.</strong> ${outcome.sentence}</p>`;
}

export function renderStory(story: Story, diagnosis: string, id: string): Content {
  const text = html`<pre tabindex="0">${storyText(story, TEXT_COLUMNS, MOST_EVENTS).join('\n')}</pre>`;
  if (story.kind === 'threads') return html`${executionDiagram(story.failure)}${folded('The run as text', text)}`;
  const { flights, notes } = story.trace;
  if (flights.length + notes.length === 0) return html`<p>No node sent a message.</p>`;
  const log = `data:text/plain;base64,${Buffer.from(shivizLog(story.trace, MOST_EVENTS)).toString('base64')}`;
  return html`<div class="wide">${spaceTime(story, { diagnosis })}</div>
<div class="narrow">${spaceTime(story, { diagnosis, isNarrow: true })}</div>
${folded('The run as text', text)}
<p class="note"><a href="${log}" download="${id}-shiviz.log">The run as a log</a> for <a href="https://bestchai.bitbucket.io/shiviz/">ShiViz</a>, which searches and compares runs.</p>`;
}
