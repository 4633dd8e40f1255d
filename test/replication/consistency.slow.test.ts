import fc from 'fast-check';
import { expect, test } from 'vitest';
import { violationOf } from '../../src/replication/consistency.ts';
import type { Call } from '../../src/replication/history.ts';
import { execute, type Operation, type Result } from '../../src/replication/kv.ts';

/** `null` as the result: the outcome is unknown. */
function call(client: string, operation: Operation, result: Result | null, from: number, to: number): Call {
  const times = { calledAt: from, startMs: from, returnedAt: result ? to : Number.POSITIVE_INFINITY, endMs: to };
  return {
    client,
    operation,
    node: 'n1',
    isFinal: false,
    ...times,
    ...(result ? { outcome: 'ok', result } : { outcome: 'unknown' }),
  };
}
const write = (client: string, key: number, value: number, from: number, to = from + 1) =>
  call(client, { type: 'write', key, value }, { type: 'write_ok' }, from, to);
const read = (client: string, key: number, value: number | undefined, from: number) =>
  call(client, { type: 'read', key }, execute({ type: 'read', key }, value).result, from, from + 1);
const verdicts = (history: Call[]) =>
  (['linearizable', 'sequential', 'eventual'] as const)
    .filter((model) => violationOf(history, model) === null)
    .join(' ');

test.each([
  ['a fresh read', [write('a', 0, 1, 0), read('b', 0, 1, 2)], 'linearizable sequential eventual'],
  ['a stale read', [write('a', 0, 1, 0), read('b', 0, undefined, 2)], 'sequential eventual'],
  ['a read that misses its own write', [write('a', 0, 1, 0), read('a', 0, undefined, 2)], 'eventual'],
  [
    'store buffering, in which each key alone is sequentially consistent',
    [write('a', 0, 1, 0), write('b', 1, 1, 0), read('a', 1, undefined, 2), read('b', 0, undefined, 2)],
    'eventual',
  ],
  ['a value that nobody wrote', [read('a', 0, 7, 0)], ''],
  [
    'a write that timed out and takes effect late',
    [call('a', { type: 'write', key: 0, value: 1 }, null, 0, 1), read('a', 0, undefined, 2), read('a', 0, 1, 4)],
    'linearizable sequential eventual',
  ],
  [
    'final reads that differ',
    [
      write('a', 0, 1, 0, 9),
      write('b', 0, 2, 0, 9),
      ...[1, 2].map((n) => ({ ...read(`c${n}`, 0, n, 2 * n), isFinal: true })),
    ],
    'linearizable sequential',
  ],
])('%s', (_, history, expected) => {
  expect(verdicts(history)).toBe(expected);
});

test('a violation names the first call that no order explains', () => {
  const history = [write('a', 0, 1, 0), write('a', 0, 2, 2), read('b', 0, 1, 4), read('b', 0, 9, 6)];
  expect(violationOf(history, 'linearizable')).toMatchObject({
    atMs: 5,
    sentence: expect.stringMatching(
      /^The history is not linearizable: b's read of key 0 at n1 \(4–5 ms\) returned 1\. /,
    ),
  });
});

/** Tries every order of every subset of the unknown calls. */
function isExplained(
  left: Call[],
  mustPrecede: (a: Call, b: Call) => boolean,
  values: (number | undefined)[] = [],
): boolean {
  if (left.every(({ result }) => !result)) return true;
  return left.some((next) => {
    const { value, result } = execute(next.operation, values[next.operation.key]);
    if (left.some((other) => other !== next && other.result && mustPrecede(other, next))) return false;
    if (next.result && JSON.stringify(next.result) !== JSON.stringify(result)) return false;
    const rest = left.filter((other) => other !== next);
    return isExplained(rest, mustPrecede, Object.assign([...values], { [next.operation.key]: value }));
  });
}

const small = fc.integer({ min: 1, max: 3 });
const key = fc.integer({ min: 0, max: 1 });
const operation: fc.Arbitrary<Operation> = fc.oneof(
  fc.record({ type: fc.constant('read' as const), key }),
  fc.record({ type: fc.constant('write' as const), key, value: small }),
  fc.record({ type: fc.constant('cas' as const), key, from: small, to: small }),
  fc.record({ type: fc.constant('add' as const), key, delta: fc.constant(1) }),
);

test('both searches agree with trying every order', () => {
  const drawn = fc.record({
    client: fc.constantFrom('a', 'b', 'c'),
    operation,
    saw: fc.option(small),
    takes: small,
    isLost: fc.boolean(),
  });
  const seen = new Set<string>();
  const property = fc.property(fc.array(drawn, { maxLength: 6 }), (calls) => {
    const history = calls.map(({ client, operation, saw, takes, isLost }, at) =>
      call(client, operation, isLost ? null : execute(operation, saw ?? undefined).result, at, at + takes - 0.5),
    );
    const isLinearizable = isExplained(history, (a, b) => a.returnedAt < b.calledAt);
    const isSequential = isExplained(history, (a, b) => a.client === b.client && a.calledAt < b.calledAt && !!b.result);
    expect(violationOf(history, 'linearizable') === null).toBe(isLinearizable);
    expect(violationOf(history, 'sequential') === null).toBe(isSequential);
    seen.add(`${isLinearizable} ${isSequential}`);
  });
  fc.assert(property, { numRuns: 5000 });
  expect([...seen]).toEqual(expect.arrayContaining(['true true', 'false true', 'false false']));
});

test.each(['linearizable', 'sequential'] as const)('a hard key does not hide that another one is not %s', (model) => {
  // No order explains both readers, but a search tries the subsets of the other writes before it knows.
  const hard = [
    ...Array.from({ length: 30 }, (_, nth) => write(`writer${nth}`, 0, nth, 10, 100)),
    ...[read('a', 0, 28, 101), read('a', 0, 29, 103), read('b', 0, 29, 101), read('b', 0, 28, 103)],
  ];
  const stale = [write('c', 1, 1, 0), read('c', 1, undefined, 2)];
  expect(violationOf([...hard, ...stale], model)).toMatchObject({ verdict: 'fail', atMs: 3 });
});
