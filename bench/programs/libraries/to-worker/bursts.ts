/** The main thread sends single items in bursts. After each burst, the worker reports how many of them were correct. */
import { parentPort } from 'node:worker_threads';
import { PAYLOADS } from '../messages/payloads.ts';
import type { Sized } from '../messages/sized.ts';

/** A burst has so many items that waiting for its report takes a small share of the time. */
export const BURST = 32_768;

const integers: Sized<number> = { make: (index) => index, matches: (item, index) => item === index };

export const ITEMS: Readonly<Record<'integers' | 'strings', Sized>> = { integers, strings: PAYLOADS.strings };

export interface Bursts {
  readonly payload: keyof typeof ITEMS;
  readonly count: number;
}

/** Returns the function to which the worker passes each item. */
export function createReceiver(payload: Bursts['payload']): (item: unknown) => void {
  const { matches } = ITEMS[payload];
  let received = 0;
  let correct = 0;
  return (item) => {
    if (matches(item, received)) correct++;
    if (++received < BURST) return;
    parentPort!.postMessage(correct);
    received = 0;
    correct = 0;
  };
}
