/** The loop of the control `wasm-atomic-add`, in the kernel dialect. */
import type { i32, Words } from '../../contract.ts';

export function add(words: Words, count: i32): void {
  for (let i: i32 = 0; i < count; i++) Atomics.add(words, 0, 1); // [relaxed] no other thread has these words
}
