/**
 * Follows a chain through all lines of a region: each load returns the address of the next, so the next must wait for
 * it. The time per load is the memory latency.
 *
 * Source: McVoy & Staelin, "lmbench: portable tools for performance analysis", USENIX 1996, its memory read latency
 * (lat_mem_rd). Differences: the chain visits the lines in pseudo-random order instead of a fixed stride, so that no
 * prefetcher can predict the next one. The order is a linear congruential sequence modulo a power of two. It is one
 * cycle through all numbers below the modulus, as its multiplier is 1 modulo 4 and its increment odd (Hull & Dobell,
 * "Random Number Generators", SIAM Review 4(3), 1962); numbers beyond the last line are skipped. The two constants are
 * the well-known ones of Press et al., Numerical Recipes, 2nd ed., section 7.1. The order is the same in every run.
 *
 * Words: a line of 64 bytes for each of `lines`.
 *   NEXT  the line's first word: the number of the next line in the chain; constant after init
 *
 * Thread contract: any number of threads at once, as the region is read-only after init. `at` is a line's number.
 * Progress: wait-free.
 */
import type { i32, WalkSpec, Words } from '../../src/contract.ts';

const NEXT: i32 = 0;
/**
 * 64 bytes: the unit of transfer between memory and core on nearly every CPU. As a shift, to compute an index from a
 * line's number.
 */
const WALK_LINE_SHIFT: i32 = 4;
const WALK_LINE_WORDS: i32 = 16;

const MULTIPLIER: i32 = 1664525;
const INCREMENT: i32 = 1013904223;

/** Writes the chain in its own order, from line 0: the part that stays in the caches is the end, which is read last. */
export function init(words: Words, lines: i32): void {
  const mask: i32 = maskOf((lines - 1) | 0);
  let line: i32 = 0;
  // Ends at the last line of the chain. plain: not shared yet
  for (let i: i32 = 0; i < lines; i++) {
    const next: i32 = lineAfter(line, lines, mask);
    words[(line << WALK_LINE_SHIFT) + NEXT] = next;
    line = next;
  }
}

/** The smallest number of the form 2^n - 1 that is at least `most`. */
function maskOf(most: i32): i32 {
  let mask: i32 = 0;
  while (mask < most) mask = (mask << 1) | 1; // ends when it has as many bits
  return mask;
}

/** The line that follows `line` in the sequence, skipping numbers beyond the last line. */
function lineAfter(line: i32, lines: i32, mask: i32): i32 {
  let next: i32 = numberAfter(line, mask);
  // Ends: the sequence returns to `line` at the latest. Fewer than half of its numbers are skipped, so it takes few
  // iterations.
  while (next >= lines) next = numberAfter(next, mask);
  return next;
}

function numberAfter(number: i32, mask: i32): i32 {
  return (Math.imul(number, MULTIPLIER) + INCREMENT) & mask;
}

export function walk(words: Words, lines: i32, at: i32, count: i32): i32 {
  let line: i32 = at;
  // Ends after `count` loads. plain: constant after init
  for (let i: i32 = 0; i < count; i++) line = words[(line << WALK_LINE_SHIFT) + NEXT];
  return line;
}

export default {
  kind: 'walk',
  name: 'pointer-chase',
  title: 'Pointer chase: each load needs the result of the last',
  family: 'random',
  does: 'chase',
  bytesPerLine: 64,
  control: true,
  progress: 'wait-free',
  useWhen: 'for teaching and comparison only: it measures memory latency',
  restrictions: [
    'some loads can hit a cache even in a region of twice its size, which lowers the result',
    'most loads also include a TLB miss, as random loads of a program do',
  ],
  sources: [
    {
      who: 'McVoy & Staelin',
      year: 1996,
      what: 'lmbench: portable tools for performance analysis',
      url: 'https://www.usenix.org/legacy/publications/library/proceedings/sd96/mcvoy.html',
    },
    {
      who: 'Hull & Dobell',
      year: 1962,
      what: 'Random Number Generators',
      url: 'https://doi.org/10.1137/1004061',
    },
  ],
  layout: { NEXT },
  freeRunning: [],
  sizeWords: (lines) => lines * WALK_LINE_WORDS,
  init,
  walk,
} satisfies WalkSpec;
