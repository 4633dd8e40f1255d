/** An exercise: its handout beside the editor, the hints and the result. */
import { element, enable, setText } from '../../../check/play/page/element.ts';
import { answerIn, withAnswer } from '../../answers.ts';
import { firstOpenHole } from '../../hole-marker.ts';
import type { CourseData, PageExercise, PuzzleAnswers } from '../data.ts';
import { Attempt } from './attempt.ts';
import { Editor } from './editor.ts';
import { button, type View, withMarkup } from './markup.ts';
import { failureOf, partResultOf, ResultPanel } from './result-panel.ts';
import { type SchedulerFrame, schedulerFrame } from './scheduler-frame.ts';
import { type Reason, Work } from './work.ts';
import { addAnswerFields } from './written-fields.ts';

const REASONS: Readonly<Record<Reason, string>> = {
  passed: 'passed',
  'passed-here': 'passed here',
  replaced: 'replaced',
};

/** By the id of an exercise: its last run, whose result is shown again when the learner comes back. */
const lastAttempts = new Map<string, Attempt>();

export function forgetResults(): void {
  lastAttempts.clear();
}

export class ExerciseView implements View {
  readonly title: string;
  readonly root: HTMLElement;
  readonly #course: CourseData;
  readonly #exercise: PageExercise;
  readonly #work: Work;
  readonly #editor: Editor;
  readonly #result: ResultPanel;
  readonly #scheduler: SchedulerFrame | null;
  readonly #run = button('Run', () => this.#runOrStop(), { class: 'primary', 'aria-keyshortcuts': 'Control+Enter' });
  readonly #hint = button('Hint', () => this.#nextHint());
  readonly #hints = element('div', { class: 'hints', 'aria-live': 'polite' });
  readonly #versions = element('ul');
  readonly #status = element('span', { class: 'status' });
  #attempt: Attempt | null = null;
  #isRemoved = false;

