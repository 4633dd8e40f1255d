import { describe, expect, test } from 'vitest';
import type { RegisterSpec } from '../../../src/contract.ts';
import { algorithm, algorithms } from './algorithms.ts';
import { type SteppedCall, Stepper } from './stepper.ts';
import { isWrite, sharedLines } from './steps.ts';

function whatReadersWrite(reads: readonly SteppedCall[]): RegisterSpec['readersWrite'] {
  const writes = reads.map(({ steps }) => steps.filter(isWrite));
  if (writes.flat().length === 0) return 'nothing';
  return sharedLines(writes).length === 0 ? 'own-line' : 'shared-line';
}

const rwlocks = algorithms('rwlock');

test.for(rwlocks)('$spec.name admits several readers, which write $spec.readersWrite', (subject) => {
  const lock = new Stepper(subject, { threads: 3 });
  expect(whatReadersWrite([0, 1, 2].map((self) => lock.complete('readLock', self)))).toBe(subject.spec.readersWrite);
});

test.for(['rw-ticket', 'rw-phase-fair', 'rw-distributed'])('%s unlocks while its waiters are preempted', (name) => {
  for (const mode of ['read', 'write']) {
    const lock = new Stepper(algorithm(name), { threads: 3 });
    lock.complete(`${mode}Lock`, 0);
    lock.block('writeLock', 1);
    lock.block('readLock', 2);
    expect(lock.start(`${mode}Unlock`, 0).run().isDone, mode).toBe(true);
  }
});

describe.for(rwlocks.filter(({ spec }) => spec.prefers === 'arrival' || spec.prefers === 'phases'))(
  '$spec.name',
  (subject) => {
    test('lets no new reader overtake a waiting writer', () => {
      const lock = new Stepper(subject, { threads: 3 });
      lock.complete('readLock', 0);
      const writer = lock.block('writeLock', 1);
      const reader = lock.block('readLock', 2);
      const unlock = lock.start('readUnlock', 0).run();
      expect([reader.run().isDone, writer.run().isDone]).toEqual([false, true]);
      expect(unlock.run().isDone).toBe(true);
    });

    test(`admits readers by ${subject.spec.prefers} after a writer`, () => {
      const lock = new Stepper(subject, { threads: 4 });
      lock.complete('writeLock', 0);
      const earlyReader = lock.block('readLock', 1);
      const writer = lock.block('writeLock', 2);
      const lateReader = lock.block('readLock', 3);
      const unlock = lock.start('writeUnlock', 0).run();
      const admitted = [writer, earlyReader, lateReader].map((call) => call.run().isDone);
      expect(admitted).toEqual([false, true, subject.spec.prefers === 'phases']);
      expect(unlock.run().isDone).toBe(true);
    });
  },
);

describe.for(algorithms('register'))('$spec.name', (subject) => {
  const { readersWrite, readersMeetWriter } = subject.spec;
  const open = (): Stepper => new Stepper(subject, { threads: 3, valueWords: 2 });

  test(`has readers that write ${readersWrite}`, () => {
    const register = open();
    expect(whatReadersWrite([1, 2].map((self) => register.complete('readInto', self, 0)))).toBe(readersWrite);
  });

  test(`has readers that ${readersMeetWriter} if a writer is preempted`, () => {
    const register = open();
    const writer = register.start('writeFrom', 0, 0);
    let hasWaited = false;
    while (!hasWaited && !writer.run(1).isDone) hasWaited = !register.start('readInto', 1, 2).run().isDone;
    expect(hasWaited).toBe(readersMeetWriter === 'wait' || readersMeetWriter === 'wait-and-retry');
  });
});
