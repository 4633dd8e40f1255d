/**
 * Each thread gets all units, so that all do the whole job at the same time: how the CPUs scale with exactly this work.
 * Nothing is shared and all shares are equal, so what is missing to the number of threads, the CPUs themselves lack: two
 * of them may be hardware threads of one core.
 *
 * Words, one line per thread:
 *   LEFT      units that the thread has not taken: all or none
 *   THREADS   number of threads, in the line of thread 0; constant after init, and read only by `start`
 *
 * Thread contract: `start` from one thread while no other takes; each `self` belongs to one thread. Progress: wait-free.
 */
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { DispatchSpec, i32, Words } from '../../src/contract.ts';

const LEFT: i32 = 0;
const THREADS: i32 = 1;

export function init(words: Words, threads: i32): void {
  words[THREADS] = threads; // plain: not shared yet
}

export function start(words: Words, units: i32): void {
  const threads = words[THREADS]; // plain: constant after init
  // plain: no thread takes during `start`
  for (let thread: i32 = 0; thread < threads; thread++) words[LEFT + Math.imul(thread, LINE_WORDS)] = units;
}

export function take(words: Words, self: i32, into: Words, at: i32): i32 {
  const mine = (LEFT + Math.imul(self, LINE_WORDS)) | 0;
  const count = words[mine]; // plain: only this thread accesses its word during a job, as below
  if (count === 0) return 0;
  words[mine] = 0;
  into[at] = 0; // plain: the caller's own words
  return count;
}

export default {
  kind: 'dispatch',
  name: 'every-unit',
  title: 'The whole job in each thread',
  family: 'control',
  assigns: 'every-thread',
  takes: 'share',
  progress: 'wait-free',
  control: true,
  useWhen: 'for teaching and comparison only: it shows how the CPUs scale with the same work and nothing shared',
  restrictions: ['every unit is executed once per thread', 'each job takes as long as its slowest thread'],
  sources: [{ who: 'this project', year: 2026, what: 'the whole job in each thread' }],
  layout: { LEFT, THREADS },
  freeRunning: [],
  sizeWords: (threads) => threads * LINE_WORDS,
  init,
  start,
  take,
} satisfies DispatchSpec;
