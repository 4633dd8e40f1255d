/**
 * One thread follows a chain through memory: a load can start only when the previous one has returned. Each trial
 * continues where the last one ended: if it always started at the same line, it would visit the same part, which would
 * end up in the caches.
 */

import { walk } from '#subject';
import type { i32, ScenarioSpec, WalkSpec, Words } from '../../src/contract.ts';
import { ERRORS, OPS, PARAM, SCRATCH, STOP } from '../../src/lab/harness/protocol.ts';

const LINES: i32 = PARAM;
/** The line with which the next trial starts, in own words, which persist across trials. */
const AT: i32 = SCRATCH;

/** Loads between two checks of STOP: about 100 µs if they come from memory. */
const STRETCH: i32 = 1024;

/** 1 GiB, which takes several seconds to initialize. */
const MOST_LINES: i32 = 1 << 24;

export function follow(words: Words, control: Words, mine: Words, self: i32): void {
  const lines: i32 = mine[LINES]; // plain: own words
  let at: i32 = mine[AT];
  let loads: i32 = 0;
  let astray: i32 = 0;
  let stop: i32 = 0;
  while (stop === 0) {
    at = walk(words, lines, at, STRETCH);
    loads = (loads + STRETCH) | 0;
    if (at < 0 || at >= lines) {
      astray = (astray + 1) | 0;
      at = 0;
    }
    stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  mine[AT] = at;
  mine[OPS] = loads; // plain: own words, published by the worker's add to FINISHED
  mine[ERRORS] = astray;
}

export default {
  name: 'latency',
  kind: 'walk',
  title: 'Dependent loads',
  question: 'How long does a load take if it depends on the previous one?',
  metric: { name: 'load', unit: 'ns', better: 'lower' },
  operations: 'loads',
  value: 'operations-over-time',
  instances: 1,
  params: {
    lines: { default: 1048576, what: '64-byte lines in the chain', word: LINES },
  },
  roles: () => ['follow'],
  selves: () => [0],
  refuses: (walk, { lines }) => {
    if (walk.does !== 'chase') return 'its loads are independent, which measures bandwidth';
    return lines >= 1 && lines <= MOST_LINES ? null : `lines must be from 1 to ${MOST_LINES}`;
  },
  sizeWords: (walk, { lines }) => walk.sizeWords(lines),
  init: (walk, words, { lines }) => walk.init(words, lines),
  violations: ([{ errors }]) => (errors > 0 ? [`the chain left its region ${errors} times`] : []),
} satisfies ScenarioSpec<WalkSpec>;
