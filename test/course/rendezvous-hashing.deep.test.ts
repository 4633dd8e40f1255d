/** Exercise 13.3 accepts other designs, rejects subtle bugs even with --quick, and measures what the theory predicts. */
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import type { LawChart } from '../../src/course/exercise.ts';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { lawCurves } from '../../src/course/law-curves.ts';
import { load } from '../../src/course/load.ts';
import { type Variant, verdictOf } from './variants.ts';

const PLACEMENT = /agreement|balance|movement|collisions/;
const REBALANCING = /rebalancing|churn|replicas|receivers/;
const SCORE = 'hash([node, key].join())';
const TIE = '(a.node < b.node ? -1 : 1)';
const WAIT = 'if (missing.length > 0) continue;';

const changed = (text: string, by: string): Variant => ({ replace: [[text, by]] });
const placement = (code: string): Variant => ({ holes: { rendezvous: code } });
const rebalance = (code: string): Variant => ({ holes: { steps: code } });

const REPEATED_MINIMUM = `
  members.sort();
  const owners = [];
  return (key) => {
    owners.length = 0;
    const scores = members.map((node) => hash(key + node));
    while (owners.length < Math.min(replicas, members.length)) {
      const at = scores.indexOf(Math.min(...scores));
      owners.push(members[at]);
      scores[at] = Infinity;
    }
    return owners;
  };`;

const MANY_TOKENS = `
  const points = members.toSorted().flatMap((node) => Array.from({ length: 500 }, (_, i) => [hash(node + ' ' + i), node]));
  points.sort((a, b) => a[0] - b[0]);
  return (key) => {
    const [at, owners] = [hash(key), new Set()];
    let next = 0;
    for (let step = 1 << 15; step > 0; step >>= 1) if (points[next + step - 1]?.[0] < at) next += step;
    while (owners.size < Math.min(replicas, members.length)) owners.add(points[next++ % points.length][1]);
    return [...owners];
  };`;

const BY_NODE_AND_EAGER = `
  const { stored, ownersOf, maxCopies } = cluster;
  const holders = (key) => [...stored.keys()].filter((node) => stored.get(node).has(key));
  const keys = [...new Set([...stored.values()].flatMap((set) => [...set]))];
  keys.sort((a, b) => holders(a).length - holders(b).length);
  const copies = [...stored].flatMap(([to, has]) =>
    keys.filter((key) => !has.has(key) && ownersOf(key).includes(to)).slice(0, maxCopies)
      .map((key) => ({ type: 'copy', key, from: holders(key).at(-1), to })));
  const deletes = keys.flatMap((key) =>
    holders(key).filter((node) => !ownersOf(key).includes(node))
      .slice(0, Math.max(0, holders(key).length - ownersOf(key).length))
      .map((node) => ({ type: 'delete', key, node })));
  return [...deletes, ...copies];`;

test.each<[string, Variant, RegExp]>([
  ['the lowest score, in a reused array', placement(REPEATED_MINIMUM), /./],
  ['logarithmic scores', changed(SCORE, '-1 / Math.log(hash(hash(key) + ":" + node) / 2 ** 32)'), PLACEMENT],
  ['ties in alphabetical order', changed(TIE, 'a.node.localeCompare(b.node)'), PLACEMENT],
  ['a ring with many tokens', placement(MANY_TOKENS), PLACEMENT],
  ['rare keys first, and deletes as early as is safe', rebalance(BY_NODE_AND_EAGER), REBALANCING],
  [
    'deletes only when nothing is left to copy',
    changed('return steps;', "return incoming.size > 0 ? steps.filter(({ type }) => type === 'copy') : steps;"),
    REBALANCING,
  ],
])('passes: %s', async (_, variant, stages) => {
  expect(await verdictOf('13.3', variant, stages)).toBe('pass');
});

test.each<[string, Variant, string]>([
  ['no function', placement('return members;'), 'Expected a function'],
  ['only the primary', placement('return () => members[0];'), 'must be an array'],
  ['one node twice', placement('return () => members.slice(0, replicas).fill(members[0]);'), 'distinct members'],
  ['ignores the key', changed('[node, key]', '[node]'), 'unbalanced'],
  ['hashes a prefix of the key', changed('[node, key]', '[node, key.slice(0, 128)]'), 'unbalanced'],
  ['adds two hashes', changed(SCORE, '(hash(node) + hash(key)) >>> 0'), 'unbalanced'],
  ['salts with the number of members', changed('[node, key]', '[node, key, members.length]'), 'minimal movement'],
  ['names that differ only in case are one node', changed('[node, key]', '[node.toLowerCase(), key]'), 'unbalanced'],
  ['sorts the owners by name', changed('({ node }) => node)', '({ node }) => node).sort()'), 'unbalanced'],
  [
    'the replicas follow the primary in the sorted list',
    changed(
      '({ node }) => node)',
      '(_, i, [first]) => members.toSorted()[(members.toSorted().indexOf(first.node) + i) % members.length])',
    ),
    'minimal movement',
  ],
  ['breaks ties by length', changed(TIE, 'a.node.length - b.node.length'), 'collisions'],
  ['breaks ties by number', changed(TIE, "a.node.localeCompare(b.node, 'en', { numeric: true })"), 'collisions'],
  ['takes the largest hash for no score', placement(REPEATED_MINIMUM.replace('Infinity', '2 ** 32 - 1')), 'collisions'],
  [
    'scores in a plain object',
    placement(`return (key) => {
      const scores = {};
      for (const node of members.toSorted()) scores[node] = hash(key + node);
      return Object.keys(scores).sort((a, b) => scores[a] - scores[b]).slice(0, replicas);
    };`),
    '__proto__',
  ],
])('fails: %s', async (_, variant, says) => {
  expect(await verdictOf('13.3', variant, PLACEMENT)).toContain(says);
});

