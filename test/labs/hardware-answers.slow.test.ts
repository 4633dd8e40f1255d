/** The labs about the hardware answer their own question, on machines whose truth is known. */
import { describe, expect, test } from 'vitest';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLab } from '../../src/lab/find.ts';
import { renderReport } from '../../src/report/page/page.ts';
import { findingText, screenFindings } from '../../src/results/text/finding-text.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { expectAgreement } from './agreeing-views.ts';
import { subjects } from './invented-runs.ts';
import { inventedScreen, type Timing } from './invented-screens.ts';
import { answerTo } from './outcomes.ts';
import { latencyTiming, numaTiming, pinningTiming, speedupTiming, USUAL, type UsualMachine } from './usual-machines.ts';

describe('speedup', () => {
  const run = (machine: UsualMachine, timing: Timing = speedupTiming(machine)) =>
    inventedScreen('speedup', { sections: ['picture'], ...machine }, timing);

  test.for([
    ['smt', '8 cores give a speedup of 8.0x; 8 SMT siblings raise it to 10x.'],
    ['hybrid', '6 fast cores give a speedup of 6.0x; 4 slow cores raise it to 7.8x.'],
    [
      'mac',
      'This machine has 6 fast cores, and 6 unpinned threads give a speedup of 6.0x; 4 more threads raise it to 7.2x.',
    ],
    [
      'sockets',
      '8 cores of one socket give a speedup of 8.0x; 8 remote cores raise it to 15x; 16 SMT siblings raise it to 18x.',
    ],
  ] as const)('says what the remaining CPUs add: %s', ([name, sentence]) => {
    const { record, tables } = run(USUAL[name]);
    expect(findingText(screenFindings(record.overview)[1])).toBe(sentence);
    expect(tables[0].rows.flatMap(({ values }) => values)).not.toContain('–');
  });

  test('opens its page with the marked curve, and draws each thread’s share', async () => {
    const { record } = run({ ...USUAL.sockets, sections: ['picture', 'choosing'] });
    const { page } = await renderReport(record, { fileName: 'run.json', sha256: '' });
    expect(/<figure[^>]*>/.exec(page)?.[0]).toContain('curve-panels');
    const marks = record.overview.tables[0].columns.flatMap(({ threads, boundary }) =>
      boundary ? [[boundary, threads]] : [],
    );
    expect(Object.fromEntries(marks)).toEqual({ 'one socket': 8, 'all cores': 16, 'all CPUs': 32 });
    expect(/static-split, thread 0: [\d.]+ %/.exec(page)?.[0]).toContain('6.1 %');
  });

  test('does not say where unpinned threads ran', () => {
    expect(run(USUAL.mac).text).not.toMatch(/threads on|slow core|the fast cores/);
  });

  test.for([
    [0, 'leave it at 8.0x'],
    [-0.25, 'lower it to 6.0x'],
  ] as const)('reports siblings that each add %d', ([gain, effect]) => {
    const gains = USUAL.smt.gains.map((usual, rank) => (rank < 8 ? usual : gain));
    expect(run({ ...USUAL.smt, gains }).text).toContain(`8 SMT siblings ${effect}.`);
  });

  test('credits nothing to siblings if the curve skips the last core', () => {
    const { text } = run({ ...USUAL.smt, choice: { threads: [1, 2, 16] } });
    expect(text).toMatch(/is 10x as fast with 16 threads on 8 cores as with one\..* CPUs are the limit/);
    expect(text).not.toContain('siblings');
  });

  test('takes its causes from the control and from the threads’ CPU times', () => {
    const machine = { shape: { coresPerL3: 4 }, gains: [1, 1, 1, 1] };
    expect(run(machine).text).toContain('busiest thread does 40 % of the work, instead of 25 %');
    const exponents: Record<string, number> = { 'every-unit': 1, 'shared-index': 0.5 };
    const { text } = run(machine, (subject, { threads }) => 10_000 / threads ** (exponents[subject] ?? 0));
    expect(text).toContain('dividing the job costs speed: threads that share no work reach 4.0x');
    expect(text).toContain('2.0x as fast as a static split');
    expect(text).not.toContain('busiest');
  });

  test('marks a speedup whose baseline is noisy, but not one whose noise cancels', () => {
    const noise = (block: number) => [0.5, 2][block % 2];
    const shown = (timing: Timing) => run({ shape: {}, gains: [] }, timing).tables[0].rows[0].values;
    expect(shown((_, { threads }) => (threads === 1 ? { ns: 1000, noise } : 500))).toEqual(['~2.0x']);
    expect(shown((_, { threads }) => ({ ns: 1000 / threads, noise }))).toEqual(['2.0x']);
  });

  test('holds the speedup over a plain loop against the number of CPUs', () => {
    const { text } = run({ shape: {}, gains: [1, 2] });
    expect(text).toContain('3.0x as fast with 2 threads as with one. 2 threads allow at most 2x');
    expect(text).not.toContain('nearly linear');
  });

  test('holds each row of its table against the number of CPUs, also one that no sentence states', () => {
    const notesAt = (speedup: number) =>
      run({ shape: {}, gains: [], sections: ['histogram'] }, (_, { threads }) =>
        threads === 1 ? 1000 : 1000 / speedup,
      ).tables[0].notes;
    expect(notesAt(2.7)).toEqual([expect.stringMatching(/^For histogram, 2 threads allow at most 2x,/)]);
    expect(notesAt(2.03)).toEqual([]);
  });

  test.for([{ threads: [8] }, { subjects: ['guided', 'static-split'] }])(
    'compares strategies if narrowed to %o',
    (choice) => {
      expect(run({ ...USUAL.smt, choice }).record.headline).toMatch(/is 1\.\dx as fast as static-split/);
    },
  );

  test('has a speedup for every length of a unit', () => {
    const [{ rows }] = run({ shape: {}, gains: [1, 1], sections: ['unit-length', 'pool'] }).tables;
    expect(rows.flatMap(({ values }) => values)).not.toContain('–');
  });
});

