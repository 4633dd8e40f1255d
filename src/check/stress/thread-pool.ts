/** The worker threads of the stress rounds and their shared memory, both reused in all rounds. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Arena } from '../../arena.ts';
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { Words } from '../../contract.ts';
import { runningTime } from '../../machine/threads/running-time.ts';
import { ENTRIES, ENTRY_WORDS, ROOM } from './log.ts';
import type { Answer, Part, Region } from './part.ts';
import { ARRIVED, CALLED_OFF, CONTROL_WORDS, OPS, OWN_WORDS, STOP } from './protocol.ts';
import { Thread } from './thread.ts';

/** The maximum size of a structure, such as a ring or the cells of litmus tests. */
const STRUCTURE_WORDS = 2 ** 17;
/** The number of calls that a thread can record per round. */
const LOG_ROOM = 2 ** 14;

const CANARY = 0x5afe_c0de | 0;

/** Timeout for threads to start and bind their code. */
const START_MS = 30_000;
/** Timeout for threads to return after the start of a round was cancelled. */
const CALLED_OFF_MS = 2000;
/** How often the main thread polls the threads. */
const LOOK_MS = 2;
/** The most that a single poll may count towards a timeout. */
const MOST_PER_LOOK_MS = 100;
/**
 * The timeout after a thread was killed if the others may wait for it forever: a longer one would tell nothing more.
 */
const BEHIND_THE_DEAD_MS = 60;
/** The maximum timeout after the user has interrupted the run. */
const INTERRUPTED_MS = 2000;
/** After this long without progress, and again after each further interval, the user is informed. */
const QUIET_MS = 1000;

/** A thread's part, without the data that the pool adds. */
export type Task = Pick<Part, 'driver' | 'subject' | 'role' | 'kernel' | 'self' | 'cpu'>;

export interface Timing {
  readonly roundMs: number;
  /** Once the round has started, threads count as hanging after this long without progress. */
  readonly patienceMs: number;
  /** The thread to kill, and when, relative to the start; null: none. */
  readonly kill: { readonly rank: number; readonly afterMs: number } | null;
  /** Called after a thread was killed, to let the others continue (`abandon`). */
  readonly onKill?: (rank: number) => void;
  /** Whether survivors may block forever once a thread has been killed. They are then terminated. */
  readonly survivorsMayBlock: boolean;
  /** If aborted, timeouts are shortened. */
  readonly signal: AbortSignal;
  /** Called once a second without progress, with the ranks of the threads that have not returned. */
  onQuiet(ranks: readonly number[]): void;
}

/** What the threads were waiting for at the timeout. */
export interface GivenUp {
  readonly awaited: 'the start' | 'progress' | 'the end';
  readonly seconds: number;
  /** Whether an interrupt shortened the timeout. */
  readonly isCut: boolean;
}

/** How a round ended. */
export interface Played {
  readonly seconds: number;
  /** The rank of the killed thread; null: none, or it had already finished. */
  readonly dead: number | null;
  /** The ranks of the threads that did not return. */
  readonly hanging: readonly number[];
  /** Why they count as hanging; null: none hangs, or a thread failed first. */
  readonly givenUp: GivenUp | null;
  /** A thread threw or trapped: rank and message. */
  readonly failed: { readonly rank: number; readonly message: string } | null;
  /** Why threads were not pinned. */
  readonly unpinned: string | null;
  /** Words outside the structure that were overwritten, relative to its first word. */
  readonly breaches: readonly number[];
}

export class ThreadPool {
  /** Per round. */
  readonly mostThreads: number;
  readonly memory: WebAssembly.Memory;
  readonly control: Words;
  /** By rank. */
  readonly mine: readonly Words[];
  readonly logs: readonly Words[];
  readonly #arena: Arena;
  readonly #regions: readonly Region[];
  /** Idle threads. Pinned ones cannot be unpinned. */
  readonly #idle: Readonly<Record<'free' | 'pinned', Thread[]>> = { free: [], pinned: [] };

