/** Settings of several words: one thread replaces them, the other reads them as a whole, once with each register. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { createShared } from 'crosscore/arena';
import * as epoch from 'crosscore/registers/epoch';
import * as hazard from 'crosscore/registers/hazard';
import * as leftRight from 'crosscore/registers/left-right';
import * as ownCopy from 'crosscore/registers/own-copy';
import * as seqlock from 'crosscore/registers/seqlock';
import * as snapshot from 'crosscore/registers/snapshot';
import * as uncoordinated from 'crosscore/registers/uncoordinated';
import * as underFutex from 'crosscore/registers/under-futex';
import * as underRwDistributed from 'crosscore/registers/under-rw-distributed';
import * as underRwPhaseFair from 'crosscore/registers/under-rw-phase-fair';
import * as underRwTicket from 'crosscore/registers/under-rw-ticket';

const REGISTERS = [
  epoch,
  hazard,
  leftRight,
  ownCopy,
  seqlock,
  snapshot,
  uncoordinated,
  underFutex,
  underRwDistributed,
  underRwPhaseFair,
  underRwTicket,
];
const VALUE_WORDS = 5;
const VERSIONS = 200;

if (isMainThread) {
  for (const register of REGISTERS) {
    assert.ok(register.default.copies(2) >= 1);
    const words = createShared(register.default, 2, VALUE_WORDS);
    const into = new Int32Array(7).fill(-1);
    assert.equal(register.readInto(words, 0, into, 1), 0);
    assert.deepEqual([...into], [-1, 0, 0, 0, 0, 0, -1]);
    assert.equal(register.writeFrom(words, 0, Int32Array.of(9, 1, 2, 3, 4, 5, 9), 1), 0);
    assert.equal(register.readInto(words, 0, into, 0), 0);
    assert.deepEqual([...into], [1, 2, 3, 4, 5, 0, -1]);
  }

  const settings = REGISTERS.map((register) => createShared(register.default, 2, VALUE_WORDS));
  const threads = [0, 1].map((self) => new Worker(new URL(import.meta.url), { workerData: { self, settings } }));
  await Promise.all(threads.map((thread) => once(thread, 'exit')));
} else {
  const { self, settings } = workerData;
  const value = new Int32Array(VALUE_WORDS);
  for (const [i, register] of REGISTERS.entries()) {
    const { values } = register.default;
    for (let version = 1; version <= VERSIONS; version++) {
      if (self === 0) assert.ok(register.writeFrom(settings[i], self, value.fill(version), 0) >= 0);
      else assert.ok(register.readInto(settings[i], self, value, 0) >= 0);
      if (values === 'whole') assert.deepEqual(value, new Int32Array(VALUE_WORDS).fill(value[0]));
    }
  }
}