describe('pinning', () => {
  const run = (machine: UsualMachine, timing: Timing = pinningTiming) =>
    inventedScreen('pinning', { ...machine, sections: ['ring', 'round-trip', 'independent'] }, timing);

  test.for([
    ['smt', /(?:may make|hardly changes the speed of) independent work on 8 threads/, 'SMT pair'],
    ['hybrid', /(?:may make|hardly changes the speed of) independent work on 6 threads/, 'slow cores'],
    ['sockets', /makes independent work on 16 threads 2\.0x as slow/, 'far apart'],
  ] as const)('leads with pinned against unpinned: %s', ([name, independent, row]) => {
    const { record, text, tables } = run(USUAL[name]);
    expect(record.headline).toBe('Pinning hardly changes the speed of a round trip between 2 threads');
    expect(text).toMatch(independent);
    expect(tables[1].rows.map(({ name }) => name)).toContain(row);
    expectAgreement(record);
  });

  test('blames the scheduler only for what it was seen to do', () => {
    const endingOn = (cpus: number[]) =>
      run(USUAL.hybrid, (_, { placement }) =>
        placement.policy === 'none' ? { ns: 300, cpu: (rank) => cpus[rank % 2] } : 100,
      ).record.overview?.findings[0];
    expect(endingOn([0, 7])).toMatchObject({
      sentence: 'Pinning makes a round trip between 2 threads 3.0x as fast.',
      cause: 'Unpinned, the threads ended 6 of 6 trials using a slow core.',
    });
    expect(endingOn([2, 3])).not.toHaveProperty('cause');
  });

  test('keeps to a CPU quota', () => {
    expect(run({ ...USUAL.smt, choice: { cpuQuota: 3 } }, () => 100).text).toContain(
      'hardly changes the speed of independent work on 3 threads',
    );
  });

  test('says that a Mac has nothing to compare', () => {
    expect(run(USUAL.mac).record.headline).toContain('cannot compare placements');
  });
});

describe('numa', () => {
  test('leads with latency and bandwidth on two sockets, in a run without near and far threads', () => {
    const sections = ['latency', 'bandwidth', 'handover', 'contended'];
    const { record, text } = inventedScreen('numa', { ...USUAL.sockets, sections }, numaTiming);
    expect(text).toMatch(
      /^Random load .* local memory 10 GB\/s 40 GB\/s remote memory, node 1 10 GB\/s 20 GB\/s Locks/,
    );
    expect(screenFindings(record.overview).slice(0, 2).map(findingText)).toEqual([
      'A load from remote memory takes 1.4x as long as from local memory: 140 ns against 100 ns.',
      'With 8 threads, reading local memory is 2.0x as fast as reading remote memory.',
    ]);
    expectAgreement(record);
  });

  test.for([
    ['smt', 'all memory is local'],
    ['hybrid', 'all memory is local'],
    ['mac', 'does not report NUMA nodes'],
  ] as const)('says why nothing is remote: %s', ([name, reason]) => {
    expect(inventedScreen('numa', USUAL[name], numaTiming).record.headline).toContain(reason);
  });

  test('calls simulated remote memory an input', async () => {
    const record = concluded(await findLab('numa'), recordedRun('xeon-2s.suite', 'numa'), subjects);
    expect(record.headline).toMatch(/1\.4x as long .* an input of the simulation, from published measurements/);
    expect(answerTo(record, 'latency')).toContain('inputs');
  });
});

describe('latency', () => {
  test.for(Object.entries(USUAL))('compares handoffs with handoffs, one change at a time: %s', ([, machine]) => {
    const { record, text } = inventedScreen(
      'latency',
      { ...machine, sections: ['methods', 'own', 'asleep'] },
      latencyTiming,
    );
    expect(text).toContain('A handoff between parked threads takes 100x as long as between spinning ones');
    expect(answerTo(record, 'methods')).toMatch(
      /2\.0x as long as by compare-and-swap\. On two cache lines, it takes about as long/,
    );
    expectAgreement(record);
  });
});
