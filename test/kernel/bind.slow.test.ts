import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Arena } from '../../src/arena.ts';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { RingSpec } from '../../src/contract.ts';
import { bindSubject } from '../../src/kernel/bind.ts';
import { type FoundSubject, PROJECT } from '../../src/kernel/registry.ts';
import cached from '../../src/ringbuf/spsc-cached.ts';

const CAPACITY_SLOTS = 64;
const spec: RingSpec = cached;
const found: FoundSubject<RingSpec> = { path: join(PROJECT, 'src/ringbuf/spsc-cached.ts'), spec };
const sizeWords = spec.sizeWords(CAPACITY_SLOTS, 1);

test('functions that answer yes or no give booleans in both backends', async () => {
  for (const backend of ['js', 'wasm'] as const) {
    const arena = new Arena([sizeWords, LINE_WORDS]);
    const { init, tryPush, tryPop } = await bindSubject(found, backend, arena.memory);
    const words = arena.words(arena.offsets[0], sizeWords);
    const into = arena.words(arena.offsets[1], 1);
    init(words, CAPACITY_SLOTS, 1);
    expect([tryPop(words, 0, into, 0), tryPush(words, 0, 5), tryPop(words, 0, into, 0)]).toEqual([false, true, true]);
  }
});

test('WebAssembly refuses words that lie in other memory', async () => {
  const arena = new Arena([sizeWords]);
  const { tryPush } = await bindSubject(found, 'wasm', arena.memory);
  expect(() => tryPush(new Int32Array(sizeWords), 0, 1)).toThrow(
    /^The array is not in the kernel’s memory\. Allocate it there\.$/,
  );
});
