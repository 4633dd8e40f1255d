/**
 * Single-threaded test of a mutant: the same random calls to the original and the mutant must give the same results.
 * The caller must handle a mutant that never returns.
 */
import type { AnySubject, Words } from '../../contract.ts';
import { footprint, type Sizes, setUp } from '../../kernel/set-up.ts';
import { createRandom, type Random } from '../../stats/random.ts';
import { type Caller, callerOf, drawSizes, ITEMS_WORDS, oneOf } from '../caller.ts';

const SCRIPTS = 12;
const CALLS = 200;
/** Guard words after a structure, to detect writes past its end. */
const GUARD_WORDS = 64;

type Functions = Readonly<Record<string, (words: Words, ...args: (Words | number)[]) => unknown>>;

/** Results of the originals, which all their mutants are compared with. */
const originals = new Map<string, string>();

/** Do the two differ in single-threaded calls? */
export async function differsAlone(original: AnySubject, mutant: AnySubject): Promise<boolean> {
  for (let seed = 1; seed <= SCRIPTS; seed++) {
    const random = createRandom(seed);
    const { sizes, caller } = await callerOf(original, drawSizes(random));
    const start = oneOf(random, [0, 2 ** 31 - 8, -8]);
    const results = (spec: AnySubject) => resultsOf(spec, sizes, start, caller(start), createRandom(seed));
    const key = `${original.kind} ${original.name} ${seed}`;
    const expected = originals.get(key) ?? results(original);
    originals.set(key, expected);
    if (expected !== results(mutant)) return true;
  }
  return false;
}

function resultsOf(spec: AnySubject, sizes: Sizes, start: number, caller: Caller, random: Random): string {
  const results: unknown[] = [];
  try {
    const words = new Int32Array(new SharedArrayBuffer(4 * (footprint(spec, sizes) + GUARD_WORDS)));
    setUp(spec, words, sizes, start);
    for (let nth = 0; nth < CALLS; nth++) {
      const items = new Int32Array(ITEMS_WORDS);
      for (let i = 0; i < ITEMS_WORDS; i++) items[i] = 100 * nth + i;
      const call = caller.next(random);
      const args = call.args.map((arg) => (arg === 'items' ? items : arg));
      const result = (spec as unknown as Functions)[call.name](words, ...args);
      results.push(result, Buffer.from(items.buffer).toString('hex'));
      caller.answered?.(call, Number(result ?? 0), items);
      results.push(...(caller.touch?.(call, Number(result ?? 0), words) ?? []));
    }
    results.push(words.subarray(-GUARD_WORDS).every((word) => word === 0));
  } catch (error) {
    results.push((error as Error).name);
  }
  return results.join();
}
