/**
 * One execution of a thread's code, from its start, with fresh modules. JavaScript cannot suspend a synchronous call, so
 * an execution that is no longer needed is abandoned: from then on, each of its operations and loop iterations throws.
 */

import { inspect } from 'node:util';
import { reason } from '../../io/reason.ts';
import { classAndCode } from '../../user-modules/thrown.ts';
import { requireStackSpace } from './call-depth.ts';
import type { Feature } from './features.ts';
import { LIMIT, MAX_THREADS, NOTIFIED, type Operation, POLLED, readEvent, type Step, TIMES_OUT } from './history.ts';
import type { Machine } from './machine.ts';
import type { Mailboxes } from './mailboxes.ts';
import { MAX_CELLS, type Memory } from './memory.ts';
import { Polling } from './polling.ts';
import { Retries } from './retries.ts';
import { withoutInstrumentation } from './rewrite.ts';

/** Returns the response to an operation, or undefined to abandon the execution. */
export type Responder = (operation: Operation, isTerminable: boolean) => number | undefined;

const STUB_IT = 'The checker has no model of it: replace it with a stub.';

const LONG_COMPUTATION =
  'makes over 10 million calls or loops without accessing shared memory. If it is a long computation, use a smaller input.';

/** Stands for an error that the real function can throw. Unless the code handles it, the check is inconclusive. */
export class Unavailable extends Error {}

const ABANDONED = Symbol('abandoned');
/** Function entries and loop iterations without an operation in between. */
const MAX_CHECKPOINTS = 10_000_000;
/** Most executions end sooner, and never count their stack frames. */
const FIRST_AUDIT = 10_000;
/** In checkpoints. A loop that retries a call never ends by itself, which need not be tried for long. */
const RETRY_WORK = 10_000;
/** How built-in functions reject simulated memory. */
const REJECTED_VIEW =
  /(?:incompatible receiver|not an? (?:integer )?typed array|must be (?:a buffer|.*(?:Buffer|TypedArray|Uint8Array)))/;

export type Uncaught = 'uncaughtException' | 'unhandledRejection';

/** What a test program tells about its calls, for traces. */
export type Mark = { readonly call: string; readonly args: readonly number[] } | { readonly returned: unknown };

export class Execution {
  readonly threadId: number;
  isAbandoned = false;
  /** The ports, timers and thread ids of workers that keep the event loop alive. */
  readonly refs = new Set<unknown>();
  /** A WeakRef of an earlier generation is empty. */
  generation = 0;
  readonly machine: Machine;
  readonly memory: Memory;
  readonly mailboxes: Mailboxes;
  /** Of `perThread`. */
  readonly locals = new Map<unknown, unknown>();
  /** Returns whether the thread has handled the error. */
  onUncaught: ((error: unknown, origin: Uncaught, promise?: unknown) => boolean) | undefined;
  /** Whether an error has interrupted Node.js's own queue of ticks. */
  hasTicksLeft = false;
  /** How many tasks have run, and how many calls of `waitAsync` are pending. */
  tasksRun = 0;
  asyncWaits = 0;
  /** Whether code other than crosscore's library has run since the last step. */
  hasRunUserCode = true;
  /** For traces: the index of the last access in its view, and the error that has ended the execution. */
  lastIndex = 0;
  thrown: unknown;
  /** Set only while a trace is made. */
  onMark: ((mark: Mark) => void) | undefined;
  readonly #polling: Polling;
  readonly #retries = new Retries();
  /** The effects before the current loop iteration, and before the current attempt of a test program. */
  #effectsAtIteration = 0;
  #effectsAtAttempt = 0;
  readonly #respond: Responder;
  readonly #callbacks = new Map<number, (flag: number) => void>();
  #tasks = MAX_THREADS;
  #buffers = 0;
  #checkpoints = 0;
  #checkpointsUntilAudit = FIRST_AUDIT;

  constructor(threadId: number, machine: Machine, respond: Responder) {
    const { memory, mailboxes, scenario } = machine;
    this.machine = machine;
    this.mailboxes = mailboxes;
    this.threadId = threadId;
    this.memory = memory;
    this.#polling = new Polling(threadId, memory, scenario.isProcess ?? false, (operation) => this.#step(operation));
    this.#respond = respond;
  }

