/** The words of the error for a part of a value that cannot be copied. */
import { types } from 'node:util';
import { typeName } from '../memory/quoted.ts';
import { bufferOf, isBinary } from './buffers.ts';
import { isHandle } from './parts.ts';

export const CONVERT_ADVICE = 'convert it to plain data, or leave it out';

/** Returns its class, or else why it cannot be copied. */
export function describePart(part: unknown): string {
  if (typeof part === 'function') return 'Function';
  if (typeof part !== 'object' || part === null) return typeName(part);
  if (types.isProxy(part)) return 'Proxy';
  if (isBinary(part))
    return types.isSharedArrayBuffer(bufferOf(part)) ? 'shared memory' : `a detached ${typeName(part)}`;
  if (isHandle(part)) return (part as { kind: string }).kind;
  const type = typeName(part);
  if (type !== 'Object') return type;
  const instance = `an instance of ${Object.getPrototypeOf(part)?.constructor?.name}`;
  return Object.keys(part).length > 0 ? instance : `${instance} without public fields`;
}

/** It goes by the name, because the first use of the global stream classes loads them. */
export function needsTransfer(part: unknown): boolean {
  const names = ['MessagePort', 'ReadableStream', 'WritableStream', 'TransformStream'];
  return names.includes(describePart(part));
}

/** It has the name of the platform's error, whose message says neither what has failed nor where. */
export function cloneError(part: unknown, found: string, cause: unknown): Error {
  const advice = needsTransfer(part)
    ? "move it with transfer() in a pool's call or result, or leave it out"
    : CONVERT_ADVICE;
  const error = new DOMException(`${found} could not be cloned: ${advice}.`, 'DataCloneError');
  return cause === undefined ? error : Object.assign(error, { cause });
}
