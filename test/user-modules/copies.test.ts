/** Which data of `setup` has an instance whose class a structured clone loses. */
import { createSecretKey } from 'node:crypto';
import { afterAll, expect, test } from 'vitest';
import { channel, mutex, ring } from '../../src/library/index.ts';
import { differencesOf, partsOf } from '../../src/user-modules/copies.ts';

const faultIn = (data: unknown) => differencesOf(partsOf(data)).fault;
const words = new Int32Array(new SharedArrayBuffer(4));
const ports = new MessageChannel();
afterAll(() => ports.port1.close());

class Empty {}
class Holder {
  held: unknown;
  constructor(held: unknown) {
    this.held = held;
  }
}

test.for<[string, unknown]>([
  ['Empty', new Empty()],
  ['Empty', { deep: [new Map([[new Empty(), 1]])] }],
  ['Empty', new Set([new Empty()])],
  ['Empty', new Error('failed', { cause: new Empty() })],
  ['Holder', new Holder(ports.port1)],
  ['Holder', [new Holder(mutex())]],
  ['List', new (class List extends Array {})()],
  ['Bytes', new (class Bytes extends Uint8Array {})()],
  ['Failure', new (class Failure extends Error {})()],
  ['an unnamed class', Object.create({ x: 1 })],
])('%s is lost (%#)', ([name, data]) => {
  expect(faultIn(data)).toContain(`is an instance of ${name},`);
});

test('an instance with shared memory cannot be created in a thread, so it has another cure', () => {
  expect(faultIn(new Holder(words))).toContain('Return its shared memory in a plain object');
  expect(faultIn(new Holder(1))).toContain('variable of the module');
});

test.for<[string, unknown]>([
  ['built-in values', [new Date(), /a/, new Map(), new Set(), new RangeError('a'), new DataView(new ArrayBuffer(1))]],
  ['memory', [words, words.buffer, Buffer.from('a'), new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true })]],
  ['objects of Node.js', [new Blob(['a']), createSecretKey(Buffer.from('a'))]],
  ['ports', [ports, new Map([[1, ports.port1]])]],
  ["the library's objects", { lock: mutex(), queue: ring(), link: channel() }],
  ['a dictionary', Object.groupBy([1], String)],
])('%s keep their classes', ([, data]) => {
  expect(faultIn(data)).toBeUndefined();
});
