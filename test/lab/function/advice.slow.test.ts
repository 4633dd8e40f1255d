/** What the advice makes of start-up, stalls and failures. The script gives all times. */
import { expect, test } from 'vitest';
import type { Variant } from '../../../src/lab/function/protocol.ts';
import { renderPage } from '../../../src/report/page/page.ts';
import { type Script, scriptedRun } from './scripted-run.ts';

/** Each of the 1,000 items takes 10 µs in the loop and 5 µs on two threads, which save 5 ms. */
const halved = ({ method, threads }: Variant) => (method === 'copy' ? 1 : 10_000 / threads);
const withPromiseAll = (ns: number) => (one: Variant) => (one.method === 'promise-all' ? ns : halved(one));
const perItem = (ns: number) => (one: Variant) => (one.method === 'copy' ? 1 : ns);

async function adviceOf(script: Partial<Script>) {
  const { headline, overview } = await scriptedRun({ ns: halved, machine: 'core:2 pu:1', ...script });
  return { headline, note: overview.findings[0].note, code: overview.choice?.code };
}

test.each([
  [
    2e6,
    'Use pool() with 2 threads: it is 2.00x',
    'take 2.00 ms to start, which pays off against the loop from about 400 items',
  ],
  [4e6, 'Use pool() with 2 threads if you reuse it:', 'from about 800 items. A single map of 1,000 items gains little'],
  [
    1e9,
    'Keep the loop for a single map of 1,000 items: pool() with 2 threads takes 1.00 s to start, which pays off from about 200,000 items.',
    'The code below is for a server',
  ],
])('a start-up of %d ns gives "%s"', async (startUpNs, headline, note) => {
  const advice = await adviceOf({ startUpNs });
  expect(advice.headline).toContain(headline);
  expect(advice.note).toContain(note);
  expect(advice.code).toContain('pool({ threads: 2 })');
});

test('the pool whose start-up pays off in a single map is preferred', async () => {
  const { headline, code } = await adviceOf({ startUpNs: 1e7, piscinaStartUpNs: 1e6 });
  expect(headline).toMatch(/^Use Piscina with 2 threads: .* pool\(\) reaches 2\.00x, but takes 10\.0 ms to start$/);
  expect(code).toContain('new Piscina(');
});

test('start-up is weighed against all items, not against the sample', async () => {
  const { headline } = await adviceOf({ startUpNs: 1e9, probe: { items: 1e6 } });
  expect(headline).toMatch(/^Use pool\(\) with 2 threads: /);
});

test('threads must pay off against Promise.all where that beats the loop', async () => {
  const advice = await adviceOf({ ns: withPromiseAll(7000), startUpNs: 4e6, probe: { isAsync: true } });
  expect(advice.headline).toMatch(/^Use Promise.all for a single map .* from about 2,000 items/);
  expect(advice.code).toContain('Promise.all(');
});

test('start-up is measured in as many blocks as fit, without warm-up trials', async () => {
  const trialsOf = async (loadMs: number) => {
    const { cells } = await scriptedRun({ ns: halved, machine: 'core:2 pu:1', probe: { loadMs } });
    const startUp = cells.find(({ metric }) => metric.ops === 'start-ups');
    return [startUp?.trials.length, startUp?.warmup.trials, cells[0].trials.length > 6];
  };
  expect(await trialsOf(1)).toEqual([6, 0, true]);
  expect(await trialsOf(1500)).toEqual([1, 0, true]);
});

test('a loop that blocks the event loop gets the code for a server, in the report too', async () => {
  const script = { ns: perItem(1e8), stallNs: 2e5, probe: { items: 1, measuredItems: 1 } };
  const record = await scriptedRun(script);
  const [{ note }] = record.overview.findings;
  expect(record.headline).toMatch(/^Keep the loop: one item/);
  expect(note).toBe(
    'With 1 item, the loop blocks the event loop for 100 ms, and pool() for up to 200 µs at a time. In a server, use pool() with 4 threads anyway, so that other requests need not wait.',
  );
  expect(record.overview.choice?.code).toContain('workers.run(item, ');
  expect(await renderPage(record, { fileName: 'run.json', sha256: '' })).toContain(note);
});

test.each([
  ['is short', 5000, 2e5],
  ['is as long with a pool', 1e5, 9e7],
])('a stall that %s is no reason for threads', async (_, ns, stallNs) => {
  const { note, code } = await adviceOf({ ns: perItem(ns), stallNs });
  expect(note).toMatch(/blocks the event loop .* at a time\.$/);
  expect(code).toBeUndefined();
});

