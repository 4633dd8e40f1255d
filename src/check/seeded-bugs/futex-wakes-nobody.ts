/** A three-state mutex whose unlock wakes no thread: an exercise in docs/reference/checking.md. */
import { LINE_WORDS } from '../../atomics/layout.ts';
import { pause } from '../../atomics/pause.ts';
import { park } from '../../atomics/wait.ts';
import type { i32, LockSpec, Words } from '../../contract.ts';

const STATE: i32 = 0;
const SPINS: i32 = LINE_WORDS;

const FREE: i32 = 0;
const HELD: i32 = 1;
const CONTENDED: i32 = 2;

export function init(words: Words, threads: i32): void {
  words[SPINS] = 100; // plain: not shared yet
}

function isTaken(words: Words): boolean {
  // [acquire] pairs with unlock's [release] exchange.
  return Atomics.compareExchange(words, STATE, FREE, HELD) === FREE;
}

function isTakenSoon(words: Words): boolean {
  const spins = words[SPINS]; // plain: constant after init
  for (let i: i32 = 0; i < spins; i++) {
    if (isTaken(words)) return true;
    pause();
  }
  return false;
}

export function lock(words: Words, self: i32): i32 {
  if (isTaken(words)) return 0;
  let failed: i32 = 1;
  if (isTakenSoon(words)) return failed;
  // [acquire] pairs with unlock's [release] exchange. Ends when its FREE is found here.
  while (Atomics.exchange(words, STATE, CONTENDED) !== FREE) {
    failed = (failed + 1) | 0;
    park(words, STATE, CONTENDED);
  }
  return failed;
}

export function unlock(words: Words, self: i32): boolean {
  // BROKEN: a thread may be asleep. [release] pairs with isTaken's and lock's [acquire]
  return Atomics.exchange(words, STATE, FREE) !== FREE;
}

export default {
  kind: 'lock',
  name: 'futex-wakes-nobody',
  title: 'Three-state mutex that wakes nobody',
  family: 'broken',
  fairness: 'none',
  waiting: 'spin-then-park',
  sharedBy: 'many',
  detects: 'free-unlock',
  progress: 'blocking',
  useWhen: 'never: it is broken on purpose',
  restrictions: ['broken on purpose'],
  sources: [{ who: 'this project', year: 2026, what: 'futex, broken' }],
  layout: { STATE, SPINS },
  legend: { values: { STATE: { FREE, HELD, CONTENDED } } },
  freeRunning: [],
  tunables: { spins: { word: SPINS, default: 100, min: 0, max: 1000000, what: 'spin iterations before parking' } },
  sizeWords: () => 2 * LINE_WORDS,
  init,
  lock,
  unlock,
} satisfies LockSpec;