test.each<[string, Variant, string]>([
  ['returns nothing', rebalance(''), 'Expected an array'],
  ['returns garbage', rebalance('return [null];'), 'Expected a step'],
  ['does nothing', rebalance('return [];'), 'not finished'],
  ['never deletes', changed(WAIT, 'continue;'), 'not finished'],
  ['deletes once the primary has it', changed(WAIT, 'if (missing.includes(owners[0])) continue;'), 'unless a copy'],
  ['deletes if there is a surplus', changed(WAIT, 'if (holders.length <= owners.length) continue;'), 'unless a copy'],
  ['deletes from an owner', changed('if (!owners.includes(node))', 'if (node !== owners[0])'), 'must keep it'],
  ['copies to a node that is down', changed('!stored.has(to) || ', ''), 'not reachable'],
  ['waits for a node that is down', changed('!stored.has(to)', '!owners.every((one) => stored.has(one))'), 'finished'],
  ['copies from the primary', changed('from: holders[0]', 'from: owners[0]'), 'does not have it'],
  ['copies to all owners', changed('to of missing', 'to of owners'), 'already has it'],
  [
    'copies from every holder',
    changed(
      "steps.push({ type: 'copy', key, from: holders[0]",
      "for (const from of holders) steps.push({ type: 'copy', key, from",
    ),
    'once is enough',
  ],
  ['one copy too many', changed('copies >= maxCopies', 'copies > maxCopies'), 'but maxCopies is'],
  ['one limit for all nodes', changed('copies >= maxCopies', 'steps.length >= maxCopies'), 'not finished'],
  [
    'stops at the first full receiver',
    changed('if (!stored.has(to) || ', 'if (copies >= maxCopies) return steps; $&'),
    'many receivers',
  ],
  ['one copy per node and round', changed('copies >= maxCopies', 'copies >= 1'), 'not finished'],
  [
    'one copy per key and round',
    changed('to of missing', 'to of missing.filter((node) => stored.has(node)).slice(0, 1)'),
    'not finished',
  ],
  [
    'two deletes per key and round',
    changed('node of holders)', 'node of holders.filter((one) => !owners.includes(one)).slice(0, 2))'),
    'not finished',
  ],
  [
    'does not wait for the fifth owner',
    changed(WAIT, 'if (missing.some((node) => node !== owners[4])) continue;'),
    'unless a copy',
  ],
  ['skips the empty key', changed('const owners = ownersOf(key);', 'if (!key) continue; $&'), "Key ''"],
])('fails: %s', async (_, variant, says) => {
  expect(await verdictOf('13.3', variant, REBALANCING)).toContain(says);
});

const found = await exerciseIn(exerciseFolders().find((path) => basename(path).startsWith('13.3-')) as string);
const solution = await load(found, found.solution);

async function table(nth: number) {
  const rows = (await found.exercise.tables?.[nth].rows(solution)) ?? [];
  return { rows, numbers: rows.map((row) => row.slice(1).map(Number.parseFloat)) };
}

test('rendezvous hashing and a ring move 1/(N+1) of the keys, and modulo hashing N/(N+1)', async () => {
  const { points } = await lawCurves(found.exercise.chart as LawChart, solution, solution);
  for (const { own, law, beside: [modulo, ring] = [] } of points) {
    expect(Math.abs(own - law)).toBeLessThan(2);
    expect(Math.abs(modulo - (100 - law))).toBeLessThan(2);
    // The arc of a single token varies about as much as its mean, and there are only 20 clusters.
    expect(Math.abs(ring / law - 1)).toBeLessThan(0.6);
  }
});

test('no placement spreads a hot key, but splitting does', async () => {
  const { rows, numbers } = await table(0);
  expect(rows.map((row) => row.at(-1))).toEqual(['none', 'minimal movement', 'balance', 'none']);
  // The most popular of 10,000 keys gets 1/H(10,000) of the requests.
  for (const [, zipf] of numbers) expect(zipf).toBeGreaterThan(20 / 9.79);
  const [rendezvous, , oneToken] = numbers;
  expect(rendezvous[0]).toBeLessThan(1.2);
  expect(rendezvous[2]).toBeLessThan(1.4);
  expect(oneToken[0]).toBeGreaterThan(2);
});

test('a search trades harvest for yield, and its worst second hides in the mean', async () => {
  const [patient, strict, partial, replicated] = (await table(1)).numbers;
  expect(patient[0]).toBeCloseTo(90, 0);
  expect(strict[0]).toBeLessThan(patient[0]);
  expect([patient[1], strict[1], partial[0], replicated[0]]).toEqual([100, 100, 100, 100]);
  expect(partial[1]).toBeLessThan(97);
  expect(replicated[1]).toBeGreaterThan(99);
  expect(strict[2]).toBeCloseTo(strict[0] / 100, 1);
  expect(patient[3]).toBeLessThan(0.05);
  expect(partial.slice(2)).toEqual([1, 1]);
});

test('coalescing reads each key once, and a join costs only the keys that move', async () => {
  const [plain, coalescing, , modulo] = (await table(2)).numbers;
  // 2,000 requests/s, of which 1/H(100) are for the hottest key, during a read of 100 ms.
  expect(Math.abs(plain[3] / (200 / 5.19) - 1)).toBeLessThan(0.4);
  expect(plain[0]).toBeGreaterThan(2 * coalescing[0]);
  expect([coalescing[0], coalescing[3]]).toEqual([100, 1]);
  expect(Math.abs(coalescing[2] - 20)).toBeLessThan(12);
  expect(Math.abs(modulo[2] - 80)).toBeLessThan(12);
});
