/** Programs for locks, semaphores and reader-writer locks. */

import { counted } from '../../../io/counted.ts';
import { type Access, attempt, LOCK, permitsOf, READ, WRITE } from '../../../user-modules/access.ts';
import type { MethodName, Shape } from '../../../user-modules/adapter.ts';
import type { Program } from './program.ts';
import { sections, slowHolder, trying, twoWaiters, unusualUses, wrongWaiter } from './sections.ts';

function uniform(access: Access, threads: number, each: number, suffix = ''): Program {
  const name = `${threads} threads × ${counted(each, 'section')}${suffix}`;
  return sections(name, Array(threads).fill(Array(each).fill(access)), access.limit);
}

function attempts({ methods }: Shape, method: MethodName, access: Access, other = access): Program[] {
  return methods.includes(method) ? trying(attempt(access, method), other) : [];
}

export function lockPrograms(shape: Shape): Program[] {
  const sizes = [uniform(LOCK, 2, 1), uniform(LOCK, 2, 2), uniform(LOCK, 3, 1), uniform(LOCK, 3, 2)];
  return [...sizes, ...attempts(shape, 'tryLock', LOCK), slowHolder('holder', LOCK, LOCK), ...unusualUses(LOCK, LOCK)];
}

export function semaphorePrograms(shape: Shape): Program[] {
  const [only, one, both] = [permitsOf(1, 1), permitsOf(1, 2), permitsOf(2, 2)];
  const sized = (access: Access, threads: number, each: number): Program =>
    uniform(access, threads, each, `, ${counted(access.limit, 'permit')}`);
  const several = [
    sections('acquireMany: 2 + 2 of 2', [[both], [both]], 2),
    sections('acquireMany: 2 + 1 + 1 of 2', [[both], [one], [one]], 2),
    sections(
      'acquireMany: 2 + 2 + 1 of 3',
      [2, 2, 1].map((count) => [permitsOf(count, 3)]),
      3,
    ),
    twoWaiters('releaseMany wakes 2 waiters', [both], one),
    wrongWaiter('release wakes the right waiter', one, both),
  ];
  return [
    sized(only, 2, 1),
    sized(only, 2, 2),
    sized(only, 3, 1),
    sized(one, 3, 1),
    sized(one, 3, 2),
    twoWaiters('2 releases wake 2 waiters', [one, one], one),
    ...attempts(shape, 'tryAcquire', only),
    ...(shape.methods.includes('acquireMany') ? several : []),
    slowHolder('holder', only, only),
    ...unusualUses(only, only),
  ];
}

export function rwlockPrograms(shape: Shape): Program[] {
  return [
    sections('1 reader, 1 writer', [[READ], [WRITE]]),
    sections('2 threads read and write', [
      [READ, WRITE],
      [WRITE, READ],
    ]),
    sections('2 readers, 1 writer', [[READ], [READ], [WRITE]]),
    sections('1 reader, 2 writers', [[READ], [WRITE], [WRITE]]),
    sections('3 writers', [[WRITE], [WRITE], [WRITE]]),
    { ...sections('2 readers, 2 writers', [[READ], [READ], [WRITE], [WRITE]]), isQuick: false },
    twoWaiters('a writer wakes 2 readers', [WRITE], READ),
    ...attempts(shape, 'tryReadLock', READ, WRITE),
    ...attempts(shape, 'tryWriteLock', WRITE, READ),
    slowHolder('reader', READ, WRITE),
    slowHolder('writer and a reader', WRITE, READ),
    slowHolder('writer and a writer', WRITE, WRITE),
    ...unusualUses(WRITE, READ),
  ];
}
