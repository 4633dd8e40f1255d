/** `--param` from the command line to the page, on a lab of its own and with invented times. */
import { describe, expect, test } from 'vitest';
import locks from '../../../labs/locks/lab.ts';
import { expectedDuration } from '../../../src/cli/lab/expected-duration.ts';
import { splitParams, valuesOf } from '../../../src/cli/lab/param-values.ts';
import { FLAGS, readRunRequest } from '../../../src/cli/lab/request.ts';
import { sectionCases } from '../../../src/cli/lab/section-cases.ts';
import { printParameters } from '../../../src/cli/lab/workload.ts';
import { readArguments } from '../../../src/cli/terminal/arguments.ts';
import { concluded } from '../../../src/lab/conclude/concluded.ts';
import { planLab } from '../../../src/lab/measure/measure.ts';
import type { PlannedCell } from '../../../src/lab/plan/plan.ts';
import { sectionFor } from '../../../src/lab/section-for-kind.ts';
import type { LabSpec } from '../../../src/lab/spec.ts';
import { named } from '../../../src/lab/subject-predicates.ts';
import { renderPage } from '../../../src/report/page/page.ts';
import { recordOf, subjects } from '../../labs/invented-runs.ts';

const shared = { question: 'Which?', subjects: named('futex', 'ttas', 'ttas-backoff'), backends: { wasm: false } };
const lab: LabSpec = {
  name: 'locks',
  title: 'Locks',
  question: 'Which?',
  threads: () => [2],
  sections: [
    sectionFor('lock', { ...shared, id: 'alone', title: 'Alone', scenario: 'uncontended', effort: 'thorough' }),
    sectionFor('lock', {
      ...shared,
      id: 'curve',
      title: 'Curve',
      scenario: 'contended',
      x: 'outsideNs',
      sweep: () => [0, 100, 1000].map((outsideNs) => ({ threads: 2, outsideNs })),
      baseline: named('futex'),
    }),
  ],
};

const planned = async (flags: string) =>
  planLab(lab, await readRunRequest(lab, readArguments(flags.split(' '), FLAGS)));

/** ttas saves 100 ns of an acquisition, which long critical sections hide. */
const timeOf = ({ subject: { spec }, params }: PlannedCell) => ({
  ns: params.insideNs + params.outsideNs + ({ ttas: 50, futex: 150 }[spec.name] ?? 400),
});

async function run(flags: string) {
  const made = await planned(flags);
  const record = concluded(made.lab, recordOf(made, timeOf), subjects);
  expect(record.warnings.map(({ code }) => code)).not.toContain('analysis/failed');
  return { record, page: await renderPage(record, { fileName: 'run.json', sha256: '' }) };
}

describe('values', () => {
  const values = (name: string, text: string) =>
    valuesOf({ name, what: '', default: 0, min: 0, max: 2 ** 31 - 1 }, text.split(','));

  test.for([
    ['insideNs', '5us,50,0.5µs,1ms', [50, 500, 5000, 1e6]],
    ['gapUs', '2ms,3000ns', [3, 2000]],
    ['messageBytes', '64..1KiB', [64, 128, 256, 512, 1024]],
    ['itemsPerSecond', '1.5M,10k,10k', [1e4, 1.5e6]],
    ['insideNs', '0,100..500', [0, 100, 200, 400, 500]],
    ['readPercent', '90%', [90]],
    ['itemsPerSecond', '1e6,1_000,50K,2.5E3', [1000, 2500, 50_000, 1e6]],
    ['messageBytes', '64KB,1k,2 kib,1MB', [1024, 2048, 65_536, 2 ** 20]],
    ['capacitySlots', '64K', [65_536]],
    ['insideNs', '2US,1.1us,1e-3ms,.5us,50K', [500, 1000, 1100, 2000, 50_000]],
    ['insideNs', '0,50,500', [0, 50, 500]],
    ['producers', '1-3,8', [1, 2, 3, 8]],
  ] as const)('%s=%s', ([name, text, expected]) => expect(values(name, text)).toEqual(expected));

  test.for([
    ['insideNs', '5KiB', /with a unit \(ns, us, ms, s, k\), found '5KiB'/],
    ['insideNs', '', /Expected a number/],
    ['insideNs', '-1', /whole number from 0 to/],
    ['gapUs', '500ns', /found 500ns, which is 0.5/],
    ['batch', '0..8', /must begin above 0/],
    ['insideNs', '1,000', /write 1000 for one number, or 1,0 for a list/],
    ['insideNs', '10..1,500,000ns', /write 1500000 for one number, or 1,500,0 for/],
    ['messageBytes', '64,4,096', /'4,096' is ambiguous/],
    ['insideNs', '1__0', /Expected a number/],
    ['insideNs', '1e999', /whole number/],
    ['insideNs', '1-1ms', /too many values \(the limit is 1024\): write 1\.\.1ms/],
    ['batch', '8..2', /ascend/],
  ] as const)('%s=%s is refused', ([name, text, message]) => expect(() => values(name, text)).toThrow(message));

  test('repeated flags are told apart by their names', () => {
    expect(Object.fromEntries(splitParams('a=1,2, b = 3,a=4'))).toEqual({ a: ['1', '2', '4'], b: ['3'] });
  });
});

