/** What the ring lab says about a program's messages, for invented times. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import ringbuf from '../../labs/ringbuf/lab.ts';
import { readRun } from '../../src/cli/lab/gallery.ts';
import { differInCode, differInScenario } from '../../src/compare/shared/cases/other-code.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { findingText } from '../../src/results/text/finding-text.ts';
import { concludedFrom, plannedFor, sentences } from '../lab/invented-experiments.ts';
import { subjects, withFigures } from './invented-runs.ts';

const TWO_CPUS = { coresPerL3: 2 };

describe('the default run', async () => {
  const planned = await plannedFor(['ringbuf'], TWO_CPUS, ['--pin', 'cores']);
  const USUAL_NS: Record<string, number> = { 'ring()': 100, 'channel(type)': 200, 'channel()': 500 };
  const runWith = (exceptions: Record<string, number> = {}): LabResult =>
    concludedFrom(planned, (name, { scenario, params: { batch = 1 } }) => {
      const ns = exceptions[`${scenario.spec.name} ${name} ${batch}`] ?? USUAL_NS[name] ?? 2000;
      return batch > 1 ? ns / 10 : ns;
    });
  const usual = runWith();
  /** @param totalNs - the CPU times of postMessage and the channel, singly and then with a delay. */
  function runAtRate(...totalNs: number[]): LabResult {
    const totalOf = (name: string, { batchNs }: PlannedCell['params']) =>
      totalNs[(name === 'channel()' ? 1 : 0) + (batchNs > 0 ? 2 : 0)];
    const record = concludedFrom(planned, (name, { scenario, params }) =>
      scenario.spec.isOpenLoop
        ? { ns: 20_000, shares: [0, 1], busy: () => (totalOf(name, params) - 1000) / 20_000 }
        : (USUAL_NS[name] ?? 2000),
    );
    const measured = withFigures(record, ({ scenario }) => (scenario === 'log-rate' ? { senderCpuNs: 1000 } : null));
    return { ...measured, ...conclude(planned.lab, measured, subjects) };
  }
  const aboutLogs = ({ overview }: LabResult) =>
    overview.findings.find(({ sentence }) => /log records at/.test(sentence))!;

  test('has a value wherever a way can carry the message, and leaves the batches to the report', () => {
    const [singles, batches] = [/^A program’s messages at full speed/, /^Batches of 50/].map(
      (name) => usual.overview.tables.find(({ title }) => name.test(title))!,
    );
    expect([singles.isInReportOnly, batches.isInReportOnly]).toEqual([undefined, true]);
    expect(singles.heads).toEqual(['integer', '5 numbers', 'log record', '64 KiB']);
    const filled = [singles, batches].map(({ rows }) =>
      rows.map(({ cells }) => cells.map((id) => (id ? 'x' : '-')).join('')),
    );
    expect(filled).toEqual([
      ['xxxx', 'xxxx', 'xx-x'],
      ['xxx', 'xxx', '-x-', 'xx-'],
    ]);
    expect(usual.overview.tables[0].onScreen?.title).toContain('32-bit integers');
  });

  test('compares single log records with single ones, however fast the batches are', () => {
    expect(sentences(usual).join()).toMatch(/log records at full speed, channel\(\) is 4\.0x as fast as postMessage/);
    expect(sentences(runWith({ 'log-records channel() 1': 6000 })).join()).toMatch(/log records.* 3\.0x as long/);
  });

  test('shows the CPU time of four ways at 50,000 log records per second', () => {
    const { title, rows, isInReportOnly } = runAtRate(16_000, 17_000, 4000, 3000).overview.tables[2];
    expect([title, isInReportOnly]).toEqual(['50,000 log records per second', undefined]);
    expect(rows.map(({ name, values }) => [name, values[0]])).toEqual([
      ['postMessage', '16 µs'],
      ['channel()', '17 µs'],
      ['postMessage in batches of 1 ms', '4.0 µs'],
      ['channel({ maxDelayMs: 1 })', '3.0 µs'],
    ]);
  });

  test('states both conditions in one finding, with the cause only if the delay has removed most of the cost', () => {
    const expected = aboutLogs(runAtRate(16_000, 16_000, 4000, 3200));
    expect(findingText(expected)).toMatch(
      /full speed.* 4\.0x as fast.* 50,000 .* about as high.* 5\.0x as high with postMessage/,
    );
    expect([expected.cause, expected.isInReportOnly]).toEqual([expect.stringContaining('waking'), undefined]);
    const opposite = aboutLogs(runAtRate(5000, 15_000, 2000, 10_000));
    expect(findingText(opposite)).toMatch(/3\.0x as high with channel\(\).* 2\.0x as high with channel\({ maxDelayMs/);
    expect(opposite.cause).toBeUndefined();
  });

  test('advises no way and prints no code, but points to one’s own message', () => {
    expect(usual.overview.choice).toBeUndefined();
    expect(aboutLogs(usual).note).toMatch(/^To measure your own.*message\.js$/);
  });

  test('states that finding on a machine with several distances too', async () => {
    const large = await plannedFor(['ringbuf'], { coresPerL3: 4, threadsPerCore: 2 } as typeof TWO_CPUS, [
      '--pin',
      'cores',
    ]);
    const record = concludedFrom(
      large,
      (name, { threads }) => threads * (name === 'spsc-cached' ? 5 : (USUAL_NS[name] ?? 2000)),
    );
    expect(sentences(record).join()).toContain('log records at full speed');
  });

  test('leaves the integers under load and in bursts to --thorough', async () => {
    const thorough = await plannedFor(['ringbuf'], TWO_CPUS, ['--pin', 'cores', '--thorough']);
    const [short, long] = [planned, thorough].map(({ plan }) =>
      plan.sections.filter(({ spec }) => spec.scenario === 'load'),
    );
    expect([short.length, long.length]).toEqual([0, 2]);
  });

  test('says of every row at a fixed load how its consumer waits', async () => {
    const thorough = await plannedFor(['ringbuf'], TWO_CPUS, ['--pin', 'cores', '--thorough']);
    const labels = thorough.plan.cells
      .filter(({ scenario }) => scenario.spec.name === 'load')
      .map(({ label }) => label);
    expect(labels).toEqual(expect.arrayContaining(['ring(), blocks its thread', 'ring(), event loop']));
    expect(labels.filter((label) => !/blocks its thread|event loop|spins|parks/.test(label!))).toEqual([]);
  });
});

