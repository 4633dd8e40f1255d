/**
 * Finds objects that only look plain: those of `markAsUncloneable`, and built-in ones whose prototype was replaced.
 *
 * Only Node.js's serializer sees the mark, so the check costs a third of a structured clone. For compatibility with released
 * versions, values with dates get it, and other small trees do not.
 */
import { types } from 'node:util';
import { MessageChannel, type MessagePort } from 'node:worker_threads';

let closedPort: MessagePort | undefined;

/** @param parts - all objects in `value`, none of which is a proxy or has a getter. */
export function clonesAsPlainData(value: unknown, parts: readonly object[]): boolean {
  return !parts.some(isDisguised) && isCloneable(value);
}

/** `isPlain` recognizes the other built-in classes, such as errors, without their prototype. */
function isDisguised(part: object): boolean {
  if (types.isAnyArrayBuffer(part)) return !(part instanceof ArrayBuffer);
  return types.isMap(part) || types.isSet(part) || types.isBigIntObject(part);
}

/** A closed port serializes a message before it drops it, as the HTML standard requires. */
function isCloneable(value: unknown): boolean {
  if (!closedPort) {
    closedPort = new MessageChannel().port1;
    closedPort.close();
  }
  try {
    closedPort.postMessage(value);
    return true;
  } catch {
    return false;
  }
}
