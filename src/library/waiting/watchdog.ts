/**
 * Watches the async calls that sleep in this thread: ticks for them, keeps the process alive, and rejects those that no
 * thread can end any more. It uses no timer of Node.js, so fake timers do not affect it.
 */

import { isMainThread, MessageChannel, type MessagePort } from 'node:worker_threads';
import type { Words } from '../../contract.ts';
import { codedError } from '../memory/errors.ts';
import { libraryListeners } from '../threads/program-end.ts';
import { hasWorkers, onWorkersChange } from '../threads/threads.ts';
import { CHECKS_ALL, DEFAULT_TIMEOUT_MS } from './limits.ts';
import { type Entry, Queue } from './queue.ts';

/** How often a sleeping call checks for dead or unresponsive threads. A tick is never needed to deliver a wake-up. */
export const TICK_MS = 100;

/** How long calls on the main thread go on waiting with an empty event loop. An unreferenced timer may still end them. */
const IDLE_GRACE_MS = 3000;

export interface Sleeper {
  /** The caller has a way to end the wait, so it may last for any time. */
  readonly hasSignal: boolean;
  /** Whether a running worker, or a timer of this package, can end the wait without an event in this thread. */
  canEnd(): boolean;
  tick(): void;
  /** This thread is about to block at the object with this control block, so the call cannot use a reservation. */
  suspend(control: Words): void;
  fail(error: unknown): void;
}

interface Watched {
  readonly sleeper: Sleeper;
  sleptMs: number;
}

/** What `watch` returns, for `unwatch`. */
export type Watch = Entry<Watched>;

/** A Map would reallocate its table whenever the last sleeper leaves. */
const sleepers = new Queue<Watched>();
const cleanups = new Set<() => void>();

/** A pending `Atomics.waitAsync` does not keep the event loop alive, but a referenced port does. */
let port: MessagePort | undefined;
/** Nothing wakes this word: a timed wait on it is the tick. */
let timer: Int32Array | undefined;
let isTicking = false;
/** Of the grace period that began when the event loop of the main thread ran empty. Undefined: it has not. */
let graceLeftMs: number | undefined;

export function hasSleepers(): boolean {
  return sleepers.first !== undefined;
}

export function suspendSleepers(control: Words): void {
  if (!hasSleepers()) return; // the usual case, without an iterator
  for (const { sleeper } of sleepers) sleeper.suspend(control);
}

export function watch(sleeper: Sleeper): Watch {
  if (!port) setUp();
  // Until the next tick, which finds out whether it is needed.
  if (!isMainThread || sleeper.hasSignal || hasWorkers()) port!.ref();
  scheduleTick();
  return sleepers.push({ sleeper, sleptMs: 0 });
}

export function unwatch(entry: Watch): void {
  sleepers.remove(entry);
  graceLeftMs = undefined;
  if (!hasSleepers()) port?.unref();
}

/** Calls `cleanup` once, within TICK_MS. It does not keep the process alive. */
export function atNextTick(cleanup: () => void): void {
  if (!port) setUp();
  cleanups.add(cleanup);
  scheduleTick();
}

function setUp(): void {
  port = new MessageChannel().port1;
  timer = new Int32Array(new SharedArrayBuffer(4));
  // By the next tick, the last wake-up of a worker that has ended has arrived.
  onWorkersChange(() => hasSleepers() && port!.ref());
  if (!isMainThread) return;
  libraryListeners.add(onIdle);
  process.on('beforeExit', onIdle);
}

/** Another listener may start new work, so calls fail only when the event loop is empty again after the grace period. */
function onIdle(): void {
  if (!hasSleepers()) return;
  if (graceLeftMs === 0) for (const { sleeper } of sleepers) sleeper.fail(codedError('ERR_CROSSCORE_DEADLOCK', ALONE));
  graceLeftMs = IDLE_GRACE_MS;
  port!.ref();
}

/** If no worker can end a wait, the main thread lets its event loop run empty: only that shows that no event can either. */
function keepAlive(): void {
  const canEnd = ({ sleeper }: Watched): boolean => !isMainThread || sleeper.hasSignal || sleeper.canEnd();
  const isNeeded = [...sleepers].some(canEnd);
  if (isNeeded) graceLeftMs = undefined;
  if (isNeeded || graceLeftMs) port!.ref();
  else port!.unref();
}

function scheduleTick(): void {
  if (isTicking) return;
  isTicking = true;
  void (Atomics.waitAsync(timer!, 0, 0, TICK_MS).value as Promise<string>).then(tick); // has no partner: it times out
}

function tick(): void {
  isTicking = false;
  for (const cleanup of cleanups) cleanup();
  cleanups.clear();
  if (graceLeftMs) graceLeftMs -= TICK_MS;
  for (const watched of sleepers) {
    const { sleeper } = watched;
    sleeper.tick();
    if (!CHECKS_ALL || sleeper.hasSignal) continue;
    watched.sleptMs += TICK_MS;
    if (watched.sleptMs >= DEFAULT_TIMEOUT_MS) sleeper.fail(codedError('ERR_CROSSCORE_TIMEOUT', TOO_LONG));
  }
  keepAlive();
  if (hasSleepers()) scheduleTick();
}

const ALONE =
  'No other thread is left that could end this wait. Check whether a worker ended too early, for example without close(), or whether this thread holds what it waits for. To wait for a worker that starts later, pass a signal.';
const TOO_LONG = `A thread has awaited another one for ${DEFAULT_TIMEOUT_MS / 1000} s: find out which one should have ended the wait, or pass a signal.`;
