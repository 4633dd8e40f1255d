/** Shows an attempt while it runs and after it. All that comes from the grader is escaped. */
import { element, setText } from '../../../check/play/page/element.ts';
import { counted, listed } from '../../../io/counted.ts';
import { type Html, html } from '../../../io/html/html.ts';
import { markCauses } from '../../../net/mark-causes.ts';
import { showCharts } from '../../../report/page/live-charts.ts';
import type { Failed } from '../../exercise.ts';
import { lawSource, lawView } from '../../law-view.ts';
import { partClauses, type Stage, stagesOf } from '../../parts.ts';
import { renderEvidence, renderRung, stopOf } from '../../result-view.ts';
import type { CourseData, PageExercise } from '../data.ts';
import { type Attempt, SILENT } from './attempt.ts';
import { button } from './markup.ts';
import { type SchedulerFrame, schedulerFrame } from './scheduler-frame.ts';
import type { PartResult } from './work.ts';

const CHART = 'law-chart';
const OUTDATED = 'This result is for an earlier version of your file. Press Run to grade the current one.';

export class ResultPanel {
  readonly root: HTMLElement;
  /** Stays in the page: a screen reader does not read out a status that is new. */
  readonly verdict: HTMLElement = element('p', { class: 'result', role: 'status' });
  readonly #outdated = element('p', { class: 'note', hidden: true }, OUTDATED);
  readonly #actions = element('p', { class: 'actions' });
  readonly #stages = element('div');
  readonly #evidence = element('div', { class: 'evidence' });
  readonly #course: CourseData;
  readonly #exercise: PageExercise;
  readonly #goTo: (line: number) => void;
  #scheduler: SchedulerFrame | undefined;

