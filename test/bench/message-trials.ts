/** Runs a loop for a program's messages on real threads. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { EXAMPLES, type ExampleName } from '../../bench/messages/examples.ts';
import { loopFor } from '../../bench/messages/loops.ts';
import type { Params } from '../../src/contract.ts';
import { PROJECT, subjectAt } from '../../src/kernel/registry.ts';
import { OpenCell } from '../../src/lab/harness/cell.ts';
import { TIMEOUT_MS } from '../timeout.ts';

export const WAYS = {
  posted: 'bench/peers/post-message.ts',
  transferred: 'bench/peers/_post-message-transfer.ts',
  channel: 'bench/objects/_channel.ts',
  declared: 'bench/objects/_channel-type.ts',
  ring: 'bench/objects/ring.ts',
};
export const AT_RATE = { itemsPerSecond: 10_000, burstItems: 1, batchNs: 0, producers: 1, maxDelayNs: 0 };

export async function trialsOf(way: string, name: ExampleName, params: Params, timeoutMs = TIMEOUT_MS) {
  const subject = await subjectAt(join(PROJECT, way));
  const scenario = await loopFor('batch' in params ? 'stream.ts' : 'load.ts', {
    name,
    source: name,
    shape: EXAMPLES[name].shape,
  });
  expect(scenario.spec.refuses(subject.spec, params)).toBeNull();
  const cpus = Array(params.producers + 1).fill(null);
  const cell = new OpenCell({ subject, scenario, params, cpus, kernel: null }, timeoutMs);
  try {
    const trials = [await cell.trial(5), await cell.trial(20), await cell.trial(50)];
    const violations = trials.flatMap((threads) => scenario.spec.violations(threads, params, subject.spec));
    const last = trials[2];
    return { violations, consumer: last.at(-1)!, figures: scenario.spec.figures?.(last, params, subject.spec) };
  } finally {
    await cell.close();
  }
}
