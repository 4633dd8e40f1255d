import { expect, test, vi } from 'vitest';
import contended from '../../../bench/lock/contended.ts';
import type { LockSpec, Params } from '../../../src/contract.ts';
import { OWN_WORDS } from '../../../src/lab/harness/protocol.ts';
import { setUpInstance, setUpOwn } from '../../../src/lab/harness/set-up.ts';
import hmcs from '../../../src/locks/hmcs.ts';

function setUpLock(lock: LockSpec, params: Params): Int32Array {
  const words = new Int32Array(lock.sizeWords(3));
  setUpInstance(contended, lock, words, { params: { threads: 3, ...params }, selves: [2, 0, 1], nodes: [10, null, 2] });
  return words;
}

test('a tunable gets the value of its parameter, or else its default', () => {
  const { word, default: usual } = hmcs.tunables.passes;
  expect([0, 5].map((passes) => setUpLock(hmcs, { passes })[word])).toEqual([0, 5]);
  expect(setUpLock(hmcs, {})[word]).toBe(usual);
});

test('a NUMA-aware lock is told the known nodes, numbered from 0', () => {
  const setNode = vi.fn();
  setUpLock({ ...hmcs, setNode }, {});
  expect(Object.fromEntries(setNode.mock.calls.map(([, self, node]) => [self, node]))).toEqual({ 2: 1, 1: 0 });
});

test("a thread gets the scenario's parameters", () => {
  const own = new Int32Array(OWN_WORDS);
  setUpOwn(contended, own, { insideNs: 11, outsideNs: 12 });
  expect([own[contended.params.insideNs.word], own[contended.params.outsideNs.word]]).toEqual([11, 12]);
});
