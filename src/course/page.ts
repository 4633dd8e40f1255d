/** An attempt at an exercise as one HTML page that needs no network. Renders from plain data alone. */
import { DIAGRAM_SHEET } from '../check/explore/space-time.ts';
import { renderDocument } from '../io/html/document.ts';
import { html } from '../io/html/html.ts';
import { scriptOf } from '../io/html/page-script.ts';
import { pageScripts } from '../report/page/chart-scripts.ts';
import { chartData, drawView } from '../report/page/section.ts';
import type { Judgement } from './judgement.ts';
import { lawSource, lawView } from './law-view.ts';
import { stagesOf } from './parts.ts';
import { part, renderEvidence, renderResult, renderRung, type ShownExercise } from './result-view.ts';

export interface CoursePage extends Judgement {
  readonly exercise: ShownExercise;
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

export const SHEETS: readonly URL[] = [new URL('page.css', import.meta.url), DIAGRAM_SHEET];
export const MARK_CAUSES: URL = new URL('../net/diagram-script.ts', import.meta.url);

export function coursePage(source: CoursePage): string {
  const { exercise, results, curves, command, handout, next, play } = source;
  const { id, title, task, rungs, parts } = exercise;
  const stages = stagesOf(parts, results);
  const shown = curves ? [drawView('law-chart', curves, lawView(curves), lawSource(curves))] : [];
  const body = html`<a class="skip" href="#content">Skip to the result</a>
<header>
<p class="kicker">crosscore course / ${id}</p>
<h1>${title}</h1>
<p>${task}</p>
${(handout || next) && html`<nav class="handouts" aria-label="Handouts">${handout && html`<a href="${handout.href}">Handout</a>`} ${next && html`<a href="${next.href}" rel="next">Next exercise: ${next.title}</a>`}</nav>`}
</header>
<main id="content">
<ol class="rungs">${rungs.map((rung, at) => renderRung(rung, stages[at]?.status ?? 'not tried'))}</ol>
${renderResult(exercise, results)}
${renderEvidence(exercise, source, shown, play && html`<p><a href="${play.href}">${play.title}</a></p>`)}
${part('repeat', 'Repeat', html`<pre tabindex="0"><code>${command}</code></pre>`)}
</main>
${chartData(shown)}`;
  const scripts = [...(curves ? pageScripts() : []), scriptOf(MARK_CAUSES)];
  return renderDocument({ title: `${id} ${title}`, sheets: SHEETS, body, scripts });
}
