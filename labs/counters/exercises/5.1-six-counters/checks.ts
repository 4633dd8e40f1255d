/** Checks of the two counters in one thread, and small programs for several. */
import {
  type CounterSpec,
  counted,
  type Generated,
  listed,
  memoryOf,
  type SmallProgram,
  type Verdict,
  type Words,
  withAtomics,
} from 'crosscore/exercise';

/** One of the two counters: the value of `sharded`. */
export type Which = 0 | 1;

/** How often another thread gets in the way of one addition. */
const CONFLICTS = 1000;

const OVERFLOW = 'The sum overflows 32 bits and must wrap around, as in WebAssembly: write (a + b) | 0.';

const refuse = (sentence: string) => (): never => {
  throw new Error(sentence);
};
const noAdd = refuse(
  'Atomics.add makes this the counter fetch-add: write one with Atomics.load and Atomics.compareExchange.',
);
const noUpdate = refuse('no other thread writes this cell, so it needs no atomic read-modify-write operation.');
const REFUSED = [
  { add: noAdd, sub: noAdd },
  { add: noUpdate, sub: noUpdate, exchange: noUpdate, compareExchange: noUpdate },
];

const wordsFor = (spec: CounterSpec, which: Which, threads: number): Words =>
  memoryOf(spec, { sizes: { threads }, setting: { aboveMin: which } }).initial;

/** Past its end an array has `undefined`, which would make any sum 0: an error names the line instead. */
function countOf(spec: CounterSpec, words: Words): number {
  const get = (_: Words, at: PropertyKey) => {
    if (!(at in words)) throw new Error(`this reads words[${String(at)}], past the end: no thread has a cell there.`);
    return Reflect.get(words, at);
  };
  return withAtomics({ load: get as typeof Atomics.load }, () => spec.read(new Proxy(words, { get })));
}

/** `size` threads add one after another, and the count is read after each addition. Some threads stay idle. */
export function wrongCount(spec: CounterSpec, which: Which, { size, random }: Generated): Verdict {
  const words = wordsFor(spec, which, size);
  const writers = new Map<number, number>();
  const story: string[] = [];
  let sum = 0;
  for (let nth = 0; nth < 8; nth++) {
    const self = random.below(size);
    const amount = size <= 3 ? 1 + random.below(9) : [0, -1 - random.below(99), random.below(2 ** 31)][random.below(3)];
    const before = words.slice();
    withAtomics(REFUSED[which], () => spec.add(words, self, amount));
    for (const at of words.keys()) {
      if (which === 0 || words[at] === before[at]) continue;
      const other = writers.get(at) ?? self;
      if (other !== self)
        return `Threads ${other} and ${self} write the same word, but each must have a cell of its own.`;
      writers.set(at, self);
    }
    story.push(`thread ${self} added ${amount}`);
    sum = (sum + amount) | 0;
    const found = countOf(spec, words);
    if (found === sum) continue;
    const cause = Number.isInteger(found) && (found | 0) === sum ? ` ${OVERFLOW}` : '';
    return `Of ${counted(size, 'thread')}, ${listed(story)}. The count must be ${sum}, but it is ${found}.${cause}`;
  }
}

/** Another thread adds 1 just before each compare-and-swap, more often than the model checker can try. */
export function givesUp(spec: CounterSpec): Verdict {
  const words = wordsFor(spec, 0, 2);
  const { compareExchange: real } = Atomics;
  let conflicts = 0;
  const compareExchange = (array: Words, at: number, expected: number, next: number): number => {
    if (at === spec.layout.COUNT && conflicts < CONFLICTS) {
      conflicts++;
      array[at]++;
    }
    return real(array, at, expected, next);
  };
  withAtomics({ compareExchange: compareExchange as typeof real }, () => spec.add(words, 0, 5));
  const found = countOf(spec, words);
  if (found !== conflicts + 5)
    return `A thread added 5 while another one added 1 before each of its first ${conflicts} attempts. The count must be ${conflicts + 5}, but it is ${found}.`;
}

/** @param amounts - what each thread adds, in order. */
export function additions(spec: CounterSpec, which: Which, amounts: readonly (readonly number[])[]): SmallProgram {
  const expected = amounts.flat().reduce((sum, amount) => sum + amount);
  return {
    setting: { aboveMin: which },
    threads: amounts.map((own, self) => own.map((amount) => ({ name: 'add', args: [amount, self] }))),
    finally(read) {
      const found = spec.read(wordsFor(spec, which, amounts.length).map((_, at) => read('words', at)));
      return found === expected ? null : `After additions of ${listed(amounts.flat())} the count is ${found}.`;
    },
  };
}
