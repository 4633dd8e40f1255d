/** Calls a user's `message` function, and finds out which ways can carry what it returns. */
import { isDeepStrictEqual, types } from 'node:util';
import { serialize } from 'node:v8';
import type { MessageShape } from '../contract.ts';
import { ownValue } from '../io/own-data.ts';
import { channel } from '../library/index.ts';
import { describe } from '../library/queues/fields.ts';
import { sum } from '../stats/sum.ts';
import { withPlace } from './error-place.ts';
import { commonBuffers, surplusBytesOf } from './message-buffers.ts';
import type { MessageFunction } from './message-export.ts';
import { reusesObject } from './message-reuse.ts';
import { declaredTypes } from './message-types.ts';
import { thrownText } from './thrown.ts';

/** The producers send all of it, because a few messages would keep their keys in a channel's cache. */
const INSPECTED = { maxCount: 10_000, maxBytes: 2 ** 26, maxMs: 1000 };
/** Buffers of one size differ only in their bytes. A few of them stay in the CPU's cache, where a new one would be. */
const OF_ONE_SIZE = { maxBytes: 2 ** 20, minCount: 4 };
const MAX_MESSAGE_BYTES = 2 ** 24;
/** A message may take an eighth of a channel. Twice that allows for one that is longer than all of the sample. */
const CHANNEL_BYTES = { min: 2 ** 20, perMessageByte: 16, max: 2 ** 30 };

class Complaint extends Error {}

interface Sampled {
  readonly original: unknown;
  readonly clone: unknown;
  readonly bytes: number;
  readonly surplusBytes: number;
}

export function inspectMessage(message: unknown): { readonly message: MessageShape } | { complaints: string[] } {
  if (typeof message !== 'function')
    return {
      complaints: [`Expected message to be a function such as (i) => ({ id: i }), found ${describe(message)}.`],
    };
  try {
    return { message: sampleShape(message as MessageFunction) };
  } catch (error) {
    if (error instanceof Complaint) return { complaints: [error.message] };
    throw error;
  }
}

export function sampleShape(message: MessageFunction): MessageShape {
  const sample = takeSample(message);
  const sizes = sample.map(({ bytes }) => bytes);
  const meanBytes = Math.ceil(sum(sizes) / sample.length);
  const meanSurplusBytes = Math.ceil(sum(sample.map(({ surplusBytes }) => surplusBytes)) / sample.length);
  const maxBytes = Math.max(...sizes);
  const hasOneSize = maxBytes <= 1.1 * meanBytes;
  const cachedCount = Math.max(OF_ONE_SIZE.minCount, Math.floor(OF_ONE_SIZE.maxBytes / meanBytes));
  const { channelBytes, obstacle } = tryChannel(sample, maxBytes);
  const declared = declaredTypes(sample.map(({ clone }) => clone));
  const originals = sample.map(({ original }) => original);
  const { whyNoTransfer, ...buffers } = commonBuffers(originals);
  return {
    count: hasOneSize && buffers.hasBuffer ? Math.min(sample.length, cachedCount) : sample.length,
    meanBytes,
    ...(meanSurplusBytes > 0 && { meanSurplusBytes }),
    ...(reusesObject(originals) && { reusesObject: true }),
    channelBytes,
    ...declared,
    ...buffers,
    obstacles: {
      ...(obstacle && { channel: obstacle }),
      ...declared.obstacles,
      ...(whyNoTransfer && { transfer: whyNoTransfer }),
    },
  };
}

function takeSample(message: MessageFunction): Sampled[] {
  const sample: Sampled[] = [];
  const endMs = performance.now() + INSPECTED.maxMs;
  let totalBytes = 0;
  while (sample.length < INSPECTED.maxCount && totalBytes < INSPECTED.maxBytes && performance.now() < endMs) {
    const sampled = sampleAt(message, sample.length);
    sample.push(sampled);
    totalBytes += sampled.bytes + sampled.surplusBytes;
  }
  return sample;
}

function sampleAt(message: MessageFunction, index: number): Sampled {
  const call = `message(${index})`;
  let original: unknown;
  try {
    original = message(index);
  } catch (error) {
    throw new Complaint(withPlace(error, `${call} throws ${thrownText(error)}`));
  }
  if (original === undefined) {
    const cure =
      index === 0
        ? 'To return an object, put it in parentheses: (i) => ({ id: i }).'
        : 'To repeat a list of messages, write (i) => list[i % list.length].';
    throw new Complaint(`${call} returns undefined. ${cure}`);
  }
  if (types.isPromise(original)) throw new Complaint(`${call} returns a promise: make it synchronous.`);
  let clone: unknown;
  try {
    clone = structuredClone(original);
  } catch (error) {
    throw new Complaint(`What ${call} returns cannot be copied to another thread: ${(error as Error).message}`);
  }
  const bytes = bytesOf(clone);
  const surplusBytes = surplusBytesOf(clone);
  const limit = `the limit is ${MAX_MESSAGE_BYTES / 2 ** 20} MiB`;
  if (bytes > MAX_MESSAGE_BYTES) throw new Complaint(`${call} returns ${bytes} bytes, and ${limit}.`);
  if (bytes + surplusBytes > MAX_MESSAGE_BYTES)
    throw new Complaint(
      `${call} has a view, whose whole buffer postMessage copies. That makes ${bytes + surplusBytes} bytes, and ${limit}. ` +
        'Return a copy of the view, such as new Uint8Array(view).',
    );
  return { original, clone, bytes, surplusBytes };
}

function bytesOf(clone: unknown): number {
  if (ArrayBuffer.isView(clone)) return Math.max(1, clone.byteLength);
  try {
    return serialize(clone).length;
  } catch {
    return 1; // it has a value that threads share instead of copying it, such as a SharedArrayBuffer or a Blob
  }
}

/** Sends each message through a channel in this thread, because only the channel knows how long its record is. */
function tryChannel(sample: readonly Sampled[], maxBytes: number): { channelBytes: number; obstacle?: string } {
  const wantedBytes = 2 ** Math.ceil(Math.log2(CHANNEL_BYTES.perMessageByte * maxBytes));
  let channelBytes = Math.max(CHANNEL_BYTES.min, wantedBytes);
  let queue = channel({ capacity: channelBytes });
  for (let at = 0; at < sample.length; ) {
    const { original } = sample[at];
    try {
      queue.send(original);
      if (!isDeepStrictEqual(structuredClone(queue.receive()), structuredClone(original)))
        return { channelBytes, obstacle: `message(${at}) would not arrive as postMessage delivers it` };
      at++;
    } catch (error) {
      if (ownValue(error, 'code') !== 'ERR_CROSSCORE_MESSAGE_TOO_LONG' || channelBytes === CHANNEL_BYTES.max)
        return {
          channelBytes,
          obstacle: `message(${at}) has a value that only postMessage can pass, such as shared memory`,
        };
      channelBytes *= 2;
      queue = channel({ capacity: channelBytes });
    }
  }
  return { channelBytes };
}
