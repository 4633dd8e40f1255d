/** A message that is neither a string nor a typed array travels in the library's format if it can, and in V8's if not. */
import type { Binary } from '../values/buffers.ts';
import { cloneValue, loadV8 } from '../values/clone.ts';
import { Copy } from '../values/copy.ts';
import type { EncoderRules } from '../values/encoder.ts';
import { CONVERT_ADVICE, needsTransfer } from '../values/failures.ts';
import { unpack } from '../values/notes.ts';
import { isHandle, isPlainObject } from '../values/parts.ts';
import type { Rules } from '../values/rules.ts';

/** The encoder is faster than V8's format at any size, so its only limit is the longest message of the largest channel. */
export const ENCODER_RULES: EncoderRules = {
  maxBytes: 2 ** 27,
  maxParts: 2 ** 27,
  keepsBuffers: false,
  trimsViews: true,
  readsProxies: true,
};

export class Unsendable extends TypeError {
  readonly code = 'ERR_CROSSCORE_INVALID_ARGUMENT';

  constructor(found: string, advice: string, options?: ErrorOptions) {
    super(`Expected a value that a channel can copy, found ${found}: ${advice}.`, options);
  }
}

const RULES: Rules = {
  // A small Buffer shares its ArrayBuffer with unrelated ones.
  trims: (_, parts: readonly Binary[]) => parts.length === 1 || parts.some(Buffer.isBuffer),
  refuse: (part, found) => new Unsendable(found, adviceFor(part)),
};

function adviceFor(part: unknown): string {
  if (needsTransfer(part)) return 'use postMessage with a transfer list, or leave it out';
  return survivesPosting(part) ? 'use postMessage, or leave it out' : CONVERT_ADVICE;
}

/** An instance with private fields can be posted too, but arrives empty. */
function survivesPosting(part: unknown): boolean {
  // Cloning a shared object would count as sending it to a thread.
  if (typeof part === 'object' && isHandle(part!)) return true;
  try {
    return !isPlainObject(cloneValue(part as object));
  } catch {
    return false;
  }
}

/**
 * Returns a copy for `serialize`.
 *
 * @throws TypeError if the message cannot be copied, and whatever its getters throw.
 */
export function copyMessage(message: unknown): Copy {
  if (message === undefined)
    throw new Unsendable('undefined, which a receiver could not tell from a timeout', 'send null');
  return Copy.of(message, RULES);
}

export function serialize(copies: readonly Copy[]): Uint8Array {
  // Unlike `v8.serialize`, this class keeps views on their common buffer.
  const serializer = new (loadV8().Serializer)();
  serializer.writeHeader();
  try {
    for (const { value, notes } of copies) {
      serializer.writeValue(value);
      serializer.writeValue(notes);
    }
  } catch (cause) {
    throw new Unsendable('a message that is too long', 'send parts', { cause });
  }
  return serializer.releaseBuffer();
}

/** Returns the first `count` messages. */
export function deserialize(bytes: Uint8Array, count: number): unknown[] {
  const deserializer = new (loadV8().Deserializer)(bytes);
  deserializer.readHeader();
  const messages: unknown[] = [];
  while (messages.length < count)
    messages.push(unpack({ value: deserializer.readValue(), notes: deserializer.readValue() }));
  return messages;
}