  constructor(mostThreads: number) {
    this.mostThreads = mostThreads;
    const logWords = ENTRIES + LOG_ROOM * ENTRY_WORDS;
    const sizes = [
      STRUCTURE_WORDS + 2 * LINE_WORDS,
      CONTROL_WORDS,
      ...Array<number>(mostThreads).fill(OWN_WORDS),
      ...Array<number>(mostThreads).fill(logWords),
    ];
    this.#arena = new Arena(sizes);
    this.memory = this.#arena.memory;
    this.#regions = sizes.map((sizeWords, i) => ({ offset: this.#arena.offsets[i], sizeWords }));
    this.control = this.#view(this.#regions[1]);
    this.mine = this.#regions.slice(2, 2 + mostThreads).map((region) => this.#view(region));
    this.logs = this.#regions.slice(2 + mostThreads).map((region) => this.#view(region));
  }

  /**
   * Prepares the memory of a round. Returns zeroed words for a structure between two guard lines. The view includes the
   * guard after the structure, because JavaScript ignores writes past the end of a view.
   */
  prepare(sizeWords: number, isRecorded = false): Words {
    if (sizeWords > STRUCTURE_WORDS)
      throw new RangeError(`Expected a structure of at most ${STRUCTURE_WORDS} words, found ${sizeWords}.`);
    const around = this.#around(sizeWords);
    around.fill(CANARY);
    const words = this.#arena.words(this.#regions[0].offset + LINE_WORDS * 4, sizeWords + LINE_WORDS);
    words.fill(0, 0, sizeWords);
    this.control.fill(0);
    for (const own of this.mine) own.fill(0);
    for (const log of this.logs) {
      log.fill(0, 0, ENTRIES);
      log[ROOM] = isRecorded ? LOG_ROOM : 0;
    }
    return words;
  }

