/** What the programs for locks, semaphores and reader-writer locks share: threads enter critical sections. */

import type { Access } from '../../../user-modules/access.ts';
import { guardOf, type Methods } from '../../../user-modules/adapter.ts';
import { TIMER_PROMISES } from '../node/timers.ts';
import type { Self } from '../scenario.ts';
import {
  call,
  count,
  GIVES_UP,
  openedLate,
  overlap,
  type Program,
  type ProgramThread,
  readData,
  skip,
  stall,
  threadName,
  untilOthersBlock,
  violate,
  withOverlap,
  withSlowThread,
  writeData,
} from './program.ts';

export function race(first: number, second: number): string {
  return `Nothing orders the critical sections of threads ${first} and ${second}, so the data in them is not protected.`;
}

export function enter({ weight, limit, conflict }: Access, { name }: Self): void {
  if (count(weight, 'early', 'enters the critical section') + weight > limit) violate(conflict(name));
}

export function leave({ weight }: Access): void {
  count(-weight, 'late', 'leaves the critical section');
}

export function acquire(object: Methods, access: Access): Promise<unknown> {
  return call(object, access.enter, access.args);
}

export function release(object: Methods, access: Access, result: unknown): Promise<unknown> {
  const guard = guardOf(result);
  return call(object, access.leave, guard === undefined ? access.args : [...access.args, guard]);
}

/** The rest of a section, after its first call has returned `result`. Returns how many exclusive sections came before it. */
async function finish(
  object: Methods,
  access: Access,
  self: Self,
  result: unknown,
  inside?: () => unknown,
): Promise<number | undefined> {
  if (access.mayFail && !result) return undefined;
  enter(access, self);
  const data = readData(0);
  if (access.weight === access.limit) writeData(0, data + 1);
  if (inside) await inside();
  leave(access);
  await release(object, access, result);
  return data;
}

interface Entered {
  readonly access: Access;
  readonly result: unknown;
  readonly isFirst: boolean;
}

/** A thread that enters in each of these ways in turn. */
function entering(accesses: readonly Access[], inside?: () => unknown): ProgramThread {
  async function run(object: Methods, self: Self): Promise<Entered[]> {
    const entered: Entered[] = [];
    for (const access of accesses) {
      const result = await acquire(object, access);
      const earlier = await finish(object, access, self, result, inside);
      if (!access.mayFail) entered.push({ access, result, isFirst: earlier === 0 && access.weight === access.limit });
    }
    return entered;
  }
  return { run };
}

/** If a method returns `true` to the first thread, its `false` may mean failure, or only that it had to wait. */
function falseResult(results: readonly unknown[]): string | undefined {
  const all = results.flat() as Entered[];
  const method = all.find(({ isFirst, result }) => isFirst && result === true)?.access.enter;
  if (!all.some(({ access, result }) => access.enter === method && result === false)) return undefined;
  return `${method}() returns true to one caller and false to another, although both enter. The check treats either result as success: a caller that takes false for failure would never release it.`;
}

/** @param threads - the sections of each thread. */
export function sections(name: string, threads: readonly (readonly Access[])[], permits = 1): Program {
  const isQuick = threads.flat().length <= 4;
  return {
    name,
    isQuick,
    options: { permits },
    threads: threads.map((accesses) => entering(accesses)),
    race,
    remark: falseResult,
  };
}

export function trying(attempt: Access, other: Access): Program[] {
  async function alone(object: Methods): Promise<void> {
    for (let i = 0; i < 2; i++) {
      const result = await acquire(object, attempt);
      if (!result) violate(`${attempt.enter}() fails although there is no other thread.`);
      await release(object, attempt, result);
    }
  }
  const mixed = sections(`${attempt.enter} and ${other.enter}, 3 threads`, [[attempt, other], [other], [attempt]]);
  return [
    { name: `${attempt.enter} alone`, isQuick: true, threads: [{ run: alone }] },
    { ...mixed, isQuick: false },
  ];
}

/** Finds a release that wakes too few threads: after the holder has left, two waiters must be inside at the same time. */
export function twoWaiters(name: string, held: readonly Access[], wanted: Access): Program {
  async function holder(object: Methods, self: Self): Promise<void> {
    const results: unknown[] = [];
    for (const access of held) results.push(await acquire(object, access));
    self.note('holds all');
    for (const access of held) await release(object, access, results.shift());
  }
  const waiter = (other: number): ProgramThread => ({
    async run(object, self) {
      self.untilNoted(threadName(0));
      const result = await acquire(object, wanted);
      self.note('holds one');
      self.untilNoted(threadName(other));
      await release(object, wanted, result);
    },
  });
  return { name, isQuick: true, options: { permits: 2 }, threads: [{ run: holder }, waiter(2), waiter(1)] };
}

/**
 * Finds a release that wakes only a waiter which needs more permits than are free. A fair semaphore may hold a permit back
 * for that waiter, but not from an older one, and not while a newcomer can take it.
 */
export function wrongWaiter(name: string, one: Access, both: Access): Program {
  async function holder(object: Methods, self: Self): Promise<void> {
    await acquire(object, one);
    const second = await acquire(object, one);
    self.note('holds all');
    self.untilNoted(threadName(2));
    untilOthersBlock();
    await release(object, one, second);
    // The older waiter may wake in vain, and go back to sleep behind the other one.
    await release(object, one, await acquire(object, one));
    untilOthersBlock();
    if ((await acquire(object, one)) !== false)
      violate(
        'Thread 1 has waited longest and needs 1 permit, but sleeps on while one is free: a release has not woken it.',
      );
  }
  const waiter =
    (after: number, access: Access): ProgramThread['run'] =>
    async (object, self) => {
      self.untilNoted(threadName(after));
      untilOthersBlock();
      self.note('waits');
      await acquire(object, access);
    };
  // A run is over when any thread has been served or has given up.
  const threads = [holder, waiter(0, one), waiter(1, both)].map(
    (run): ProgramThread => ({ run: (object, self) => run(object, self).finally(skip) }),
  );
  return { name, isQuick: true, options: { permits: 2 }, threads, mayBlock: true };
}

export function slowHolder(who: string, held: Access, wanted: Access): Program {
  async function waiter(object: Methods, self: Self): Promise<void> {
    const result = await acquire(object, wanted);
    if (result === false) skip(GIVES_UP);
    await finish(object, wanted, self, result);
  }
  return withSlowThread(who, { threads: [entering([held], stall), { run: waiter }], race });
}

/** A late `open`, and two sections that overlap in one thread. `first` must exclude `second`. */
export function unusualUses(first: Access, second: Access): Program[] {
  const both = (object: Methods, self: Self): Promise<unknown> => {
    const section = (access: Access) => async () =>
      finish(object, access, self, await acquire(object, access), TIMER_PROMISES.scheduler.yield);
    return overlap(section(first), section(second));
  };
  return [
    openedLate({ threads: [entering([first]), entering([second])], race }),
    withOverlap('calls', 0, { threads: [{ run: both }, entering([first])], race }),
  ];
}
