/**
 * R: one thread stores to both words; the other stores to the second one, then loads the first. Like SB, with a second
 * store in place of one load.
 *
 * Source: Alglave, Maranget & Tautschnig, "Herding cats", TOPLAS 36(2), 2014.
 *
 * Words: x and y, each on its own line; zeros are the initial state. Thread contract: threads 0 to 1, once each.
 * Progress: wait-free. All atomic accesses are [seq-cst]: the test is about the order of a store and the access after
 * it.
 */
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { i32, LitmusSpec, Words } from '../../src/contract.ts';
import { PLAIN } from './_forms.ts';

const X: i32 = 0;
const Y: i32 = LINE_WORDS;

export function access(words: Words, self: i32, x: i32, y: i32, form: i32): i32 {
  if (form === PLAIN) {
    if (self === 0) {
      words[x] = 1; // plain: races on purpose, as do the next three
      words[y] = 1;
      return 0;
    }
    words[y] = 2;
    return words[x];
  }
  if (self === 0) {
    Atomics.store(words, x, 1); // [seq-cst] before the next store; pairs with the other thread's load of x
    Atomics.store(words, y, 1); // [seq-cst] after the store to x; races with the other thread's store to y
    return 0;
  }
  Atomics.store(words, y, 2); // [seq-cst] before the load; races with the other thread's store to y
  return Atomics.load(words, x); // [seq-cst] after the store; pairs with the other thread's store to x
}

export function finals(words: Words, x: i32, y: i32): i32 {
  return words[y] << 2; // plain: all threads have finished
}

export default {
  kind: 'litmus',
  name: 'r',
  title: 'Store buffering against a write',
  family: 'store buffer',
  shape: 'R',
  threads: 2,
  locations: 2,
  reorders: 'store-load',
  program: 'x = 1; y = 1 | y = 2; read x',
  values: ['x', 'final y'],
  interleaved: ['0,1', '1,1', '1,2'],
  reordered: { '0,2': 'the load ran before the store that precedes it was visible' },
  forms: { atomic: 'forbidden', plain: 'interesting' },
  progress: 'wait-free',
  control: true,
  useWhen: 'for teaching and comparison only: it shows what the memory model allows',
  restrictions: ['the outcome does not tell whether the two stores or the store and the load were reordered'],
  sources: [{ who: 'Alglave, Maranget & Tautschnig', year: 2014, what: 'Herding cats, ACM TOPLAS 36(2)' }],
  layout: { X, Y },
  freeRunning: [],
  sizeWords: () => 2 * LINE_WORDS,
  access,
  finals,
} satisfies LitmusSpec;
