/** How a simulated thread handles uncaught errors, and how it ends. */
import { privateText, reason } from '../../../io/reason.ts';
import type { Execution, Uncaught } from '../execution.ts';
import { HANGS, IDLE, MAX_THREADS } from '../history.ts';
import { lastLoggedError } from './console.ts';
import { eventLoop } from './event-loop.ts';
import { threadProcess } from './process.ts';
import { Timeout } from './timers.ts';
import { isCallStuck } from './top-level-calls.ts';
import { reportError } from './worker.ts';

/**
 * A `program`, `process` or `worker` ends as in Node.js, but only a program has to. A scenario's thread `exits` likewise,
 * `stays` after it has returned, or is also `kept` alive while it awaits.
 */
export type Role = 'program' | 'process' | 'worker' | 'exits' | 'stays' | 'kept';

/** The exit code of Node.js for a top-level `await` that never settles. */
const UNSETTLED = 13;

/** As `process.getActiveResourcesInfo` names it. A number is a worker or a pending task, which stands for a request. */
function resourceName(ref: unknown): string {
  if (ref instanceof Timeout) return 'Timeout';
  return typeof ref === 'number' && ref >= MAX_THREADS ? 'FSReqCallback' : 'MessagePort';
}

export class Lifetime {
  readonly #execution: Execution;
  readonly #role: Role;
  #pendingBodies = 0;
  #hasEmittedBeforeExit = false;

  constructor(execution: Execution, role: Role) {
    this.#execution = execution;
    this.#role = role;
    execution.onUncaught = (error, origin, promise) => this.#handle(error, origin, promise);
    Object.assign(threadProcess(), { getActiveResourcesInfo: () => [...execution.refs].map(resourceName) });
    if (this.endsAsInNode) threadProcess().exit = (code?: number) => this.exit(code);
  }

  get endsAsInNode(): boolean {
    return this.#role === 'program' || this.#role === 'process' || this.#role === 'worker';
  }

  /** Runs the thread's function or main module. No handler can hide that a scenario's own function has thrown. */
  async run(body: () => unknown): Promise<void> {
    this.#pendingBodies++;
    try {
      await body();
    } catch (error) {
      if (this.#role === 'worker' || this.#role === 'program') this.#execution.uncaught(error, 'uncaughtException');
      else this.#execution.fail(error);
    }
    this.#pendingBodies--;
  }

  /** Runs one callback of the event loop, or ends the thread. */
  turn(): void {
    const execution = this.#execution;
    const role = this.#role;
    const isPending = this.#pendingBodies > 0;
    if (execution.refs.size > 0 || role === 'kept' || (role === 'stays' && !isPending)) {
      this.#hasEmittedBeforeExit = false;
      eventLoop().turn(this.#idleState());
      return;
    }
    // A waitAsync does not keep the event loop alive, but one that has been notified still resolves.
    const mayBeWoken = this.endsAsInNode && execution.asyncWaits > 0;
    const woken = mayBeWoken ? execution.perform({ kind: 'woken', operand: 1 }) : 0;
    if (woken !== 0) execution.runTask(woken);
    else if (!this.#hasEmittedBeforeExit) {
      this.#hasEmittedBeforeExit = true;
      threadProcess().emit('beforeExit', threadProcess().exitCode ?? 0);
    } else if (!isPending && !(role === 'program' && isCallStuck())) this.exit();
    else if (role === 'worker') this.exit(threadProcess().exitCode ?? UNSETTLED);
    else execution.perform({ kind: 'fail', value: HANGS, detail: reason`awaits, but its event loop is empty.` });
  }

  exit(code?: number): never {
    this.#emitExit(code);
    const value = Number(threadProcess().exitCode ?? 0);
    if (this.endsAsInNode && this.#role !== 'worker' && value !== 0)
      this.#execution.perform({
        kind: 'fail',
        detail: reason`exits with code ${value}.${privateText(lastLoggedError())}`,
      });
    return threadProcess().reallyExit(value);
  }

  #emitExit(code: number | undefined): void {
    const process = threadProcess();
    process.exitCode = code ?? process.exitCode;
    if (process._exiting) return;
    process._exiting = true;
    process.emit('exit', process.exitCode ?? 0);
  }

  #idleState(): number {
    const { refs, threadId } = this.#execution;
    if (this.#pendingBodies > 0 && this.#role !== 'worker') return IDLE.AWAITS;
    if (this.#role === 'program') return IDLE.MUST_EXIT;
    // The main thread's references include its workers, which may stay.
    if (this.#role === 'stays' || this.#role === 'exits')
      return refs.size === 0 || threadId === 0 ? IDLE.DONE : IDLE.AWAITS;
    return [...refs].some((ref) => ref instanceof Timeout) ? IDLE.HAS_TIMERS : IDLE.DONE;
  }

  #handle(error: unknown, origin: Uncaught, promise: unknown): boolean {
    const process = threadProcess();
    let fatal = error;
    try {
      if (origin === 'unhandledRejection' && process.emit(origin, error, promise)) return true;
      process.emit('uncaughtExceptionMonitor', error, origin);
      if (process.emit('uncaughtException', error, origin)) return true;
      if (this.#role !== 'worker') return false;
      this.#emitExit(1);
    } catch (next) {
      if (this.#role !== 'worker' || this.#execution.isAbandoned) throw next;
      fatal = next;
    }
    reportError(fatal);
    return this.exit(process.exitCode ?? 1);
  }
}
