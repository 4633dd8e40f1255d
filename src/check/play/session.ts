/**
 * A program whose threads are scheduled by a player, step by step. Without a page or a terminal: both show what a
 * session says.
 */
import type { Failure } from '../explore/exploration.ts';
import { Machine } from '../explore/machine.ts';
import { replay } from '../explore/replay.ts';
import { readSchedule, scheduleText } from '../explore/schedule.ts';
import { PROGRESS } from '../explore/stuck.ts';
import { traceOf } from '../explore/trace.ts';
import type { Monitor } from '../linearizable/monitor.ts';
import { endlessWait } from './endless-wait.ts';
import type { Game } from './game.ts';
import { interruptions, judge, judgeOf } from './judge.ts';
import { ShortestFault } from './shortest-fault.ts';

/** A choice: which thread, and whether it takes a step or something happens to it. As a number: as in the machine. */
export interface Choice {
  readonly choice: number;
  readonly thread: number;
  readonly event: 'step' | 'times-out' | 'wakes-spuriously' | 'crashes';
}

/** A fault of the execution so far. */
export interface Seen {
  readonly kind: Failure['kind'];
  readonly sentence: string;
  /** The number of steps with which it happens, and of preemptions up to then. */
  readonly steps: number;
  readonly preemptions: number;
}

const EVENTS = ['step', 'times-out', 'wakes-spuriously', 'crashes'] as const;
/** Accepts every result, so that an execution goes on after a wrong one. */
const ANY_RESULT: Monitor = { initial: 0, called: () => 0, returned: () => 0 };
/** A thread with more steps is in an endless loop. */
const MOST_STEPS_OF_A_RUN = 1_000;
/** The thread with such a fault cannot take another step. */
const ENDS: ReadonlySet<string> = new Set(['out-of-range', 'livelock', 'too-many-steps']);

export class Session {
  readonly game: Game;
  /** In the state after the last step. Only to read. */
  readonly machine: Machine;
  readonly #judge: Machine;
  /** The same without races: it finds what comes of them. */
  readonly #aftermath: Machine;
  #path: readonly number[] = [];
  #at = 0;
  #trace: Failure;
  #faults: readonly Seen[] = [];
  #choices = 0;

  constructor(game: Game) {
    this.game = game;
    this.machine = freeMachine(game);
    this.#judge = judgeOf(game);
    this.#aftermath = judgeOf(game, false);
    this.#trace = this.#replayed();
  }

  /** The steps made, with the operations that begin and return. */
  get steps(): Failure['steps'] {
    return this.#trace.steps;
  }

  /** What each thread is doing now: "sleeps on STATE, which is 2". */
  get standings(): readonly string[] {
    return this.#trace.ends;
  }

  /** Switches away from a thread that could have continued, crashes included. */
  get preemptions(): number {
    return interruptions({ preemptions: this.#trace.preemptions, path: this.path });
  }

  /** The first fault, then what comes of it; empty: none so far. */
  get faults(): readonly Seen[] {
    return this.#faults;
  }

  /** What may happen next. Empty: all threads have ended, or none can continue. */
  get choices(): readonly Choice[] {
    return Array.from({ length: 32 }, (_, choice) => choice)
      .filter((choice) => (this.#choices >>> choice) & 1)
      .map((choice) => ({ choice, thread: choice & 7, event: EVENTS[choice >> 3] }));
  }

  /** No thread can continue by itself. */
  get hasEnded(): boolean {
    return (this.#choices & PROGRESS) === 0;
  }

  /** The choices made so far. */
  get path(): readonly number[] {
    return this.#path.slice(0, this.#at);
  }

  /** Steps that were taken back. */
  get ahead(): number {
    return this.#path.length - this.#at;
  }

  /** Makes one step. Returns false if it is not possible. */
  step(choice: number): boolean {
    if (((this.#choices >>> choice) & 1) === 0) return false;
    if (this.#path[this.#at] !== choice) this.#path = [...this.#path.slice(0, this.#at), choice];
    return this.goTo(this.#at + 1);
  }

  /** Lets a thread run until it waits, ends, or something goes wrong. Returns how many steps it has made. */
  run(thread: number): number {
    const { machine } = this;
    const from = this.#at;
    const path = this.#path.slice(0, from);
    const known = this.#faults.length;
    if (((this.#choices >>> thread) & 1) === 0) return 0;
    do {
      machine.apply(thread);
      path.push(thread);
    } while (
      !machine.paused &&
      !machine.fault &&
      (machine.choices() >>> thread) & 1 &&
      path.length < from + MOST_STEPS_OF_A_RUN
    );
    this.#path = path;
    this.goTo(path.length);
    if (this.#faults.length > known) this.goTo(this.#faults[known].steps);
    return this.#at - from;
  }

  /** To the state after this many steps. Returns false if there are not as many. */
  goTo(step: number): boolean {
    if (step < 0 || step > this.#path.length) return false;
    this.#at = step;
    this.#trace = this.#replayed();
    return true;
  }

  /** Makes these choices from the beginning; impossible ones are left out. */
  play(path: readonly number[]): void {
    this.#path = replay(this.machine, path).path;
    this.goTo(this.#path.length);
  }

  /** The steps so far, for a link or a replay. */
  get schedule(): string {
    return scheduleText(this.path, this.game.identity);
  }

  /**
   * Plays a schedule. Returns whether it belongs to this program: otherwise its steps may mean something else.
   *
   * @throws ScheduleError if the text is no schedule.
   */
  open(schedule: string): boolean {
    const { identity, path } = readSchedule(schedule);
    this.play(path);
    return identity === this.game.identity;
  }

  /** Can this still go wrong? A search from the current state. */
  nextFault(): ShortestFault {
    return new ShortestFault(judgeOf(this.game), this.path);
  }

  /** The shortest way to break the program: a search from the beginning. */
  shortestFault(): ShortestFault {
    return new ShortestFault(judgeOf(this.game));
  }

  /** Brings the machine to the current state. */
  #replayed(): Failure {
    const { path } = this;
    const faults: Seen[] = [];
    for (const machine of [this.#judge, this.#aftermath]) {
      const { fault, path: made, preemptions } = judge(machine, path);
      if (!fault || faults.some(({ kind }) => kind === fault.kind)) continue;
      const sentence = fault.sentence || traceOf(machine, made, '', fault).sentence;
      faults.push({ kind: fault.kind, sentence, steps: made.length, preemptions });
    }
    const { program, canHang } = this.game;
    const endless = faults.length === 0 && (program.mustEnd || canHang) ? endlessWait(this.game, path) : null;
    if (endless) {
      const { kind, sentence } = endless.fault;
      faults.push({ kind, sentence, steps: endless.path.length, preemptions: endless.preemptions });
    }
    this.#faults = faults;
    const trace = traceOf(this.machine, path, '', { kind: 'invariant', sentence: '', threads: [] });
    const { fault } = this.machine;
    this.#choices = fault && ENDS.has(fault.kind) ? 0 : this.machine.choices();
    return trace;
  }
}

/** Accepts everything, so that an execution goes on after a fault. */
function freeMachine({ program, codes, spurious = false, crashes = 0 }: Game): Machine {
  const { invariant, finally: atEnd, ...rest } = program;
  const options = { races: false, spurious, crashes, keepsResults: false };
  return new Machine(rest, codes, program.model ? ANY_RESULT : null, options);
}
