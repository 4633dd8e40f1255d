import type { Returned } from '../../../../src/check/explore/exploration.ts';
import type { Planned } from '../../../../src/check/plan.ts';
import type { Call } from '../../../../src/check/program.ts';
import { driver } from '../../../../src/check/programs/_drivers.ts';
import { structure } from '../../../../src/check/programs/_settings.ts';
import { withheldFifo } from '../../../../src/check/programs/models/withheld.ts';
import type { i32, RingSpec, Words } from '../../../../src/contract.ts';
import type { Exercise, Outcome, Point, Submission } from '../../../../src/course/exercise.ts';
import { opsPerSecond } from '../../../../src/course/speed.ts';
import { everyOrder, onThreads } from '../../../../src/course/subject-rungs.ts';
import { withAtomics } from '../../../../src/course/with-atomics.ts';
import type { FoundSubject } from '../../../../src/kernel/registry.ts';
import { setUp } from '../../../../src/kernel/set-up.ts';
import { fitInverse } from '../../../../src/stats/inverse-fit.ts';

const failed = (sentence: string): Outcome => ({ verdict: 'fail', sentence });

/** One thread in both roles. */
class Alone {
  readonly words: Words;
  readonly #spec: RingSpec;
  readonly #into: Words = new Int32Array(1);

  /** @param passed - how many items have gone through it, a multiple of `slots`. */
  constructor(spec: RingSpec, slots: number, publishEvery: number, passed = 0) {
    this.#spec = spec;
    this.words = new Int32Array(spec.sizeWords(slots, 1));
    setUp(spec, this.words, { capacitySlots: slots, consumers: 1 }, passed);
    this.words[spec.layout.PUBLISH_EVERY] = publishEvery;
  }

  push(value: i32): boolean {
    return this.#spec.tryPush(this.words, 0, value);
  }

  /** `null`: nothing to be seen. */
  pop(): i32 | null {
    return this.#spec.tryPop(this.words, 0, this.#into, 0) ? this.#into[0] : null;
  }
}

function inOrder({ program: spec }: Submission<RingSpec>, passed = 0): Outcome {
  const slots = 8;
  const ring = new Alone(spec, slots, 2, passed);
  for (const value of [1, 2])
    if (!ring.push(value)) return failed(`The ring is empty, but tryPush(${value}) returns false.`);
  const [first, second] = [ring.pop() ?? 'nothing', ring.pop() ?? 'nothing'];
  if (first !== 1 || second !== 2)
    return failed(`Two items share a publish, and 1 and 2 were pushed, but tryPop finds ${first}, then ${second}.`);
  const last = 3 * slots;
  for (let value = 3; value <= last; value++) {
    if (!ring.push(value)) return failed(`The ring is empty, but tryPush(${value}) returns false.`);
    spec.flush(ring.words, 0);
    const found = ring.pop();
    if (found !== value) return failed(`After tryPush(${value}) and flush, tryPop finds ${found ?? 'nothing'}.`);
  }
  const more = ring.pop();
  if (more !== null) return failed(`All ${last} items have been popped, but tryPop finds ${more}.`);
  for (let value = 1; value <= slots; value++)
    if (!ring.push(value))
      return failed(`A ring with ${slots} slots has ${value - 1} items, but tryPush returns false.`);
  if (ring.push(0)) return failed(`A ring with ${slots} slots is full, but tryPush returns true.`);
  return { verdict: 'pass' };
}

