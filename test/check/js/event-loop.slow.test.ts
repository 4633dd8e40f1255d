/** The model of the event loop against real Node.js, on random programs. */
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { check } from '../../../src/check/js/check.ts';
import { loaderOf } from '../../../src/check/js/modules/loader.ts';
import { Sources } from '../../../src/check/js/modules/sources.ts';
import type { Scenario } from '../../../src/check/js/scenario.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { moduleFile } from './modules.ts';

const FIRST_SEED = Number(process.env.SEED ?? 1);
/** After a change to the model of the event loop, run this file with EVENT_LOOP_PROGRAMS=1000. */
const PROGRAMS = Number(process.env.EVENT_LOOP_PROGRAMS ?? 40);

/** Ways to call `f` later. Node.js guarantees the order of these. */
const ORDERED = [
  'process.nextTick(f)',
  'queueMicrotask(f)',
  'Promise.resolve().then().then(f)',
  'setImmediate(f)',
  'clearImmediate(setImmediate(f)), setImmediate(f)',
  'promises.setImmediate().then(f)',
];
const UNORDERED = [
  'setTimeout(f)',
  'setTimeout(f).refresh()',
  'promises.setTimeout(1).then(f)',
  'setInterval(function () { clearInterval(this); f(); })',
  'channels[0].port1.postMessage(sent.push(f))',
  'channels[1].port1.postMessage(sent.push(f))',
  'Atomics.waitAsync(word, 0, 0).value.then(f), Atomics.notify(word, 0)',
];

/** A random tree of callbacks, as a function that resolves with the order in which they have run. */
function programOf(seed: number, ways: readonly string[], size: number): string {
  const random = createRandom(seed);
  const parents = Array.from({ length: size }, (_, id) => random.below(id + 1) - 1);
  const calls = (parent: number): string =>
    parents
      .map((one, id) =>
        one === parent ? `{ const f = () => { ran(${id}); ${calls(id)} }; ${ways[random.below(ways.length)]}; }` : '',
      )
      .join('');
  return `() => new Promise((resolve) => {
    const promises = process.getBuiltinModule('timers/promises');
    const order = [], sent = [], word = new Int32Array(new SharedArrayBuffer(4));
    const channels = [new MessageChannel(), new MessageChannel()];
    for (const { port2 } of channels) port2.on('message', (nth) => sent[nth - 1]());
    function ran(id) {
      if (order.push(id) < ${size}) return;
      for (const { port2 } of channels) port2.close();
      resolve(order.join());
    }
    setImmediate(() => { ${calls(-1)} });
  })`;
}

/** All orders that the model allows. */
async function modelled(program: string): Promise<unknown[]> {
  const url = pathToFileURL(moduleFile(`export const run = ${program};`, 'program.mjs')).href;
  const orders = new Set<unknown>();
  const scenario: Scenario<{ run(): Promise<string> }> = {
    setup() {},
    threads: { main: async (_, { library, note }) => note(await library.run()) },
    verify: ({ main }) => orders.add(main[0]),
    isProcess: true,
    withinMs: Number.POSITIVE_INFINITY,
  };
  const code = loaderOf(new Sources({ url, files: new Map() }));
  const { failure, bound } = await check(code, scenario, { searchRuns: 100_000, randomRuns: 0, seed: 1 });
  expect([failure, bound]).toEqual([undefined, Number.POSITIVE_INFINITY]);
  return [...orders].sort();
}

const real = (program: string): Promise<string> => new Function(`return ${program}`)()();

test('where Node.js guarantees an order, the model has only that one', async () => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + PROGRAMS; seed++) {
    const program = programOf(seed, ORDERED, 14);
    expect(await modelled(program), `SEED=${seed}\n${program}`).toEqual([await real(program)]);
  }
});

test('with timers, messages and waits, the model includes the order of Node.js', async () => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + PROGRAMS; seed++) {
    const program = programOf(seed, [...ORDERED, ...UNORDERED], 7);
    expect(await modelled(program), `SEED=${seed}\n${program}`).toContain(await real(program));
  }
});

test('waits that are notified together resolve before any microtask', async () => {
  const program = `async () => {
    const order = [], word = new Int32Array(new SharedArrayBuffer(4));
    const waits = [0, 1].map(async (id) => { await Atomics.waitAsync(word, 0, 0).value; await order.push(id); order.push(id); });
    Atomics.notify(word, 0);
    await Promise.all(waits);
    return order.join();
  }`;
  expect(await modelled(program)).toEqual([await real(program)]);
});

test.each([
  ['an immediate', 'setImmediate(f)', ['immediate', 'timer']],
  ['a timer', 'setTimeout(f)', ['immediate']],
  [
    'a message',
    "const { port1, port2 } = new MessageChannel(); port1.once('message', f); port2.postMessage(0)",
    ['immediate'],
  ],
])('in the callback of %s, a new timer races with a new immediate as in Node.js', async (_, start, winners) => {
  const race = "const f = () => { setTimeout(resolve, 0, 'timer'); setImmediate(resolve, 'immediate'); }";
  expect(await modelled(`() => new Promise((resolve) => { ${race}; ${start}; })`)).toEqual(winners);
});
