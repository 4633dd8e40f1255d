import {
  type Call,
  caseStage,
  defineExercise,
  executionStage,
  fifo,
  inverseLaw,
  memoryComplaint,
  opsPerSecond,
  type Returned,
  type RingSpec,
  realThreadsStage,
  type SmallProgram,
} from 'crosscore/exercise';
import { passLaps, passWraparounds } from './one-thread.ts';

const CAPACITIES = Array.from({ length: 16 }, (_, bits) => 2 << bits);

/** The producer pushes 101, 102 … while the consumer pops. */
function program(capacity: number, pushes: number, pops: number): SmallProgram {
  const push = (nth: number): Call => ({ name: 'tryPush', args: [101 + nth, 0] });
  return {
    threads: [Array.from({ length: pushes }, (_, nth) => push(nth)), Array(pops).fill({ name: 'tryPop', args: [0] })],
    sizes: { capacitySlots: capacity, consumers: 1 },
    model: fifo({ capacity, refusals: 'exact' }),
    resultText: ({ name }, result) => (name === 'tryPush' ? String(result === 1) : result < 0 ? 'false' : `${result}`),
    lockFree: true,
  };
}

function explain({ call: { name, args }, result }: Returned): string {
  if (name === 'tryPush')
    return `tryPush(${args[0]}) returns ${result ? 'true, although the ring is full' : 'false, although the ring has room'}.`;
  if (result < 0) return 'tryPop returns false, although an item has been pushed and not yet popped.';
  if (result < 101)
    return `tryPop delivers ${result}, which was never pushed: it read a slot before the item was in it.`;
  return `tryPop delivers ${result} out of turn: an item was lost, repeated or overwritten.`;
}

export default defineExercise<RingSpec>({
  id: '1.1',
  title: 'A ring buffer',
  task: 'Write a wait-free queue from one producer thread to one consumer thread, with its memory layout.',
  minutes: 60,
  writes: 'subject',
  stages: [
    caseStage({
      name: 'one thread',
      property: 'Items come out in the order in which they went in, and the ring holds exactly its capacity.',
      sizes: CAPACITIES,
      seeds: 1,
      check: (ring, { size, random }) =>
        memoryComplaint(ring, { capacitySlots: size }, 64 * size + 1024) ?? passLaps(ring, size, random),
    }),
    executionStage({
      name: 'two threads',
      property: 'In every interleaving the ring is linearizable, has no data race, and no call waits.',
      explain,
      diagnose: ({ kind }) =>
        kind === 'not-lock-free' ? 'A call waits for the other thread, but the ring must be wait-free.' : undefined,
      check(checker) {
        for (const [capacity, pushes, pops] of [
          [2, 1, 1],
          [2, 3, 2],
          [2, 6, 6],
          [4, 7, 7],
        ])
          checker.explore(program(capacity, pushes, pops));
      },
    }),
    caseStage({
      name: 'wraparound',
      property: 'The ring still works after billions of items, when 32-bit counters overflow.',
      // In a small ring, a negative index may stay within the padding, where it does no harm.
      sizes: [2, 8, 64, 4096],
      seeds: 1,
      check: (ring, { size }) => passWraparounds(ring, size),
    }),
    realThreadsStage('No item is lost, repeated or reordered when two CPUs work at once.'),
  ],
  challenge: {
    lab: 'ringbuf',
    section: 'one-at-a-time',
    target: 'spsc-cached',
    // This ring is nearly always full or empty, so the benchmark's usual backoff would be most of its time.
    contrast: { name: '2 slots', params: () => ({ capacitySlots: 2, pauses: 1 }) },
  },
  hints: [
    'Give every word exactly one writer. What must the producer know about the consumer to tell that the ring is full, and what must the consumer know to tell that it is empty?',
    'Count the pushes in TAIL and the pops in HEAD, and never reset them. Item i is in slot i & (capacity - 1), and the ring holds (TAIL - HEAD) | 0 items. Each side uses its slot first and then publishes its counter with Atomics.store; the other side reads that counter with Atomics.load.',
    'init stores the capacity in a word. tryPush: return false if ((tail - Atomics.load(words, HEAD)) | 0) is the capacity; write the slot; Atomics.store(words, TAIL, (tail + 1) | 0). tryPop: return false if head === Atomics.load(words, TAIL); copy the slot to into[at]; Atomics.store(words, HEAD, (head + 1) | 0).',
  ],
  mistakes: [
    {
      name: 'leaves a slot empty',
      replace: [['=== capacity) return false', '=== ((capacity - 1) | 0)) return false']],
      stage: 'one thread',
      says: 'holds 1 of 2 items after push 1, but tryPush',
    },
    {
      name: 'publishes before the slot is written',
      replace: [
        ['  Atomics.store(words, TAIL, (tail + 1) | 0);', ''],
        ['  words[SLOTS + (tail &', '  Atomics.store(words, TAIL, (tail + 1) | 0);\n$&'],
      ],
      stage: 'two threads',
      says: 'it read a slot before the item was in it',
    },
    {
      name: 'frees the slot before it is read',
      replace: [
        ['  Atomics.store(words, HEAD, (head + 1) | 0);', ''],
        ['  into[at] = words', '  Atomics.store(words, HEAD, (head + 1) | 0);\n$&'],
      ],
      stage: 'two threads',
      says: 'tryPop delivers 103 out of turn',
    },
    {
      name: 'publishes without Atomics',
      replace: [['Atomics.store(words, TAIL, (tail + 1) | 0);', 'words[TAIL] = (tail + 1) | 0;']],
      stage: 'two threads',
      says: 'another thread uses TAIL at the same time',
    },
    {
      name: 'compares indices with less-than',
      replace: [['head === Atomics.load(words, TAIL)', 'head >= Atomics.load(words, TAIL)']],
      stage: 'wraparound',
      says: 'but tryPop returns false. About 2,147,483,',
    },
    {
      name: 'takes the remainder of a negative index',
      replace: [
        ['tail & (capacity - 1)', 'tail % capacity'],
        ['head & (words[CAPACITY] - 1)', 'head % words[CAPACITY]'],
      ],
      stage: 'wraparound',
      says: 'About 2,147,4',
    },
  ],
  chart: {
    isTimed: true,
    title: 'What does an item cost if the ring holds n items?',
    x: { label: 'capacity n', values: [2, 8, 64, 1024], isLogarithmic: true },
    y: { label: 'ns per item' },
    law: { text: 'a + b/n', at: inverseLaw },
    measure: async (ring, capacitySlots) => 1e9 / (await opsPerSecond(ring, 'throughput', { capacitySlots })),
  },
});
