/**
 * The object under the three-state mutex: each thread executes its own operations, one after another, and parks if the
 * wait is long.
 *
 * Source: Drepper, "Futexes are tricky", 2011, for the mutex (src/locks/futex.ts).
 *
 * Words (each group on its own line):
 *   LOCK…    the mutex, two lines
 *   OBJECT…  the object, see _object.ts; accessed only by the holder
 *
 * Line transfers per operation: the mutex and the object, if another thread held the mutex last.
 *
 * Thread contract: any number of threads. Progress: blocking; a preempted holder blocks all threads. Fairness: none.
 */
import type { DelegationSpec, i32, Words } from '../contract.ts';
import { init as initLock, LOCK_WORDS, lock, SPIN_TRIES, SPINS, unlock } from '../locks/futex.ts';
import { COUNT, OBJECT_WORDS, run } from './_object.ts';

const OBJECT: i32 = LOCK_WORDS;

export function init(words: Words, threads: i32): void {
  initLock(words, threads);
}

export function execute(words: Words, self: i32, operation: i32, argument: i32): i32 {
  lock(words, self);
  const result = run(words, OBJECT, operation, argument); // LP in it. plain: ordered by the mutex
  unlock(words, self);
  return result;
}

export default {
  kind: 'delegation',
  name: 'inside-futex',
  title: 'Object under a three-state mutex',
  family: 'lock',
  runs: 'caller',
  waiting: 'spin-then-park',
  progress: 'blocking',
  useWhen: 'in doubt: it is fast for very short operations, and tolerates oversubscription',
  restrictions: ['the object moves to the CPU of each calling thread', 'not starvation-free'],
  sources: [
    { who: 'Drepper', year: 2011, what: 'Futexes are tricky', url: 'https://www.akkadia.org/drepper/futex.pdf' },
  ],
  layout: { SPINS, OBJECT, COUNT: OBJECT + COUNT },
  freeRunning: ['COUNT'],
  tunables: {
    spins: { word: SPINS, default: SPIN_TRIES, min: 0, max: 1000000, what: 'spin iterations before parking' },
  },
  sizeWords: () => OBJECT + OBJECT_WORDS,
  init,
  execute,
} satisfies DelegationSpec;
