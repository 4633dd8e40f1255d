import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createShared } from '../../src/arena.ts';
import type { Words } from '../../src/contract.ts';
import futex from '../../src/locks/futex.ts';
import { cannotBePlaced } from '../../src/machine/memory/huge-pages.ts';
import { memoryCalls } from '../../src/machine/memory/memory-calls.ts';
import { allocateWords } from '../../src/memory/blocks.ts';
import { TIMEOUT_MS } from '../timeout.ts';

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

test('100,000 mutexes share few blocks, so that one that is kept keeps little', () => {
  const blocks = new Set<ArrayBufferLike>();
  const locks: Words[] = [];
  for (let i = 0; i < 100_000; i++) {
    locks.push(createShared(futex, 4));
    blocks.add(locks[i].buffer);
  }
  expect(blocks.size).toBeLessThan(100);
  for (const { byteLength } of blocks) expect(byteLength).toBeLessThanOrEqual(2 ** 22);
});

const limited = process.platform === 'linux';
test.skipIf(!limited)(
  `under a limit, structures reserve no addresses beyond their size${limited ? '' : ' (skipped: limits are set on Linux only)'}`,
  () => {
    const file = join(import.meta.dirname, '../faults/fixtures/many-structures.ts');
    const command = `ulimit -v 20000000 && exec '${process.execPath}' --no-warnings '${file}'`; // in KiB
    const { stdout } = spawnSync('sh', ['-c', command], { encoding: 'utf8', timeout: TIMEOUT_MS });
    expect(stdout).toBe('1000 mutexes, 100 rings, item 7, no addresses');
  },
);