/** Counts the producer's atomic operations on words that the consumer also uses. */
function costs({ program: spec }: Submission<RingSpec>): Outcome {
  const items = 2_000;
  const ring = new Alone(spec, 128, 20);
  const { HEAD, TAIL } = spec.layout;
  const { load, store } = Atomics;
  let stores = 0;
  let loads = 0;
  const counting = {
    load(words: Words, at: i32) {
      if (at === HEAD) loads++;
      return load(words, at);
    },
    store(words: Words, at: i32, value: i32) {
      if (at === TAIL) stores++;
      return store(words, at, value);
    },
  } as Pick<typeof Atomics, 'load' | 'store'>;
  for (let value = 1; value <= items; value++) {
    withAtomics(counting, () => ring.push(value));
    ring.pop();
  }
  const hundreds = items / 100;
  return {
    verdict: 'pass',
    costs: { 'stores to TAIL per 100 items': stores / hundreds, 'loads of HEAD per 100 items': loads / hundreds },
  };
}

const push = (value: i32): Call => ({ name: 'tryPush', args: [value, 0] });
const pop: Call = { name: 'tryPop', args: [0] };
const flush: Call = { name: 'flush', args: [0] };

function program({ path, spec }: FoundSubject<RingSpec>, slots: number, producer: Call[], consumer: Call[]): Planned {
  return {
    program: {
      name: `${producer.length} calls of the producer, ${consumer.length} of the consumer`,
      driver: driver('ring'),
      subject: path,
      // Two items per publish, if the ring is large enough.
      regions: { words: structure(spec, { note: '', start: 0, aboveMin: 1 }, { capacitySlots: slots, consumers: 1 }) },
      privateWords: 1,
      threads: [producer, consumer],
      resultText: ({ name }, result) =>
        name === 'tryPush' ? String(result === 1) : result < 0 ? 'false' : String(result),
      model: withheldFifo(slots),
    },
    tier: 'quick',
    demands: 'exhaustive',
    expects: [],
  };
}

/** `a` and `b` are those that fit the measured points best. */
function batchLaw(k: number, measured: readonly Point[]): number {
  const points = measured.map(({ x, y }) => ({ k: x, samples: [[y]] }));
  const { a, b } = fitInverse(points, { seed: 1, resamples: 1 });
  return a.estimate + b.estimate / k;
}

/** Items are 7, 8 and 9, in this order. */
function explain({ call: { name, args }, result }: Returned): string {
  if (name === 'tryPush') return `tryPush(${args[0]}) returns false, although there is a free slot.`;
  if (result === 0)
    return 'tryPop returns 0, which was never pushed: the item was published before it was in its slot.';
  return `tryPop ${result < 0 ? 'finds nothing' : `returns ${result}`}, although another item was pushed before.`;
}

