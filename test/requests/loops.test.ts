/** The loops for requests on real threads, with the lab's ways and with faulty ones. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { closedLoopFor, openLoopFor } from '../../bench/requests/loops.ts';
import { Window } from '../../bench/requests/window.ts';
import type { Params } from '../../src/contract.ts';
import { type FoundSubject, PROJECT, subjectAt } from '../../src/kernel/registry.ts';
import { OpenCell } from '../../src/lab/harness/cell.ts';
import { requestFile } from '../../src/lab/user-labs/message-file.ts';
import { findMessage } from '../../src/user-modules/inspect.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { MESSAGE, userFiles } from './user-files.ts';

const { fileWith } = userFiles();
const MANY = { inFlight: 8, workers: 1 };
const AT_RATE = { itemsPerSecond: 1000, burstItems: 2, workers: 1 };

async function requestsOf(source: string, extension?: string) {
  const found = (await findMessage(fileWith(source, extension)))!;
  const file = await requestFile(found, found.reply!);
  return { ...file, way: (name: string) => file.ways.find(({ spec }) => spec.name === name)! };
}
const echo = await requestsOf(`${MESSAGE} export const reply = ({ id }: { id: number }) => ({ answer: id });`, 'ts');

/** @param hangMs - `null`: that of a real run. */
async function run(file: typeof echo, subject: FoundSubject, params: Params, hangMs: number | null = TIMEOUT_MS) {
  const scenario = ('inFlight' in params ? closedLoopFor : openLoopFor)('requests', file);
  const cpus = scenario.spec.roles(params).map(() => null);
  const cell = new OpenCell({ subject, scenario, params, cpus, kernel: null }, hangMs ?? undefined);
  try {
    const trials = [await cell.trial(10), await cell.trial(20), await cell.trial(40)];
    const violations = trials.flatMap((threads) => scenario.spec.violations(threads, params, subject.spec));
    return { violations, caller: trials[2][0], figures: scenario.spec.figures!(trials[2], params, subject.spec) };
  } finally {
    await cell.close();
  }
}

test.for([
  ['post-message', { ...MANY, workers: 2 }],
  ['Piscina', AT_RATE],
  ['pool()', MANY],
] as const)('%s answers with %o', async ([name, params]) => {
  const { violations, caller, figures } = await run(echo, echo.way(name), params);
  expect(violations).toEqual([]);
  expect(caller.ops).toBeGreaterThan(0);
  expect(figures).not.toHaveProperty('repliesVary');
});

describe.for([MANY, AT_RATE])('a faulty way with %o', (params) => {
  /** @param request - the source of a function that calls the correct way, which is `correct`. */
  async function faulty(request: string): Promise<FoundSubject> {
    const url = JSON.stringify(pathToFileURL(join(PROJECT, 'bench/requests/ways/post-message.ts')).href);
    const tail = JSON.stringify(`\nlet held; export const request = ${request};`);
    const source = `import way from ${url};
      export default { ...way, mainSource: (own) => way.mainSource(own).replace('export const request', 'const correct') + ${tail} };`;
    return { ...(await subjectAt(fileWith(source))), hangHint: echo.ways[0].hangHint! };
  }

  test.for([
    ['changes', 'async (message) => ({ ...(await correct(message)), extra: 1 })'],
    ['repeats', '(message) => (held ??= correct(message))'],
    ['swaps', '(message) => correct({ id: message.id ^ 1 })'],
    ['delays by one', '(message) => { const earlier = held; held = correct(message); return earlier ?? held; }'],
  ])('that %s replies fails', async ([, request]) => {
    expect((await run(echo, await faulty(request), params)).violations.join()).toMatch(/a reply differs/);
  });

  test.concurrent('that drops one reply fails', async () => {
    const way = await faulty('(message) => (message.id === 1 ? new Promise(() => {}) : correct(message))');
    await expect(run(echo, way, params, null)).rejects.toThrow(/stop within.*no reply/);
  });
});

test('a reply that throws in a worker fails the case with its error', async () => {
  const file = await requestsOf(`${MESSAGE} import { workerData } from 'node:worker_threads';
    export const reply = ({ id }) => { if (id === 2 && workerData === undefined) throw new Error('only here'); };`);
  await expect(run(file, file.way('post-message'), AT_RATE)).rejects.toThrow(/only here/);
});

test('an answer that starts to vary during the run is no fault of the way', async () => {
  const file = await requestsOf(`${MESSAGE} export const reply = () => Math.random();`);
  const unnoticed = { ...file, reply: { ...file.reply, varies: false } };
  const { violations, figures } = await run(unnoticed, file.way('post-message'), MANY);
  expect(violations).toEqual([]);
  expect(figures.repliesVary).toBe(1);
});

test('a Buffer that a pool keeps is no fault of the pool', async () => {
  const file = await requestsOf('export const message = (i) => Buffer.from("a" + i); export const reply = String;');
  expect((await run(file, file.way('pool()'), MANY)).violations).toEqual([]);
});

// A busy machine only adds to this time, so the bound is a lower one. Windows does not report it.
test.skipIf(process.platform === 'win32')('the workers’ time has the work of reply', async () => {
  const file = await requestsOf(`${MESSAGE}
    const cpuUs = () => { const { user, system } = process.threadCpuUsage?.() ?? process.cpuUsage(); return user + system; };
    export function reply() { for (const end = cpuUs() + 8000; cpuUs() < end; ); }`);
  const params = { itemsPerSecond: 50, burstItems: 1, workers: 1 };
  const { figures, caller } = await run(file, file.way('post-message'), params);
  expect([caller.ops, caller.samples.length]).toEqual([2, 2]);
  expect(figures.workerCpuNs).toBeGreaterThan(3e6);
  expect(figures.callerCpuNs).toBeGreaterThan(0);
});

test('a trial ends although its requests would take a quarter of an hour', async () => {
  const file = await requestsOf(`${MESSAGE} const word = new Int32Array(new SharedArrayBuffer(4));
    export const reply = () => Atomics.wait(word, 0, 0, 20);`);
  const { caller } = await run(file, file.way('post-message'), { ...AT_RATE, itemsPerSecond: 1e6 });
  expect(caller.ops).toBeLessThan(1000);
});

test('the window grows while it is in use and replies are prompt, and shrinks when they wait', () => {
  const window = new Window(2, 6);
  const sizeAfter = (roundTripMs: number, inFlight: number) => {
    window.onReply(roundTripMs, inFlight);
    return window.size;
  };
  expect([sizeAfter(1, 1), sizeAfter(1, 4), sizeAfter(49, 5), sizeAfter(1, 6)]).toEqual([4, 5, 6, 6]);
  expect([sizeAfter(51, 6), sizeAfter(51, 5), sizeAfter(51, 4)]).toEqual([5, 4, 4]);
});
