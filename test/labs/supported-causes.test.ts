/** A cause that a run can contradict is stated only if the run supports it. */
import { expect, test } from 'vitest';
import { numberOf } from '../../labs/line-state/states.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { inventedScreen, type Timing } from './invented-screens.ts';
import { concludedAgain, statementsOf } from './outcomes.ts';

const textOf = (record: LabResult) => statementsOf(record).join('\n');

function said(lab: string, shape: object, sections: string[], timing: Timing): string {
  return textOf(inventedScreen(lab, { shape, sections }, timing).record);
}

function withThreadCounts(record: LabResult, change: (cell: Cell) => object): LabResult {
  const cells = record.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({
      ...trial,
      perThread: trial.perThread.map((thread) => ({ ...thread, ...change(cell) })),
    })),
  }));
  return concludedAgain({ ...record, cells });
}

test.for([5, 50])('an add of %i ns on a shared line waits for an invalidation only if it takes 5 on its own', (ns) => {
  const text = said('line-state', {}, ['states'], (subject, { params }) => {
    if (subject !== 'add') return 2;
    return params.state === numberOf('shared') ? ns : 5;
  });
  expect(text).toContain('On a line that both cores have read, an atomic add takes');
  expect([/must first invalidate/.test(text), /other copy is invalid/.test(text)]).toEqual([ns > 5, ns > 5]);
});

test.for([2, 50])('a load of %i ns from a modified line waits for a transfer only if it takes 2 on its own', (ns) => {
  const text = said('line-state', {}, ['states'], (_, { params }) => (params.state === numberOf('modified') ? ns : 2));
  expect(text.includes('even a load waits')).toBe(ns > 2);
});

test.for([
  ['line-state', 'distances', 'path between the cores'],
  ['latency', 'distance', 'links between the two CPUs'],
  ['ringbuf', 'distance', 'longer path'],
  ['pinning', 'round-trip', 'longer path'],
])('%s blames the distance only if the slow pair is farther apart, on equal cores', ([lab, section, cause]) => {
  const shape = { l3PerNode: 2, coresPerL3: 2 };
  const withFarAt = (farNs: number, machine: object = shape) =>
    said(lab, machine, [section], (_subject, _cell, span) => (span('l3') > 1 ? farNs : 100));
  expect(withFarAt(300)).toContain(cause);
  expect(withFarAt(30)).not.toContain(cause);
  expect(withFarAt(300, { ...shape, kinds: { P: '0-1', E: '2-3' } })).not.toContain(cause);
});

test.for([2, 5])('threads that are %ix as slow on one CPU get half of the time only at 2x', (factor) => {
  const text = said('pinning', {}, ['own-work'], (_, { site }) => (site.name === 'one CPU' ? 10 * factor : 10));
  expect(text).toContain(`${factor}.0x as long with both threads pinned on one CPU`);
  expect(text.includes('half of the time')).toBe(factor === 2);
});

test.for([1000, 2000])('readers overlap only if mutex() is not as far behind with one thread: %i ns', (aloneNs) => {
  const text = said('rwlocks', {}, ['choosing-lock', 'lock-threads'], (subject, { threads }) => {
    if (subject !== 'mutex()') return 2000;
    return threads === 1 ? 2 * aloneNs : 4000;
  });
  expect(text).toContain('rwlock() is 2.0x as fast as mutex()');
  expect(text.includes('Readers hold the lock at the same time.')).toBe(aloneNs === 1000);
});

test.for([2, 4])('with %i threads, the transfers of different clients overlap only if there are several', (cpus) => {
  const text = said('delegation', { coresPerL3: cpus }, ['threads'], (subject) => (subject === 'ffwd' ? 20 : 100));
  expect(text).toContain('ffwd is 5.0x as fast as inside-futex');
  expect(text.includes('different clients')).toBe(cpus > 2);
});

test.for([100, 1000])('a descheduled combiner explains a loss only if it is smaller with a CPU each: %i ns', (ns) => {
  const machine = { shape: {}, sections: ['threads', 'crowded'], choice: { backends: ['js'] } } as const;
  const { record } = inventedScreen('delegation', machine, (subject, { threads }) => {
    if (subject === 'inside-futex') return 100;
    return threads > 2 ? 1000 : ns;
  });
  expect(textOf(record).includes('Any running thread can take the mutex')).toBe(ns === 100);
});

test.for([100, 300])('a lock gains by staying on a node only if it gains less on one node: %i ns', (queueNs) => {
  const text = said('numa', { packages: 2, coresPerL3: 4 }, ['contended'], (_, { subject }, span) => {
    if ('setNode' in subject.spec) return 100;
    return span('package') > 1 ? 300 : queueNs;
  });
  expect(text).toMatch(/on two nodes, \S+ is 3\.0x as fast as/);
  expect(text.includes('keeps the lock on one node')).toBe(queueNs === 100);
});

test('a thread that slept as often as a parked one was not still spinning', () => {
  const run = recordedRun('waiting');
  const causes = /still spins|needs only a cache-line transfer/;
  expect(textOf(concludedAgain(run))).toMatch(causes);
  const asleep = withThreadCounts(run, ({ trials }) => ({ voluntarySwitches: trials[0].ops }));
  expect(textOf(asleep)).not.toMatch(causes);
});

test('a spinning thread that used little CPU time did not use its CPU for most of the wait', () => {
  const run = recordedRun('waiting');
  expect(textOf(concludedAgain(run))).toContain('for most of the wait');
  const napping = withThreadCounts(run, ({ subject, trials }) => ({
    cpuNs: trials[0].durationNs / (subject === 'park' ? 1000 : 10),
  }));
  expect(textOf(napping)).toContain('In a wait of 1 ms');
  expect(textOf(napping)).not.toContain('for most of the wait');
});

test('no sentence claims a thread on each CPU of a machine that has more CPUs than the lab uses', () => {
  const text = said('structures', { coresPerL3: 32 }, ['stack'], (_, { threads }) => 10 * threads);
  expect(text).toContain('as long with 16 threads');
  expect(text).not.toMatch(/one thread per CPU/i);
});

test('a padding advice that rests on more than two threads says so', () => {
  const text = said('false-sharing', { coresPerL3: 8 }, ['atomic-adds'], (_, { threads, params }) =>
    params.strideBytes < (threads > 2 ? 128 : 64) ? 100 : 10,
  );
  expect(text).toMatch(/at least 128 bytes apart: .* by 8 threads/);
});
