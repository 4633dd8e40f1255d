/** The graders of 1.1, 2.3 and 5.4 accept other designs than the solution's, and reject subtle bugs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { type Replacement, withReplacements } from '../../src/check/seeded-bug.ts';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { judgeFile } from '../../src/course/judge-file.ts';
import { temporaryFolder } from '../temporary-folder.ts';

/** `holes` replace the solution's by their number. The stage on real threads is left out, as it needs two CPUs. */
async function verdictOn(id: string, holes: Record<number, string>, replace: Replacement[] = []): Promise<string> {
  const found = await exerciseIn(exerciseFolders().find((path) => basename(path).startsWith(`${id}-`)) as string);
  let nth = 0;
  const text = readFileSync(found.solution, 'utf8').replace(/\/\/ #hole [\s\S]*?#end/g, (own) => holes[nth++] ?? own);
  const path = join(temporaryFolder(), 'mine.ts');
  writeFileSync(path, withReplacements(found.solution, text, 'variant', replace));
  const exercise = { ...found.exercise, rungs: found.exercise.rungs.slice(0, -1) };
  const results = await Array.fromAsync(judgeFile({ ...found, exercise }, path, { effort: 'quick' }));
  const { outcome } = results[results.length - 1];
  return outcome.verdict === 'pass' ? 'passes' : outcome.sentence;
}

type Case = [name: string, says: string, holes: Record<number, string>, replace?: Replacement[]];

const spareSlot = {
  0: 'return (SLOTS + capacity + 1) | 0;',
  1: 'words[CAPACITY] = capacity + 1;',
  2: `const next = ((words[TAIL] + 1) | 0) % words[CAPACITY]; if (next === Atomics.load(words, HEAD)) return false;
      words[SLOTS + words[TAIL]] = value; Atomics.store(words, TAIL, next); return true;`,
  3: `if (words[HEAD] === Atomics.load(words, TAIL)) return false; into[at] = words[SLOTS + words[HEAD]];
      Atomics.store(words, HEAD, ((words[HEAD] + 1) | 0) % words[CAPACITY]); return true;`,
  4: 'return ((words[TAIL] - words[HEAD] + words[CAPACITY]) | 0) % words[CAPACITY];',
};
const thirtyBits: Replacement[] = [
  ['TAIL, (tail + 1) | 0', 'TAIL, (tail + 1) & 0x3fffffff'],
  ['HEAD, (head + 1) | 0', 'HEAD, (head + 1) & 0x3fffffff'],
  ['words[HEAD]) | 0', 'words[HEAD]) & 0x3fffffff'],
];

test.for<Case>([
  ['a spare slot', 'passes', spareSlot],
  ['indices of 30 bits', 'passes', {}, [...thirtyBits, ['HEAD)) | 0', 'HEAD)) & 0x3fffffff']]],
  ['indices of 30 bits, with an unmasked difference', 'About 1,073,741,', {}, thirtyBits],
  [
    'a negative remainder behind much padding',
    'About 2,147,4',
    {},
    [
      ['SLOTS: i32 = 3 * LINE_WORDS', 'SLOTS: i32 = 30 * LINE_WORDS'],
      ['tail & (capacity - 1)', 'tail % capacity'],
      ['head & (words[CAPACITY] - 1)', 'head % words[CAPACITY]'],
    ],
  ],
  ['one word too few', 'but sizeWords(2) is only', { 0: 'return (SLOTS + capacity - 1) | 0;' }],
  [
    'a race that is declared benign',
    'another thread uses HEAD',
    {},
    [
      [
        '(tail - Atomics.load(words, HEAD)) | 0) === capacity) return false;',
        '(tail - words[HEAD]) | 0) === capacity) return false; // [racy: HEAD]',
      ],
    ],
  ],
])('1.1 with %s: %s', async ([, says, holes, replace]) => {
  expect(await verdictOn('1.1', holes, replace)).toContain(says);
});

const neverReset = (isOver: string) => ({
  0: 'return (THREADS + 1 + threads) | 0;',
  2: `words[THREADS + 1 + self] += words[THREADS]; const goal = words[THREADS + 1 + self];
      if (((Atomics.add(words, ARRIVED, 1) + 1) | 0) === goal) wake(words, ARRIVED, 256);
      while (true) { const seen = Atomics.load(words, ARRIVED); if (${isOver}) return; park(words, ARRIVED, seen); }`,
});
/** In round k, each thread signals the one that is 2ᵏ places ahead. */
const dissemination = (rounds: number) => ({
  0: 'return (THREADS + 1 + 9 * threads) | 0;',
  2: `const own = (THREADS + 1 + 9 * self) | 0; words[own + 8] += 1; const episode = words[own + 8];
      for (let k = 0; k < ${rounds} && 1 << k < words[THREADS]; k++) {
        const to = (THREADS + 1 + 9 * (((self + (1 << k)) | 0) % words[THREADS]) + k) | 0;
        Atomics.store(words, to, episode); wake(words, to, 1);
        while (Atomics.load(words, own + k) === ((episode - 1) | 0)) park(words, (own + k) | 0, (episode - 1) | 0);
      }`,
});
/** Each thread announces its episode in one of two arrays, and thread 0 collects them. */
const twoArrays = (parity: string) => ({
  0: 'return (5 * LINE_WORDS + 3 * threads) | 0;',
  2: `const threads = words[THREADS]; const own = (5 * LINE_WORDS + 2 * threads + self) | 0;
      words[own] += 1; const episode = words[own]; const flags = (5 * LINE_WORDS + Math.imul(${parity}, threads)) | 0;
      Atomics.store(words, flags + self, 1); wake(words, (flags + self) | 0, 1);
      if (self === 0) {
        for (let i = 0; i < threads; i++) {
          while (Atomics.load(words, flags + i) === 0) park(words, (flags + i) | 0, 0);
          Atomics.store(words, flags + i, 0);
        }
        Atomics.store(words, SENSE, episode); wake(words, SENSE, threads);
      }
      while (Atomics.load(words, SENSE) !== episode) park(words, SENSE, (episode - 1) | 0);`,
});
const longSpin: Replacement = ['100; // [explored as 1]', '5000;'];

test.for<Case>([
  ['a counter that is never reset', 'passes', neverReset('((seen - goal) | 0) >= 0')],
  ['the same, compared directly', '715,827,882 episodes came before', neverReset('seen >= goal')],
  ['two arrays of flags', 'passes', twoArrays('episode & 1')],
  ['the same, chosen by a negative remainder', 'About 2,147,483,', twoArrays('episode % 2')],
  ['dissemination', 'passes', dissemination(8)],
  ['dissemination in at most 7 rounds', 'before thread 255 has arrived', dissemination(7)],
  ['a spin that is too long to explore', 'passes', {}, [longSpin]],
  [
    'such a spin, and no loop around park',
    'leaves episode 2',
    {},
    [longSpin, ['while (Atomics.load(words, SENSE) === sense) park', 'park']],
  ],
  [
    'timed sleeps',
    'keeps polling',
    {},
    [
      ['{ park,', '{ parkFor,'],
      ['park(words, SENSE, sense)', 'parkFor(words, SENSE, sense, 100)'],
    ],
  ],
  ['at most 100 wake-ups', '155 of them sleep forever', {}, [['SENSE, words[THREADS])', 'SENSE, 100)']]],
])('2.3 with %s: %s', async ([, says, holes, replace]) => {
  expect(await verdictOn('2.3', holes, replace)).toContain(says);
});

const packed =
  'const t = (Atomics.add(words, SERVING, 65536) >> 16) & 65535; while ((Atomics.load(words, SERVING) & 65535) !== t) pause();';
const withoutCarry = 'Atomics.add(words, SERVING, (Atomics.load(words, SERVING) & 65535) === 65535 ? -65535 : 1);';
const counting = 'let tries = 0; while (Atomics.exchange(words, HELD, 1) !== 0) { tries++; if (tries > 50) pause(); }';
const countedHandovers = (isWaiting: string): Replacement[] => [
  ['words[node + WAITING] = 1;', 'const before = words[node + WAITING];'],
  ['Atomics.load(words, node + WAITING) === 1', `Atomics.load(words, node + WAITING) ${isWaiting}`],
  ['Atomics.store(words, successor + WAITING, 0)', 'Atomics.add(words, successor + WAITING, 1)'],
];
/** Anderson's lock: each ticket has a slot, which is 1 while that ticket is called. */
const slots = (remainder: string) => ({
  3: `let count: i32 = 1; while (count < words[TAIL + 1]) count = count << 1;
      const ticket = Atomics.add(words, NEXT_TICKET, 1); const slot = (NODES + (ticket ${remainder})) | 0;
      while (Atomics.load(words, slot) === 0) pause();
      Atomics.store(words, slot, 0); words[SERVING] = (NODES + (((ticket + 1) | 0) ${remainder})) | 0;`,
  4: 'Atomics.store(words, words[SERVING], 1);',
});
const FIRST_SLOT: Replacement = [
  'threads: i32): void {}',
  'threads: i32): void { words[TAIL + 1] = threads; words[NODES] = 1; }',
];
const parking = {
  3: 'while (Atomics.exchange(words, HELD, 1) !== 0) park(words, HELD, 1);',
  4: 'Atomics.store(words, HELD, 0); wake(words, HELD, 1);',
};

test.for<Case>([
  [
    'an unbounded count of tries, and both ticket counters in one word',
    'passes',
    { 1: counting, 3: packed, 4: withoutCarry },
  ],
  ['a carry from one counter into the other', '65,532 acquisitions came before', { 3: packed }],
  [
    'tickets of 7 bits',
    'threads 0 and 128 are in the critical section',
    {},
    [['Atomics.load(words, SERVING) !== ticket', '((Atomics.load(words, SERVING) - ticket) & 127) !== 0']],
  ],
  [
    'a parking lock without an order',
    'not FIFO',
    parking,
    [['import { pause }', "import { park, wake } from '../../../../src/atomics/wait.ts';\n$&"]],
  ],
  ['a slot for each ticket', 'passes', slots('& (count - 1)'), [FIRST_SLOT]],
  ['the same, with a negative remainder', 'for 256 threads, about 2,147,483,', slots('% count'), [FIRST_SLOT]],
  ['a count of handovers in each node', 'passes', {}, countedHandovers('=== before')],
  ['the same, compared by size', 'acquisitions came before', {}, countedHandovers('<= before')],
  ['two nodes per cache line', 'does not spin locally', {}, [['(self, LINE_WORDS)', '(self, 8)']]],
  ['the reserved word', 'tasLock uses word 0', {}, [['HELD: i32 = FIRST', 'HELD: i32 = 0']]],
])('5.4 with %s: %s', async ([, says, holes, replace]) => {
  expect(await verdictOn('5.4', holes, replace)).toContain(says);
});
