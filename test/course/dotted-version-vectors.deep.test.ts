/** The grader of exercise 4.4 accepts other designs and rejects subtle bugs, and its comparisons show the known results. */
import { expect, test } from 'vitest';
import { churn } from '../../labs/distributed/clocks/exercises/4.4-dotted-version-vectors/churn.ts';
import {
  intervalTreeClock,
  type Stamp,
} from '../../labs/distributed/clocks/exercises/4.4-dotted-version-vectors/interval-tree-clock.ts';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { lawCurves } from '../../src/course/law-curves.ts';
import { load } from '../../src/course/load.ts';
import { createRandom } from '../../src/stats/random.ts';
import { type Variant, verdictOf } from './variants.ts';

/** As in the paper of 2010: every sibling has a dot and a vector of its own. */
const VECTOR_PER_SIBLING = {
  'init:': 'return [];',
  'get:': `return {
    values: state.map(({ value }) => value).reverse(),
    context: state.reduce((all, one) => join(join(all, one.past), [[one.replica, one.counter]]), []),
  };`,
  'put:': `const past = write.context ?? [];
    const counter = countOf(this.get(state).context, write.replica) + 1;
    return [...state.filter((one) => !covers(past, one)), { replica: write.replica, counter, past, value: write.value }];`,
  'sync:': `const all = [...local, ...remote.filter((one) => !holds({ siblings: local }, one))];
    return all.filter((one) => !all.some(({ past }) => covers(past, one)));`,
};

/** No dots: each replica's siblings are its latest writes. It changes its arguments, and its context is a string. */
const LISTS_BY_REPLICA = {
  'init:': 'return {};',
  'get:': `return {
    values: Object.values(state).flatMap(({ values }) => values),
    context: JSON.stringify(Object.entries(state).map(([key, { count }]) => [key, count])),
  };`,
  'put:': `for (const [key, count] of JSON.parse(write.context ?? '[]')) state = this.sync(state, { [key]: { count, values: [] } });
    const own = (state['@' + write.replica] ??= { count: 0, values: [] });
    own.count++;
    own.values.unshift(write.value);
    return state;`,
  'sync:': `for (const key in remote) {
      const [low, high] = [local[key] ?? { count: 0, values: [] }, remote[key]].sort((a, b) => a.count - b.count);
      local[key] = { count: high.count, values: high.values.slice(0, high.count - low.count + low.values.length) };
    }
    return local;`,
};

test.each<[string, Variant]>([
  ['a vector per sibling', { holes: VECTOR_PER_SIBLING }],
  ['lists by replica', { holes: LISTS_BY_REPLICA }],
  ['counters with gaps', { replace: [['replica) + 1', 'replica) + 1000']] }],
])('accepts %s', async (_, variant) => {
  expect(await verdictOf('4.4', variant)).toBe('pass');
});

