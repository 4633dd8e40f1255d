/** What the labs barriers, counters and speedup say in each outcome. */
import { describe, expect, test } from 'vitest';
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLab } from '../../src/lab/find.ts';
import { withOwn } from '../../src/lab/plan/own-registry.ts';
import { type Choice, planRun } from '../../src/lab/plan/plan.ts';
import { storedRequest } from '../../src/lab/plan/stored-request.ts';
import { type Workload, withWorkload } from '../../src/lab/workload/workload-lab.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { findingText, screenFindings } from '../../src/results/text/finding-text.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';
import { invent, recordOf, registry, subjects } from './invented-runs.ts';
import { inventedScreen } from './invented-screens.ts';
import { answerTo, concludedAgain, MALFORMED, OUTCOMES, statementsOf, type Time, withTimes } from './outcomes.ts';

const runOf = (lab: string, sections: string[]): LabResult =>
  inventedScreen(lab, { shape: {}, sections }, () => 1000).record;

/** Returns the screen's findings with their causes, after checking every sentence of the run. */
function findingsOf(run: LabResult, timeOf: (cell: Cell) => Time | undefined): string[] {
  const record = concludedAgain(withTimes(run, timeOf));
  expect(statementsOf(record).filter((text) => MALFORMED.test(text))).toEqual([]);
  return screenFindings(record.overview).map((finding) =>
    [findingText(finding), finding.cause].filter(Boolean).join(' '),
  );
}

function withCounts(run: LabResult, field: string, perOperation: (cell: Cell) => number): LabResult {
  const cells = run.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({
      ...trial,
      perThread: trial.perThread.map((thread) => ({ ...thread, [field]: perOperation(cell) * thread.ops })),
    })),
  }));
  return { ...run, cells };
}

async function recordWith(name: string, flags: Partial<Choice>, workload: Workload, nsOf: (cell: Cell) => Time) {
  const declared = await findLab(name);
  const usual = { effort: 'default', subjects: null, backends: ['js', 'wasm'], threads: null, pin: 'cores' } as const;
  const choice = { ...usual, capacitySlots: 1024, ...flags };
  const lab = withWorkload(declared, withOwn(declared, registry), workload, choice);
  const topology = syntheticTopology({});
  const plan = planRun(lab, registry, topology, choice);
  const measured = recordOf({ plan, machine: invent(lab, {}).machine }, () => ({ ns: 1000 }));
  const record = { ...measured, request: storedRequest({ choice, workload }, topology, plan) };
  return concluded(plan.lab, withTimes(record, nsOf), subjects);
}

async function runWith(...args: Parameters<typeof recordWith>): Promise<string[]> {
  return screenFindings((await recordWith(...args)).overview).map(findingText);
}

test('three producers get both lock-free rings as objects, and the default’s code if neither clearly wins', async () => {
  const times: Record<string, Time> = { 'ring(mpsc-vyukov)': { noisy: 90 }, 'ring(mpmc-vyukov)': 100 };
  const workload = { sections: ['many-to-one'], values: new Map([['producers', [3]]]) };
  const record = await recordWith('ringbuf', {}, workload, ({ subject }) => times[subject] ?? 300);
  expect(record.overview!.tables[0].rows.slice(0, 2).map(({ name }) => name)).toEqual(Object.keys(times));
  const lines: string[] = [];
  const output = { columns: 80, colour: false, line: (text = '') => void lines.push(text) } as unknown as Output;
  printResult(output, record, screenOf(await findLab('ringbuf'), record, { verbose: false, registry }), {});
  expect(lines.join('\n')).toMatch(
    /use ring\(mpmc-vyukov\) in your own program\..*32-bit\sintegers.*producers: 3.*mpmc-vyukov/s,
  );
});

