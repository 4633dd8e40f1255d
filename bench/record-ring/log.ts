/**
 * A log: one thread does a unit of work per record, and flushes every `batch` records together, as one message of the
 * ring. The records are written in place. The other thread reads and checks each of them.
 */

import { claim, commit, lengthBytes, peek, release } from '#subject';
import { relax, STAY_AWAY } from '../../src/atomics/backoff.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, RecordRingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import {
  ERRORS,
  FAILED_TRIES,
  ITEMS,
  NAP,
  OPS,
  PARAM,
  PRODUCING,
  SCRATCH,
  STOP,
} from '../../src/lab/harness/protocol.ts';

const BATCH: i32 = PARAM;
const UNIT_STEPS: i32 = PARAM + 1;

/** A log record: its number, and three values that follow from it. */
const RECORD_WORDS: i32 = 4;
const RECORD_BYTES: i32 = 4 * RECORD_WORDS;

/** STOP is checked every 2^8 records, however many are flushed together. */
const LOOK_SHIFT: i32 = 8;

/** Keeps the result of the work, so that no compiler removes it. */
const RESULT: i32 = SCRATCH;

export function append(ring: Words, control: Words, mine: Words, self: i32): void {
  const batch = mine[BATCH]; // plain: own words
  const steps = mine[UNIT_STEPS];
  let next: i32 = 0; // the first record of the current flush
  let x: i32 = self;
  let failed: i32 = 0;
  let paused: i32 = 0;
  // [seq-cst] Dekker with read: PRODUCING before the load of STOP here, STOP before the load of PRODUCING there. So a
  // producer delayed until the stop does not start after the consumer has left.
  Atomics.add(control, PRODUCING, 1);
  let stop: i32 = Atomics.load(control, STOP);
  while (stop === 0) {
    const payload = claim(ring, self, Math.imul(batch, RECORD_BYTES));
    if (payload >= 0) {
      for (let i: i32 = 0; i < batch; i++) {
        x = work(steps, x);
        write(ring, (payload + Math.imul(i, RECORD_WORDS)) | 0, (next + i) | 0);
      }
      mine[RESULT] = x; // plain: own words
      commit(ring, self, payload);
      const looked = next >> LOOK_SHIFT;
      next = (next + batch) | 0;
      paused = 0;
      // [acquire] pairs with the main thread's store
      if (next >> LOOK_SHIFT !== looked) stop = Atomics.load(control, STOP);
    } else {
      failed = (failed + 1) | 0;
      paused = relax(mine, NAP, paused, STAY_AWAY);
      stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
    }
  }
  mine[ITEMS] = next; // plain: own words, published by the worker's add to FINISHED
  mine[FAILED_TRIES] = failed;
  Atomics.sub(control, PRODUCING, 1); // [release] after all commits; pairs with read's [acquire] load
}

function write(ring: Words, at: i32, number: i32): void {
  ring[at] = number; // plain: published by commit, as below
  ring[at + 1] = (number + 1) | 0;
  ring[at + 2] = (number + 2) | 0;
  ring[at + 3] = (number + 3) | 0;
}

export function read(ring: Words, control: Words, mine: Words, self: i32): void {
  const batch = mine[BATCH]; // plain: own words
  let expected: i32 = 0;
  let errors: i32 = 0;
  let failed: i32 = 0;
  let paused: i32 = 0;
  let ending: i32 = 0; // 1: the producer is done, one last attempt follows; 2: it found nothing
  while (ending < 2) {
    const payload = peek(ring, self);
    if (payload >= 0) {
      let wrong: i32 = lengthBytes(ring, payload) ^ Math.imul(batch, RECORD_BYTES);
      for (let i: i32 = 0; i < batch; i++)
        wrong = wrong | differences(ring, (payload + Math.imul(i, RECORD_WORDS)) | 0, (expected + i) | 0);
      release(ring, self);
      if (wrong !== 0) errors = (errors + 1) | 0;
      expected = (expected + batch) | 0;
      paused = 0;
      ending = 0;
    } else {
      failed = (failed + 1) | 0;
      if (ending === 1) ending = 2;
      // [seq-cst] Dekker with append, see there. The second load also pairs with its [release] sub: all committed
      // records are now visible.
      else if (Atomics.load(control, STOP) !== 0 && Atomics.load(control, PRODUCING) === 0) ending = 1;
      else paused = relax(mine, NAP, paused, STAY_AWAY);
    }
  }
  mine[OPS] = expected; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = expected;
  mine[ERRORS] = errors;
  mine[FAILED_TRIES] = failed;
}

/** 0 if this is the record `number`. */
function differences(ring: Words, at: i32, number: i32): i32 {
  // plain: ordered by peek
  return (
    (ring[at] ^ number) | (ring[at + 1] ^ (number + 1)) | (ring[at + 2] ^ (number + 2)) | (ring[at + 3] ^ (number + 3))
  );
}

export default {
  name: 'log',
  kind: 'record-ring',
  title: 'A log, flushed every k records',
  question: 'What does a log record cost when k of them share one flush?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'records',
  value: 'operations-over-time',
  sliceable: true,
  instances: 1,
  params: {
    capacityBytes: { default: 131_072, what: 'capacity of the ring in bytes' },
    batch: { default: 1, what: 'records per flush', word: BATCH },
    unitSteps: { default: 8, what: 'the number of multiplications that produce each record', word: UNIT_STEPS },
  },
  roles: () => ['append', 'read'],
  selves: () => [0, 0],
  refuses: (_ring, { batch, capacityBytes }) =>
    batch >= 1 && batch * 16 * 8 <= capacityBytes
      ? null
      : 'a flush must have a record, and take an eighth of the ring at most',
  sizeWords: (ring, { capacityBytes }) => ring.sizeWords(capacityBytes),
  init: (ring, words, { capacityBytes }) => ring.init(words, capacityBytes),
  violations: ([writer, reader]) => [
    ...(reader.errors > 0 ? [`${reader.errors} flushes had records out of order, lost or torn`] : []),
    ...(writer.items !== reader.items ? [`${writer.items} records were written, but ${reader.items} were read`] : []),
  ],
} satisfies ScenarioSpec<RecordRingSpec>;
