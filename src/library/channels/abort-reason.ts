/** Why a channel was aborted, as text in shared memory: a word of state, then UTF-16 code units, one per word. */
import type { i32, Words } from '../../contract.ts';
import { describe } from '../queues/fields.ts';

const MAX_LENGTH: i32 = 255;
export const REASON_WORDS: i32 = 1 + MAX_LENGTH;

/** States. From WRITTEN on, the rest of the state is the length of the text. */
const NONE: i32 = 0;
const WRITING: i32 = 1;
const WRITTEN: i32 = 2;

export function reasonText(reason: unknown): string {
  const message = typeof reason === 'string' ? reason : (reason as Partial<Error> | undefined)?.message;
  return typeof message === 'string' ? message : reason === undefined ? '' : describe(reason);
}

/** The first reason stays. Call it before the channel is closed. */
export function storeReason(words: Words, reason: unknown): void {
  const whole = reasonText(reason);
  const text = whole.length > MAX_LENGTH ? `${whole.slice(0, MAX_LENGTH - 1)}…` : whole;
  // [seq-cst] before the store of CLOSED; pairs with abortMessage's load. Success: no other thread writes the text.
  if (Atomics.compareExchange(words, 0, NONE, WRITING) !== NONE) return;
  for (let i = 0; i < text.length; i++) words[1 + i] = text.charCodeAt(i); // plain: published by the store below
  Atomics.store(words, 0, WRITTEN + text.length); // [release] pairs with abortMessage's load
}

/** The message for the errors of an aborted channel, or undefined if it is not aborted. */
export function abortMessage(words: Words): string | undefined {
  const state = Atomics.load(words, 0); // [acquire] pairs with the exchange and the store in storeReason
  if (state === NONE) return undefined;
  if (state <= WRITTEN) return 'The channel was aborted.';
  // plain: ordered by the load above
  return `The channel was aborted: ${String.fromCharCode(...words.subarray(1, 1 + state - WRITTEN))}`;
}