  perform(operation: Operation): number {
    if (this.isAbandoned) throw ABANDONED;
    const response = this.#polling.respond(operation);
    this.#checkpoints = 0;
    return response;
  }

  #step(operation: Operation): number {
    const { kind } = operation;
    const isTerminable = this.#checkpoints > 0 || kind === 'sleep' || kind === 'idle' || kind === 'spin';
    this.#checkpoints = 0;
    const response = this.#respond(operation, isTerminable);
    if (kind !== 'yield' && kind !== 'poll') this.#retries.record(operation, response ?? 0);
    this.hasRunUserCode = false;
    return response ?? this.#abandon();
  }

  #abandon(): never {
    this.isAbandoned = true;
    throw ABANDONED;
  }

  /** A place where V8 checks for a request to terminate. */
  checkpoint(): void {
    if (this.isAbandoned) throw ABANDONED;
    this.#polling.work++;
    if (++this.#checkpoints > MAX_CHECKPOINTS) this.giveUp(LONG_COMPUTATION, LIMIT.COMPUTATION);
    if (--this.#checkpointsUntilAudit <= 0) this.#audit();
  }

  /** The checks that take too long for each checkpoint. */
  #audit(): void {
    if (this.machine.isInterrupted()) this.#abandon();
    this.#checkpointsUntilAudit = requireStackSpace(this.threadId);
  }

  /** The checkpoint at the start of a loop's body. */
  iteration(): void {
    const polling = this.#polling;
    polling.iterations++;
    this.checkpoint();
    if (polling.effects === this.#effectsAtIteration) return;
    this.#effectsAtIteration = polling.effects;
    if (this.#retries.isRepeating()) this.perform({ kind: 'yield' });
  }

  /** Call it before each attempt of a test program's loop that goes on until another thread has acted. */
  attempt(isRetry: boolean): void {
    const polling = this.#polling;
    this.checkpoint();
    if (isRetry) {
      polling.iterations++;
      polling.work += RETRY_WORK;
      if (polling.effects > this.#effectsAtAttempt) this.perform({ kind: 'yield' });
    }
    this.#effectsAtAttempt = polling.effects;
  }

  /** Lets so much time pass in a loop that polls the clock. */
  allowSpinning(us: number): void {
    this.#polling.maxSpinUs = us;
  }

  /** @param isPrecise - in a process, no two such readings are equal. */
  readClockUs(isPrecise = false): number {
    const value = Number(isPrecise && this.machine.scenario.isProcess === true);
    return this.perform({ kind: 'clock', value }) + this.#polling.aheadUs;
  }

  has(feature: Feature): boolean {
    return this.machine.scenario.features?.has(feature) ?? false;
  }

  needs(feature: Feature): void {
    if (!this.isAbandoned && this.machine.scenario.features?.enable(feature)) this.uses(feature);
  }

  /** Ends the check as inconclusive. @param reason - a sentence without its subject, which is the thread. */
  giveUp(reason: string, limit: number = LIMIT.NONE): never {
    this.perform({ kind: 'giveUp', value: limit, detail: reason });
    throw ABANDONED;
  }

  /** For an error that the checker's own code has caught: gives up if it comes from the simulation. */
  giveUpIfNotModelled(error: unknown): void {
    const gap = gapBehind(error);
    if (gap) this.giveUp(gap);
  }

  /** Likewise, for something that is not modelled. */
  uses(what: string, wayOut = STUB_IT): never {
    return this.giveUp(`uses ${what}. ${wayOut}`);
  }

  /** Gives an error to the thread's handlers. Without one, the run fails. */
  uncaught(error: unknown, origin: Uncaught, promise?: unknown): void {
    if (this.isAbandoned) return;
    try {
      if (gapBehind(error) || !this.onUncaught?.(error, origin, promise)) this.fail(error);
    } catch (next) {
      this.fail(next);
    }
  }

  fail(error: unknown): void {
    if (this.isAbandoned) return;
    const gap = gapBehind(error);
    this.thrown = error;
    const isTimeout = error instanceof Error && 'code' in error && error.code === 'ERR_CROSSCORE_TIMEOUT';
    if (gap) this.#respond({ kind: 'giveUp', detail: gap }, false);
    else {
      const detail = reason`throws ${{ text: errorText(error), publicText: classAndCode(error) }}`;
      this.#respond({ kind: 'fail', value: isTimeout ? TIMES_OUT : 0, detail }, false);
    }
    this.isAbandoned = true;
  }

  /** Runs code as a callback of the event loop. */
  guard(callback: () => void): void {
    try {
      callback();
    } catch (error) {
      this.uncaught(error, 'uncaughtException');
    }
  }

  /** The same in each execution of this thread, and different from those of other threads. */
  newBufferId(): number {
    return MAX_THREADS * this.#buffers++ + this.threadId;
  }

  cellAt(buffer: number, byte: number, size: number): number {
    return this.memory.cellAt(buffer, byte, size) ?? this.exceedLocations();
  }

  exceedLocations(): never {
    this.needs('large');
    return this.giveUp(`uses more than ${MAX_CELLS} shared locations. Use fewer or smaller items.`, LIMIT.LOCATIONS);
  }

  newTask(): number {
    return this.#tasks++;
  }

  onTask(task: number, callback: (flag: number) => void): void {
    this.#callbacks.set(task, callback);
  }

  /** Resolves in a later task, and keeps the event loop alive until then. */
  later(operation: Operation): Promise<void> {
    const task = this.newTask();
    this.perform({ ...operation, task });
    this.refs.add(task);
    return new Promise((resolve) => this.onTask(task, () => resolve()));
  }

  runTask(event: number): void {
    const { task, flag } = readEvent(event);
    this.tasksRun++;
    this.refs.delete(task);
    this.#callbacks.get(task)!(flag);
    // V8 resolves all notified waits in one task, before any microtask.
    const next = event & NOTIFIED && this.asyncWaits > 0 ? this.perform({ kind: 'woken' }) : 0;
    if (next !== 0) this.runTask(next);
  }
}

function errorText(error: unknown): string {
  return typeof error === 'object' && error !== null && !(error instanceof Error)
    ? inspect(error, { depth: 1, customInspect: false })
    : withoutInstrumentation(String(error));
}

/** If the error comes from the simulation and not from the code, the reason to give up. */
function gapBehind(error: unknown): string | undefined {
  if (error === ABANDONED) return 'keeps state in a built-in object, where it outlasts a run.';
  if (!(error instanceof Error)) return undefined;
  const message = String(error.message);
  if (error instanceof Unavailable) return `uses ${message}. ${STUB_IT}`;
  if (message.includes('Symbol(view)')) return 'uses deep equality on a shared view (compare [...view] instead).';
  if (message.includes('dynamic import callback')) return 'uses import() in eval().';
  const isBuiltIn = error instanceof TypeError || message.includes('Received an instance of'); // or wraps one
  const isRejected = isBuiltIn && REJECTED_VIEW.test(message);
  return isRejected
    ? `uses shared memory in a built-in function that is not modelled (${errorText(error)}).`
    : undefined;
}

/**
 * Repeats the known steps of a thread, and leaves later operations to `then`.
 *
 * @param response - to the last step of `path`.
 * @param onRepeat - is called within the operation of each step.
 */
export function repeating(
  path: readonly Step[],
  response: number | undefined,
  then: Responder,
  onRepeat?: (step: Step) => void,
): Responder {
  let at = 1; // after the start
  return (operation, isTerminable) => {
    if (at >= path.length) return then(operation, isTerminable);
    const step = path[at++];
    if (!step.matches(operation))
      return then({ kind: 'giveUp', detail: `is not deterministic: ${step.kind} became ${operation.kind}.` }, false);
    onRepeat?.(step);
    if (at === path.length) return response;
    const next = path[at];
    if (step.kind !== 'poll' || next.response === POLLED.CHANGED) return next.response;
    return next.kind === 'spin' ? POLLED.ENDLESS : POLLED.FINITE;
  };
}
