import { expect, test } from 'vitest';
import { instantiate } from '../../src/kernel/instantiate.ts';

/** `(func (export "f") (param i32) (result i32) local.get 0)`, by section. */
const IDENTITY = ['0061736d01000000', '01060160017f017f', '03020100', '07050101660000', '0a0601040020000b'].join('');

test('a kernel accepts its words after another shared memory has grown, and no words of that memory', () => {
  const [own, other] = [1, 2].map((maximum) => new WebAssembly.Memory({ initial: 1, maximum, shared: true }));
  const words = new Int32Array(own.buffer, 128);
  const { f } = instantiate(new WebAssembly.Module(Buffer.from(IDENTITY, 'hex')), own);
  other.grow(1);
  expect(f(words)).toBe(128);
  expect(f(new Int32Array(own.buffer, 256))).toBe(256);
  expect(() => f(new Int32Array(other.buffer))).toThrow(TypeError);
});
