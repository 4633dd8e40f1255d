/** Which rows a file has, what their threads get, and what becomes of one that fails. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import exportCommand from '../../../src/cli/results/export.ts';
import { trialTable } from '../../../src/compare/files/run-csv.ts';
import type { Side } from '../../../src/compare/shared/runs/read-sides.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { runPlan } from '../../../src/lab/measure/run.ts';
import { readResult } from '../../../src/results/format/read-result.ts';
import { streamsOf } from '../../cli/in-process.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { concludedFrom, plannedFor } from '../invented-experiments.ts';
import { measureRows, planRows } from './measure-rows.ts';

const ROW = 'const row = (run, setup = () => 0) => ({ setup, threads: [run] });';
const FLAGS = ['--threads', '1', '--pin', 'none', '--section', 'calls'];

const save = (text: string, others: Record<string, string> = {}): string =>
  join(temporaryFolder({ 'rows.mjs': ROW + text, ...others }), 'rows.mjs');

test('a row with a fault has no trial in any case, and the others are measured', async () => {
  const file = save('export const lazy = row(() => [1].values()), eager = row(() => [...[1].values()]);');
  const { lazy, eager } = await measureRows(file, ...FLAGS);
  expect([lazy.error, lazy.trials, eager.error]).toEqual([expect.stringMatching(/^It returns an iterator/), [], null]);
  expect(lazy.publicError).toBeUndefined();
  expect(eager.trials).toHaveLength(1);
});

test('grouped scenarios are rows, and the thread counts of one row take none from another', async () => {
  const file = save(`export const alone = { ...row(() => 1), params: { threads: [1] } };
    export const group = { pair: { setup() {}, threads: [() => 1, () => 2] }, list: [alone, row(() => 1)], options: { threads: 4 } };`);
  const { plan } = await plannedFor([file], { coresPerL3: 2 });
  const cases = plan.sections[0].cells.map(({ subject, threads }) => `${subject.spec.name} ${threads}`);
  expect(cases.sort()).toEqual(['alone 1', 'group.list.1 1', 'group.list.1 2', 'group.pair 2']);
});

test('no scenario is skipped without a word', async () => {
  const { lab, plan } = await plannedFor([save('export const set = new Set([row(() => 1)]), whole = { main() {} };')]);
  expect(plan.sections[0].cells[0].subject.spec.name).toBe('set.0');
  expect(lab.earlyWarnings).toMatchObject([{ evidence: { subject: 'whole', key: 'main' } }]);
  const typo = save('export const group = [row(() => 1), { setup() {}, thread: [() => 1] }];');
  await expect(plannedFor([typo])).rejects.toThrow(/'group\.1' needs threads/);
});

test('data that cannot be cloned fails its row', async () => {
  const file = save('export const callback = row(({ run }) => run(), () => ({ run() {} }));');
  expect((await measureRows(file, ...FLAGS)).callback.error).toContain('variable of the module');
});

test('an instance fails its row if the copy loses its class, whatever the calls do', async () => {
  const file = save(`class Point { x = 1 }
    const own = new Point();
    export const tested = row(([point]) => point instanceof Point, () => [new Point()]);
    export const inThread = row(() => own instanceof Point);`);
  const { tested, inThread } = await measureRows(file, ...FLAGS);
  expect([tested.error, tested.trials]).toEqual([
    expect.stringMatching(/setup\(\)\[0\].*Point.*variable of the module/),
    [],
  ]);
  expect(inThread.error).toBeNull();
});

test('the ticks and microtasks of every function run between its batches', async () => {
  const file = save(`let pending = 0;
    function leave(result) {
      if (++pending > 3000) throw new Error('They pile up');
      Promise.resolve().then().then(() => process.nextTick(() => pending--));
      return result;
    }
    export const object = row(() => leave({})), number = row(() => leave(1)), awaited = row(async () => leave(1));`);
  const { object, number, awaited } = await measureRows(file, ...FLAGS);
  expect([object.error, number.error, awaited.error]).toEqual([null, null, null]);
});

test('a null prototype is kept', async () => {
  const file =
    save(`const check = ({ groups }) => { if ('toString' in groups || !Object.isFrozen(groups)) throw new Error('copied'); };
    export const grouped = row(check, () => ({ groups: Object.freeze(Object.groupBy([1], String)) }));`);
  expect((await measureRows(file, ...FLAGS)).grouped.error).toBeNull();
});

test('every failure to copy the data gets the advice', async () => {
  const file = save(`export const stream = row(() => 1, () => new ReadableStream());
    export const deep = row(() => 1, () => Array.from({ length: 20_000 }).reduce((next) => ({ next }), null));`);
  const { stream, deep } = await measureRows(file, ...FLAGS);
  for (const { error } of [stream, deep]) expect(error).toContain('variable of the module');
});

test('a row on a shared buffer of its module fails only with several threads', async () => {
  const file = save(`const words = new Int32Array(new SharedArrayBuffer(4));
    export const own = row(() => Atomics.add(words, 0, 1));`);
  const { plan, settings } = await planRows(file, '--threads', '1,2', '--pin', 'none', '--section', 'calls');
  const brief = { ...settings, blocks: 1, mostWarmupTrials: 6 };
  const runs = await runPlan(plan, new Map(), brief, 1, { visit() {}, trial() {} }, new AbortController().signal);
  const own = runs.filter(({ cell }) => cell.subject.spec.name === 'own');
  expect(own.map(({ cell, error, trials }) => [cell.threads, error, trials.length > 0])).toEqual([
    [1, null, true],
    [2, expect.stringContaining('share nothing'), false],
  ]);
});

test('scenarios whose names would be equal get numbers', async () => {
  const file =
    save(`export const mix = { 'a/b': row(() => 1), 'a-b': row(() => 2), 'c.d': row(() => 3), c: { d: row(() => 4) } };
    export const keys = new Map([[1, row(() => 5)], ['1', row(() => 6)]]);`);
  const { lab } = await plannedFor([file]);
  expect(lab.experiment?.added.toSorted()).toEqual([
    'keys.1',
    'keys.1-2',
    'mix.a-b',
    'mix.a-b-2',
    'mix.c.d',
    'mix.c.d-2',
  ]);
});

test('a LabSpec in a file of its own is told that it needs a checkout', async () => {
  const file = save(
    "import { scalingCounts } from 'crosscore/lab'; export default { threads: scalingCounts(1), sections: [] };",
  );
  await expect(plannedFor([file])).rejects.toThrow(/LabSpec.*checkout/);
});

test('data keeps its kind, and the threads load the code that node would', async () => {
  vi.stubEnv('NODE_OPTIONS', '--conditions=source');
  onTestFinished(() => void vi.unstubAllEnvs());
  const choice = { source: './source.mjs', default: './built.mjs' };
  const file = save(
    `import assert from 'node:assert/strict';
    import fromPackage from 'mine';
    import fromImports from '#mine';
    const setup = () => ({ byName: new Map([['a', Buffer.from('text')]]), frozen: Object.freeze([1]) });
    export const group = [row(({ byName, frozen }) => {
      assert.deepEqual([byName.get('a').toString(), Object.isFrozen(frozen), fromPackage, fromImports], ['text', true, 1, 1]);
    }, setup)];`,
    {
      'package.json': JSON.stringify({ name: 'mine', exports: choice, imports: { '#mine': choice } }),
      'source.mjs': 'export default 1;',
      'built.mjs': 'export default 0;',
    },
  );
  expect((await measureRows(file, ...FLAGS))['group.0'].error).toBeNull();
});

test('a file below bench/ imports JSON', async () => {
  const folder = mkdtempSync(join(PROJECT, 'bench/.test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'data.json'), '[1]');
  writeFileSync(
    join(folder, 'rows.mjs'),
    `import data from './data.json' with { type: 'json' }; ${ROW} export const a = row(() => data[0]);`,
  );
  await expect(plannedFor([join(folder, 'rows.mjs')])).resolves.toBeDefined();
});

test('a file for another tool is not run, and gets the form of a scenario', async () => {
  const refusal = await plannedFor([save("throw new Error('it has run');")]).catch(({ message }) => message);
  expect(refusal).toContain('export const slice = { setup, threads:');
  expect(refusal).not.toContain('function ');
});

test('so does such a file that has an export, and throws outside its tool', async () => {
  const folder = temporaryFolder({ 'other.mjs': "export const list = []; throw new Error('no runner');" });
  await expect(plannedFor([join(folder, 'other.mjs')])).rejects.toThrow(/export const slice.*no runner/s);
});

test('the rows of a file share one worker for setup', async () => {
  const rows = Array.from({ length: 30 }, (_, at) => `export const row${at} = row(() => 1);`);
  const onWorker = vi.fn();
  process.on('worker', onWorker);
  onTestFinished(() => void process.off('worker', onWorker));
  await plannedFor([save(rows.join(''))]);
  expect(onWorker.mock.calls.length).toBeLessThan(10);
});

test('a stored row that was not awaited has failed, and export lists neither it nor the empty function', async () => {
  const planned = await plannedFor([
    save('export const a = row(() => 1), b = row(() => 2), c = row(() => 3);'),
    '--threads',
    '1',
  ]);
  const record = concludedFrom(planned, () => 100);
  const stored = JSON.stringify({
    ...record,
    cells: record.cells.map((cell) => (cell.subject === 'b' ? { ...cell, unawaited: true } : cell)),
    warnings: [
      { code: 'scenario/unawaited-thenable', severity: 'warn', message: '', cure: '', evidence: { subjects: ['c'] } },
    ],
  });
  const failed = readResult(stored).cells.filter(({ error, trials }) => error && trials.length > 0);
  expect(failed.map(({ subject }) => subject)).toEqual(['b', 'c']);
  const side = { runs: [{ record: readResult(stored) }] } as unknown as Side;
  const [header, ...lines] = [...trialTable([side], ['old'])].map((line) => line.split(','));
  const valuesOf = (row: string): string[] =>
    lines.filter((line) => line.includes(row)).map((line) => line.at(header.indexOf('value') - header.length) ?? '');
  expect([valuesOf('a').includes(''), new Set(valuesOf('b'))]).toEqual([false, new Set([''])]);
  const { stdout } = await streamsOf(exportCommand, temporaryFolder({ 'run.json': stored }), '--format', 'bencher');
  expect(Object.keys(JSON.parse(stdout))).toEqual([expect.stringContaining('/a/')]);
});

test('an iterator whose first step throws is not consumed either', async () => {
  const file = save("export const lazy = row(function* () { throw new Error('no input'); });");
  const { lazy } = await measureRows(file, ...FLAGS);
  expect([lazy.error, lazy.trials]).toEqual([expect.stringMatching(/^It returns an iterator/), []]);
});
