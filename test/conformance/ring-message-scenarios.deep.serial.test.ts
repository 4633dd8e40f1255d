/** The scenarios with messages of several integers deliver them whole, also if they wrap around a full ring. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Backend, Params } from '../../src/contract.ts';
import { discover, PROJECT, subjectAt } from '../../src/kernel/registry.ts';
import { trialsOf } from './scenario-trials.ts';

const registry = await discover();

const LOAD = { itemsPerSecond: 1e6, burstItems: 7, parks: 0 };

const CELLS: readonly [scenario: string, subject: string, backend: Backend, params: Params][] = [
  ['load', 'bench/objects/ring.ts', 'js', LOAD],
  ['load', 'bench/objects/ring-spsc-adaptive.ts', 'js', LOAD],
  ['load', 'bench/peers/post-message.ts', 'js', LOAD],
  ['load', 'bench/peers/ringbuf-js.ts', 'js', LOAD],
  ['load', 'src/ringbuf/spsc-batched.ts', 'js', { ...LOAD, parks: 1 }],
  ['messages', 'bench/objects/ring-mpmc-mutex.ts', 'js', {}],
  ['messages', 'src/ringbuf/spsc-cached.ts', 'wasm', {}],
  ['blocking-batches', 'bench/objects/ring.ts', 'js', { batch: 10 }],
];

test.for(CELLS)('%s with %s in %s makes progress and passes its checks', async ([name, path, backend, own]) => {
  const scenario = registry.scenario('ring', name);
  const subject = await subjectAt(join(PROJECT, path));
  for (const messageBytes of 'messageBytes' in scenario.spec.params ? [4, 40] : [4]) {
    const params = { capacitySlots: 4, workNs: 50, messageBytes, ...own };
    expect(scenario.spec.refuses(subject.spec, params)).toBe(null);
    const { operations, violations } = await trialsOf(scenario, subject, backend, params);
    expect(violations).toEqual([]);
    expect(operations).toBeGreaterThan(0);
  }
});
