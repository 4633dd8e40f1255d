/**
 * Message passing: one thread writes data, then sets a flag; the other reads the flag, then the data. Every ring and
 * every lock hands data over in this way.
 *
 * The plain form shows 1,0 on x86 too, where the CPU does not reorder: V8 runs the first load where its value is used,
 * after the second load. If each value is used twice, 1,0 no longer occurs (0 of 12 million, V8 14.6).
 *
 * Source: Alglave, Maranget & Tautschnig, "Herding cats", TOPLAS 36(2), 2014.
 *
 * Words: x and y, each on its own line; zeros are the initial state. Thread contract: threads 0 to 1, once each.
 * Progress: wait-free. All atomic accesses are [seq-cst]: the test is about the order of two stores and of two loads.
 */
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { i32, LitmusSpec, Words } from '../../src/contract.ts';
import { FLAG, PLAIN } from './_forms.ts';

const X: i32 = 0;
const Y: i32 = LINE_WORDS;

export function access(words: Words, self: i32, x: i32, y: i32, form: i32): i32 {
  if (form === PLAIN) {
    if (self === 0) {
      words[x] = 1; // plain: races on purpose, as do the next three
      words[y] = 1;
      return 0;
    }
    const flag = words[y];
    return flag | (words[x] << 2);
  }
  if (form === FLAG) {
    if (self === 0) {
      words[x] = 1; // plain: published by the flag
      Atomics.store(words, y, 1); // [release] pairs with the other thread's [acquire] load
      return 0;
    }
    const flag = Atomics.load(words, y); // [acquire] pairs with the other thread's [release] store
    return flag | (words[x] << 2); // plain: ordered if the flag was set; otherwise it races on purpose
  }
  if (self === 0) {
    Atomics.store(words, x, 1); // [seq-cst] before the flag; pairs with the other thread's load of x
    Atomics.store(words, y, 1); // [seq-cst] after the data; pairs with the other thread's load of y
    return 0;
  }
  const flag = Atomics.load(words, y); // [seq-cst] before the data; pairs with the store to y
  return flag | (Atomics.load(words, x) << 2); // [seq-cst] after the flag; pairs with the store to x
}

/** The outcome is what the threads read. */
export function finals(words: Words, x: i32, y: i32): i32 {
  return 0;
}

export default {
  kind: 'litmus',
  name: 'mp',
  title: 'Message passing',
  family: 'message passing',
  shape: 'MP',
  threads: 2,
  locations: 2,
  reorders: 'store-store or load-load',
  program: 'x = 1; y = 1 | read y; read x',
  values: ['y', 'x'],
  interleaved: ['0,0', '0,1', '1,1'],
  reordered: { '1,0': 'the reader saw the flag, but old data' },
  forms: { atomic: 'forbidden', plain: 'interesting', flag: 'forbidden' },
  progress: 'wait-free',
  control: true,
  useWhen: 'for teaching and comparison only: it shows what the memory model allows',
  restrictions: ['the outcome does not tell whether the stores or the loads were reordered'],
  sources: [{ who: 'Alglave, Maranget & Tautschnig', year: 2014, what: 'Herding cats, ACM TOPLAS 36(2)' }],
  layout: { X, Y },
  freeRunning: [],
  sizeWords: () => 2 * LINE_WORDS,
  access,
  finals,
} satisfies LitmusSpec;
