/** Shared by the two loops that time every acquisition of a reader-writer lock. */
import { nowNs } from '../../src/atomics/clock.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, RwLockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { awaitOthers, leave } from '../../src/lab/harness/gather.ts';
import { ERRORS, GUARDED, ITEMS, PARAM, SCRATCH, STOP, SUM } from '../../src/lab/harness/protocol.ts';
import { AFTER_STOP, beginTiming, beginWait, COMPLETED, endWait, LONGEST_NS, OVERTAKEN } from '../lock/_waits.ts';
import sharing from '../rwlock/sharing.ts';

const WRITER_PAUSE_NS = PARAM + 4;

/** A writer increments the first before its work and the second after it, so a reader must find them equal. _waits.ts uses the words between. */
const FIRST = GUARDED;
const SECOND = GUARDED + 3;
/** Keeps the result of the work, so that no compiler removes or moves it. */
const RESULT = SCRATCH;

/** One thread's part in one trial, without the calls of the lock. All accesses to `mine` are plain: they are its own words. */
export class TimedSharing {
  readonly #control: Words;
  readonly #mine: Words;
  readonly #beganNs = nowNs();
  readonly #readPercent: number;
  readonly #insideSteps: i32;
  readonly #outsideSteps: i32;
  #stop: i32;

  constructor(control: Words, mine: Words, self: i32) {
    const { threads, readPercent, insideNs, outsideNs } = sharing.params;
    const isWriter = self === 0 && mine[WRITER_PAUSE_NS] > 0;
    this.#control = control;
    this.#mine = mine;
    this.#readPercent = isWriter ? 0 : mine[readPercent.word];
    this.#insideSteps = stepsFor(mine[insideNs.word]);
    this.#outsideSteps = stepsFor(mine[outsideNs.word] + (isWriter ? mine[WRITER_PAUSE_NS] : 0));
    this.#stop = beginTiming(control, mine, mine[threads.word]);
  }

  get isRunning(): boolean {
    return this.#stop === 0;
  }

  /** Call it just before asking for the lock. Returns whether to ask for reading. */
  ask(): boolean {
    const isRead = 100 * Math.random() < this.#readPercent;
    beginWait(this.#control, this.#mine);
    return isRead;
  }

  /** The critical section. */
  hold(isRead: boolean): void {
    const control = this.#control;
    const mine = this.#mine;
    endWait(control, mine, Atomics.load(control, COMPLETED), this.#beganNs); // [relaxed] pairs with the add below
    const writes = control[isRead ? FIRST : SECOND]; // plain, as below: ordered by the lock under test
    if (!isRead) control[FIRST] = writes + 1;
    mine[RESULT] = work(this.#insideSteps, writes);
    if (!isRead) {
      control[SECOND] = writes + 1;
      mine[SUM]++;
    } else if (control[SECOND] !== writes) mine[ERRORS]++;
    Atomics.add(control, COMPLETED, 1); // [relaxed] readers add concurrently; pairs with the loads above and in _waits.ts
  }

  /** Call it after releasing the lock. */
  think(): void {
    this.#mine[RESULT] = work(this.#outsideSteps, ++this.#mine[ITEMS]);
    this.#stop = Atomics.load(this.#control, STOP); // [acquire] pairs with the main thread's store
  }
}

/** Called last. The sums of all threads then add up to 0, unless a write was lost. */
export function finish(control: Words, mine: Words, self: i32): void {
  leave(control);
  if (self !== 0) return;
  awaitOthers(control, mine);
  mine[SUM] -= control[SECOND]; // plain, as below: no thread holds the lock any more
  control[FIRST] = 0;
  control[SECOND] = 0;
}

const { sliceable: _sliceable, steadyState: _steadyState, ...unsliced } = sharing;

/** The trials are never sliced, because the end of a slice would cut a wait short. */
export const TIMED_SHARING = {
  ...unsliced,
  title: 'Longest wait for a reader-writer lock',
  question: 'How long can a reader or writer wait for the lock, and how often do others overtake it meanwhile?',
  params: {
    ...sharing.params,
    writerPauseNs: {
      default: 0,
      isWork: true,
      what: 'if above 0, the first thread only writes, with this many nanoseconds between its writes',
      word: WRITER_PAUSE_NS,
    },
  },
  // As in bench/lock/waits.ts, which only a subject with `lock` can import.
  figures(threads) {
    const waits = threads.map(({ counts }) => counts ?? new Int32Array(AFTER_STOP + 1));
    const [longest] = waits.sort((a, b) => b[LONGEST_NS] - a[LONGEST_NS]);
    const [longestWaitNs, overtaken] = [longest[LONGEST_NS], longest[OVERTAKEN]];
    return { longestWaitNs, overtaken, waitCutShort: Number(longest[AFTER_STOP] !== 0 && overtaken >= threads.length) };
  },
} satisfies ScenarioSpec<RwLockSpec>;
