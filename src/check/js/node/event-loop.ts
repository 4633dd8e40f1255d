/**
 * The phases of a thread's event loop. Immediates run in order and in batches, and before the next timers phase. The
 * scheduler chooses among all other ready tasks. Ticks and microtasks are those of the real event loop.
 */
import { MAX_THREADS, readEvent } from '../history.ts';
import { perThread, running } from '../running.ts';

const NO_TIMERS = 0;
const ALL_TIMERS = 1;

class EventLoop {
  /** The immediates of the next check phase, and those that are left of the current one. */
  #queued: (() => void)[] = [];
  #batch: (() => void)[] = [];
  /** The timers from this task on wait for the queued immediates. */
  #held = NO_TIMERS;

  setImmediate(callback: () => void): void {
    if (this.#queued.push(callback) > 1) return;
    const task = running().newTask();
    running().perform({ kind: 'post', task });
    running().onTask(task, () => {
      this.#batch = this.#queued;
      this.#queued = [];
      this.#held = NO_TIMERS;
      this.#batch.shift()!();
    });
  }

  /** Waits for the next callback and runs it. @param state - one of IDLE. */
  turn(state: number): void {
    if (this.#batch.length > 0) {
      this.#batch.shift()!();
      return;
    }
    const thread = running();
    if (this.#queued.length === 0) this.#held = NO_TIMERS;
    let workers = 0;
    for (const ref of thread.refs) if (typeof ref === 'number' && ref < MAX_THREADS) workers |= 1 << ref;
    const event = thread.perform({ kind: 'idle', value: state, operand: this.#held, detail: workers });
    // A timers phase may go on with the timers that exist already. After the poll phase, the check phase comes first.
    const isTimer = readEvent(event).flag === 1;
    this.#held = isTimer ? this.#held || thread.newTask() : ALL_TIMERS;
    thread.runTask(event);
  }
}

export const eventLoop: () => EventLoop = perThread(() => new EventLoop());
