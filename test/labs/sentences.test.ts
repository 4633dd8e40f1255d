/** What the labs on rings, locks, false sharing and NUMA say in each outcome, and when they give a cause. */
import { describe, expect, test } from 'vitest';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { withFigures } from './invented-runs.ts';
import { type InventedMachine, inventedScreen, MACHINES } from './invented-screens.ts';
import { answerTo, concludedAgain, MALFORMED, OUTCOMES, statementsOf, type Time, withTimes } from './outcomes.ts';

type Outcome = keyof typeof OUTCOMES;

function runOf(lab: string, machine: InventedMachine, sections: readonly string[]): LabResult {
  return inventedScreen(lab, { ...machine, sections }, () => 1000).record;
}

/** Returns one line for each statement, and checks that all are well formed. Cases without a time take 1,000 ns. */
function said(run: LabResult, timeOf: (cell: Cell) => Time | false | undefined): string {
  const statements = statementsOf(concludedAgain(withTimes(run, (cell) => timeOf(cell) || 1000)));
  expect(statements.filter((text) => MALFORMED.test(text))).toEqual([]);
  return statements.join('\n');
}

/** Tests all outcomes of one comparison. Only a large effect in the expected direction may have the cause. */
function inEachOutcome(textOf: (time: Time) => string, cause: string, sentences: Record<Outcome, RegExp>): void {
  test.for(Object.keys(OUTCOMES) as Outcome[])('%s', (outcome) => {
    const text = textOf(OUTCOMES[outcome]);
    expect(text).toMatch(sentences[outcome]);
    expect(text.includes(cause)).toBe(outcome === 'faster');
  });
}

