/** The words in which the scenarios of all objects are written. */

import type { Body, Notes, Scenario, Self } from '../../../src/check/js/scenario.ts';
import { sharedWords } from '../../../src/check/js/shared-memory.ts';
import type * as Handles from '../../../src/library/index.ts';

export type Library = typeof Handles;

/** What each thread has: its handle of the object under test, and plain shared words for the data that it protects. */
export interface Context<T> extends Self<Library> {
  readonly object: T;
  readonly data: Int32Array;
}

export type Action<T> = (context: Context<T>) => unknown;

export interface Options<T> extends Pick<Scenario, 'allowsRaces' | 'exits' | 'victim' | 'withinMs'> {
  /** Runs on the main thread before the workers start. */
  readonly first?: Action<T>;
  /** Whether `open` is interleaved too. That multiplies the runs. */
  readonly opensLate?: boolean;
  /** Whether the main thread has dropped its handle, so that only workers can release what a dead thread held. */
  readonly isUnattended?: boolean;
  readonly last?: Action<T>;
  readonly verify?: (notes: Notes) => void;
}

/** The actions of each thread, by its name. */
export type Row<T> = readonly [threads: Readonly<Record<string, readonly Action<T>[]>>, options?: Options<T>];
export type Rows<T> = Readonly<Record<string, Row<T>>>;

type Sent = Pick<Context<unknown>, 'object' | 'data'>;
export type HandleScenario = Scenario<Library, Sent>;
export type Scenarios = Readonly<Record<string, HandleScenario>>;

/** Of the calls that may time out. */
export const TIMEOUT_MS = 5;
/** Allows timeouts and aborts, but no tick of the watchdog. */
export const TIMED = { withinMs: 20 } as const;
/** Allows the watchdog to notice a dead or unresponsive thread. */
export const WATCHED = { withinMs: 1000 } as const;

/** The main thread only records that a worker has ended. Waiters notice that at their next tick. */
export const UNATTENDED = { isUnattended: true, withinMs: 300 } as const;

/** @param defaults - for the options of all rows. */
export function table<T>(
  title: string,
  make: (library: Library) => T,
  rows: Rows<T>,
  defaults?: Options<T>,
): Scenarios {
  const entries = Object.entries(rows).map(([name, [threads, options]]) => [
    `${title}: ${name}`,
    scenarioOf(make, threads, { ...defaults, ...options }),
  ]);
  return Object.fromEntries(entries);
}

function scenarioOf<T>(make: (library: Library) => T, threads: Row<T>[0], options: Options<T>): HandleScenario {
  const { first, last, opensLate, isUnattended, ...rest } = options;
  const open = (sent: Sent, { library, name }: Self<Library>): Sent =>
    name === 'main' ? sent : { ...sent, object: library.open(sent.object as object) };
  const bodyOf =
    (actions: readonly Action<T>[]): Body<Library, Sent> =>
    (sent, self) =>
      perform(actions, { ...self, ...(opensLate ? open(sent, self) : sent) } as Context<T>);
  return {
    ...rest,
    setup(self) {
      const sent = { object: make(self.library), data: sharedWords(4) };
      first?.({ ...self, ...sent });
      if (isUnattended) self.dropWeakRefs();
      return sent;
    },
    ...(!opensLate && { prepare: open }),
    threads: Object.fromEntries(Object.entries(threads).map(([name, actions]) => [name, bodyOf(actions)])),
    ...(last && { last: bodyOf([last]) }),
  };
}

/** Awaits only promises: between two blocking calls, no microtask may run. */
async function perform<T>(actions: readonly Action<T>[], context: Context<T>): Promise<void> {
  for (const action of actions) {
    const result = action(context);
    if (result instanceof Promise) await result;
  }
}

export function inOrder<T>(...actions: readonly Action<T>[]): Action<T> {
  return (context) => perform(actions, context);
}

/** Begins an action without awaiting it, runs others meanwhile, and then awaits it. */
export function during<T>(pending: Action<T>, ...actions: readonly Action<T>[]): Action<T> {
  return together(pending, inOrder(...actions));
}

/** Begins all actions at once, in one thread. */
export function together<T>(...actions: readonly Action<T>[]): Action<T> {
  return (context) => Promise.all(actions.map((action) => action(context)));
}

export function note(value: string): Action<unknown> {
  return (context) => context.note(value);
}

export function untilAsleep(...threads: string[]): Action<unknown> {
  return (context) => context.untilAsleep(...threads);
}

export function untilNoted(...threads: string[]): Action<unknown> {
  return (context) => context.untilNoted(...threads);
}

export function untilDone(...threads: string[]): Action<unknown> {
  return (context) => context.untilDone(...threads);
}

/** For the main thread. It makes a note afterwards, for which workers can wait. */
export function afterExit(thread: string): Action<unknown> {
  return async ({ exitOf, note }) => {
    await exitOf(thread);
    note('exit');
  };
}

export const leave: Action<{ leave(): void }> = ({ object }) => object.leave();
export const crash: Action<unknown> = (context) => context.crash();
export const terminate: Action<unknown> = (context) => context.terminate();

const ABORTED = new Error('aborted');

/** Makes a call with a signal that can abort at any time. Returns false if the call was rejected with its reason. */
export async function unlessAborted(
  { delay }: Self,
  call: (options: { readonly signal: AbortSignal }) => Promise<unknown>,
): Promise<boolean> {
  const controller = new AbortController();
  delay(1).then(() => controller.abort(ABORTED));
  try {
    await call({ signal: controller.signal });
    return true;
  } catch (error) {
    if (error !== ABORTED) throw error;
    return false;
  }
}

/** Returns false if the call has thrown a TimeoutError. */
export function unlessTimedOut(call: (timeoutMs: number) => unknown): boolean {
  try {
    call(TIMEOUT_MS);
    return true;
  } catch (error) {
    if ((error as Error).name !== 'TimeoutError') throw error;
    return false;
  }
}

export const DEAD_THREAD = 'dead thread';

/** Accepts the error of a call that cannot succeed because a thread has ended. */
export function orDeadThread<T>(action: Action<T>): Action<T> {
  return async (context) => {
    try {
      await action(context);
    } catch (error) {
      if (!(error instanceof Error && /^A thread .*\b(ended|terminated|left)\b/.test(error.message))) throw error;
      context.note(DEAD_THREAD);
    }
  };
}
