/**
 * S: one thread stores to x, then sets a flag; the other reads the flag, then overwrites x. If the flag was set, the
 * second store to x must come last.
 *
 * Source: Alglave, Maranget & Tautschnig, "Herding cats", TOPLAS 36(2), 2014.
 *
 * Words: x and y, each on its own line; zeros are the initial state. Thread contract: threads 0 to 1, once each.
 * Progress: wait-free. All atomic accesses are [seq-cst]: the test is about the order of each thread's two accesses.
 */
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { i32, LitmusSpec, Words } from '../../src/contract.ts';
import { FLAG, PLAIN } from './_forms.ts';

const X: i32 = 0;
const Y: i32 = LINE_WORDS;

export function access(words: Words, self: i32, x: i32, y: i32, form: i32): i32 {
  if (form === PLAIN) {
    if (self === 0) {
      words[x] = 2; // plain: races on purpose, as do the next three
      words[y] = 1;
      return 0;
    }
    const flag = words[y];
    words[x] = 1;
    return flag;
  }
  if (form === FLAG) {
    if (self === 0) {
      words[x] = 2; // plain: published by the flag
      Atomics.store(words, y, 1); // [release] pairs with the other thread's [acquire] load
      return 0;
    }
    const flag = Atomics.load(words, y); // [acquire] pairs with the other thread's [release] store
    words[x] = 1; // plain: ordered if the flag was set; otherwise it races on purpose
    return flag;
  }
  if (self === 0) {
    Atomics.store(words, x, 2); // [seq-cst] before the flag; races with the other thread's store to x
    Atomics.store(words, y, 1); // [seq-cst] after the store to x; pairs with the other thread's load of y
    return 0;
  }
  const flag = Atomics.load(words, y); // [seq-cst] before the store; pairs with the other thread's store to y
  Atomics.store(words, x, 1); // [seq-cst] after the load; races with the other thread's store to x
  return flag;
}

export function finals(words: Words, x: i32, y: i32): i32 {
  return words[x] << 2; // plain: all threads have finished
}

export default {
  kind: 'litmus',
  name: 's',
  title: 'Message passing against a write',
  family: 'message passing',
  shape: 'S',
  threads: 2,
  locations: 2,
  reorders: 'store-store',
  program: 'x = 2; y = 1 | read y; x = 1',
  values: ['y', 'final x'],
  interleaved: ['0,1', '0,2', '1,1'],
  reordered: { '1,2': 'the flag was visible before the store that precedes it' },
  forms: { atomic: 'forbidden', plain: 'interesting', flag: 'forbidden' },
  progress: 'wait-free',
  control: true,
  useWhen: 'for teaching and comparison only: it shows what the memory model allows',
  restrictions: ['the outcome does not tell whether the two stores or the load and the store were reordered'],
  sources: [{ who: 'Alglave, Maranget & Tautschnig', year: 2014, what: 'Herding cats, ACM TOPLAS 36(2)' }],
  layout: { X, Y },
  freeRunning: [],
  sizeWords: () => 2 * LINE_WORDS,
  access,
  finals,
} satisfies LitmusSpec;