test('the stall of a sample is scaled to all items only for a synchronous loop', async () => {
  const script = { ns: perItem(5000), stallNs: 2e5 };
  const sync = await adviceOf({ ...script, probe: { items: 10_000 } });
  expect(sync.note).toMatch(/^With 10,000 items, the loop blocks the event loop for 50\.0 ms, .* In a server/);
  expect((await adviceOf({ ...script, probe: { items: 10_000, isAsync: true } })).note).toMatch(
    /may block it longer\.$/,
  );
});

const withLoop = (ns: number) => (one: Variant) => (one.method === 'loop' ? ns : halved(one));

test.each([
  [/^Use pool.* at its limit of 2x the speed of the loop \(measured: 2\.02x[^)]*\)$/, { ns: withLoop(10_100) }],
  [/^Keep the loop: one item cannot/, { ns: withLoop(15_000), probe: { items: 1, measuredItems: 1 } }],
  [/^Inconclusive: .* limit of 2x .* the loop was disturbed/, { ns: withLoop(15_000) }],
  [
    /^Use Promise.all: it is 10\.0x .* because the calls overlap/,
    { ns: withPromiseAll(1000), probe: { isAsync: true } },
  ],
  [
    /^Inconclusive: .* Promise.all may be faster with all items/,
    { probe: { isAsync: true, items: 5000, cache: { firstMs: 1, repeatedMs: 0.001 } } },
  ],
])('the headline matches %s', async (headline, script) => {
  expect((await adviceOf(script)).headline).toMatch(headline);
});

const wrongWith = (method: string) => (one: Variant) => Number(one.method === method);

test.each([
  ['depend on the order of the calls', { wrong: wrongWith('pool'), dependsOnOrder: true }],
  ['without the class Point', { wrong: wrongWith('pool'), probe: { alteredItem: 'Point' } }],
  ['state probably differs on threads', { wrong: wrongWith('pool') }],
  ['Calls that overlap', { wrong: wrongWith('promise-all'), probe: { isAsync: true } }],
  ['seeded random generator', { probe: { isDeterministic: false, dependsOnEarlierCalls: true } }],
])('other results are explained: %s', async (cause, script) => {
  const { headline, note, code } = await adviceOf(script);
  expect(headline).toMatch(/^Keep the loop: /);
  expect(note).toContain(cause);
  expect(code).toBeUndefined();
});

test('Buffers that only Piscina loses do not rule out pool()', async () => {
  const { headline, code } = await adviceOf({ wrong: wrongWith('piscina'), probe: { alteredItem: 'Buffer' } });
  expect(headline).toMatch(/^Use pool/);
  expect(code).toContain('workers.module(');
});

test('Promise.all is left out if many calls at once fail', async () => {
  const probe = {
    isAsync: true,
    items: 9000,
    overlap: { copies: 8, passMs: 1, error: { text: 'EMFILE', publicText: 'Error' } },
  };
  const { headline, notMeasured } = await scriptedRun({ ns: withPromiseAll(1), probe });
  expect(headline).toMatch(/^Use pool/);
  expect(notMeasured).toContainEqual({ what: 'Promise.all', reason: expect.stringMatching(/8000 calls .* EMFILE/) });
});

test.each([
  ['items', 'buffers', 'buffers in the items. Allocate them on a SharedArrayBuffer'],
  ['results', 'objects', 'objects in the results. Return only the fields'],
  ['items', 'primitives', 'Give each call more work'],
] as const)('copying %s of %s gets its cure', async (side, content, cure) => {
  const { headline, note } = await adviceOf({ ns: () => 10_000, probe: { payload: { side, content } } });
  expect(headline).toMatch(/^Keep the loop: copying takes 50 %/);
  expect(note).toContain(cure);
});

test('code for threads comes with a caveat if the function works by side effects', async () => {
  expect((await adviceOf({ probe: { returnsNothing: true } })).note).toContain('changes only copies');
  expect((await adviceOf({})).note).not.toContain('changes only copies');
});

test('a function that writes to shared arrays is pointed to team()', async () => {
  const { note } = await adviceOf({ probe: { returnsNothing: true, sharesMemory: true } });
  expect(note).toMatch(/writes to shared arrays reach.*team\(\)/);
  expect(note).not.toContain('copies');
});
