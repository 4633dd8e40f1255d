/**
 * WRC: the second thread reads the first one's store and then stores itself. A third thread that sees the second store
 * must also see the first.
 *
 * Source: Alglave, Maranget & Tautschnig, "Herding cats", TOPLAS 36(2), 2014.
 *
 * Words: x and y, each on its own line; zeros are the initial state. Thread contract: threads 0 to 2, once each.
 * Progress: wait-free. All atomic accesses are [seq-cst]: the test is about the order of accesses by three threads.
 */
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { i32, LitmusSpec, Words } from '../../src/contract.ts';
import { PLAIN } from './_forms.ts';

const X: i32 = 0;
const Y: i32 = LINE_WORDS;

export function access(words: Words, self: i32, x: i32, y: i32, form: i32): i32 {
  if (form === PLAIN) {
    if (self === 0) {
      words[x] = 1; // plain: races on purpose, as do the next four
      return 0;
    }
    if (self === 1) {
      const seen = words[x];
      words[y] = 1;
      return seen;
    }
    const flag = words[y];
    return (flag << 2) | (words[x] << 4);
  }
  if (self === 0) {
    Atomics.store(words, x, 1); // [seq-cst] pairs with both loads of x
    return 0;
  }
  if (self === 1) {
    const seen = Atomics.load(words, x); // [seq-cst] before the store; pairs with the first thread's store
    Atomics.store(words, y, 1); // [seq-cst] after the load; pairs with the third thread's load of y
    return seen;
  }
  const flag = Atomics.load(words, y); // [seq-cst] before the next load; pairs with the second thread's store
  return (flag << 2) | (Atomics.load(words, x) << 4); // [seq-cst] after it; pairs with the first thread's store
}

/** The outcome is what the threads read. */
export function finals(words: Words, x: i32, y: i32): i32 {
  return 0;
}

export default {
  kind: 'litmus',
  name: 'wrc',
  title: 'Write-to-read causality',
  family: 'several readers',
  shape: 'WRC',
  threads: 3,
  locations: 2,
  reorders: 'load-load',
  program: 'x = 1 | read x; y = 1 | read y; read x',
  values: ['x, read by the second thread', 'y, read by the third thread', 'x, read by the third thread'],
  interleaved: ['0,0,0', '0,0,1', '0,1,0', '0,1,1', '1,0,0', '1,0,1', '1,1,1'],
  reordered: { '1,1,0': 'the third thread saw the effect, but not the cause' },
  forms: { atomic: 'forbidden', plain: 'interesting' },
  progress: 'wait-free',
  control: true,
  useWhen: 'for teaching and comparison only: it shows what the memory model allows',
  restrictions: ['the outcome does not tell whether the two loads or the load and the store were reordered'],
  sources: [{ who: 'Alglave, Maranget & Tautschnig', year: 2014, what: 'Herding cats, ACM TOPLAS 36(2)' }],
  layout: { X, Y },
  freeRunning: [],
  sizeWords: () => 2 * LINE_WORDS,
  access,
  finals,
} satisfies LitmusSpec;
