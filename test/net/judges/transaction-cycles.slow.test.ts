import { expect, test } from 'vitest';
import { worstAnomaly } from '../../../src/net/judges/transaction-cycles.ts';
import type { Operation, Transaction } from '../../../src/net/judges/transaction-order.ts';
import { createRandom, type Random } from '../../../src/stats/random.ts';

/** `x+1` appends 1 to x, and `x=1,2` reads [1, 2]. A `!` marks a transaction that was aborted. */
function history(...transactions: readonly string[]): Transaction[] {
  return transactions.map((text, at) => ({
    name: `T${at + 1}`,
    isAborted: text.endsWith('!'),
    operations: text
      .replace('!', '')
      .split(' ')
      .map((operation): Operation => {
        const [key, values] = operation.split(/[+=]/);
        return operation.includes('+')
          ? { kind: 'append', key, value: Number(values) }
          : { kind: 'read', key, values: values === '' ? [] : values.split(',').map(Number) };
      }),
  }));
}

test.for<[name: string, transactions: readonly string[], proof: string]>([
  [
    'dirty write',
    ['x+1 y+1', 'x+2 y+2', 'x=1,2 y=2,1'],
    "T1 comes before T2, because x holds T1's 1 before T2's 2. But T2 comes before T1, because y holds T2's 2 before T1's 1.",
  ],
  ['dirty read', ['x+1!', 'x=1'], 'T2 read x = [1], but T1, which appended 1, was aborted.'],
  ['dirty read', ['x+1 x+2', 'x=1'], 'T2 read x = [1] while T1 was not done: it also appended 2.'],
  [
    'dirty read',
    ['x+1 y=1', 'y+1 x=1'],
    "T1 comes before T2, because T2 read x = [1] with T1's 1. But T2 comes before T1, because T1 read y = [1] with T2's 1.",
  ],
  [
    'lost update',
    ['x= x+1', 'x= x+2', 'x=1,2'],
    "T1 comes before T2, because x holds T1's 1 before T2's 2. But T2 comes before T1, because T2 read x = [] without T1's 1.",
  ],
  [
    'lost update',
    ['x= x+1', 'x= x+2', 'x=2'],
    "T1 comes before T2, because T1 read x = [] without T2's 2. But T2 comes before T1, because T2 read x = [] without T1's 1.",
  ],
  [
    'lost update',
    ['x= x+1', 'x=1', 'x= x+2', 'x=2'],
    'T4 read x = [2], but T2 read x = [1]. Appends only add to the end, so one of them was lost.',
  ],
  [
    'read skew',
    ['x+1 y+1', 'x=1 y='],
    "T1 comes before T2, because T2 read x = [1] with T1's 1. But T2 comes before T1, because T2 read y = [] without T1's 1.",
  ],
  [
    'write skew',
    ['x= y= x+1', 'x= y= y+1'],
    "T1 comes before T2, because T1 read y = [] without T2's 1. But T2 comes before T1, because T2 read x = [] without T1's 1.",
  ],
  [
    'long fork',
    ['x+1', 'y+1', 'x=1 y=', 'x= y=1'],
    "T1 comes before T3, because T3 read x = [1] with T1's 1. T3 comes before T2, because T3 read y = [] without T2's 1. T2 comes before T4, because T4 read y = [1] with T2's 1. But T4 comes before T1, because T4 read x = [] without T1's 1.",
  ],
  ['invented value', ['x=7'], 'T1 read x = [7], but no transaction appended 7.'],
])('%s: %s', ([name, transactions, proof]) => {
  expect(worstAnomaly(history(...transactions))).toMatchObject({ name, proof });
});

/** Appends and reads in this order, each by the transaction with that number. Some reads miss the newest values of others. */
function ran(order: readonly number[], lists: number, random: Random, staleReads = 0): Transaction[] {
  const stored = Array.from({ length: lists }, (): { by: number; value: number }[] => []);
  const operations: Operation[][] = Array.from({ length: Math.max(...order) + 1 }, () => []);
  for (const [value, by] of order.entries()) {
    const list = random.below(lists);
    const key = `x${list}`;
    if (random.below(2) === 0) {
      stored[list].push({ by, value });
      operations[by].push({ kind: 'append', key, value });
    } else {
      const own = stored[list].findLastIndex((one) => one.by === by) + 1;
      const isStale = random.next() < staleReads;
      const length = isStale ? own + random.below(stored[list].length - own + 1) : stored[list].length;
      operations[by].push({ kind: 'read', key, values: stored[list].slice(0, length).map((one) => one.value) });
    }
  }
  return operations.map((some, at) => ({ name: `T${at + 1}`, operations: some }));
}

function isExplainedBy(transactions: readonly Transaction[]): boolean {
  const lists = new Map<string, readonly number[]>();
  return transactions.every(({ operations }) =>
    operations.every((operation) => {
      const now = lists.get(operation.key) ?? [];
      if (operation.kind === 'read') return String(operation.values) === String(now);
      return lists.set(operation.key, [...now, operation.value]);
    }),
  );
}

function orders<Item>(items: readonly Item[]): Item[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, at) => orders(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));
}

test('a history has an anomaly if and only if no order of whole transactions explains its reads', () => {
  const random = createRandom(1);
  const verdicts = { right: 0, wrong: 0 };
  for (let round = 0; round < 1000; round++) {
    const turns = Array.from({ length: 4 + random.below(7) }, () => random.below(4));
    const some = ran(turns, 2, random, 0.2);
    const isSerializable = orders(some).some(isExplainedBy);
    expect(worstAnomaly(some) === null, JSON.stringify(some)).toBe(isSerializable);
    verdicts[isSerializable ? 'right' : 'wrong']++;
  }
  expect(Math.min(verdicts.right, verdicts.wrong)).toBeGreaterThan(200);
});

test('10,000 transactions are serializable if they ran one after the other, and not if a few reads are stale', () => {
  const random = createRandom(1);
  const turns = Array.from({ length: 30_000 }, (_, turn) => Math.floor(turn / 3));
  expect(worstAnomaly(random.shuffled(ran(turns, 300, random)))).toBeNull();
  expect(worstAnomaly(ran(turns, 300, random, 0.001))?.name).toBe('read skew');
});
