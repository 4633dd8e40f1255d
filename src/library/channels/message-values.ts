/** A message that is neither a string nor a typed array travels in the library's format if it can, and in V8's if not. */
import type { Binary } from '../values/buffers.ts';
import { loadV8 } from '../values/clone.ts';
import { Copy } from '../values/copy.ts';
import type { EncoderRules } from '../values/encoder.ts';
import { type Key, unpack } from '../values/notes.ts';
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

  constructor(found: string, key?: Key, options?: ErrorOptions) {
    const where = typeof key === 'string' ? ` in '${key}'` : '';
    super(`Expected a value that a channel can copy, found ${found}${where}: convert it, or use postMessage.`, options);
  }
}

const RULES: Rules = {
  // A small Buffer shares its ArrayBuffer with unrelated ones.
  trims: (_, parts: readonly Binary[]) => parts.length === 1 || parts.some(Buffer.isBuffer),
  refuse(found, key) {
    throw new Unsendable(found, key);
  },
};

/**
 * Returns a copy for `serialize`.
 *
 * @throws TypeError if the message cannot be copied, and whatever its getters throw.
 */
export function copyMessage(message: unknown): Copy {
  if (message === undefined) throw new Unsendable('undefined, which a receiver could not tell from a timeout');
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
    throw new Unsendable('a message that is too long or has a detached buffer', undefined, { cause });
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