test('fixed values give a finding about that workload', async () => {
  const { record } = await run('--param insideNs=50 --param outsideNs=0');
  expect(record.headline).toBe(
    'With 2 threads (your workload: critical section 50 ns, think time 0 ns), ttas is 2.0x as fast as futex',
  );
  expect(record.cells).toHaveLength(3);
});

test('one swept parameter gives a curve that names the crossover, at the middle of the section’s own sweep', async () => {
  const { record, page } = await run('--param insideNs=0,50,10us,100us');
  expect(new Set(record.cells.map(({ params }) => params.outsideNs))).toEqual(new Set([100]));
  expect(record.headline).toBe(
    'With critical section 0 ns to 50 ns, ttas is 1.5x to 1.7x as fast as futex; with critical section 10 µs to 100 µs, nothing is clearly faster than futex',
  );
  expect(page).toContain('<figure id="s-curve-custom-curves">');
  expect(page).not.toContain('as fast with critical section');
});

test('two give a shaded table', async () => {
  const { record, page } = await run('--param insideNs=0,100us --param outsideNs=0,50');
  expect(record.headline).toBe(
    'With critical section 0 ns and think time 0 ns to 50 ns, ttas is 2.0x to 3.0x as fast as futex; with critical section 100 µs and think time 0 ns to 50 ns, nothing is clearly faster than futex',
  );
  const [row] = /<th scope="row"><b><a [^>]*>50 ns outside<.*?<\/tr>/.exec(page)!;
  expect(row.split(/<.*?>/).filter((text) => text.trim())).toEqual(['50 ns outside', '100 ns', '450 ns', '200 ns']);
});

test('a tunable is swept for the algorithms that have it, beside the baseline', async () => {
  const { plan } = await planned('--section curve --param maxPauses=4,64');
  expect(plan.cells.map(({ subject, params }) => `${subject.spec.name} ${params.maxPauses}`).sort()).toEqual([
    'futex 4',
    'futex 64',
    'ttas-backoff 4',
    'ttas-backoff 64',
  ]);
});

describe('in the lab locks', () => {
  const request = (flags: string) => readRunRequest(locks, readArguments(flags.split(' '), FLAGS));

  test('--list gives each algorithm the default and range of its own tunable', async () => {
    const lines: string[] = [];
    const output = { line: (text = '') => lines.push(text), columns: 200, colour: false };
    printParameters(output as never, locks, (await request('--quick')).registry, () => []);
    expect(lines.join('\n')).toMatch(/^ +spins=16 .* 0 to 16 \(adaptive\)$/m);
    expect(lines.join('\n')).toMatch(/^ +spins=30 .* 0 to 1000000 \(.*futex.*\)$/m);
  });

  test('--list says what each preset measures on the machine', async () => {
    const casesOf = sectionCases(locks, await request('--machine laptop'));
    expect(casesOf('threads').map(([presets]) => presets)).toEqual(['quick', 'default', 'thorough']);
    expect(casesOf('threads')[0][1]).toMatch(/^(?!.*ttas).*ticket.* with 1, 2, 4, 8 and 16 threads$/);
    expect(casesOf('handover')).toEqual([['thorough', expect.stringMatching(/with 2 threads$/)]]);
    expect(casesOf('fairness')).toEqual([['on request', expect.stringMatching(/with 64 threads$/)]]);
    expect(casesOf('costs')).toEqual([['not measured', 'needs a real machine']]);
  });

  test('only the algorithms of --subjects limit the range of a tunable', async () => {
    expect((await request('--subjects futex --param spins=100')).workload?.values.get('spins')).toEqual([100]);
    await expect(request('--subjects futex,adaptive --param spins=100')).rejects.toThrow(/from 0 to 16/);
    await expect(request('--param spins=100')).rejects.toThrow(/from 0 to 16/);
  });

  test('a section that the placement policy cannot place is left out by --pin', async () => {
    const { plan } = await planLab(
      locks,
      await request('--quick --machine laptop --pin same-l3 --threads 2 --subjects futex'),
    );
    expect(plan.notMeasured.filter(({ what }) => what === 'Uncontended')).toMatchObject([
      { reason: 'left out by --pin' },
    ]);
  });
});

test('--section selects sections of any preset', async () => {
  const { plan } = await planned('--quick --section alone');
  expect(plan.sections.map(({ spec }) => spec.id)).toEqual(['alone']);
});

test.for([
  ['--param insidNs=1', /did you mean insideNs\?/],
  ['--param 5', /Expected --param NAME=VALUES/],
  ['--param insideNs=50,1ms', /^Cannot measure insideNs=1000000 with \S+: /],
  ['--param maxPauses=0', /maxPauses to be a whole number from 1 to/],
  ['--section alone --param insideNs=1', /section alone has no parameter insideNs/],
  ['--section curv', /did you mean curve\?/],
  ['--param insideNs=1,2 --param outsideNs=1,2 --threads 1,2', /At most two parameters/],
  ['--capacity 16,100', /power of two/],
] as const)('%s is refused before anything starts', async ([flags, message]) => {
  await expect(planned(flags)).rejects.toThrow(message);
});

test('a sweep that would take hours is refused, with the budget that allows it', async () => {
  const made = await planned('--thorough --param insideNs=1..100us --param outsideNs=1..100us');
  await expect(expectedDuration(made, {} as never)).rejects.toThrow(/972 cases.* hours\..* --budget \d+/);
});
