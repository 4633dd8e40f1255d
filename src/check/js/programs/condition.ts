/** Programs for a condition variable with its lock. Threads wait in a loop, so spurious wake-ups are allowed. */

import { counted } from '../../../io/counted.ts';
import { LOCK } from '../../../user-modules/access.ts';
import { guardOf, type Methods, type Shape } from '../../../user-modules/adapter.ts';
import { running } from '../running.ts';
import type { Self } from '../scenario.ts';
import {
  call,
  openedLate,
  overlap,
  type Program,
  type ProgramThread,
  readData,
  stall,
  withOverlap,
  withSlowThread,
  writeData,
} from './program.ts';
import { acquire, enter, leave, race, release } from './sections.ts';

type Notify = 'notifyOne' | 'notifyAll';

/** A critical section that waits until a counter is as needed, and adds to it. */
function update(isReady: (value: number) => boolean, amount: number, notify?: Notify): ProgramThread['run'] {
  return async (object: Methods, self: Self) => {
    const guard = guardOf(await acquire(object, LOCK));
    enter(LOCK, self);
    while (!isReady(readData(0))) {
      running().iteration();
      leave(LOCK);
      await call(object, 'wait', guard === undefined ? [] : [guard]);
      enter(LOCK, self);
    }
    writeData(0, readData(0) + amount);
    if (notify) await call(object, notify);
    leave(LOCK);
    await release(object, LOCK, guard);
  };
}

function inOrder(parts: readonly ((object: Methods, self: Self) => unknown)[]): ProgramThread {
  async function run(object: Methods, self: Self): Promise<void> {
    for (const part of parts) await part(object, self);
  }
  return { run };
}

const take = update((tokens) => tokens > 0, -1);

/** Gives out tokens with as few notifications as suffice. */
function giving(notify: Notify, tokens: number): ProgramThread {
  const [sections, each] = notify === 'notifyAll' ? [1, tokens] : [tokens, 1];
  return inOrder(Array(sections).fill(update(() => true, each, notify)));
}

function waking(notify: Notify, waiters: number): Program {
  const threads = [...Array(waiters).fill({ run: take }), giving(notify, waiters)];
  return { name: `${notify}: ${counted(waiters, 'waiter')}`, isQuick: true, threads, race };
}

/** Finds a wait that takes the wake-up which its own thread has just sent. */
function turns(notify: Notify): Program {
  const threads = [0, 1].map((self) => inOrder(Array(2).fill(update((turn) => turn % 2 === self, 1, notify))));
  return { name: `${notify}: 2 threads take turns`, isQuick: true, threads, race };
}

export function conditionPrograms({ methods }: Shape): Program[] {
  const notifies = (['notifyOne', 'notifyAll'] as const).filter((name) => methods.includes(name));
  const [first] = notifies;
  const afterStall = (): boolean => {
    stall();
    return true;
  };
  const slowly = update(afterStall, 1, first);
  const takeTwo: ProgramThread['run'] = (object, self) => overlap(() => take(object, self));
  return [
    ...notifies.flatMap((notify) => [waking(notify, 1), waking(notify, 2), turns(notify)]),
    withSlowThread('notifier', { threads: [{ run: take }, { run: slowly }], race }),
    openedLate(waking(first, 1)),
    withOverlap('waits', 0, { threads: [{ run: takeTwo }, giving(first, 2)], race }),
  ];
}
