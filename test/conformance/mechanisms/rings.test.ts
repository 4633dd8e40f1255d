import { describe, expect, test } from 'vitest';
import { OP } from '../../../src/check/explore/thread-code.ts';
import type { FoundSubject } from '../../../src/kernel/registry.ts';
import { algorithm, algorithms } from './algorithms.ts';
import { type Step, Stepper } from './stepper.ts';
import { count, isReadModifyWrite, isWrite, lineOf, lines, sharedLines } from './steps.ts';

const CAPACITY = 64;
const LAPS = 3;

/** Fills and empties a ring LAPS times, `batch` items per call, and returns the steps of each side. */
function fillAndEmpty(subject: FoundSubject, batch: number): { producer: Step[]; consumer: Step[] } {
  const ring = new Stepper(subject, { capacitySlots: CAPACITY, consumers: 1 });
  const lap = (single: string, many: string): Step[] =>
    Array.from({ length: CAPACITY / batch }, () => {
      const call = batch === 1 ? ring.complete(single, 0, 0) : ring.complete(many, 0, 0, batch);
      expect(call.result).toBe(batch);
      return call.steps;
    }).flat();
  const producer: Step[] = [];
  const consumer: Step[] = [];
  for (let done = 0; done < LAPS; done++) {
    producer.push(...lap('tryPush', 'pushMany'), ...ring.complete('flush', 0).steps);
    consumer.push(...lap('tryPop', 'popMany'));
  }
  return { producer, consumer };
}

function countAt(steps: readonly Step[], op: number, word: number): number {
  return steps.filter((step) => step.op === op && step.word === word).length;
}

/** A broadcast ring has a head for each consumer. The layout of a linked queue has no slots. */
const rings = algorithms('ring')
  .filter(({ spec }) => 'MASK' in spec.layout && 'TAIL' in spec.layout)
  .map((ring) => ({ ...ring, head: ring.spec.layout.HEAD ?? ring.spec.layout.HEADS, tail: ring.spec.layout.TAIL }));

test.for(rings)('$spec.name keeps its indices on $spec.indexLines cache lines', ({ spec, head, tail }) => {
  expect(lineOf(head) === lineOf(tail) ? 'shared' : 'separate').toBe(spec.indexLines);
});

test.for(rings.filter(({ spec }) => spec.indexLines === 'separate'))('$spec.name has no false sharing', (ring) => {
  const { producer, consumer } = fillAndEmpty(ring, 1);
  const writes = [producer.filter(isWrite), consumer.filter(isWrite)];
  const [byProducer, byConsumer] = writes.map((steps) => new Set(steps.map(({ word }) => word)));
  // Both sides write a slot's sequence number, which is true sharing.
  const trulyShared = [...byProducer.intersection(byConsumer)].map(lineOf);
  expect(new Set(sharedLines(writes))).toEqual(new Set(trulyShared));
  expect(lines(writes.flat())).not.toContain(lineOf(ring.spec.layout.MASK));
});

describe.for([1, 8])('with %i items per call', (batch) => {
  const calls = (LAPS * CAPACITY) / batch;

  test.for(rings)('$spec.name follows the other side by $spec.otherSide', (ring) => {
    const { producer, consumer } = fillAndEmpty(ring, batch);
    const loads = [countAt(producer, OP.LOAD, ring.head), countAt(consumer, OP.LOAD, ring.tail)];
    if (ring.spec.otherSide === 'cached-index') expect(Math.max(...loads)).toBeLessThanOrEqual(LAPS);
    else expect(loads).toEqual(ring.spec.otherSide === 'index' ? [calls, calls] : [0, 0]);
  });

  const indexed = rings.filter(({ spec }) => spec.otherSide === 'index' || spec.otherSide === 'cached-index');

  test.for(indexed)('$spec.name publishes $spec.publishes', (ring) => {
    for (const steps of Object.values(fillAndEmpty(ring, batch))) {
      const stores = count({ steps }, OP.STORE);
      if (ring.spec.publishes === 'several' && batch === 1) expect(stores).toBeLessThan(calls / 4);
      else expect(stores).toBe(calls);
    }
  });

  test.for(rings.filter(({ spec }) => spec.otherSide !== 'lock'))(
    '$spec.name needs a read-modify-write only where threads share an end',
    (ring) => {
      const { producers, consumers, delivery } = ring.spec;
      const { producer, consumer } = fillAndEmpty(ring, batch);
      expect(producer.filter(isReadModifyWrite).length).toBe(producers === 1 ? 0 : calls);
      expect(consumer.filter(isReadModifyWrite).length).toBe(consumers === 1 || delivery === 'all' ? 0 : calls);
    },
  );
});

test('broadcast gives each consumer a cache line', () => {
  const ring = new Stepper(algorithm('broadcast'), { capacitySlots: CAPACITY, consumers: 3 });
  const calls = [ring.complete('tryPush', 0, 7), ...[0, 1, 2].map((self) => ring.complete('tryPop', self, 0))];
  expect(sharedLines(calls.map(({ steps }) => steps.filter(isWrite)))).toEqual([]);
});

test.for(['spsc-bytes', 'mpsc-bytes'])("%s loads the other side's index at most once per lap", (name) => {
  const subject = algorithm(name);
  // A record of 8 bytes takes 16 with its header.
  const ring = new Stepper(subject, { capacityBytes: 4 * 16 });
  const producer: Step[] = [];
  const consumer: Step[] = [];
  for (let lap = 0; lap < LAPS; lap++) {
    for (let record = 0; record < 4; record++) {
      const { steps, result } = ring.complete('claim', 0, 8);
      producer.push(...steps, ...ring.complete('commit', 0, result!).steps);
    }
    for (let record = 0; record < 4; record++)
      consumer.push(...ring.complete('peek', 0).steps, ...ring.complete('release', 0).steps);
  }
  expect(countAt(producer, OP.LOAD, subject.spec.layout.HEAD)).toBeLessThanOrEqual(LAPS);
  expect(countAt(consumer, OP.LOAD, subject.spec.layout.TAIL)).toBeLessThanOrEqual(LAPS);
});