  constructor(course: CourseData, exercise: PageExercise, goTo: (line: number) => void) {
    this.#course = course;
    this.#exercise = exercise;
    this.#goTo = goTo;
    this.root = element('div', {}, this.verdict, this.#outdated, this.#actions, this.#stages, this.#evidence);
    this.show(null);
  }

  show(attempt: Attempt | null): void {
    const [mood, text] = attempt ? verdictOf(this.#exercise, attempt) : ['open', this.#exercise.task];
    const stages = stagesOf(this.#exercise.parts, attempt?.judgement.results ?? []);
    this.#showVerdict(mood, text, renderStages(this.#exercise, stages, attempt));
    this.#actions.replaceChildren(...(attempt?.hasEnded ? this.#actionsAfter(attempt) : []));
    this.clear();
    if (attempt?.hasEnded && attempt.isDecided) this.#showEvidence(attempt);
  }

  /** Shows the result of an earlier visit, without its counterexample. */
  showStored({ style, verdict, stages }: PartResult): void {
    this.#showVerdict(style, verdict, renderStages(this.#exercise, stages, null));
  }

  #showVerdict(mood: string, text: string, stages: Html): void {
    this.verdict.className = `result ${mood}`;
    setText(this.verdict, text);
    this.#stages.innerHTML = stages.text;
  }

  markOutdated(isOutdated: boolean): void {
    this.#outdated.hidden = !isOutdated;
    this.root.classList.toggle('outdated', isOutdated);
  }

  clear(): void {
    this.#scheduler?.remove();
    showCharts({});
    this.#evidence.replaceChildren();
  }

  #actionsAfter(attempt: Attempt): HTMLElement[] {
    const line = failureOf(attempt)?.line ?? attempt.unreachedHole;
    if (line) return [button(`Go to line ${line}`, () => this.#goTo(line))];
    const { exercises } = this.#course;
    const next = exercises.at(exercises.indexOf(this.#exercise) + 1);
    return attempt.hasPassed && next
      ? [element('a', { href: `#${next.route}` }, `Next: ${next.id} ${next.title} →`)]
      : [];
  }

  #showEvidence({ judgement, omitted, hasPassed, interruption }: Attempt): void {
    const { curves, playable, hasPrinted } = judgement;
    const shown = curves
      ? [{ id: CHART, title: curves.title, result: lawView(curves), source: lawSource(curves), image: null }]
      : [];
    const notes = [...omitted].map((title) => `Some measurements need Node.js, and are missing here: “${title}”`);
    if (interruption !== null) notes.push(`This report is incomplete. ${interruption}`);
    if (hasPassed && hasPrinted) notes.push('What console.log prints is shown only in the trace of a failure.');
    this.#evidence.innerHTML = html`${renderEvidence(this.#exercise, judgement, shown, null)}
${notes.map((note) => html`<p class="note">${note}</p>`)}`.text;
    for (const link of this.#evidence.querySelectorAll<HTMLAnchorElement>('a[href^="http"]')) link.target = '_blank';
    markCauses(this.#evidence);
    showCharts(Object.fromEntries(shown.flatMap(({ id, result }) => (result.chart ? [[id, result.chart]] : []))));
    if (!playable) return;
    this.#scheduler = schedulerFrame(this.#course, () => playable);
    this.#evidence.append(element('section', {}, element('h2', {}, 'Try other orders'), this.#scheduler.root));
  }
}

export function failureOf({ judgement }: Attempt): Failed | undefined {
  const outcome = judgement.results.at(-1)?.outcome;
  return outcome?.verdict === 'pass' ? undefined : outcome;
}

/** Returns what to keep of a decided attempt, or `null` if it says nothing about parts. */
export function partResultOf(exercise: PageExercise, attempt: Attempt): PartResult | null {
  const stages = stagesOf(exercise.parts, attempt.judgement.results);
  if (attempt.hasPassed || partClauses(exercise.parts, stages).length === 0) return null;
  const [style, verdict] = verdictOf(exercise, attempt);
  return { text: attempt.text, stages, style, verdict };
}

function verdictOf(exercise: PageExercise, attempt: Attempt): [mood: string, text: string] {
  const { judgement, left, interruption, isDecided, hasEnded, hasPassed, running } = attempt;
  if (interruption !== null && !isDecided)
    return ['unknown', `${running ? `${running}: no` : 'No'} verdict. ${interruption}`];
  if (!isDecided && !hasEnded) return ['open', attempt.isSilent ? `Running… ${SILENT}` : 'Running…'];
  const failed = failureOf(attempt);
  if (failed) {
    const { style, headline } = stopOf(exercise, judgement.results, failed);
    return [style, `${headline} ${failed.sentence}`];
  }
  const hole = attempt.unreachedHole;
  if (hole !== null)
    return ['unknown', `The stages here passed, but those that need Node.js may not: line ${hole} is still a hole.`];
  if (!hasPassed) return ['unknown', 'No verdict: this file needs Node.js. Download your answers to have it graded.'];
  const passed = judgement.results.length;
  const score = `${passed} of ${counted(passed + left.size, 'stage')}`;
  const text = left.size > 0 ? `Passed here: ${score}. The rest needs Node.js.` : `Passed: ${score}.`;
  return ['pass', hasEnded ? text : `${text} Measuring…`];
}

function renderStages({ rungs }: PageExercise, stages: readonly Stage[], attempt: Attempt | null): Html {
  const needsOf = (rung: (typeof rungs)[number]): string | undefined => attempt?.left.get(rung.name) ?? rung.needs;
  const items = rungs.map((rung) => {
    if (needsOf(rung)) return renderRung(rung, 'needs Node.js');
    const tried = stages.find(({ name }) => name === rung.name);
    const isRunning = attempt?.running === rung.name && !attempt.hasEnded;
    return renderRung(rung, tried?.status ?? (isRunning ? 'running' : 'not tried'));
  });
  const needs = rungs.flatMap((rung) => needsOf(rung) ?? []);
  // `grade` knows only of the stages that declare what they need.
  const undeclared = rungs.find((rung) => needsOf(rung) && !rung.needs);
  const points = undeclared
    ? `The stages after “${undeclared.name}” earn their points only if that one passes too.`
    : 'Each stage that passes here earns its points.';
  const note = html`<p class="note">This page lacks ${listed([...new Set(needs)])}, so it leaves ${counted(needs.length, 'stage')} to
<code>exercise grade</code>, which takes your download. ${points}</p>`;
  return html`<ol class="rungs" aria-label="Stages">${items}</ol>${needs.length > 0 && note}`;
}
