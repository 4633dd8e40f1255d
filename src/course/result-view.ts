/** The result of an attempt as HTML, from plain data alone. It also runs in the course's page. */
import { executionDiagram } from '../check/explore/space-time.ts';
import { type Content, type Html, html } from '../io/html/html.ts';
import { shivizLog } from '../net/shiviz.ts';
import { MOST_EVENTS, spaceTime } from '../net/space-time.ts';
import { folded, renderTwin, renderView, type Shown } from '../report/page/section.ts';
import type { RungResult } from './climb.ts';
import { COST_HEAD, costRows } from './cost-rows.ts';
import type { Exercise, Failed, Rung, Story } from './exercise.ts';
import type { Judgement } from './judgement.ts';
import { partsHeadline, stagesOf } from './parts.ts';
import { storyText } from './story-text.ts';

/** As much of an exercise as its result shows. */
export interface ShownExercise extends Pick<Exercise, 'id' | 'title' | 'task' | 'parts'> {
  readonly rungs: readonly Pick<Rung, 'name' | 'property' | 'budget' | 'needs'>[];
}

interface Stop {
  /** Its class in the style sheet. */
  readonly style: string;
  readonly headline: string;
}

/** Room for a column per node or thread; the page scrolls. */
const TEXT_COLUMNS = 140;
/** The class of a stage in the style sheet. */
const STYLES = {
  passed: 'pass',
  failed: 'fail',
  inconclusive: 'unknown',
  'not started': 'open',
  'not tried': 'open',
  running: 'running',
  'needs Node.js': 'left',
} as const;

/**
 * The counterexample of a failure, or the measurements after a pass.
 *
 * @param shown - the chart of `judgement.curves`.
 * @param play - leads to the counterexample in the scheduler.
 */
export function renderEvidence(
  { id, title, rungs }: ShownExercise,
  judgement: Judgement,
  shown: readonly Shown[],
  play: Content,
): Html {
  const { results, tables = [] } = judgement;
  const last = results.at(-1);
  const failed = last?.outcome.verdict === 'pass' ? undefined : last?.outcome;
  const happened = [
    play,
    failed?.story && renderStory(failed.story, failed.sentence, id),
    failed?.printed?.length && html`<pre tabindex="0">${failed.printed.join('\n')}</pre>`,
  ].filter(Boolean);
  const costs = last?.outcome.verdict === 'pass' ? costRows(rungs, judgement) : [];
  const costTitle = judgement.references.length > 0 ? 'Compared with the solution' : 'Measured';
  return html`${failed?.state && part('state', 'The state', html`<p>${failed.state.title}</p>${renderTwin('The state', failed.state)}`)}
${part('story', 'What happened', happened.length > 0 && happened)}
${part('law', 'The law', shown.length > 0 && shown.map((view) => renderView(title, view)))}
${tables.map((table, nth) => part(`table-${nth + 1}`, table.title, [table.warning && html`<p class="result unknown">${table.warning}</p>`, renderTwin(table.title, table)]))}
${part('measured', costTitle, costs.length > 0 && renderTwin('Measured', { head: COST_HEAD, rows: costs }))}`;
}

export function part(id: string, title: string, content: Content): Html | false {
  if (content === false) return false;
  return html`<section aria-labelledby="${id}"><h2 id="${id}">${title}</h2>${content}</section>`;
}

export function renderRung({ name, property }: Pick<Rung, 'name' | 'property'>, status: keyof typeof STYLES): Html {
  // A property is worded as a fact, which only a pass has shown.
  const text = status === 'passed' ? property : `Required: ${property}`;
  return html`<li class="${STYLES[status]}"><strong>${name}</strong> <em>${status}</em><p>${text}</p></li>`;
}

/** Describes where an attempt has stopped. `failed` is the outcome of its last result. */
export function stopOf({ parts }: ShownExercise, results: readonly RungResult[], failed: Failed): Stop {
  const stages = stagesOf(parts, results);
  const last = stages.at(-1);
  if (!last) return { style: failed.verdict, headline: 'The file cannot be run.' };
  const ofParts = partsHeadline(parts, stages);
  if (last.status !== 'not started')
    return { style: failed.verdict, headline: `${ofParts} ${last.name}: ${last.status}.`.trimStart() };
  return { style: stages.length > 1 ? 'partial' : 'open', headline: ofParts };
}

export function renderResult(exercise: ShownExercise, results: readonly RungResult[]): Content {
  const outcome = results.at(-1)?.outcome;
  if (!outcome) return null;
  if (outcome.verdict === 'pass') return html`<p class="result pass">All ${exercise.rungs.length} checks passed.</p>`;
  const { style, headline } = stopOf(exercise, results, outcome);
  return html`<p class="result ${style}"><strong>${headline}</strong> ${outcome.sentence}</p>`;
}

export function renderStory(story: Story, diagnosis: string, id: string): Content {
  const text = html`<pre tabindex="0">${storyText(story, TEXT_COLUMNS, MOST_EVENTS).join('\n')}</pre>`;
  if (story.kind === 'threads') return html`${executionDiagram(story.failure)}${folded('The run as text', text)}`;
  const { flights, notes } = story.trace;
  if (flights.length + notes.length === 0) return html`<p>No node sent a message.</p>`;
  const log = `data:text/plain;charset=utf-8,${encodeURIComponent(shivizLog(story.trace, MOST_EVENTS).toWellFormed())}`;
  return html`<div class="wide">${spaceTime(story, { diagnosis })}</div>
<div class="narrow">${spaceTime(story, { diagnosis, isNarrow: true })}</div>
${folded('The run as text', text)}
<p class="note"><a href="${log}" download="${id}-shiviz.log">The run as a log</a> for <a href="https://bestchai.bitbucket.io/shiviz/">ShiViz</a>, which searches and compares runs.</p>`;
}