describe('barriers', () => {
  const run = runOf('barriers', ['own-cpu', 'sleeping', 'short-phases', 'long-phases']);
  const isAtOnce = ({ params }: Pick<Cell, 'params'>) => params.spins === 0;

  test.for([
    [0.001, true],
    [0.15, false],
    [0.6, false],
  ] as const)('a spin that is followed by %d sleeps is said to avoid them: %s', ([sleeps, isSaid]) => {
    const counted = withCounts(run, 'voluntarySwitches', (cell) => (isAtOnce(cell) ? 1 : sleeps));
    const [headline] = findingsOf(counted, (cell) => (isAtOnce(cell) ? 30_000 : 1000));
    expect(headline).toMatch(/^With 2 threads in a tight loop, .* 30x as long/);
    expect(headline.includes('A short spin avoids')).toBe(isSaid);
  });

  test.for([
    [129_000, 103_500, /adds 29 µs to a phase of 100 µs, and spinning adds less than 5\.0 µs/],
    [101_000, 112_000, /adds less than 5\.0 µs to a phase of 100 µs, and spinning adds 12 µs/],
  ] as const)('long phases of %i ns with a sleeper and %i ns with a spinner', ([sleeper, spinner, expected]) => {
    const findings = findingsOf(run, (cell) => {
      if (cell.params.workNs === 100_000) return isAtOnce(cell) ? sleeper : spinner;
      return isAtOnce(cell) ? 9000 : 1000;
    });
    expect(findings[1]).toMatch(expected);
  });

  test('a simulation of many CPUs also says where sleeping wins', () => {
    const choice = { backends: ['wasm'], isSimulated: true } as const;
    const { record } = inventedScreen('barriers', { shape: { coresPerL3: 8 }, choice }, (name, cell) => {
      if (cell.placement.oversubscribed) return name === 'parking' ? 1000 : 9000;
      return isAtOnce(cell) ? 30_000 : name === 'dissemination' ? 300 : 1000;
    });
    expect(record.overview.findings.map(({ sentence }) => sentence)).toContainEqual(
      expect.stringMatching(/^With 32 threads on 8 CPUs.* 9\.0x/),
    );
  });

  test('the choice of a quick run rests on its own row', () => {
    const { record } = inventedScreen(
      'barriers',
      { shape: {}, choice: { effort: 'quick' } },
      () => 1000,
      (measured) => ({
        ...measured,
        config: { ...measured.config, effort: 'quick' },
      }),
    );
    expect(record.overview?.choice?.cell).toContain('/barrier()/');
  });

  test('if sleeping costs nothing, the findings say so', () => {
    const aboutSleeping = findingsOf(run, () => 1000).filter((text) => /sleeping|Atomics\.wait/.test(text));
    expect(aboutSleeping).toEqual([
      expect.stringMatching(/sleeping at once adds less than 5\.0 µs/),
      expect.stringMatching(/takes about as long as one that spins first\.$/),
    ]);
  });
});

