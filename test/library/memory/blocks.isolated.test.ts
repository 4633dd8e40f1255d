import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createShared } from '../../../src/arena.ts';
import type { Words } from '../../../src/contract.ts';
import { allocateWords, closeBlocks } from '../../../src/library/memory/blocks.ts';
import futex from '../../../src/locks/futex.ts';
import { cannotBePlaced } from '../../../src/machine/memory/huge-pages.ts';
import { memoryCalls } from '../../../src/machine/memory/memory-calls.ts';
import { TIMEOUT_MS } from '../../timeout.ts';

const LINE_BYTES = 128;

test('allocations are zeroed, start on a line and share none, small and large alike', () => {
  const size = fc.oneof(fc.integer({ min: 1, max: 100 }), fc.integer({ min: 1, max: 40_000 }));
  fc.assert(
    fc.property(fc.array(size, { minLength: 1, maxLength: 40 }), (sizesWords) => {
      const taken = new Map<ArrayBufferLike, number>();
      for (const sizeWords of sizesWords) {
        const words = allocateWords(sizeWords);
        expect(words).toHaveLength(sizeWords);
        expect(words.every((word) => word === 0)).toBe(true);
        expect(words.byteOffset % LINE_BYTES).toBe(0);
        expect(words.byteOffset).toBeGreaterThanOrEqual(taken.get(words.buffer) ?? LINE_BYTES); // see pause.wasm.ts
        taken.set(words.buffer, Math.ceil((words.byteOffset + words.byteLength) / LINE_BYTES) * LINE_BYTES);
        words.fill(-1);
      }
    }),
    { numRuns: 50 },
  );
});

const lacking = typeof memoryCalls() === 'string' ? ' (skipped: addresses are unknown)' : '';
test.skipIf(lacking !== '')(`buffers start at a page, so that offsets are alignments${lacking}`, () => {
  for (const sizeWords of [1, 100_000]) expect(cannotBePlaced(allocateWords(sizeWords).buffer)).toBeNull();
});

test('after the first block of a thread, a small structure retains at most 128 KiB', () => {
  const locks: Words[] = Array.from({ length: 50_000 }, () => createShared(futex, 4));
  const blocks = [...new Set(locks.map(({ buffer }) => buffer))];
  expect(blocks.length).toBeLessThan(200);
  expect(blocks.at(-1)?.byteLength).toBe(2 ** 17);
});

test('a channel retains no other object, and the first lock of a thread at most 1 MiB', () => {
  closeBlocks();
  const channels = Array.from({ length: 3 }, () => allocateWords(2 ** 18).buffer);
  expect(channels.map(({ byteLength }) => byteLength)).toEqual(Array(3).fill(2 ** 20 + 2 ** 16));
  const [lock, ring] = [1, 2 ** 15].map((sizeWords) => allocateWords(sizeWords).buffer);
  expect(ring).toBe(lock);
  expect(lock.byteLength).toBe(2 ** 20);
});

test('an allocation that is too large to share leaves the open block in use', () => {
  closeBlocks();
  const [before, large, after] = [1, 2 ** 20, 1].map((sizeWords) => allocateWords(sizeWords).buffer);
  expect(after).toBe(before);
  expect(large.byteLength).toBeLessThan(2 ** 23);
});

const limited = process.platform === 'linux';
test.skipIf(!limited)(
  `under a limit, structures reserve no addresses beyond their size${limited ? '' : ' (skipped: limits are set on Linux only)'}`,
  () => {
    const file = join(import.meta.dirname, '../../faults/fixtures/many-structures.ts');
    const command = `ulimit -v 20000000 && exec '${process.execPath}' --no-warnings '${file}'`; // in KiB
    const { stdout } = spawnSync('sh', ['-c', command], { encoding: 'utf8', timeout: TIMEOUT_MS });
    expect(stdout).toBe('1000 mutexes, 100 rings, item 7, no addresses');
  },
);
