/** The lessons' listings that start or pin threads. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findRecords, highest } from '../../labs/lessons/programs/peaks.ts';
import { share, workLocally } from '../../labs/lessons/programs/shared-memory.ts';
import { LESSONS } from '../../src/course/lessons.ts';
import { importUrl } from '../../src/io/paths.mjs';
import { team } from '../../src/library/index.ts';
import { topology } from '../../src/machine.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const HEIGHTS = [3, 5, 2, 4, 1, 8, 6, 9, 7];
const RECORDS = [3, 5, 5, 5, 5, 8, 8, 9, 9];
const shared = (length: number) => new Int32Array(new SharedArrayBuffer(4 * length));

test('workers find the highest point', { timeout: TIMEOUT_MS }, async () => {
  expect(await highest([HEIGHTS.slice(0, 4), HEIGHTS.slice(4)])).toBe(9);
});

test('a team finds the records, also with short and empty blocks', { timeout: TIMEOUT_MS }, async () => {
  const threads = await team(importUrl(join(LESSONS, 'programs/peaks.ts')), { threads: 2 });
  onTestFinished(() => threads.close());
  for (const blocks of [1, 3, 4, 12]) {
    const trail = { heights: shared(9), records: shared(9), peaks: shared(blocks), size: Math.ceil(9 / blocks) };
    trail.heights.set(HEIGHTS);
    findRecords(threads, trail);
    expect([...trail.records], `${blocks} blocks`).toEqual(RECORDS);
  }
});

test('a worker writes to shared memory', { timeout: TIMEOUT_MS }, async () => {
  expect(await share()).toBe(42);
});

test('a pinned thread touches its part before its job', () => {
  const part = shared(2).fill(7);
  const cpu = topology().cpus.find(({ allowed }) => allowed)?.id ?? 0;
  workLocally(cpu, part, () => Atomics.add(part, 1, 5));
  expect([...part]).toEqual([0, 5]);
});
