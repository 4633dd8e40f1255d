/** A puzzle that is being played in a terminal: what a key does, and what is shown. */
import { readFileSync } from 'node:fs';
import { STATUS } from '../check/explore/layout.ts';
import { stepText } from '../check/explore/step-text.ts';
import { SLOT } from '../check/explore/thread-code.ts';
import { EVENT_LETTERS } from '../check/play/event-letters.ts';
import { placeOf } from '../check/play/page/place.ts';
import { pendingFault } from '../check/play/pending-fault.ts';
import type { Session } from '../check/play/session.ts';
import { counted } from '../io/counted.ts';
import { padWidth, wrapWidth } from '../io/text-width.ts';
import { valueText } from '../kernel/legend.ts';
import { answerOf, HOLDS } from './answers.ts';
import type { FoundPuzzle } from './puzzle.ts';
import { type CodeLine, codeRows } from './puzzle-code.ts';
import { judgeSchedule, move, scoreText, sessionOf } from './schedule-rung.ts';

const INDENT = '  ';
/** Between the parts of the screen. Older steps do not displace them. */
const BLANK_ROWS = 5;
const MIN_STEPS = 2;

export class PuzzleRound {
  readonly puzzle: FoundPuzzle;
  readonly #session: Session;
  readonly #source: readonly string[];
  /** The answer, if the last key has solved the puzzle. */
  solved: string | null = null;
  #note = '';
  /** The last key, if it was the letter of an event. The thread's digit follows. */
  #letter = '';

  constructor(puzzle: FoundPuzzle) {
    this.puzzle = puzzle;
    this.#session = sessionOf(puzzle);
    this.#source = readFileSync(puzzle.path, 'utf8').split(/\r?\n/);
  }

  /** What the keys of `press` do. */
  get keys(): string {
    const { threads, spurious } = this.puzzle;
    const mayTimeOut = this.#session.choices.some(({ event }) => event === 'times-out');
    return [
      `${[...threads.keys()].join(' ')} run a thread`,
      ...(spurious ? ['s wake one spuriously'] : []),
      ...(mayTimeOut ? ['t let one time out'] : []),
      'b back · r restart · h it holds',
    ].join(' · ');
  }

  /** A digit runs that thread, or after a letter makes that event happen to it. Other keys: back, restart, holds. */
  press(key: string): void {
    const session = this.#session;
    const isStep = /^\d$/.test(key);
    if (isStep && session.faults.length > 0) return; // the note says what is broken
    const letter = this.#letter;
    this.#letter = '';
    this.#note = '';
    this.solved = null;
    if (key === 'b') session.goTo(session.steps.length - 1);
    else if (key === 'r') session.goTo(0);
    else if (key === 'h') this.#claim();
    else if (isStep) this.#step(letter, Number(key));
    else if (Object.hasOwn(EVENT_LETTERS, key)) {
      this.#letter = key;
      this.#note = 'Which thread? Press its number.';
    }
  }

  #step(letter: string, thread: number): void {
    const session = this.#session;
    const { fewest, why } = this.puzzle;
    const obstacle = move(session, { letter, thread });
    if (obstacle !== null) {
      this.#note = thread < session.standings.length ? `T${obstacle.slice(1)}.` : `There is no thread ${thread}.`;
      return;
    }
    const [fault] = session.faults;
    if (fault) {
      this.solved = answerOf(session.path);
      this.#note = `${fault.sentence} ${scoreText(fault.preemptions, fewest)}. ${why}`;
    } else if (session.hasEnded) this.#note = 'All threads have ended, and nothing is broken. b: back, r: restart.';
    else this.#note = pendingFault(session) ?? '';
  }

  #claim(): void {
    const outcome = judgeSchedule(this.puzzle, HOLDS);
    if (outcome.verdict === 'pass') this.solved = HOLDS;
    this.#note = outcome.verdict === 'pass' ? `Right: no schedule breaks it. ${this.puzzle.why}` : outcome.sentence;
  }

  /** What the last key has led to. */
  get note(): string {
    const { steps, preemptions } = this.#session;
    if (steps.length === 0) return this.#note || 'Break it: choose which thread takes the next step.';
    return this.#note || `${counted(preemptions, 'preemption')} so far.`;
  }

  /** @param rows - at most this many lines are not blank. The oldest steps are left out first. */
  lines(columns: number, rows = Number.POSITIVE_INFINITY): string[] {
    const { steps } = this.#session;
    const width = Math.floor(columns / this.puzzle.threads.length);
    const state = [`Must hold: ${this.puzzle.promise}`, this.#words()].flatMap((text) => wrapWidth(text, columns));
    const head = this.puzzle.threads.map((_, thread) => padWidth(`thread ${thread}`, width, 'left')).join('');
    const trace = steps.flatMap((step) =>
      wrapWidth(INDENT + stepText(step), width).map((text) => ' '.repeat(width * step.thread) + text),
    );
    const room = rows - state.length - 1;
    const code = codeRows(this.#code(), columns, room - 1, steps.at(-1)?.thread ?? 0);
    const free = room - code.filter(Boolean).length;
    const shown = Math.max(1, Math.min(MIN_STEPS, free), room - code.length - BLANK_ROWS);
    return [...code, '', ...state, '', head.trimEnd(), ...trace.slice(-shown)];
  }

  /** The functions, and where each thread is. */
  #code(): CodeLine[] {
    const from = this.#source.findIndex((line) => /^(?:export )?function /.test(line));
    const to = this.#source.findIndex((line) => line.startsWith('export default'));
    const next = this.puzzle.threads.map((_, thread) => this.#nextLine(thread));
    return this.#source.slice(from, to - 1).map((text, at) => {
      const marks = next.map((line, thread) => (line === from + at + 1 ? String(thread) : ' ')).join('');
      return { marks, text };
    });
  }

  #nextLine(thread: number): number | null {
    const { state, layout, codes } = this.#session.machine;
    const status = state[layout.status[thread]];
    if (status !== STATUS.RUNNABLE && status !== STATUS.ASLEEP) return null;
    const site = codes[thread].sites[state[layout.threads[thread].at + SLOT.SITE]];
    // In an imported function, it is the line of the call.
    return [...site.calls.map(placeOf), site].findLast(({ path }) => path === this.puzzle.path)?.line ?? null;
  }

  /** `FLAG = UP  INSIDE = 1`. */
  #words(): string {
    const { machine } = this.#session;
    const { words } = machine.program.regions;
    const { at } = machine.layout.regions.words;
    return Object.entries(words.names)
      .map(([name, word]) => `${name} = ${valueText(words, word, machine.state[at + word])}`)
      .join(INDENT);
  }
}
