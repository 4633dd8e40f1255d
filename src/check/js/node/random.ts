/** Random numbers for the code under test. Each thread draws the same ones in each execution. */
import { createRandom } from '../../../stats/random.ts';
import { perThread, running } from '../running.ts';

export const OTHER_NUMBERS = 'other random numbers, since Math.random() and crypto give one fixed sequence';

const generator = perThread(() => {
  running().machine.untried.add(OTHER_NUMBERS);
  return createRandom(running().threadId);
});

export function random(): number {
  return generator().next();
}

export function getRandomValues<View extends ArrayBufferView>(view: View): View {
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  for (let i = 0; i < bytes.length; i++) bytes[i] = generator().below(256);
  return view;
}

export function randomBytes(size: number, callback?: unknown): Buffer {
  return callback ? running().uses('crypto.randomBytes with a callback') : getRandomValues(Buffer.alloc(size));
}

export function randomInt(first: number, second?: number, callback?: unknown): number {
  if (callback || typeof second === 'function') running().uses('crypto.randomInt with a callback');
  const [min, max] = second === undefined ? [0, first] : [first, second];
  return min + Math.floor(random() * (max - min));
}

export function randomFillSync(view: Uint8Array, offset = 0, size = view.length - offset): Uint8Array {
  getRandomValues(view.subarray(offset, offset + size));
  return view;
}

export function randomUUID(): string {
  return 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replaceAll('x', () => generator().below(16).toString(16));
}
