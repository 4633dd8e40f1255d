import { expect, test } from 'vitest';
import { algorithm } from './algorithms.ts';
import { lineOf } from './steps.ts';

/** Different threads write or poll these words, so each needs a cache line of its own. */
const PADDED: Record<string, readonly string[]> = {
  'spsc-adaptive': ['HEAD', 'TAIL', 'HEAD_OWN', 'TAIL_OWN'],
  'spsc-batched': ['HEAD', 'TAIL', 'HEAD_OWN', 'TAIL_OWN'],
  'spsc-bytes': ['HEAD', 'TAIL', 'MASK', 'RECORDS'],
  'mpsc-bytes': ['HEAD', 'TAIL', 'HEAD_SEEN', 'MASK', 'RECORDS'],
  'ms-queue': ['HEAD', 'TAIL'],
  'ttas-backoff': ['STATE', 'MAX_PAUSES'],
  ticket: ['NEXT', 'SERVING'],
  'ticket-pb': ['NEXT', 'SERVING', 'PAUSES_PER_PLACE'],
  anderson: ['NEXT', 'MASK', 'SLOTS'],
  clh: ['TAIL', 'SENTINEL', 'THREADS'],
  mcs: ['TAIL', 'NODES'],
  'mcs-park': ['TAIL', 'SPINS', 'NODES'],
  'c-tkt-tkt': ['NEXT', 'SERVING', 'PASSES', 'NODES'],
  hmcs: ['ROOT', 'PASSES', 'NODES'],
  futex: ['STATE', 'SLEEPERS'],
  adaptive: ['STATE', 'PATIENCE', 'SLEEPERS'],
  recoverable: ['STATE', 'SLEEPERS'],
  'rw-ticket': ['CAME', 'GONE'],
  'rw-phase-fair': ['RIN', 'ROUT', 'WIN', 'WOUT'],
  'rw-distributed': ['WRITER', 'NEXT', 'SERVING', 'READERS'],
  central: ['ARRIVED', 'EPISODE', 'OTHERS'],
  parking: ['ARRIVED', 'EPISODE', 'SLEEPERS', 'OTHERS'],
  'cas-backoff': ['COUNT', 'MAX_PAUSES'],
  striped: ['MASK', 'CELLS'],
  'per-thread': ['STRIDE_BYTES', 'CELLS'],
  combining: ['LOCK', 'COUNT', 'THREADS', 'RECORDS'],
  'chase-lev': ['TOP', 'BOTTOM', 'TOP_SEEN', 'MASK', 'SLOTS'],
};

test.for(Object.entries(PADDED))('%s separates %j', ([name, words]) => {
  const { layout } = algorithm(name).spec;
  expect(Object.keys(layout)).toEqual(expect.arrayContaining([...words]));
  expect(new Set(words.map((word) => lineOf(layout[word]))).size).toBe(words.length);
});
