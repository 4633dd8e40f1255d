import { expect } from 'vitest';
import { Arena } from '../../src/arena.ts';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import { callerOf, drawSizes, ITEMS_WORDS } from '../../src/check/caller.ts';
import type { Backend, Words } from '../../src/contract.ts';
import type { BoundFunction } from '../../src/kernel/instantiate.ts';
import type { FoundSubject } from '../../src/kernel/registry.ts';
import { footprint, type Sizes, setUp } from '../../src/kernel/set-up.ts';
import type { Random } from '../../src/stats/random.ts';
import { bindCompiled } from './kernels.ts';

const CALLS = 250;

/** A structure and its functions in one backend. */
interface Side {
  readonly backend: Backend;
  readonly functions: Record<string, BoundFunction>;
  /** With a line after them that must stay empty. */
  readonly words: Words;
  /** The caller's. */
  readonly items: Words;
}

/**
 * Makes random calls from one thread. Answers must be those of the kind's model, and the same in all backends, as must
 * the memory after each call.
 *
 * @param start - where free-running counters begin.
 */
export async function callAlone(
  found: FoundSubject,
  backends: readonly Backend[],
  start: number,
  random: Random,
): Promise<void> {
  const { sizes, caller: makeCaller } = await callerOf(found.spec, drawSizes(random));
  const caller = makeCaller(start);
  const sides = await Promise.all(backends.map((backend) => open(found, backend, sizes, start)));
  expectSameMemory(sides, 'init');
  for (let nth = 0; nth < CALLS; nth++) {
    const call = caller.next(random);
    const answers = sides.map(({ functions, words, items }) => {
      for (let i = 0; i < ITEMS_WORDS; i++) items[i] = 100 * nth + i;
      return Number(functions[call.name](words, ...call.args.map((arg) => (arg === 'items' ? items : arg))) ?? 0);
    });
    const where = `${JSON.stringify(sizes)}, counters from ${start}, call ${nth}: ${call.name}(${call.args})`;
    if (new Set(answers).size > 1) expect.fail(`${where} gave ${answers} in ${backends}`);
    expectSameMemory(sides, where);
    caller.answered?.(call, answers[0], sides[0].items);
    for (const { words } of sides) caller.touch?.(call, answers[0], words);
  }
  expect(sides[0].words.subarray(-LINE_WORDS), 'words after the structure').toEqual(new Int32Array(LINE_WORDS));
}

async function open(found: FoundSubject, backend: Backend, sizes: Sizes, start: number): Promise<Side> {
  const sizeWords = footprint(found.spec, sizes) + LINE_WORDS;
  const arena = new Arena([sizeWords, ITEMS_WORDS]);
  const [words, items] = [sizeWords, ITEMS_WORDS].map((size, i) => arena.words(arena.offsets[i], size));
  const functions = await bindCompiled(found, backend, arena.memory);
  setUp(found.spec, words, sizes, start, functions.init);
  return { backend, functions, words, items };
}

function expectSameMemory([first, ...others]: readonly Side[], where: string): void {
  for (const other of others)
    for (const part of ['words', 'items'] as const) {
      const at = first[part].findIndex((word, i) => word !== other[part][i]);
      if (at < 0) continue;
      const [one, another] = [first, other].map((side) => `${side[part][at]} in ${side.backend}`);
      expect.fail(`${where} left ${part}[${at}] = ${one}, ${another}`);
    }
}
