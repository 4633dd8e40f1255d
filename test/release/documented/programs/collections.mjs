/** Stacks, deques and maps: what fits, in what order it comes out, and what each call returns. */
import assert from 'node:assert/strict';
import { createShared } from 'crosscore/arena';
import * as chaseLev from 'crosscore/structures/chase-lev';
import * as dequeFutex from 'crosscore/structures/deque-futex';
import * as elimination from 'crosscore/structures/elimination';
import * as mapFutex from 'crosscore/structures/map-futex';
import * as openAddressing from 'crosscore/structures/open-addressing';
import * as stackFutex from 'crosscore/structures/stack-futex';
import * as treiber from 'crosscore/structures/treiber';
import * as treiberBackoff from 'crosscore/structures/treiber-backoff';

const into = new Int32Array(2);

for (const stack of [elimination, stackFutex, treiber, treiberBackoff]) {
  const words = createShared(stack.default, 3, 2);
  into.fill(-1);
  assert.equal(stack.pop(words, 0, into, 0), -1);
  assert.equal(into[0], -1);
  for (const item of [10, 20, 30]) assert.equal(stack.push(words, 0, item), 0);
  assert.equal(stack.push(words, 1, 40), -1);
  for (const item of [30, 20, 10]) {
    assert.equal(stack.pop(words, 1, into, 1), 0);
    assert.equal(into[1], item);
  }
}

for (const deque of [chaseLev, dequeFutex]) {
  const words = createShared(deque.default, 4, 2);
  into.fill(-1);
  assert.equal(deque.popBottom(words, into, 0), false);
  assert.equal(deque.steal(words, 1, into, 0), 0);
  assert.equal(into[0], -1);
  for (const item of [10, 20, 30, 40]) assert.equal(deque.pushBottom(words, item), true);
  assert.equal(deque.pushBottom(words, 50), false);
  assert.equal(deque.steal(words, 1, into, 0), 1);
  assert.equal(deque.popBottom(words, into, 1), true);
  assert.deepEqual([...into], [10, 40]);
}

for (const map of [mapFutex, openAddressing]) {
  const words = createShared(map.default, 4, 2);
  into.fill(-1);
  assert.equal(map.get(words, 0, 7, into, 0), false);
  assert.equal(into[0], -1);
  for (const key of [7, -7, 1, 2]) assert.equal(map.put(words, 0, key, 10 * key), 1);
  assert.equal(map.put(words, 1, 3, 30), -1);
  assert.equal(map.put(words, 1, 7, 71), 0);
  assert.equal(map.get(words, 1, 7, into, 0), true);
  assert.equal(map.get(words, 1, -7, into, 1), true);
  assert.deepEqual([...into], [71, -70]);
  assert.equal(map.remove(words, 0, 7), true);
  assert.equal(map.remove(words, 0, 7), false);
  assert.equal(map.get(words, 0, 7, into, 0), false);
}
