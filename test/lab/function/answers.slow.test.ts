import { expect, test } from 'vitest';
import type { Variant } from '../../../src/lab/function/protocol.ts';
import { CannotMeasure } from '../../../src/lab/harness/errors.ts';
import { renderPage } from '../../../src/report/page/page.ts';
import { type LabResult, labResult } from '../../../src/results/format/schema.ts';
import { speedupOf } from '../../../src/results/values/contest.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { compareSides } from '../../compare/compare-sides.ts';
import { scriptedRun } from './scripted-run.ts';

/** Threads divide the computing, and add the copying and a message for each chunk. */
const model =
  (computeNs: number, copyNs: number) =>
  ({ method, threads, chunk }: Variant) => {
    if (method === 'copy') return copyNs;
    if (method === 'loop' || method === 'promise-all') return computeNs;
    return computeNs / threads + copyNs + (chunk && 10_000 / chunk);
  };
const heavy = model(10_000, 10);

test('a heavy function gets pool() on all CPUs, with its code and its charts', async () => {
  const record = await scriptedRun({ ns: heavy });
  expect(labResult.safeParse(record).error).toBeUndefined();
  expect(record.headline).toBe('Use pool() with 4 threads: it is 3.98x as fast as the loop. Piscina reaches 3.98x');
  expect(record.overview.choice?.code).toContain('pool({ threads: 4 })');
  expect(record.overview.findings.find(({ section }) => section === 'copying')?.sentence).toMatch(
    /^Copying takes 0\.1 %: 10\.0 ns per item .* 10\.0 µs of computing\.$/,
  );
  expect(record.warnings.map(({ code }) => code)).not.toContain('placement/unpinned');
  const page = await renderPage(record, { fileName: 'run.json', sha256: '' });
  for (const text of ['pool({ threads: 4 })', 'The highest speedup here is 3.98x', 'Computing takes 100 %'])
    expect(page).toContain(text);
});

const fasterIf = (isFaster: (variant: Variant) => boolean, by: number) => (variant: Variant) =>
  isFaster(variant) ? 4000 / by : model(10_000, 1500)(variant);

test.each([
  ['Keep the loop: copying takes 80 %.', undefined, { ns: model(100, 400) }],
  [
    'Keep the loop: all 1000 items take only 100 µs.',
    undefined,
    { ns: ({ method }: Variant) => (method === 'copy' ? 1 : method === 'loop' ? 100 : 300) },
  ],
  ['Keep the loop: there is only one CPU.', 'pool({ threads: 1 })', { ns: heavy, machine: 'core:1 pu:1' }],
  ['Use pool() with 4 threads and chunks of 8:', 'chunk: 8', { ns: fasterIf((one) => one.chunk === 8, 1.5) }],
  ['Use pool() with 4 threads:', 'pool(', { ns: fasterIf((one) => one.method === 'piscina', 1.01) }],
  [
    'Use Piscina with 4 threads:',
    'new Piscina(',
    { ns: fasterIf((one) => one.method === 'piscina' && one.threads === 4, 1.5) },
  ],
  [
    'Use Promise.all:',
    'Promise.all(',
    { ns: fasterIf((one) => one.method === 'promise-all', 9), probe: { isAsync: true } },
  ],
  [
    'Keep the loop: pool() with 1 thread returned other results. For item 3, it returned 2 instead of 1',
    undefined,
    { ns: heavy, wrong: ({ method }: Variant) => Number(method === 'pool') },
  ],
])('%s', async (headline, code, script) => {
  const record = await scriptedRun(script);
  expect(record.headline.slice(0, headline.length)).toBe(headline);
  expect(record.overview.choice?.code).toEqual(code && expect.stringContaining(code));
});

test.for([
  ['pool', /^No recommendation: pool.* failed\. No memory$/],
  ['piscina', /^Use pool/],
] as const)('a failure is the headline, unless only a peer fails: %s', async ([failing, headline]) => {
  const ns = (variant: Variant) => {
    if (variant.method === failing) throw new Error('no memory');
    return heavy(variant);
  };
  expect((await scriptedRun({ ns })).headline).toMatch(headline);
});

