/**
 * How a pool or team, the owner, ends one of its threads. This is the thread's side, and thread-end.ts is the owner's.
 *
 * A referenced port keeps the thread alive while it may get work. Without it, the thread ends as any Worker does. The owner
 * stores what it wants in a shared word, and then posts FOLLOW.
 *
 * | state      | the thread                                                                    | next state                 |
 * |------------|-------------------------------------------------------------------------------|----------------------------|
 * | WORKING    | takes work                                                                    | SETTLING, SERVING, ENDING  |
 * | SETTLING   | finishes its background work, because its owner has no work for it            | PARKED, WORKING, ENDING    |
 * | PARKED     | blocks where a Worker would end, because the program may still use it         | WORKING, ENDING, LAST_TURN |
 * | SERVING    | stays alive for the streams that it has returned, although its pool is closed | ENDING                     |
 * | ENDING     | exits once its event loop is empty                                            | ENDED                      |
 * | LAST_TURN  | does the same, while the owner blocks at its own exit                         | ENDED                      |
 * | TERMINATED | is being terminated, which can follow any other state                         | ENDED                      |
 */
import { scheduler } from 'node:timers/promises';
import type { MessagePort } from 'node:worker_threads';
import type { i32, Words } from '../../contract.ts';
import { STDOUT, writeOutputDirectly } from './output.ts';
import { hookProcessEvent } from './process-events.ts';
import { programEnd } from './program-end.ts';
import { hasWorkers } from './threads.ts';

export interface EndLink {
  readonly words: Words;
  readonly port: MessagePort;
}

/** The words. NEEDS_LOOP is 1 if the parked thread has `beforeExit` listeners, whose work may need the owner's event loop. */
export const [STATE, FAULT, NEEDS_LOOP, END_WORDS] = [0, 1, 2, 3];
export const [WORKING, SETTLING, PARKED, SERVING, ENDING, LAST_TURN, TERMINATED, ENDED] = [0, 1, 2, 3, 4, 5, 6, 7];
/** The faults, after which writes may be lost. */
export const [CUT_OFF, CRASHED] = [1, 2];
/** The owner's messages. The thread answers LIST with the names of its open resources. */
export const [FOLLOW, LIST, TIME_IS_UP] = [0, 1, 2];

export function stateIn(words: Words): i32 {
  return Atomics.load(words, STATE); // [acquire] pairs with the exchange in changeState
}

/** Returns whether the state was `from`. */
export function changeState(words: Words, from: i32, to: i32): boolean {
  // [release] publishes the other words; pairs with the load in stateIn
  if (Atomics.compareExchange(words, STATE, from, to) !== from) return false;
  Atomics.notify(words, STATE); // pairs with the waits in `park` and in ThreadEnd
  return true;
}

/** Returns the previous state. ENDED is final. */
export function setState(words: Words, to: i32): i32 {
  for (;;) {
    const from = stateIn(words);
    if (from === ENDED || changeState(words, from, to)) return from;
  }
}

export function recordFault(words: Words, fault: i32): void {
  Atomics.store(words, FAULT, fault); // [relaxed] published by the next state; pairs with the load in ThreadEnd
}

/**
 * Keeps this thread alive until its owner lets it end.
 *
 * @param onResume - is called when the thread is to take work again, and perhaps when it already does.
 */
export function followOwner({ words, port }: EndLink, onResume?: () => void): void {
  function follow(): void {
    const state = stateIn(words);
    if (state === WORKING || state === SERVING) {
      port.ref();
      if (state === WORKING) onResume?.();
      return;
    }
    port.unref();
    if (state === LAST_TURN) reportDirectly();
    // It comes first, because the pools and teams of a thread that goes on must not begin to end.
    if (state === SETTLING) hookProcessEvent('beforeExit', park, 'first');
  }

  /** A blocked owner forwards no output, and gets no `error` event. */
  function reportDirectly(): void {
    writeOutputDirectly(STDOUT);
    process.off('uncaughtExceptionMonitor', reportCrash).on('uncaughtExceptionMonitor', reportCrash);
  }

  function reportCrash(error: Error): void {
    if (process.listenerCount('uncaughtException') > 0 || process.hasUncaughtExceptionCaptureCallback()) return;
    console.error(error);
    recordFault(words, CRASHED);
  }

  /** Returns whether the thread goes on. The module's `beforeExit` listeners must then not learn of this event. */
  function park(): boolean {
    // [relaxed] published by the next state; pairs with the load in ThreadEnd
    Atomics.store(words, NEEDS_LOOP, Number(process.listenerCount('beforeExit') > 0));
    changeState(words, SETTLING, PARKED);
    while (stateIn(words) === PARKED) Atomics.wait(words, STATE, PARKED); // pairs with the notify in changeState
    const goesOn = stateIn(words) < ENDING;
    if (goesOn)
      port.ref(); // FOLLOW is on its way.
    else follow();
    return goesOn;
  }

  /** Without a resource, the thread is about to end, or waits for work that Node.js does not list, such as compression. */
  function exitIfBusy(): void {
    if (stateIn(words) === WORKING || process.getActiveResourcesInfo().length === 0) return;
    recordFault(words, CUT_OFF);
    process.exit();
  }

  programEnd.onLoss = () => recordFault(words, CRASHED); // The thread may have a pool or team of its own.
  port.on('message', (message) => {
    if (message === FOLLOW) follow();
    else if (message === LIST) port.postMessage(openResources());
    else void scheduler.yield().then(exitIfBusy); // The library may itself be waiting for this turn.
  });
}

function openResources(): string[] {
  const resources = process.getActiveResourcesInfo();
  return resources.length === 0 && hasWorkers() ? ['Worker'] : resources; // Node.js lists only a Worker's ports.
}
