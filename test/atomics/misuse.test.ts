/** Misuse that JavaScript reports at no cost: an error, and a structure that still works. */
import { describe, expect, test } from 'vitest';
import { createRing, createShared } from '../../src/arena.ts';
import type { Words } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';

const THREADS = 3;
/** What a program in JavaScript passes by mistake. */
const FORGOTTEN = undefined as unknown as Words;

const registry = await discover();
const specsOf = <K extends Parameters<typeof registry.ofKind>[0]>(kind: K) =>
  registry.ofKind(kind).map(({ spec }) => [spec.name, spec] as const);

/** The call throws and changes no word, so it has left no lock behind. */
function expectRefused(words: Words, error: ErrorConstructor, call: () => unknown): void {
  const before = words.slice();
  expect(call).toThrow(error);
  expect(words).toEqual(before);
}

describe('a thread that the lock has no place for', () => {
  const withPlaces = specsOf('lock').filter(
    ([, { detects, sizeWords }]) => detects === 'owner' && sizeWords(9) > sizeWords(1),
  );
  test.for(withPlaces)('%s', ([, spec]) => {
    expect(withPlaces.length).toBeGreaterThan(3);
    const words = createShared(spec, THREADS);
    expectRefused(words, RangeError, () => spec.lock(words, THREADS));
    expectRefused(words, RangeError, () => spec.unlock(words, THREADS));
    expect(spec.lock(words, 0)).toBe(0);
    expect(spec.unlock(words, 0)).toBe(true);
  });
});

test.for(specsOf('map'))('key 0 in a map: %s', ([, spec]) => {
  const words = createShared(spec, 4, THREADS);
  const into = new Int32Array(1);
  expectRefused(words, RangeError, () => spec.put(words, 0, 0, 7));
  expect(spec.get(words, 0, 0, into, 0)).toBe(false);
  expect(spec.remove(words, 0, 0)).toBe(false);
  for (const key of [1, 2, 3, 4]) expect(spec.put(words, 0, key, key)).toBe(1);
});

test.for(specsOf('record-ring'))('release without a record: %s', ([, spec]) => {
  const words = createRing(spec, 256);
  for (let round = 0; round < 50; round++) {
    expectRefused(words, Error, () => spec.release(words, 0));
    const payload = spec.claim(words, 0, 8);
    spec.commit(words, 0, payload);
    expect(spec.peek(words, 0)).toBe(payload);
    spec.release(words, 0);
  }
});

describe('forgotten words, where a lock is held while items are copied', () => {
  test.for(specsOf('ring').filter(([, { otherSide }]) => otherSide === 'lock'))('%s', ([, spec]) => {
    const words = createRing(spec, 4);
    spec.tryPush(words, 0, 7);
    expectRefused(words, TypeError, () => spec.tryPop(words, 0, FORGOTTEN, 0));
    expectRefused(words, TypeError, () => spec.popMany(words, 0, FORGOTTEN, 0, 1));
    expectRefused(words, TypeError, () => spec.pushMany(words, 0, FORGOTTEN, 0, 1));
  });

  test.for(specsOf('stack').filter(([, { family }]) => family === 'locked'))('%s', ([, spec]) => {
    const words = createShared(spec, 4, THREADS);
    spec.push(words, 0, 7);
    expectRefused(words, TypeError, () => spec.pop(words, 0, FORGOTTEN, 0));
  });

  test.for(specsOf('deque').filter(([, { lastItem }]) => lastItem === 'lock'))('%s', ([, spec]) => {
    const words = createShared(spec, 4, THREADS);
    spec.pushBottom(words, 7);
    expectRefused(words, TypeError, () => spec.popBottom(words, FORGOTTEN, 0));
    expectRefused(words, TypeError, () => spec.steal(words, 1, FORGOTTEN, 0));
  });

  test.for(specsOf('map').filter(([, { reads }]) => reads === 'blocking'))('%s', ([, spec]) => {
    const words = createShared(spec, 4, THREADS);
    spec.put(words, 0, 1, 7);
    expectRefused(words, TypeError, () => spec.get(words, 0, 1, FORGOTTEN, 0));
  });

  test.for(specsOf('register').filter(([, { progress }]) => progress === 'blocking'))('%s', ([, spec]) => {
    const words = createShared(spec, THREADS, 4);
    expectRefused(words, TypeError, () => spec.writeFrom(words, 0, FORGOTTEN, 0));
    expect(() => spec.readInto(words, 0, FORGOTTEN, 0)).toThrow(TypeError);
    spec.writeFrom(words, 0, new Int32Array(4), 0);
  });
});