describe('counters', () => {
  const run = runOf('counters', ['adding', 'one-word', 'short-think-time']);
  const backoffFinding = (retries: number, tight: Time, thinking: Time): string | undefined => {
    const counted = withCounts(run, 'failedTries', ({ subject }) => (subject === 'cas-backoff' ? retries : 0.3));
    const findings = findingsOf(counted, ({ subject, params }) => {
      if (subject !== 'cas-backoff') return 1000;
      return params.thinkNs > 0 ? thinking : tight;
    });
    return findings.find((text) => text.includes('backoff'));
  };

  test.for([
    [
      'faster',
      'slower',
      /4\.0x as fast\. With 100 ns of think time, cas-backoff takes 4\.0x as long as cas-loop\. .* keeps the cache line/,
    ],
    [
      'faster',
      'slightly faster',
      /4\.0x as fast\. With 100 ns of think time, cas-backoff is 1\.1x as fast as cas-loop\./,
    ],
    ['faster', 'faster', /4\.0x as fast\. With 100 ns of think time, cas-backoff is 4\.0x as fast as cas-loop\./],
    ['faster', 'undecided, faster', /4\.0x as fast\. .* cas-backoff may be faster than cas-loop/],
    ['equal', 'slower', /backoff hardly changes the speed of a CAS loop\. .* 4\.0x as long/],
    ['slower', 'slower', /backoff makes a CAS loop 4\.0x as slow/],
    ['undecided, faster', 'slower', /backoff may make a CAS loop faster \(/],
  ] as const)('backoff is %s in a tight loop, and %s with think time', ([tight, thinking, expected]) => {
    expect(backoffFinding(0.01, OUTCOMES[tight], OUTCOMES[thinking])).toMatch(expected);
  });

  test('the CAS loop is compared with an atomic add', () => {
    const record = concludedAgain(withTimes(run, ({ subject }) => (subject === 'fetch-add' ? 2000 : 1000)));
    expect(answerTo(record, 'one-word')).toMatch(/cas-loop is 2\.0x as fast as fetch-add/);
  });

  test('if as many attempts fail with backoff, no thread is said to keep the cache line', () => {
    expect(backoffFinding(0.3, 250, 4000)).not.toContain('cache line');
  });

  test('a sweep of the think time says where the choice stops mattering, and compares the two fastest', async () => {
    const costs: Record<string, number> = { 'counter()': 5, 'counter(striped)': 10 };
    const workload = { sections: ['adding'], values: new Map([['thinkNs', [0, 1000, 10_000]]]) };
    const nsOf = ({ subject, params }: Cell) => (costs[subject] ?? 50) + params.thinkNs;
    expect(await runWith('counters', { backends: ['js'] }, workload, nsOf)).toEqual([
      expect.stringMatching(/counter\(\) is 10x as fast as .*\. With think time 1 µs or more, all are within 4\.\d %/),
      expect.stringMatching(/counter\(\) is 2\.0x as fast as counter\(striped\)/),
    ]);
  });

  test('a control that the user names is compared with no counter', async () => {
    const flags = { subjects: ['fetch-add', 'striped', 'register'] };
    const workload = { sections: ['adding'], values: new Map() };
    const findings = await runWith('counters', flags, workload, ({ subject }) => (subject === 'fetch-add' ? 90 : 10));
    expect(findings.join()).toMatch(/striped is 9\.0x as fast as fetch-add/);
    expect(findings.join()).not.toContain('register');
  });
});

describe('speedup', () => {
  const run = runOf('speedup', ['picture', 'unit-length']);

  test.for([
    ['faster', /is 4\.0x as fast as a static split/],
    ['equal', /is about as fast as a static split\.$/],
    ['slower', /takes 4\.0x as long as a static split\.$/],
    ['undecided, faster', /may be faster than a static split \(.*\)\.$/],
  ] as const)('a shared index is %s on uneven work', ([outcome, expected]) => {
    const findings = findingsOf(run, ({ subject, threads }) => {
      if (threads === 1) return 2000;
      return subject === 'shared-index' ? OUTCOMES[outcome] : 1000;
    });
    expect(findings[1]).toMatch(expected);
  });

  test('the cases of its first two findings get extra blocks', () => {
    const extra = run.cells.filter(({ extraBlocks }) => extraBlocks).map(({ id }) => id);
    const cited = screenFindings(run.overview)
      .slice(0, 2)
      .flatMap(({ figure }) => figure.cells);
    expect(cited).toHaveLength(4);
    expect(extra).toEqual(expect.arrayContaining(cited));
  });

  test('a noisy speedup is not called nearly linear', () => {
    const headlineWith = (time: Time) => findingsOf(run, ({ threads }) => (threads === 1 ? 2000 : time))[0];
    expect(headlineWith(1000)).toContain('nearly linear');
    expect(headlineWith({ noisy: 1000 })).not.toContain('nearly linear');
  });

  test('only the ways that win on both workloads are praised', () => {
    const findings = findingsOf(run, ({ subject, threads, params }) => {
      if (threads === 1) return 2000;
      if (params.unitNs === 10) return subject === 'shared-index' || subject === 'guided' ? 8000 : 1000;
      return subject === 'static-split' ? 1700 : 1000;
    });
    expect(findings[2]).toMatch(/8\.0x as fast as a shared index\. Both .* run well with range-stealing\./);
    expect(findings[2]).not.toContain('guided');
  });

  test.for(['default', 'quick'] as const)(
    'a %s sweep beyond the CPUs gets a finding about the further thread',
    async (effort) => {
      const workload = { sections: ['picture', 'equal-units', 'unit-length'], values: new Map() };
      const findings = await runWith('speedup', { threads: [1, 2, 3], effort }, workload, ({ subject, threads }) =>
        subject === 'static-split' && threads === 3 ? 1400 : 2000 / Math.min(threads, 2),
      );
      expect(findings[1]).toMatch(
        /3 threads on 2 CPUs, a static split takes 1\.4x as long as with 2\. A shared index is about/,
      );
    },
  );
});

test.for([{ gaps: [150] }, { gaps: [2, 150] }])('waits of $gaps µs come with their CPU time', async ({ gaps }) => {
  const workload = { sections: ['gap'], values: new Map([['gapUs', gaps]]) };
  const { overview } = await recordWith('waiting', {}, workload, ({ subject }) => (subject === 'pause' ? 500 : 9000));
  expect(overview!.tables.flatMap(({ title, heads }) => [title, ...heads]).join()).toContain('CPU time');
});
