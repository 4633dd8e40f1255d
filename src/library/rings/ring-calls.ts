/** How a ring's handle finds its algorithm and calls it. */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32, RingSpec, Words } from '../../contract.ts';
import { type Algorithm, algorithmOf, type Calls, compiled } from '../algorithm.ts';
import { wordsAfter } from '../memory/blocks.ts';
import { beginPush, endPop, endPush, lineOf, REJECTED } from '../queues/in-flight.ts';
import { isSealed } from '../queues/seal.ts';
import type { SharedData } from '../shared.ts';

export interface RingData extends SharedData {
  readonly capacity: number;
  readonly producers: number;
  readonly consumers: number;
}

export function ringOf(asked: string | RingSpec): Algorithm<RingSpec> {
  return algorithmOf<RingSpec>('ring', asked);
}

/** Longer batches run in JavaScript: a second copy would cost more than its slower atomic operations. */
const MOST_STAGED = 1024;

/**
 * Words that each thread has after the end of the ring, for the batches that it pushes and the items that it pops: compiled
 * functions can access no other memory.
 */
export function stageWords(capacity: i32): i32 {
  return Math.max(LINE_WORDS, Math.min(capacity, MOST_STAGED));
}

/** The stages follow the control block. */
export function stageOf(control: Words, capacity: i32, thread: i32): Words {
  const size = stageWords(capacity);
  return wordsAfter(control, (thread + 1) * size).subarray(thread * size);
}

/** The functions of ring-kernel.ts. */
export type RingCalls = Calls<'push' | 'pushBatch' | 'pop' | 'popBatch'>;

export function ringCalls(algorithm: Algorithm<RingSpec>, data: RingData): RingCalls {
  return compiled(algorithm, data.memory) ?? inJavaScript(algorithm.spec, data);
}

/** In a thread's line of the control block: 1 during a call in which it can be terminated with slots claimed. */
export const IN_CALL = 1;

/** Unlike in WebAssembly, a thread can be terminated at each atomic operation, and so also in a call for one item. */
function inJavaScript(ring: RingSpec, data: RingData): RingCalls {
  const { words, control } = data;
  const all = new Int32Array(words.buffer, 0, words.buffer.byteLength / 4);
  const push = (self: i32, item: i32): i32 => {
    const inCall = lineOf(self) + IN_CALL;
    control[inCall] = 1; // plain: this thread's own, until it has ended
    const isPushed = ring.tryPush(words, self, item);
    control[inCall] = 0; // plain: as above
    return isPushed ? 1 : 0;
  };
  const pop = (self: i32, into: number): i32 => {
    const inCall = lineOf(data.producers + self) + IN_CALL;
    control[inCall] = 1; // plain: as above
    const isPopped = ring.tryPop(words, self, all, into / 4);
    control[inCall] = 0; // plain: as above
    return isPopped ? 1 : 0;
  };
  return {
    push: (_, __, self, mark, item) => endPush(control, mark, beginPush(control, mark) ? push(self, item) : REJECTED),
    pushBatch: (_, __, self, mark, from, count) =>
      endPush(control, mark, beginPush(control, mark) ? ring.pushMany(words, self, all, from / 4, count) : REJECTED),
    pop: (_, __, self, into) => endPop(control, isSealed(control) ? 0 : pop(self, into)),
    popBatch: (_, __, self, into, count) =>
      endPop(control, isSealed(control) ? 0 : ring.popMany(words, self, all, into / 4, count)),
  };
}
