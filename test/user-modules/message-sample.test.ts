import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EXAMPLES } from '../../bench/messages/examples.ts';
import { channel } from '../../src/library/index.ts';
import { sampleShape } from '../../src/user-modules/message-sample.ts';

// The sample ends after a second, so with the real clock it would depend on the machine's load.
beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

test('a slow function is sampled for a second, and only the inspected messages are sent', () => {
  const slow = (i: number) => {
    vi.advanceTimersByTime(10);
    return i < 100 ? i : 'not inspected';
  };
  const { count, obstacles } = sampleShape(slow);
  expect(count).toBe(100);
  expect(obstacles.ring).toBeUndefined();
});

test.for(Object.entries(EXAMPLES))('the example %s has the shape that it declares', ([, { message, shape }]) => {
  const { meanBytes, ...found } = sampleShape(message);
  expect(shape).toEqual({ ...found, meanBytes: expect.any(Number) });
  expect(Math.abs(meanBytes / shape.meanBytes - 1)).toBeLessThan(0.25);
});

test.for<[string, (i: number) => unknown, object]>([
  ['fractions', (i) => i / 2, { arrayType: 'Float64Array' }],
  ['integers beyond 32 bits', (i) => 2 ** 31 - 5000 + i, { arrayType: 'Float64Array' }],
  ['bigints', (i) => BigInt(i), { arrayType: 'BigInt64Array' }],
  ['blocks', () => new Float32Array(128), { arrayType: 'Float32Array', blockLength: 128 }],
  [
    'flat records',
    (i) => ({ a: i, b: 'x', c: true, d: 1n }),
    { fields: { a: 'f64', b: 'string', c: 'boolean', d: 'i64' } },
  ],
])('%s get a type', ([, message, declared]) => {
  expect(sampleShape(message)).toMatchObject(declared);
});

const reused = new Uint8Array(64);

test.for<[string, RegExp, (i: number) => unknown]>([
  ['ring', /`b` is a string/, (i) => ({ a: i, b: 'x' })],
  ['ring', /length varies/, (i) => new Uint8Array(1 + (i % 3))],
  ['ring', /a number and another a string/, (i) => (i === 900 ? 'x' : i)],
  ['declaredChannel', /`b` is optional/, (i) => (i === 900 ? { a: i } : { a: i, b: i })],
  ['declaredChannel', /`b` is optional/, (i) => ({ a: i, b: i % 3 ? i : undefined })],
  ['declaredChannel', /`b` is sometimes null and sometimes a number/, (i) => ({ b: i % 2 || null })],
  ['declaredChannel', /`at` is a Date/, () => ({ at: new Date() })],
  ['declaredChannel', /0 fields/, () => ({})],
  ['channel', /only postMessage/, () => ({ blob: new Blob(['x']) })],
  ['transfer', /no buffer of its own/, () => Buffer.from('pooled')],
  ['transfer', /used again/, () => ({ data: reused })],
  ['transfer', /same buffers/, (i) => (i % 2 ? { data: new Uint8Array(8) } : {})],
])('the obstacle for %s is %s', ([way, reason, message]) => {
  expect(sampleShape(message).obstacles).toHaveProperty(way, expect.stringMatching(reason));
});

const scratch = new Uint8Array(64);
const tags = new Set(['web']);

test.for<[string, boolean, (i: number) => unknown]>([
  ['a refilled array', true, (i) => scratch.fill(i)],
  ['new views of a refilled array', true, (i) => ({ body: scratch.fill(i).subarray(0, 1 + (i % 8)) })],
  ['an object deep in a map', true, (i) => ({ a: { b: { c: new Map([[i, [tags]]]) } } })],
  ['small Buffers from Node’s pool', false, (i) => Buffer.from(`line ${i}`)],
  ['an object that one message has twice', false, (i) => Array(2).fill({ i })],
  ['equal strings', false, () => ({ level: 'info' })],
])('%s: reuse is %s', ([, isReused, message]) => {
  expect(sampleShape(message).reusesObject ?? false).toBe(isReused);
});

test('all messages are sent if their keys differ, although they have one size', () => {
  expect(sampleShape((i) => ({ [`user ${1e6 + i}`]: 'x'.repeat(1000) })).count).toBe(10_000);
});

test('the whole buffer behind a view counts towards the size of the sample, unless it is shared', () => {
  const file = new Uint8Array(2 ** 22);
  const views = sampleShape(() => ({ head: file.subarray(0, 16), body: file.subarray(16, 64) }));
  expect(views.count).toBeLessThanOrEqual(16);
  expect(views.meanSurplusBytes).toBe(2 ** 22 - 64);
  const shared = new Uint8Array(new SharedArrayBuffer(2 ** 25), 0, 8);
  expect(sampleShape(() => shared).meanSurplusBytes).toBeUndefined();
});

test('buffers are found in nested objects and arrays', () => {
  const { buffers, obstacles } = sampleShape(() => ({ planes: [new Uint8Array(8)], raw: new ArrayBuffer(8) }));
  expect(buffers).toEqual([
    { path: ['planes', '0'], isTypedArray: true },
    { path: ['raw'], isTypedArray: false },
  ]);
  expect(obstacles.transfer).toBeUndefined();
});

test.for<[string, (i: number) => unknown]>([
  ['text', (i) => 'é☃'.repeat(i === 700 ? 400_000 : 1)],
  ['array of small numbers', (i) => Array(i === 700 ? 200_000 : 1).fill(1)],
])('a rare long %s is sent, and fits the channel', ([, message]) => {
  const { channelBytes, count } = sampleShape(message);
  expect(count).toBe(10_000);
  expect(channel({ capacity: channelBytes }).trySend(message(700))).toBe(true);
});