describe('rings', () => {
  const ladder = runOf('ringbuf', MACHINES['two CPUs'], ['one-at-a-time', 'batching']);

  describe('the padded and cached ring is', () => {
    const timeOf = (time: Time, { subject }: Cell) => subject === 'spsc-cached' && time;
    inEachOutcome((time) => said(ladder, (cell) => timeOf(time, cell)), 'only when the ring seems full or empty', {
      faster: /together make a ring 4\.0x as fast/,
      'slightly faster': /together make a ring 1\.1x as fast/,
      equal: /together hardly change the speed of a ring/,
      slower: /together make a ring 4\.0x as slow/,
      'undecided, faster': /together may make a ring faster \(/,
      'undecided, slower': /together may make a ring slower \(/,
    });
  });

  test.for<[Time, Time, string]>([
    [9000, 1000, 'Padding alone makes it 9.0x as slow. With both'],
    [9000, 500, 'Padding alone makes it 9.0x as slow. Caching alone makes it 2.0x as fast.'],
    [500, { noisy: 800 }, 'Padding alone makes it 2.0x as fast. With both'],
    [1000, 4000, 'Padding alone hardly changes its speed. Caching alone makes it 4.0x as slow.'],
  ])('with padding at %o and caching at %o: %s', ([padded, packed, remark]) => {
    const times: Record<string, Time> = { 'spsc-cached': 250, 'spsc-padded': padded, 'spsc-cached-packed': packed };
    expect(said(ladder, ({ subject }) => times[subject])).toContain(`4.0x as fast. ${remark}`);
  });

  describe('with backoff, the cached ring is', () => {
    const run = runOf('ringbuf', MACHINES['two CPUs'], ['one-at-a-time', 'stay-away']);
    const timeOf = (time: Time, { subject, params }: Cell) => subject === 'spsc-cached' && params.pauses > 1 && time;
    inEachOutcome((time) => said(run, (cell) => timeOf(time, cell)), 'few items share', {
      faster: /backoff makes spsc-cached 4\.0x as fast/,
      'slightly faster': /backoff makes spsc-cached 1\.1x as fast/,
      equal: /backoff hardly changes the speed of spsc-cached/,
      slower: /backoff makes spsc-cached 4\.0x as slow/,
      'undecided, faster': /backoff may make spsc-cached faster \(/,
      'undecided, slower': /backoff may make spsc-cached slower \(/,
    });

    test('slower than the textbook ring without it', () => {
      const timed = withTimes(run, ({ subject, params }) =>
        subject !== 'spsc-cached' ? 1000 : params.pauses > 1 ? 250 : 2000,
      );
      expect(concludedAgain(timed).overview.findings[0].note).toBe(
        'Without backoff, spsc-cached takes 2.0x as long as the textbook ring. The fastest ring is spsc-cached (4.0 M/s).',
      );
    });
  });

  test('the note on batches has no factor', () => {
    const notes = ladder.overview?.tables.flatMap((table) => table.notes).filter((note) => /batch rates/i.test(note));
    expect(notes).toEqual([expect.not.stringMatching(/\d|double|halve|twice/)]);
  });

  test.for([
    { p99Ns: 80_000, preemptedShare: 0, remark: 'a p99 of 80 µs (the machine’s own jitter is 50 µs)' },
    { p99Ns: 2e6, preemptedShare: 0.1, remark: 'a p99 of 2.0 ms (its threads were preempted)' },
    { p99Ns: 2e6, preemptedShare: 0, remark: 'a p99 of 2.0 ms and' },
  ])('under load, the ring has $remark', ({ p99Ns, preemptedShare, remark }) => {
    const run = recordedRun('xeon/ringbuf-1');
    const cells = run.cells.map((cell) => {
      if (cell.scenario !== 'load') return cell;
      const trials = cell.trials.map((trial) => {
        const perThread = trial.perThread.map((own) => ({ ...own, runDelayNs: preemptedShare * trial.durationNs }));
        return { ...trial, p99Ns, jitterNs: 50_000, perThread };
      });
      return { ...cell, trials };
    });
    expect(answerTo(concludedAgain({ ...run, cells }), 'load')).toContain(remark);
  });

  test.for([
    { farNs: 3000, hasCause: true },
    { farNs: 300, hasCause: false },
  ])('a longer path explains $farNs ns far against 1,000 near: $hasCause', ({ farNs, hasCause }) => {
    const run = runOf('ringbuf', { shape: { l3PerNode: 2, coresPerL3: 2 } }, ['distance', 'distance-round-trip']);
    const text = said(run, ({ placement }) => placement.cpus.some((cpu) => Number(cpu) >= 2) && farNs);
    expect(text).toMatch(/two rings takes 3\.[03]x as long/);
    expect(text.includes('a longer path')).toBe(hasCause);
  });
});

describe('locks', () => {
  const eightCpus = { shape: { coresPerL3: 8 }, choice: { effort: 'quick' } } as const;
  const handoffs = (run: LabResult, shares: Record<string, number>) =>
    withFigures(run, ({ subject }) => ({ changedHands: shares[subject] ?? 0.6 }));
  const quick = runOf('locks', eightCpus, ['contended', 'crowded', 'threads']);

  describe('with backoff, ttas is', () => {
    const run = handoffs(runOf('locks', MACHINES['two CPUs'], ['contended']), { 'ttas-backoff': 0.01 });
    inEachOutcome((time) => said(run, ({ subject }) => subject === 'ttas-backoff' && time), 'many times in a row', {
      faster: /backoff makes ttas 4\.0x as fast/,
      'slightly faster': /backoff makes ttas 1\.1x as fast/,
      equal: /backoff hardly changes the speed of ttas/,
      slower: /backoff makes ttas 4\.0x as slow/,
      'undecided, faster': /backoff may make ttas faster \(/,
      'undecided, slower': /backoff may make ttas slower \(/,
    });
  });

  test.for([
    { ticket: 1, tas: 0.6, hasCause: true },
    { ticket: 0.1, tas: 0.01, hasCause: false },
  ])('FIFO order explains a slow ticket lock with $ticket handoffs: $hasCause', ({ hasCause, ...shares }) => {
    const text = said(handoffs(quick, shares), ({ subject }) => subject === 'ticket' && 50_000);
    expect(text).toContain('ticket takes 50x as long as the unfair spinlock tas');
    expect(text.includes('A FIFO lock goes to the next thread')).toBe(hasCause);
  });

  test.for([
    { futex: 0.02, hasCause: true },
    { futex: 0.4, hasCause: false },
  ])('one thread acquires futex many times if $futex of its acquisitions are handoffs: $hasCause', (example) => {
    const text = said(
      handoffs(quick, { ticket: 1, futex: example.futex }),
      ({ subject }) => subject === 'futex' && 250,
    );
    expect(text).toContain('futex is 4.0x as fast as ticket');
    expect(text.includes('acquires it many times')).toBe(example.hasCause);
  });

  test.for([
    { sleeps: 0.9, hasCause: true },
    { sleeps: 0.01, hasCause: false },
  ])('parking explains a slow futex with $sleeps sleeps per long critical section: $hasCause', (example) => {
    const run = withSleeps(runOf('locks', MACHINES['two CPUs'], ['section-length']), 'futex', example.sleeps);
    const text = said(run, ({ subject }) => (subject === 'futex' ? 60_000 : 30_000));
    expect(text).toContain('ticket is 2.0x as fast as futex');
    expect(text.includes('The waiters of futex park')).toBe(example.hasCause);
  });

  test.for([
    { oneLockNs: 4000, hasCause: true },
    { oneLockNs: 250, hasCause: false },
  ])('fewer collisions explain $oneLockNs ns for one lock against 1,000 for more: $hasCause', (example) => {
    const run = runOf('locks', { shape: {}, choice: { effort: 'thorough' } }, ['lock-count']);
    const text = said(run, ({ params }) => params.locks === 1 && example.oneLockNs);
    expect(text).toContain('4.0x');
    expect(text.includes('less often need the same one')).toBe(example.hasCause);
  });

  function withSleeps(run: LabResult, subject: string, perOperation: number): LabResult {
    const copy = structuredClone(run);
    const trials = copy.cells.filter((cell) => cell.subject === subject).flatMap((cell) => cell.trials);
    for (const thread of trials.flatMap(({ perThread }) => perThread))
      Object.assign(thread, { voluntarySwitches: Math.round(perOperation * thread.ops) });
    return copy;
  }
});

describe('false sharing', () => {
  const run = recordedRun('false-sharing');
  const isPaddedStore = ({ subject, params }: Cell) => subject === 'per-thread' && params.strideBytes >= 64;

  describe('padded stores are', () => {
    inEachOutcome((time) => said(run, (cell) => isPaddedStore(cell) && time), 'only copy of its cache line', {
      faster: /stores 4 bytes apart take 4\.0x as long as 64 bytes apart.*at least 64 bytes apart/s,
      'slightly faster': /stores 4 bytes apart take 1\.1x as long.*costs little here/s,
      equal: /stores 4 bytes apart take about as long as 64 bytes apart.*stores take about as long/s,
      slower: /stores 4 bytes apart are 4\.0x as fast.*At 4 bytes, plain stores are 4\.0x as fast/s,
      'undecided, faster': /At 4 bytes, plain stores may be slower than/,
      'undecided, slower': /At 4 bytes, plain stores may be faster than/,
    });
  });

  test('a small cost, which falls at no distance, leads to no advice on padding', () => {
    expect(said(run, (cell) => isPaddedStore(cell) && 900)).not.toContain('at least');
  });
});

describe('NUMA', () => {
  const sockets = { shape: { packages: 2, coresPerL3: 4 } };
  const isNear = ({ placement }: Cell) => placement.cpus.every((cpu) => Number(cpu) < 4);
  const isLocal = (cell: Cell) => isNear(cell) === (cell.placement.memNode === 0);

  describe('a near round trip is', () => {
    const run = runOf('numa', sockets, ['distance-round-trip']);
    inEachOutcome((time) => said(run, (cell) => isNear(cell) && time), 'Each direction waits', {
      faster: /takes 4\.0x as long between sockets/,
      'slightly faster': /takes 1\.1x as long between sockets/,
      equal: /takes about as long between sockets/,
      slower: /is 4\.0x as fast between sockets/,
      'undecided, faster': /may be slower between sockets/,
      'undecided, slower': /may be faster between sockets/,
    });
  });

  describe('a local load is', () => {
    const run = runOf('numa', sockets, ['latency']);
    inEachOutcome((time) => said(run, (cell) => isLocal(cell) && time), 'cross the interconnect', {
      faster: /remote memory takes 4\.0x as long as from local/,
      'slightly faster': /remote memory takes 1\.1x as long as from local/,
      equal: /remote memory takes about as long/,
      slower: /remote memory is 4\.0x as fast as from local/,
      'undecided, faster': /remote memory may be slower than/,
      'undecided, slower': /remote memory may be faster than/,
    });
  });

  describe('local reads are', () => {
    const run = runOf('numa', sockets, ['bandwidth']);
    inEachOutcome((time) => said(run, (cell) => isLocal(cell) && time), 'through the interconnect', {
      faster: /local memory is 4\.0x as fast/,
      'slightly faster': /local memory is 1\.1x as fast/,
      equal: /local memory is about as fast/,
      slower: /local memory takes 4\.0x as long/,
      'undecided, faster': /local memory may be faster than/,
      'undecided, slower': /local memory may be slower than/,
    });
  });

  test('a machine with one node states no factor for remote memory', () => {
    const record = concludedAgain(recordedRun('numa'));
    expect(answerTo(record, 'latency')).toContain('one NUMA node');
    expect(JSON.stringify([record.headline, record.overview.findings])).not.toMatch(/\dx\b/);
  });
});
