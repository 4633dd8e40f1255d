/** The first tables change one thing at a time, and show what the same run counted. */
import { expect, test } from 'vitest';
import sizedCounter from '../../bench/objects/counter-threads.ts';
import type { Cell, LabResult, StoredRequest, Trial } from '../../src/results/format/schema.ts';
import { shownTables } from '../../src/results/values/overview-table.ts';
import { withFigures } from './invented-runs.ts';
import { type InventedMachine, inventedScreen, type Timing } from './invented-screens.ts';

type Thread = Trial['perThread'][number];
type Screen = ReturnType<typeof inventedScreen>;

const LAPTOP = { coresPerL3: 8, threadsPerCore: 2 };
const LOCK_NS: Readonly<Record<string, number>> = { ticket: 200, mcs: 200, 'ttas-backoff': 25 };
const HANDOFFS: Readonly<Record<string, number>> = { ticket: 0.9, 'ttas-backoff': 0.01 };

function withEvents(record: LabResult, events: (cell: Cell, ops: number) => Partial<Thread>): LabResult {
  const cells = record.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({
      ...trial,
      perThread: trial.perThread.map((thread) => ({ ...thread, ...events(cell, thread.ops) })),
    })),
  }));
  return { ...record, cells };
}

function locks(choice: InventedMachine['choice'] = {}, handoffs = HANDOFFS): Screen {
  return inventedScreen(
    'locks',
    { shape: {}, choice, sections: ['contended', 'crowded'] },
    (name, { threads }) => (name === 'ticket' && threads > 2 ? 500_000 : (LOCK_NS[name] ?? 100)),
    (record) =>
      withFigures(
        { ...record, request: { choice: { backends: ['js', 'wasm'], ...choice } } as StoredRequest },
        ({ subject }) => ({
          changedHands: handoffs[subject] ?? 0.2,
        }),
      ),
  );
}

function barriers(sleeps: (cell: Cell, ops: number) => number | null): Screen {
  const timing: Timing = (name, { params, threads }) => {
    if (threads > 16) return name === 'central' ? 1_200_000 : 60_000;
    return params.spins === 0 ? 9000 : 300;
  };
  const sections = ['own-cpu', 'oversubscribed', 'sleeping', 'sleeping-oversubscribed'];
  return inventedScreen('barriers', { shape: LAPTOP, sections }, timing, (record) =>
    withEvents(record, (cell, ops) => ({ voluntarySwitches: sleeps(cell, ops) })),
  );
}

function counters(vendor: string, v8: string): Screen {
  return inventedScreen(
    'counters',
    { shape: {}, choice: { effort: 'quick' }, sections: ['adding', 'one-word'] },
    () => 50,
    (record) => {
      const { machine } = record;
      return withEvents(
        { ...record, machine: { ...machine, cpu: { ...machine.cpu, vendor }, runtime: { ...machine.runtime, v8 } } },
        ({ subject }, ops) => ({ failedTries: subject === 'cas-loop' ? 3 * ops : 0 }),
      );
    },
  );
}

test.for(['quick', 'default'] as const)(
  'a %s run separates FIFO order from spinning, and backoff from sleeping',
  (effort) => {
    const { text, tables } = locks({ effort });
    expect(tables[0].rows.map(({ name }) => name)).toEqual(['ticket', 'tas', 'ttas', 'ttas-backoff', 'futex']);
    expect(text).toMatch(/ttas-backoff like ttas, backs off [█▌]+ 25 ns 1\.0 %/);
    expect(tables[1].rows[0]).toMatchObject({ name: 'ticket', values: ['500 µs', '90 %'] });
    expect(text).toContain('ticket is far slower than the unfair spinlock tas: 2.0 k/s against 10 M/s');
    expect(text).toMatch(/backoff makes ttas 4\.0x as fast\. .* in only 1\.0 % .* ttas in 20 %\. One thread takes/);
  },
);

test('a cause is withheld if the counts contradict it', () => {
  const { text } = locks({}, { ...HANDOFFS, 'ttas-backoff': 0.3 });
  expect(text).toContain('backoff makes ttas 4.0x as fast.');
  expect(text).not.toContain('One thread takes');
});

test('an algorithm that the user names gets a row and its count', () => {
  const { tables } = locks({ subjects: ['ticket', 'clh'] });
  expect(tables[0].rows.at(-1)).toMatchObject({ name: 'clh', values: ['100 ns', '20 %'] });
});

test('the row of Atomics.wait is a barrier that sleeps', () => {
  const { text } = barriers(({ params }, ops) => (params.spins === 0 ? 15 * ops : 0));
  expect(text).toMatch(
    /parking \(0 spins\) sleeps at once █* ?9\.0 µs 15 60 µs parking spins first ▌? ?300 ns <0\.001 60 µs/,
  );
  expect(text).toContain('at once takes 30x as long as one that spins first');
  expect(text).toContain('central takes 20x as long');
});

test('a system that reports no context switches gets no column of sleeps', () => {
  expect(barriers(() => null).tables[0].heads).toEqual(['16 threads', '64 threads on 16 CPUs']);
});

test('the hidden retries of an atomic add are not shown as zero', () => {
  const { text } = counters('GenuineIntel', '14.6.202');
  expect(text).toMatch(/cas-loop CAS on one word – 20 M\/s █+ 3\.0 fetch-add add to one word 20 M\/s 20 M\/s █+ –/);
  expect(text).toContain('V8 compiles fetch-add to a CAS loop');
});

test.for([
  ['ARM', '14.6.202'],
  ['AuthenticAMD', '99.0.1'],
])('nothing is said about the machine code for %s in V8 %s', ([vendor, v8]) => {
  expect(counters(vendor, v8).text).not.toContain('V8 compiles');
});

test('counter(threads) has no more shards than threads', () => {
  expect(sizedCounter.peer?.code?.({ threads: 3 })).toContain('counter({ threads: 3 })');
});

test('a table has no simulated counts beside its measured values', () => {
  const { record } = inventedScreen('ringbuf', { shape: {}, sections: ['one-at-a-time'] }, () => 100);
  const cases = record.cells.map(({ id }) => ({ cell: id, transfers: 2, atomicWrites: 1, ns: 100 }));
  const [{ columns }] = shownTables({ ...record, traffic: { cases, diagrams: [] } });
  expect(columns.map(({ quantity }) => quantity)).toEqual(['rate']);
});