  constructor(course: CourseData, exercise: PageExercise) {
    const { id, title, name, html, puzzles } = exercise;
    this.title = `${id} ${title}`;
    this.#course = course;
    this.#exercise = exercise;
    this.#work = new Work(exercise);
    this.#editor = new Editor(`${name}.ts`, this.#work.text, (text) => this.#save(text));
    this.#result = new ResultPanel(course, exercise, (line) => {
      this.#editor.reveal(line);
      this.#editor.focus();
    });
    const first = () => ({ id, ...puzzles, answers: this.#answers() });
    this.#scheduler =
      puzzles && schedulerFrame(course, first, { onAnswer: (puzzle, answer) => this.#writeAnswer(puzzle, answer) });

    const skip = button('Skip to your work', () => (this.#scheduler?.root ?? this.#editor).focus(), { class: 'jump' });
    const prose = withMarkup('prose', html);
    addAnswerFields(prose, exercise.route);
    const handout = element('article', { class: 'pane', 'aria-label': 'Handout', tabindex: 0 }, skip, prose);
    this.root = element('div', { class: 'exercise' }, handout, this.#bench());
    this.root.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.target instanceof HTMLAnchorElement)
        return;
      event.preventDefault();
      this.#start();
    });
    this.refresh();
    this.#editor.reveal(firstOpenHole(this.#work.text) ?? 1);
  }

  attached(): void {
    this.#attempt = lastAttempts.get(this.#exercise.id) ?? null;
    const stored = this.#work.partResult;
    if (this.#attempt) this.#showResult(this.#attempt);
    else if (stored) this.#result.showStored(stored);
    this.#markOutdated();
  }

  refresh(): void {
    this.#editor.text = this.#work.text;
    setText(this.#status, this.#work.status);
    const { hints } = this.#exercise;
    const shown = hints.slice(0, this.#work.hints);
    // Only a new hint is added, so that a screen reader does not repeat the others.
    for (const [at, hint] of shown.entries())
      if (at >= this.#hints.children.length)
        this.#hints.append(element('p', {}, element('strong', {}, `Hint ${at + 1} of ${hints.length}. `), hint));
    enable(this.#hint, shown.length < hints.length);
    const versions = this.#work.versions.map(({ keptAt, reason, text }) => {
      const name = `${new Date(keptAt).toLocaleString()}, ${REASONS[reason]}`;
      const restore = button('Restore', () => this.#replace(text), { 'aria-label': `Restore ${name}` });
      return element('li', {}, restore, foldedCode(name, text));
    });
    this.#versions.replaceChildren(...versions);
  }

  remove(): void {
    this.#isRemoved = true;
    this.#attempt?.end('You left the exercise while it was running.');
    this.#result.clear();
    this.#scheduler?.remove();
    this.#editor.remove();
  }

  #bench(): HTMLElement {
    const { name, solution, stub } = this.#exercise;
    const file = element('span', { class: 'file' }, `${name}.ts`, this.#status);
    const keys = element('span', { class: 'keys' }, 'Ctrl+Enter runs');
    const versions = element(
      'details',
      {},
      element('summary', {}, 'Earlier versions'),
      element('p', { class: 'note' }, 'Each file that passes is kept here, and so is each that you replace.'),
      this.#versions,
      button('Start over', () => this.#replace(stub)),
    );
    return element(
      'section',
      { class: 'pane bench', 'aria-label': 'Your work' },
      this.#scheduler?.root ?? null,
      element('div', { class: 'toolbar' }, file, keys),
      this.#editor.root,
      element('div', { class: 'toolbar buttons' }, this.#run, this.#hint),
      this.#hints,
      this.#result.root,
      element('div', { class: 'more' }, versions, solution === null ? null : foldedCode('Solution', solution)),
    );
  }

  #save(text: string): void {
    this.#work.text = text;
    setText(this.#status, this.#work.status);
    this.#markOutdated();
    this.#scheduler?.post({ answers: this.#answers() });
  }

  #markOutdated(): void {
    const graded = this.#attempt ?? this.#work.partResult;
    this.#result.markOutdated(graded !== null && graded.text !== this.#editor.text);
  }

  #replace(text: string): void {
    this.#work.replace(text);
    this.refresh();
    this.#editor.focus();
  }

  #nextHint(): void {
    this.#work.hints = Math.min(this.#work.hints + 1, this.#exercise.hints.length);
    this.refresh();
    this.#hints.scrollIntoView({ block: 'nearest' });
  }

  #answers(): PuzzleAnswers {
    const names = this.#exercise.puzzles?.names ?? [];
    return Object.fromEntries(names.map((name) => [name, answerIn(this.#editor.text, name)]));
  }

  #writeAnswer(name: string, answer: string): void {
    const text = withAnswer(this.#editor.text, name, answer);
    if (text !== null) this.#editor.text = text;
    else
      setText(
        this.#result.verdict,
        `The answer was not saved. Make the function '${name}' in your file return '${answer}'.`,
      );
  }

  #runOrStop(): void {
    if (this.#attempt && !this.#attempt.hasEnded) this.#attempt.end('You stopped it.');
    else this.#start();
  }

  #start(): void {
    this.#attempt?.end(null);
    const attempt: Attempt = new Attempt(this.#course, this.#exercise, this.#editor.text, () => this.#show(attempt));
    this.#attempt = attempt;
    lastAttempts.set(this.#exercise.id, attempt);
    this.#result.markOutdated(false);
    this.#show(attempt);
    this.#result.verdict.scrollIntoView({ block: 'nearest' });
  }

  #show(attempt: Attempt): void {
    // A run that ends because the work was cleared must not store its pass again.
    if (this.#isRemoved) return;
    setText(this.#run, attempt.hasEnded ? 'Run' : 'Stop');
    if (attempt.hasPassed) this.#work.keep(attempt.left.size > 0 ? 'passed-here' : 'passed', attempt.text);
    if (attempt.isDecided) this.#work.partResult = partResultOf(this.#exercise, attempt);
    this.#showResult(attempt);
    if (attempt.hasEnded) this.refresh();
  }

  #showResult(attempt: Attempt): void {
    const { line = null, sentence = '' } = failureOf(attempt) ?? {};
    // After an edit, the line may be another one.
    this.#editor.mark(attempt.text === this.#editor.text ? line : null, sentence);
    this.#result.show(attempt);
  }
}

function foldedCode(summary: string, code: string): HTMLElement {
  const listing = element('pre', { tabindex: 0 }, element('code', {}, code));
  return element('details', {}, element('summary', {}, summary), listing);
}