export default {
  id: '1.2',
  title: 'Batch the barrier',
  task: 'Publish the items of a ring in batches, and look at the other side only when you must.',
  minutes: 60,
  writes: 'subject',
  rungs: [
    {
      name: 'one thread',
      property: 'Items come out in order, and the ring is full when every slot has one.',
      try: (submission) => inOrder(submission),
    },
    everyOrder({
      name: 'two threads',
      property: 'Items come out in order when another thread pops them, whichever is faster.',
      programs: (subject) => [
        program(subject, 8, [push(7), push(8)], [pop, pop]),
        program(subject, 8, [push(7), push(8), push(9), flush], [pop, pop, pop]),
        program(subject, 2, [push(7), push(8), push(9)], [pop, pop]),
      ],
      untold: ['POPPED', 'TAIL_SEEN', 'PUSHED', 'HEAD_SEEN', 'MASK', 'PUBLISH_EVERY'],
      explain,
    }),
    {
      name: 'few publishes',
      property:
        'With 20 items per publish, 100 items take 5 stores to TAIL. HEAD is hardly ever loaded, as HEAD_SEEN keeps what was found there.',
      budget: { 'stores to TAIL per 100 items': 5, 'loads of HEAD per 100 items': 1 },
      try: costs,
    },
    {
      name: 'two billion items',
      property: 'After 2³¹ items an index becomes negative. So a < b says nothing; (a - b) | 0 is right forever.',
      try: (submission) => inOrder(submission, 2 ** 31 - 8),
    },
    onThreads('No item is lost, repeated or late when two CPUs work at once.'),
  ],
  hints: [
    'tryPop is complete, and does for the consumer what you write for the producer: it works with what it saw last, looks at the other side only when that is used up, and publishes its own index only now and then.',
    'An item is unpublished if it is below PUSHED, but not below TAIL. The ring looks full when PUSHED is MASK + 1 ahead of HEAD_SEEN. Then load HEAD, remember it in HEAD_SEEN, and compare again.',
    'hasRoom: if (((pushed - words[HEAD_SEEN]) | 0) <= words[MASK]) return true; then load HEAD into HEAD_SEEN and return the same comparison. tryPush: first the slot, SLOTS + (pushed & words[MASK]), then PUSHED, then if (((pushed + 1 - words[TAIL]) | 0) >= publishEvery(words)) flush(words, self).',
  ],
  mistakes: [
    {
      name: 'publishes before the slot is written',
      replace: [
        ['  words[SLOTS + (pushed & words[MASK])] = value;', '  //'],
        [
          '>= publishEvery(words)) flush(words, self);\n  // #end',
          '$& \n  words[SLOTS + (pushed & words[MASK])] = value;',
        ],
      ],
      rung: 'two threads',
      says: 'published before it was in its slot',
    },
    {
      name: 'publishes every item',
      replace: [['  if (((pushed + 1 - words[TAIL]) | 0) >= publishEvery(words)) flush', '  flush']],
      rung: 'few publishes',
      says: 'at most 5 stores to TAIL per 100 items, found 100',
    },
    {
      name: 'publishes only when the ring is full',
      replace: [['  if (((pushed + 1 - words[TAIL]) | 0) >= publishEvery(words)) flush', '  // flush']],
      rung: 'one thread',
      says: 'but tryPop finds nothing, then nothing',
    },
    {
      name: 'forgets to publish the rest',
      replace: [
        [
          '  Atomics.store(words, TAIL, words[PUSHED]);',
          '  if (((words[PUSHED] - words[TAIL]) | 0) >= publishEvery(words)) $&',
        ],
      ],
      rung: 'one thread',
      says: 'and flush, tryPop finds nothing',
    },
    {
      name: 'publishes without Atomics',
      replace: [['  Atomics.store(words, TAIL, words[PUSHED]);', '  words[TAIL] = words[PUSHED];']],
      rung: 'two threads',
      says: 'another thread uses TAIL at the same time: write it with Atomics.store',
    },
    {
      name: 'always looks at the other side',
      replace: [['  if (((pushed - words[HEAD_SEEN]) | 0) <= words[MASK]) return true;', '']],
      rung: 'few publishes',
      says: 'at most 1 loads of HEAD per 100 items, found 100',
    },
    {
      name: 'compares indices, not their difference',
      replace: [
        [
          'if (((pushed - words[HEAD_SEEN]) | 0) <= words[MASK])',
          'if (pushed <= ((words[HEAD_SEEN] + words[MASK]) | 0))',
        ],
        [
          'return ((pushed - words[HEAD_SEEN]) | 0) <= words[MASK];',
          'return pushed <= ((words[HEAD_SEEN] + words[MASK]) | 0);',
        ],
      ],
      rung: 'two billion items',
      says: 'is full, but tryPush returns true',
    },
    {
      name: 'never looks again',
      replace: [['  words[HEAD_SEEN] = Atomics.load(words, HEAD);', '']],
      rung: 'one thread',
      says: 'The ring is empty, but tryPush(9) returns false',
    },
  ],
  chart: {
    title: 'What does an item cost if k of them share a publish?',
    x: { label: 'items per publish', values: [1, 4, 16, 64], isLogarithmic: true },
    y: { label: 'ns per item' },
    law: { text: 'a + b/k', at: batchLaw },
    async measure(submission, publishEvery) {
      return 1e9 / (await opsPerSecond(submission, 'throughput', { publishEvery }));
    },
  },
} satisfies Exercise<RingSpec>;
