/** What the threads do with the values of the tests. */
import { workerData } from 'node:worker_threads';
import structureOf from '../pool/structure.ts';

export const describeWorkerData = (): string => structureOf(workerData);
export const echoData = (_from: number, _to: number, data: unknown): unknown => data;
export const echo = (value: unknown): unknown => value;

let previous: unknown;

/** Overwrites its last result, as a function does that reuses its objects. */
export function echoAndOverwrite(value: unknown): unknown {
  overwrite(previous);
  previous = value;
  return value;
}

/** Changes every part of a value. */
export function overwrite(value: unknown): void {
  const parts = new Set([value]);
  for (const part of parts) {
    if (typeof part !== 'object' || part === null) continue;
    if (ArrayBuffer.isView(part)) parts.add(part.buffer);
    else if (part instanceof ArrayBuffer) new Uint8Array(part).fill(99);
    else if (part instanceof Date) part.setTime(99);
    else if (part instanceof Map || part instanceof Set) {
      for (const entry of part) parts.add(entry);
      part.clear();
    } else if (!(part instanceof String)) {
      for (const [key, field] of Object.entries(part)) {
        parts.add(field);
        Reflect.set(part, key, 99);
      }
    }
  }
}