  /** Runs a round in the prepared memory. Returns when no thread is running. */
  async play(tasks: readonly Task[], sizeWords: number, timing: Timing): Promise<Played> {
    const threads = tasks.map((task) => this.#idle[poolOf(task)].pop() ?? new Thread(this.memory));
    const answers = new Map<number, Answer | 'ended'>();
    tasks.forEach((task, rank) => {
      const part = this.#part(task, rank, tasks.length, sizeWords);
      threads[rank].play(part).then((answer) => answers.set(rank, answer));
    });
    const startedAt = performance.now();
    const { dead, ended, givenUp } = await this.#watch(threads, answers, timing);
    await this.#callOff(threads.length, answers);
    const seconds = (performance.now() - startedAt) / 1000;

    const hanging = tasks.map((_, rank) => rank).filter((rank) => !answers.has(rank));
    await Promise.all(hanging.map((rank) => threads[rank].end()));
    let failed: Played['failed'] = null;
    let unpinned: string | null = null;
    for (const [rank, answer] of answers) {
      if (rank === ended || hanging.includes(rank)) continue;
      if (answer === 'ended') {
        failed ??= { rank, message: 'it exited unexpectedly' };
        continue;
      }
      if (answer.failed !== null) failed ??= { rank, message: answer.failed };
      unpinned ??= answer.unpinned;
      this.#idle[poolOf(tasks[rank])].push(threads[rank]);
    }
    return { seconds, dead, hanging, givenUp, failed, unpinned, breaches: this.#breaches(sizeWords) };
  }

  /** Terminates all threads. */
  async close(): Promise<void> {
    const threads = Object.values(this.#idle).flatMap((idle) => idle.splice(0));
    await Promise.all(threads.map((thread) => thread.end()));
  }

  /**
   * If not all threads have reached the start line, cancels the round and lets the threads return. They must not be
   * terminated before that: they pin themselves on the way, and terminating a thread inside a native call crashes the
   * process.
   */
  async #callOff(threads: number, answers: ReadonlyMap<number, unknown>): Promise<void> {
    // [acq-rel] threads at the start line, or on the way to it, return; pairs with their add and load. Without effect
    // if all had already arrived.
    if (Atomics.add(this.control, ARRIVED, CALLED_OFF) >= threads) return;
    for (let waited = 0; waited < CALLED_OFF_MS && answers.size < threads; waited += LOOK_MS) await sleep(LOOK_MS);
  }

  /**
   * Waits until all threads have answered or count as hanging. `ended`: the thread that was killed; `dead`: the same if
   * it was still running.
   */
  async #watch(
    threads: readonly Thread[],
    answers: ReadonlyMap<number, Answer | 'ended'>,
    timing: Timing,
  ): Promise<{ dead: number | null; ended: number | null; givenUp: GivenUp | null }> {
    const { roundMs, kill, onKill, survivorsMayBlock } = timing;
    let beganAt: number | null = null;
    let dead: number | null = null;
    let ended: number | null = null;
    let stoppedAt: number | null = null;
    let seen = '';
    const ranMs = runningTime(MOST_PER_LOOK_MS);
    let since = 0;
    let saidAt = 0;
    let givenUp: GivenUp | null = null;
    while (answers.size < threads.length) {
      await sleep(LOOK_MS);
      const now = ranMs();
      const hasFailed = [...answers.values()].some((answer) => answer !== 'ended' && answer.failed !== null);
      // [acquire] all threads are at the start line, so the round has started
      if (beganAt === null && Atomics.load(this.control, ARRIVED) >= threads.length) beganAt = now;
      if (beganAt === null) {
        if (hasFailed) break; // the others wait for this thread at the start line
        if (now - since < START_MS) continue;
        givenUp = { awaited: 'the start', seconds: (now - since) / 1000, isCut: false };
        break;
      }
      if (kill !== null && ended === null && now >= beganAt + kill.afterMs) {
        ended = kill.rank;
        if (!answers.has(ended)) dead = ended;
        await threads[ended].end();
        if (dead !== null) onKill?.(dead);
      }
      if (hasFailed || now >= beganAt + roundMs) {
        Atomics.store(this.control, STOP, 1); // [relaxed] read by all drivers
        stoppedAt ??= now;
      }
      const progress = this.mine.map((own) => own[OPS]).join();
      if (progress !== seen) since = now;
      seen = progress;
      const isCut = timing.signal.aborted && timing.patienceMs > INTERRUPTED_MS;
      const patienceMs = isCut ? INTERRUPTED_MS : timing.patienceMs;
      const quietMs = now - since;
      const mostQuietMs = dead !== null && survivorsMayBlock ? Math.min(BEHIND_THE_DEAD_MS, patienceMs) : patienceMs;
      const lateMs = stoppedAt === null ? 0 : now - stoppedAt;
      if (quietMs >= mostQuietMs || lateMs >= patienceMs) {
        // A thread that made some progress after the end of the round and then stopped also hangs.
        const isQuiet = quietMs >= mostQuietMs / 2;
        const seconds = (isQuiet ? quietMs : lateMs) / 1000;
        givenUp = { awaited: isQuiet ? 'progress' : 'the end', seconds, isCut };
        break;
      }
      if (quietMs >= QUIET_MS && now - saidAt >= QUIET_MS) {
        timing.onQuiet(threads.map((_, rank) => rank).filter((rank) => !answers.has(rank)));
        saidAt = now;
      }
    }
    return { dead, ended, givenUp };
  }

  #part(task: Task, rank: number, threads: number, sizeWords: number): Part {
    const [structure, control] = this.#regions;
    return {
      ...task,
      threads,
      structure: { offset: structure.offset + LINE_WORDS * 4, sizeWords: sizeWords + LINE_WORDS },
      control,
      mine: this.#regions[2 + rank],
      log: this.#regions[2 + this.mostThreads + rank],
    };
  }

  #breaches(sizeWords: number): number[] {
    const around = this.#around(sizeWords);
    const guards = Array.from({ length: LINE_WORDS }, (_, i) => [i, LINE_WORDS + sizeWords + i]).flat();
    return guards.filter((at) => around[at] !== CANARY).map((at) => at - LINE_WORDS);
  }

  #around(sizeWords: number): Words {
    return this.#arena.words(this.#regions[0].offset, sizeWords + 2 * LINE_WORDS);
  }

  #view({ offset, sizeWords }: Region): Words {
    return this.#arena.words(offset, sizeWords);
  }
}

function poolOf({ cpu }: Task): 'free' | 'pinned' {
  return cpu === null ? 'free' : 'pinned';
}