test('a case that ends the process is the headline, whatever its section', async () => {
  const ns = ({ method, chunk }: Variant) => {
    throw method === 'pool' && chunk === 8 ? new Error('It hangs.') : new CannotMeasure('the process has ended');
  };
  expect((await scriptedRun({ ns })).headline).toMatch(/^No recommendation: pool.* chunks of 8 failed\. It hangs$/);
});

test('noise is inconclusive', async () => {
  const ns = (variant: Variant, nth: number) =>
    variant.method === 'loop' ? 3000 * 8 ** Math.sin(nth) : heavy(variant);
  expect((await scriptedRun({ ns, probe: { passMs: 30 } })).headline).toMatch(
    /^Inconclusive: .*\(95 % CI [^)]*\).* idle machine/,
  );
});

test.for([
  [1.2, 'pool'],
  [1.3, 'piscina'],
] as const)(
  'if pool() takes %fx as long as Piscina, but is not measurably slower, the code uses %s',
  async ([factor, method]) => {
    const trials = new Map<string, number>();
    /** The trials of pool() alternate around its time, so that the confidence interval of the ratio includes 1. */
    const ns = (variant: Variant) => {
      if (variant.method !== 'pool') return model(10_000, 0)({ ...variant, chunk: 0 });
      const key = JSON.stringify(variant);
      const nth = trials.get(key) ?? 0;
      trials.set(key, nth + 1);
      return (10_000 / variant.threads) * factor * 1.4 ** ((-1) ** nth);
    };
    const record = await scriptedRun({ ns });
    const rows = summarize(record)[0].rows.filter(({ cell }) => cell.threads === 4);
    const [piscina, pool] = ['piscina', 'pool'].map((name) => rows.find(({ cell }) => cell.subject === name)!);
    const lead = speedupOf(record, piscina, pool)!;
    expect(lead.estimate).toBeCloseTo(factor);
    expect(lead.low).toBeLessThan(1);
    expect(record.cells.find(({ id }) => id === record.overview.choice?.cell)?.subject).toBe(method);
  },
);

test('a slow function gets fewer cases, and the budget that it names gives a verdict', async () => {
  const slow = { ns: heavy, startUpNs: 1000, probe: { items: 4, measuredItems: 4, passMs: 4000 } };
  const { cells, headline, notMeasured } = await scriptedRun(slow);
  const ofItems = cells.filter(({ metric }) => metric.ops === 'items');
  expect(ofItems.map(({ subject, threads }) => `${subject} ${threads}`)).toEqual([
    'loop 1',
    'pool 4',
    'piscina 4',
    'copy 1',
  ]);
  expect(notMeasured.map(({ what }) => what)).toEqual(['Chunk sizes', 'Smaller thread counts']);
  expect((await scriptedRun({ ...slow, ns: model(100, 400) })).headline).toMatch(/^Inconclusive: /);
  const [, budgetS] = /^Inconclusive: .* needs --budget (\d+)$/.exec(headline) ?? [];
  expect((await scriptedRun({ ...slow, budgetS: Number(budgetS) })).headline).toMatch(/^Use pool/);
});

test('machines are compared for the same function only', async () => {
  const sideOf = (...records: LabResult[]) => ({
    from: records[0].runId,
    runs: records.map((record) => ({ path: '', sha256: '', record })),
  });
  const small = await scriptedRun({ ns: heavy });
  const large = await scriptedRun({ ns: heavy, machine: 'core:8 pu:1', probe: { measuredItems: 800 } });
  const other = await scriptedRun({ ns: model(1, 1), machine: 'core:8 pu:1', probe: { hash: 'ffffffff' } });
  expect(() => compareSides([sideOf(small), sideOf(other)])).toThrow('measured different functions');

  const { tables, notCompared } = compareSides([sideOf(small), sideOf(large, other)]);
  const rows = tables.filter(({ quantity }) => quantity === 'cost').flatMap(({ rows }) => rows);
  expect(rows.filter(({ cell }) => /stall|start-up/.test(cell))).toEqual([]);
  const ratioOf = (name: string) =>
    rows.findLast(({ subject, params }) => subject === name && params.chunk === 0)?.against[0].ratio.estimate;
  expect(ratioOf('loop')).toBeCloseTo(1);
  expect(ratioOf('pool')).toBeCloseTo(2510 / 1260);
  expect(notCompared.join()).toContain('no counterpart');
});
