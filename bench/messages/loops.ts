/** Makes a benchmark loop for one kind of message. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { MessageShape, MessageWay, Params, RingSpec, ScenarioSpec, Traffic } from '../../src/contract.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import type { FoundScenario } from '../../src/kernel/registry.ts';
import { queuedBytes } from './buffers.ts';
import { connect, type MessageSource } from './ends.ts';
import { scheduleOf } from './schedule.ts';

/** Longer messages gain nothing from a batch, whose cost is that of their bytes. */
export const MAX_BATCHED_BYTES = 2 ** 14;
/** A queue has room for twice as much. */
const MAX_BYTES_IN_ROW = 2 ** 27;

export interface Messages {
  /** Of the loop, which tells cases with different messages apart. */
  readonly name: string;
  readonly source: MessageSource;
  readonly shape: MessageShape;
}

export async function loopFor(
  file: 'stream.ts' | 'load.ts',
  { name, source, shape }: Messages,
): Promise<FoundScenario> {
  const path = join(PROJECT, 'bench/messages', file);
  const loop: ScenarioSpec<RingSpec> = (await import(pathToFileURL(path).href)).default;
  const spec: ScenarioSpec<RingSpec> = {
    ...loop,
    name,
    connect: (subject, params) => connect(subject.messages as MessageWay, source, trafficOf(shape, params)),
    refuses(subject, params) {
      const obstacle = obstacleFor(subject, shape);
      if (obstacle !== undefined) return `it cannot carry this message, because ${obstacle}`;
      const { producers, messagesInRow } = trafficOf(shape, params);
      const bytes = heldBytes(subject.messages as MessageWay, shape, params);
      if (producers * messagesInRow * bytes > MAX_BYTES_IN_ROW)
        return `the producers’ bursts or batches must have at most ${MAX_BYTES_IN_ROW / 2 ** 20} MiB together`;
      if (isBatched(params) && shape.blockLength !== undefined && subject.messages?.obstacle === 'ring')
        return 'a ring takes its blocks one at a time';
      return loop.refuses(subject, params);
    },
  };
  return { path, spec };
}

/** Returns the mean memory that a message of a burst or a batch takes. */
function heldBytes(way: MessageWay, shape: MessageShape, params: Params): number {
  const { meanBytes, meanSurplusBytes = 0, reusesObject } = shape;
  if (!isBatched(params)) return queuedBytes(way, shape);
  // The views in a batch share their buffers, unless each message has been cloned.
  return reusesObject ? meanBytes + meanSurplusBytes : meanBytes;
}

/** Returns why a subject cannot carry the messages, as a clause after "because". */
export function obstacleFor({ messages }: RingSpec, { obstacles }: MessageShape): string | undefined {
  if (messages === undefined) return 'its items are 32-bit integers, which it does not deliver into an event loop';
  return messages.obstacle && obstacles[messages.obstacle];
}

/** @param params - those of either loop. */
export function trafficOf(shape: MessageShape, params: Params): Traffic {
  const messagesInRow = 'batch' in params ? params.batch : scheduleOf(params).messagesInRow;
  const { producers, maxDelayNs = 0 } = params;
  return { shape, producers, messagesInRow, isBatched: isBatched(params), maxDelayMs: maxDelayNs / 1e6 };
}

export function isBatched({ batch, batchNs, maxDelayNs = 0 }: Params): boolean {
  return batch > 1 || (batchNs > 0 && maxDelayNs === 0);
}
