import { describe, expect, test } from 'vitest';
import type { End, RingSpec } from '../../src/contract.ts';
import { discover, type FoundSubject } from '../../src/kernel/registry.ts';
import type { PeerThread } from './peers-roles.ts';
import { trialsOf } from './scenario-trials.ts';
import { subjectsUnderTest } from './subjects.ts';
import { runTogether } from './threads.ts';

const CAPACITY_SLOTS = 64;

const ROLES = new URL('./peers-roles.ts', import.meta.url);

const rings = await subjectsUnderTest('ring');

const sharedWords = (count: number) => new Int32Array(new SharedArrayBuffer(4 * count));

/** An instance that this thread plays both ends of. */
function openPeer({ spec }: FoundSubject<RingSpec>, capacitySlots: number): { ring: RingSpec; words: Int32Array } {
  const words = sharedWords(spec.sizeWords(capacitySlots, 1));
  spec.init(words, capacitySlots, 1);
  for (const { connection } of spec.peer!.connect({ capacitySlots }, ['producer', 'consumer'])) {
    spec.peer!.attach(words, connection);
  }
  return { ring: spec, words };
}

for (const found of rings.filter(({ spec }) => spec.peer)) {
  describe(found.spec.name, () => {
    test('takes exactly its capacity, in order, and refuses more', () => {
      const { ring, words } = openPeer(found, CAPACITY_SLOTS);
      const out = new Int32Array(1);
      for (let lap = 0; lap < 5; lap++) {
        for (let i = 0; i < CAPACITY_SLOTS; i++) expect(ring.tryPush(words, 0, lap * 1000 - i)).toBe(true);
        expect(ring.tryPush(words, 0, 7)).toBe(false);
        expect(ring.size(words)).toBe(CAPACITY_SLOTS);
        for (let i = 0; i < CAPACITY_SLOTS; i++) {
          expect(ring.tryPop(words, 0, out, 0)).toBe(true);
          expect(out[0]).toBe(lap * 1000 - i);
        }
        expect(ring.tryPop(words, 0, out, 0)).toBe(false);
        expect(ring.size(words)).toBe(0);
      }
    });

    test('batches are cut where the ring is full or empty, and keep to their part of the caller’s words', () => {
      const { ring, words } = openPeer(found, 8);
      const from = Int32Array.from([-1, 1, 2, 3, 4, 5, -1]);
      const into = new Int32Array(9).fill(-7);
      expect(ring.pushMany(words, 0, from, 1, 5)).toBe(5);
      expect(ring.pushMany(words, 0, from, 1, 5)).toBe(3);
      expect(ring.pushMany(words, 0, from, 1, 5)).toBe(0);
      expect(ring.popMany(words, 0, into, 2, 3)).toBe(3);
      expect([...into]).toEqual([-7, -7, 1, 2, 3, -7, -7, -7, -7]);
      expect(ring.tryPop(words, 0, into, 0)).toBe(true); // in the middle of a batch
      expect(into[0]).toBe(4);
      expect(ring.pushMany(words, 0, from, 1, 1)).toBe(1);
      expect(ring.popMany(words, 0, into, 0, 9)).toBe(5);
      expect([...into.slice(0, 5)]).toEqual([5, 1, 2, 3, 1]);
      expect(ring.popMany(words, 0, into, 0, 9)).toBe(0);
    });

    test('two instances in one thread are told apart', () => {
      const forth = openPeer(found, 8);
      const back = openPeer(found, 8);
      const out = new Int32Array(1);
      forth.ring.tryPush(forth.words, 0, 1);
      back.ring.tryPush(back.words, 0, 2);
      expect([back.ring.tryPop(back.words, 0, out, 0), out[0]]).toEqual([true, 2]);
      expect([forth.ring.tryPop(forth.words, 0, out, 0), out[0]]).toEqual([true, 1]);
      expect(forth.ring.tryPop(forth.words, 0, out, 0)).toBe(false);
    });

    for (const batch of [1, 16]) {
      test(`two threads, both ways at once, ${batch} per call: nothing is lost or out of order`, async () => {
        const ends: End[][] = [
          ['producer', 'consumer'],
          ['consumer', 'producer'],
        ];
        const instances = ends.map((ends) => {
          const words = sharedWords(found.spec.sizeWords(CAPACITY_SLOTS, 1));
          found.spec.init(words, CAPACITY_SLOTS, 1);
          return { words, ends, connections: found.spec.peer!.connect({ capacitySlots: CAPACITY_SLOTS }, ends) };
        });
        const threads = [0, 1].map(
          (rank): PeerThread => ({
            path: found.path,
            instances: instances.map(({ words, ends, connections }) => ({
              words,
              end: ends[rank],
              connection: connections[rank].connection,
            })),
            items: 20_000,
            batch,
          }),
        );
        const transfers = [0, 1].map((rank) =>
          instances.flatMap(({ connections }) => connections[rank].transfer ?? []),
        );
        const wrong = await runTogether<number>(ROLES, 'passBothWays', threads, transfers);
        expect(wrong).toEqual([0, 0]);
      });
    }
  });
}

const eventcounts = (await subjectsUnderTest('eventcount')).filter(({ spec }) => spec.peer);
test.for(eventcounts)('$spec.name calls two waiters back at the count that they wait for', async (found) => {
  const scenario = (await discover()).scenario('eventcount', 'wake-up-loop');
  const { operations, violations } = await trialsOf(scenario, found, 'js', { gapUs: 20, waiters: 2 });
  expect(violations).toEqual([]);
  expect(operations).toBeGreaterThan(0);
});