test.each([
  ['dot.counter <= countOf', 'dot.counter < countOf', /^taking turns: False sibling/],
  ['replica === dot.replica && counter', 'counter', /^taking turns: False sibling/],
  [' && counter === dot.counter', '', /^replicas: False sibling/],
  ['!covers(local.known, sibling)', '!holds(local, sibling)', /^replicas: False sibling/],
  ['!covers(local.known, sibling)', '$& || holds(local, sibling)', /^replicas: Duplicate sibling/],
  ['join(local.known, remote.known)', 'remote.known', /^replicas: /],
  ['join(state.known, seen)', 'state.known', /^replicas: False sibling/],
  ['write.context ?? []', 'write.context ?? state.known', /^one replica: Lost write/],
  ['[...concurrent, {', '[...concurrent.slice(-256), {', /^many clients: Lost write/],
  ['[...replicas].map', '[...replicas].slice(0, 6).map', /^many replicas: /],
  ['replica) + 1', 'replica) % 256 + 1', /^many clients: (False sibling|Lost write)/],
  ['state.siblings.map(({ value }) => value)', '[...new Set($&)]', /^names and values: Lost write/],
  ['state.siblings.map(({ value }) => value)', '$&.filter(Boolean)', /^names and values: Lost write/],
  ['vector.find(([name]) => name === replica)?.[1]', 'Object.fromEntries(vector)[replica]', /^names and values: /],
  ['name === replica', 'name.toLowerCase() === replica.toLowerCase()', /^names and values: /],
  ['name === replica', "name.split('=')[0] === replica", /^names and values: /],
  ['state.siblings.map(({ value }) => value)', 'state.siblings', /^taking turns: /],
  ['state.siblings.map(({ value }) => value)', 'new Set()', /an array of values from get\(\)/],
  ['context: state.known', 'context: new Map(state.known)', /context from get\(\) is not a JSON value at replica "/],
  ['return { known: [], siblings: [] }', 'return', /Expected a state from init\(\)/],
])('rejects %s changed to %s', async (text, replacement, verdict) => {
  expect(await verdictOf('4.4', { replace: [[text, replacement]] })).toMatch(verdict);
});

test("rejects a write that replaces its client's earlier ones without a context", async () => {
  const replace: Variant['replace'] = [
    ['!covers(seen, sibling)', '$& && sibling.client !== write.client'],
    ['{ replica, counter, value }', '{ replica, counter, value, client: write.client }'],
  ];
  expect(await verdictOf('4.4', { replace })).toMatch(/^returning clients: Lost write/);
});

test("rejects a store that takes a client's equal value for a retry", async () => {
  const replace: Variant['replace'] = [
    ['!covers(seen, sibling)', '$& && !(sibling.client === write.client && sibling.value === value)'],
    ['{ replica, counter, value }', '{ replica, counter, value, client: write.client }'],
  ];
  expect(await verdictOf('4.4', { replace })).toMatch(/^returning clients: Lost write/);
});

test('rejects a context that grows with the square of the replicas', async () => {
  const replace: Variant['replace'] = [
    ['context: state.known', 'context: state.known.flatMap(() => state.known).concat(state.known)'],
  ];
  expect(await verdictOf('4.4', { replace })).toMatch(/^many replicas: .* the context at/);
});

test('rejects a state that keeps replaced writes', async () => {
  const replace: Variant['replace'] = [['siblings: [...concurrent', 'log: [...(state.log ?? []), value], $&']];
  expect(await verdictOf('4.4', { replace })).toMatch(/^many clients: .* the state at n1 has/);
});

const found = await exerciseIn(exerciseFolders().find((path) => path.includes('4.4-'))!);
const solution = await load(found, found.solution);

test('the state stays constant, while those of plain version vectors grow with the clients', async () => {
  const { points } = await lawCurves(found.exercise.chart!, solution, solution);
  for (const { own, law } of points) expect(Math.abs(own / law - 1)).toBeLessThan(0.05);
  for (const nth of [0, 1]) expect(points.at(-1)!.beside![nth]).toBeGreaterThan(10 * points[0].beside![nth]);
});

test('server-keyed vectors have false siblings, and client-keyed ones grow and need read your writes', async () => {
  const rows = await found.exercise.tables![0].rows(solution);
  expect(Object.fromEntries(rows.map(([name, ...cells]) => [name, cells]))).toMatchObject({
    'siblings after 100 clients': ['2', '100', '2'],
    'stage: taking turns': ['pass', 'pass', 'pass'],
    'stage: one replica': ['pass', 'fail', 'pass'],
    'stage: replicas': ['pass', 'fail', 'pass'],
    'stage: returning clients': ['pass', 'fail', 'fail'],
    'stage: many clients': ['pass', 'fail', 'fail'],
  });
});

test('interval tree clocks agree with happens-before, and stay small under churn', async () => {
  const rows = await found.exercise.tables![1].rows(solution);
  for (const row of rows) expect(row[3]).toMatch(/^0 of [1-9]/);
  const [, tree, vector] = rows.at(-1)!.map(Number);
  expect(vector).toBeGreaterThan(5 * tree);
  for (let seed = 2; seed <= 20; seed++) expect(churn(intervalTreeClock, 60, createRandom(seed)).wrong).toBe(0);
  const sharedId = { ...intervalTreeClock, fork: (stamp: Stamp) => [stamp, stamp], join: (own: Stamp) => own };
  expect(churn(sharedId, 10, createRandom(1)).wrong).toBeGreaterThan(0);
});

test('a diagnosis explains how a write replaces one that its client has not read', async () => {
  const { judgeSiblings } = await import(
    '../../labs/distributed/clocks/exercises/4.4-dotted-version-vectors/siblings.ts'
  );
  const { default: store } = await import(
    '../../labs/distributed/clocks/exercises/4.4-dotted-version-vectors/solution.ts'
  );
  const forgetful: typeof store = {
    ...store,
    put(state, write) {
      const { known, siblings } = store.put(state, write);
      return { known: known.filter(([name]) => name === write.replica), siblings };
    },
  };
  const verdict = judgeSiblings(forgetful, [
    { kind: 'put', replica: 'a', client: 'Ann', value: 'tea' },
    { kind: 'get', replica: 'a', client: 'Bob' },
    { kind: 'put', replica: 'b', client: 'Bob', value: 'jam' },
    { kind: 'get', replica: 'b', client: 'Cy' },
    { kind: 'put', replica: 'a', client: 'Cy', value: 'oat' },
  ]);
  expect(verdict).toMatchObject({ sentence: expect.stringContaining('Cy did not read "tea"') });
});