test('a run from before the table of messages gets today’s advice, and keeps its findings about retired sections', async () => {
  const { record } = await readRun('reports/gallery/zen1-kvm-2c/ringbuf.json.gz');
  expect(record.hasStoredText).toBeUndefined();
  expect(record.overview.choice?.onScreen).toMatch(/integers.*your own message/);
  expect(record.overview.findings.map(({ section }) => section)).toEqual(
    expect.arrayContaining([...ringbuf.retiredSections]),
  );
});

describe('a user’s message', () => {
  const folder = mkdtempSync(join(tmpdir(), 'message-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  let files = 0;
  function fileWith(source: string, extension = 'mjs'): string {
    const path = join(folder, `message-${files++}.${extension}`);
    writeFileSync(path, source);
    return path;
  }
  const nested = fileWith('export const message = (i) => ({ id: i, request: { url: "/" + i } });');
  const plan = (file: string, ...flags: string[]) => plannedFor(['ringbuf', file, ...flags], TWO_CPUS);
  const keyOf = ({ subject, params }: { subject: string; params: PlannedCell['params'] }): string =>
    `${subject} ${params.batchNs > 0 || params.batch > 1 ? 'batches' : 'single'}`;

  /** @param costs - the sender's and the receiver's CPU time, or nothing for a way that delivers half of the load. */
  async function atRate(
    costs: Record<string, [number, number] | undefined>,
    flags: string[] = [],
    file = nested,
  ): Promise<LabResult> {
    const planned = await plan(file, '--param', 'itemsPerSecond=50k', ...flags);
    const record = concludedFrom(planned, (subject, { params }) => {
      const cost = costs[keyOf({ subject, params })];
      const ns = cost ? 20_000 : 40_000;
      return { ns, shares: [0, 1], busy: () => (cost?.[1] ?? ns) / ns };
    });
    const measured = withFigures(record, (cell) => ({ senderCpuNs: costs[keyOf(cell)]?.[0] ?? 1 }));
    return { ...measured, ...conclude(planned.lab, measured, []) };
  }

  test('is sent in every way that carries it, and the table says why others cannot', async () => {
    const record = concludedFrom(
      await plan(nested),
      (subject, { params }) => (subject === 'channel()' ? 1000 : 3000) / params.batch,
    );
    const [{ rows, onScreen }] = record.overview.tables;
    expect(rows.map(({ name }) => name)).toEqual(['postMessage', 'channel()', 'postMessage', 'channel()']);
    expect(onScreen?.notes.join()).toMatch(/channel\({ type }\).*`request` is an object/);
    expect(record.headline.match(/channel\(\) is 3\.0x as fast as postMessage/g)).toHaveLength(2);
    expect(record.overview.choice?.code).toMatch(/channel\(\).*sendMany.*batches\(\)/s);
  });

  test('at a fixed rate, the way with the least CPU time of both threads wins', async () => {
    const { overview, headline } = await atRate({
      'post-message single': [2000, 6000],
      'channel() single': [3000, 1000],
      'post-message batches': [500, 2500],
      'channel() batches': [1000, 1000],
    });
    expect(overview.tables[0].rows.map(({ values }) => values.slice(0, 3).join())).toEqual([
      '2.0 µs,6.0 µs,8.0 µs',
      '3.0 µs,1.0 µs,4.0 µs',
      '500 ns,2.5 µs,3.0 µs',
      '1.0 µs,1.0 µs,2.0 µs',
    ]);
    expect(headline).toMatch(/2\.0x as high with postMessage.* 1\.5x as high with postMessage/);
    expect(overview.choice?.cell).toMatch(/channel\(\).*batchNs/);
    expect(overview.choice?.code).toMatch(/channel\({ maxDelayMs: 1 }\).*sendAsync/s);
    expect(overview.choice?.sentence).toContain('128 KiB');
    expect(overview.choice?.alternative?.sentence).toContain('channel()');
  });

  const withBatchesAt = (ns: number): Record<string, [number, number]> => ({
    'post-message single': [5000, 9000],
    'channel() single': [5000, 9000],
    'post-message batches': [ns / 2, ns / 2],
    'channel() batches': [2000, 2000],
  });

  test('batches with a timer are advised only if they are clearly cheaper, and with their limits', async () => {
    expect((await atRate(withBatchesAt(4000))).overview.choice?.code).toContain('maxDelayMs');
    const { code, sentence } = (await atRate(withBatchesAt(1000))).overview.choice!;
    expect(code).toContain('setTimeout(flush, 1)');
    expect(sentence).toMatch(/without limit.* timer/);
  });

  test('no batch is advised for a message that reuses an object', async () => {
    const file = fileWith('const job = {}; export const message = (i) => ({ job: Object.assign(job, { i }) });');
    const { code, sentence } = (await atRate(withBatchesAt(1000), [], file)).overview.choice!;
    expect([code, sentence]).toEqual([expect.stringContaining('maxDelayMs'), expect.stringContaining('reuse')]);
    const atFullSpeed = concludedFrom(await plan(file), (_, { params }) => 1000 / params.batch);
    expect(atFullSpeed.overview.choice?.code).toContain('const send = ');
    const onlyBatches = concludedFrom(await plan(file, '--param', 'batch=50'), () => 100).overview.choice;
    expect([onlyBatches?.code, onlyBatches?.sentence]).toEqual(['', expect.stringContaining('reuse')]);
  });

  test('a queue gets a delay instead of a timer, but sends a single burst as one batch', async () => {
    const delaysOf = async (values: string) =>
      (await plan(nested, '--param', values)).plan.cells.map(({ subject, params }) => [
        subject.spec.name,
        params.maxDelayNs,
      ]);
    expect((await delaysOf('itemsPerSecond=50k,batchNs=5ms')).sort()).toEqual([
      ['channel()', 5e6],
      ['post-message', 0],
    ]);
    expect((await delaysOf('itemsPerSecond=50k,burstItems=50,batchNs=1ms')).sort()).toEqual([
      ['channel()', 0],
      ['post-message', 0],
    ]);
  });

  test('a way that falls behind is not advised, and of two that tie, the simpler is', async () => {
    const { overview } = await atRate({ 'post-message single': [2000, 2000], 'channel() single': [2000, 1950] });
    expect(overview.choice?.cell).toMatch(/post-message/);
    expect(overview.choice?.cell).not.toContain('batchNs');
    expect(overview.tables[0].rows.at(-1)?.values.slice(3)).toEqual(['saturated', 'saturated']);
  });

  test('without postMessage, the headline gives the value of the best way', async () => {
    const costs: Record<string, [number, number]> = {
      'channel() single': [3000, 1000],
      'channel() batches': [1000, 1000],
    };
    expect((await atRate(costs, ['--subjects', 'channel'])).headline).toMatch(/channel\({ maxDelayMs: 1 }\).* 2\.0 µs/);
  });

  test('if no way keeps up, none is advised', async () => {
    const { overview, headline } = await atRate({});
    expect(overview.choice).toBeUndefined();
    expect(headline).toContain('No way keeps up with this rate; the fastest delivered 25 k/s');
  });

  test('ways that keep up are not said to fall behind because they have too few trials', async () => {
    const planned = await plan(nested, '--param', 'itemsPerSecond=50k');
    const record = concludedFrom(planned, () => ({ ns: 20_000, shares: [0, 1], busy: () => 0.1 }));
    const measured = withFigures(record, () => ({ senderCpuNs: 1000 }));
    const cells = measured.cells.map((cell) => ({ ...cell, selection: { stored: cell, blocks: 'few' } }));
    const { overview, headline } = conclude(planned.lab, { ...measured, cells } as LabResult, []);
    expect(overview.choice).toBeUndefined();
    expect(headline).toContain('too few usable trials');
  });

  test('a comparison notices another message, also on one machine', async () => {
    const caseOf = async (file: string) => {
      const record = concludedFrom(await plan(file, '--subjects', 'channel'), () => 1000);
      return { record, cell: record.cells[0] };
    };
    const [first, copy, other] = await Promise.all(
      ['i', 'i', '"x" + i'].map((value) => caseOf(fileWith(`export const message = (i) => ${value};`))),
    );
    for (const differ of [differInScenario, differInCode])
      expect([differ([first, copy]), differ([first, other])]).toEqual([false, true]);
  });

  test('the table says that postMessage copies the whole buffer behind a view', async () => {
    const file = fileWith(
      'const all = new Uint8Array(2 ** 20); export const message = (i) => all.subarray(i, i + 64);',
    );
    const [{ onScreen }] = concludedFrom(await plan(file), () => 1000).overview.tables;
    expect(onScreen?.notes.join()).toMatch(/postMessage copies the whole buffer.* 1,048,512 bytes/);
    const { cells } = (await plan(file, '--param', 'burstItems=1000', '--subjects', 'post-message')).plan;
    expect(cells.map(({ params }) => params.batchNs > 0)).toEqual([true]); // sent singly, a burst would take 1 GiB
  });

  test('parameters that do not go together lead to --list, and to no unknown lab', async () => {
    await expect(plan(nested, '--param', 'itemsPerSecond=1k,batch=10')).rejects.toThrow(/use --list instead/);
  });

  test('a batch of one message is not measured', async () => {
    const { plan: slow } = await plan(nested, '--param', 'itemsPerSecond=500');
    expect(slow.cells.map(({ params }) => params.batchNs)).toEqual([0, 0]);
  });

  test.for([
    ['TypeScript', 'export const message = (i: number): number => i;', 'ts'],
    ['CommonJS', 'module.exports = { message: (i) => i };', 'cjs'],
  ])('may be written in %s', async ([, source, extension]) => {
    expect((await plan(fileWith(source, extension))).plan.cells.map(({ subject }) => subject.spec.name)).toContain(
      'ring()',
    );
  });

  test.for([
    ['export const message = { id: 1 };', /to be a function/],
    ['export const message = (i) => { id: i };', /message\(0\) returns undefined/],
    ['export const message = (i) => ["a", "b"][i];', /message\(2\) returns undefined.*i % list.length/],
    ['export const message = () => new Uint8Array(2 ** 25).subarray(0, 8);', /whole buffer.*16 MiB/],
    ['export const message = async (i) => i;', /promise/],
    ['export const message = (i) => ({ done: i === 7 ? () => {} : null });', /message\(7\).*cannot be copied/],
    ['export const message = (i) => i.a.b;', /message\(0\) throws TypeError.*:1\)/],
    ['export default (i) => i;', /export const message/],
  ] as const)('%s is refused', async ([source, reason]) => {
    await expect(plan(fileWith(source))).rejects.toThrow(reason);
  });

  test('leads to the ring lab from any other', async () => {
    await expect(plannedFor(['locks', nested])).rejects.toThrow(/exports a message.*ringbuf/);
    await expect(plan(nested, fileWith('export const message = (i) => i;'))).rejects.toThrow(/by itself/);
  });
});
