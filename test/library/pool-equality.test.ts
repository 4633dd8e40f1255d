/** However an argument travels, it arrives as `structuredClone` would copy it. */
import fc from 'fast-check';
import { afterAll, expect, test, vi } from 'vitest';
import { pool } from '../../src/library/index.ts';
import { SparePolicy } from '../../src/library/pool/pool-spares.ts';
import structureOf from './pool/structure.ts';

const STRUCTURE = new URL('pool/structure.ts', import.meta.url);
const ECHO = 'data:text/javascript,export default (value) => value';
const workers = pool({ threads: 1 });
afterAll(() => workers.close());

/** Builds a new value each time, because getters have effects. `earlier` has the objects so far, for aliases and cycles. */
type Recipe = (earlier: object[]) => unknown;

const constants = fc.constantFrom(undefined, null, true, -0, Number.NaN, '\ud800', 'a\udfff', 'é', '€');
const plainLeaves: fc.Arbitrary<Recipe> = fc.oneof(
  fc.oneof(constants, fc.double(), fc.string(), fc.bigInt()).map((value) => () => value),
  fc.date().map((date) => (earlier: object[]) => noted(earlier, new Date(date))),
  fc.uint8Array({ minLength: 1 }).map((bytes) => (earlier: object[]) => noted(earlier, bytes.slice())),
);

const ODDITIES: readonly Recipe[] = [
  (earlier) => earlier[0],
  (earlier) => earlier.at(-1),
  (earlier) => new Error('failed', { cause: earlier.at(-1) }),
  (earlier) => new Map([[earlier[0], new Set([earlier.at(-1)])]]),
  ({ length }) => ({
    get count() {
      return { length };
    },
  }),
  () => ({
    get first() {
      return Reflect.deleteProperty(this, 'second');
    },
    second: 2,
  }),
  ({ length }) => Object.defineProperty([0], 0, { get: () => ({ length }) }),
  () => Object.defineProperty({}, 'setter', { set() {}, enumerable: true }),
  () => Object.assign(new Array(3), { 1: 1 }),
  () => Object.assign(new Array(2), { 0: 1, name: 2 }),
  () => JSON.parse('{ "__proto__": { "a": 1 }, "toString": 2 }'),
  () => Object.assign(new Date(5), { getTime: () => 6 }),
  () => [new Date(Number.NaN)],
  () => Object.create(Date.prototype),
  () => Array.from({ length: 300 }).reduce((inner) => ({ inner: [inner] }), new Date(0)),
  () => new Proxy({}, { getPrototypeOf: () => expect.unreachable(), ownKeys: () => expect.unreachable() }),
  () => Symbol(),
];

function noted<T extends object>(earlier: object[], object: T): T {
  earlier.push(object);
  return object;
}

function containerOf(create: () => object, entries: readonly [PropertyKey, Recipe][]): Recipe {
  return (earlier) => {
    const container = noted(earlier, create());
    for (const [key, recipe] of entries) Reflect.set(container, key, recipe(earlier));
    return container;
  };
}

const arrayOf = (elements: readonly Recipe[]): Recipe => containerOf(() => [], [...elements.entries()]);

function trees(depth: number): fc.Arbitrary<Recipe> {
  if (depth === 0) return fc.oneof({ arbitrary: plainLeaves, weight: 6 }, fc.constantFrom(...ODDITIES));
  const children = trees(depth - 1);
  const fields = fc.array(fc.tuple(fc.constantFrom('a', 'b', '7', '', '\ud800'), children), { maxLength: 4 });
  return fc.oneof(
    children,
    fc.array(children, { maxLength: 4 }).map(arrayOf),
    fields.map((entries) => containerOf(() => ({}), entries)),
  );
}

const tables = fc.tuple(trees(3), fc.constantFrom(1, 2, 20)).map(([row, length]) => arrayOf(Array(length).fill(row)));

async function outcomeOf(copy: () => unknown): Promise<unknown> {
  try {
    return await copy();
  } catch (error) {
    return (error as Error).name;
  }
}

async function runBehindAnother(value: unknown): Promise<unknown> {
  const [, structure] = await Promise.all([workers.run(0, STRUCTURE), workers.run(value, STRUCTURE)]);
  return structure;
}

/** An argument with it is large enough to be parked. */
const BULK = new ArrayBuffer(2 ** 19);

test.for([
  { way: 'to an idle thread', send: (value: unknown) => workers.run(value, STRUCTURE) },
  { way: 'there and back', send: (value: unknown) => workers.run(value, ECHO).then(structureOf) },
  { way: 'after waiting', send: runBehindAnother },
  { way: 'parked', send: runBehindAnother, bulk: BULK },
  { way: 'with a spare', send: runBehindAnother, bulk: BULK, hasSpare: true },
])('random values arrive $way as their structured clones', async ({ send, bulk, hasSpare = false }) => {
  using _policy = vi.spyOn(SparePolicy.prototype, 'wantsSpare').mockReturnValue(hasSpare);
  const arrivesEqual = fc.asyncProperty(tables, async (recipe) => {
    const expected = await outcomeOf(() => structureOf(structuredClone([recipe([]), bulk])));
    expect(await outcomeOf(() => send([recipe([]), bulk]))).toBe(expected);
  });
  await fc.assert(arrivesEqual, { seed: 1, numRuns: 150, examples: ODDITIES.map((oddity) => [arrayOf([oddity])]) });
});

test.for<[string, unknown, number]>([
  ['a small value', 0, 1],
  ['a value that the encoder gives up on', new Map(), 2],
  ['a value that is parked', BULK, 2],
])('a getter of %s runs no more often in a call that waits', async ([, other, expected]) => {
  for (const send of [(value: unknown) => workers.run(value, STRUCTURE), runBehindAnother]) {
    const get = vi.fn();
    await send([Object.defineProperty({}, 'field', { get, enumerable: true }), Array(200).fill(0), other]);
    expect(get).toHaveBeenCalledTimes(expected);
  }
});

test.for([
  'Date.prototype.getTime = () => 42',
  'Date = class extends Date { constructor() { super(42); } }',
  'Date = Object.assign(() => 42, { now: Date.now })',
  'structuredClone = (value) => JSON.parse(JSON.stringify(value))',
  'delete globalThis.structuredClone',
])('a date passes through a thread that began with %s', async (mock) => {
  await using mocked = pool({ threads: 1, execArgv: ['--import', `data:text/javascript,${mock}`] });
  expect(await mocked.run([new Date(1234)], ECHO)).toEqual([new Date(1234)]);
});
