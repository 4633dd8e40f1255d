/**
 * The SHA-256 digest of each block of shared memory: pure arithmetic, and units of equal length.
 *
 * Source: FIPS 180-4, sections 4.1.2, 4.2.2 and 6.2. Blocks are whole words, big-endian, so the padding is always the
 * same 16 words.
 *
 * Given: the blocks. Written: 8 words per digest. From OWN: the initial hash value and the round constants.
 */
import { nowNs } from '../../src/atomics/clock.ts';
import type { DispatchSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { SCRATCH } from '../../src/lab/harness/protocol.ts';
import { JOB, MOST_THREADS, THREADS, UNITS } from './_jobs.ts';
import { addPhase, endUnit, GIVEN, nextPhase, nextUnit, OWN, prepare, sumOf, writtenBy } from './_phases.ts';

/** 4 KiB. */
const BLOCK_WORDS: i32 = 1024;
const DIGEST_WORDS: i32 = 8;
/** The words that SHA-256 processes at a time. */
const STEP_WORDS: i32 = 16;
const ROUNDS: i32 = 64;
const CONSTANTS: i32 = OWN + DIGEST_WORDS;
const MOST_BLOCKS: i32 = 16384;

/** Own words: the message schedule. */
const SCHEDULE: i32 = SCRATCH + 64;

export function digest(words: Words, control: Words, mine: Words, self: i32): void {
  const beganNs = nowNs();
  const digests = writtenBy(words, self);
  // Both loops end with the trial, see _phases.ts.
  while (nextPhase(words, control, mine, self, beganNs)) {
    let block: i32 = nextUnit(words, mine, self);
    while (block >= 0) {
      const at = Math.imul(block, DIGEST_WORDS);
      digestOf(words, (GIVEN + Math.imul(block, BLOCK_WORDS)) | 0, (digests + at) | 0, mine);
      endUnit(mine, sumOf(words, digests, at, DIGEST_WORDS), 4 * BLOCK_WORDS);
      block = nextUnit(words, mine, self);
    }
  }
}

function digestOf(words: Words, block: i32, hash: i32, mine: Words): void {
  for (let i: i32 = 0; i < DIGEST_WORDS; i++) words[hash + i] = words[OWN + i];
  for (let at: i32 = 0; at < BLOCK_WORDS; at = (at + STEP_WORDS) | 0) {
    for (let i: i32 = 0; i < STEP_WORDS; i++) mine[SCHEDULE + i] = words[block + at + i];
    compress(words, hash, mine);
  }
  // The padding: a 1, zeros, and the length in bits.
  for (let i: i32 = 0; i < STEP_WORDS; i++) mine[SCHEDULE + i] = 0;
  mine[SCHEDULE] = -2147483648;
  mine[SCHEDULE + STEP_WORDS - 1] = 32 * BLOCK_WORDS;
  compress(words, hash, mine);
}

/** Names are those of the standard. */
function compress(words: Words, hash: i32, mine: Words): void {
  for (let t: i32 = STEP_WORDS; t < ROUNDS; t++) {
    const w15 = mine[SCHEDULE + t - 15];
    const w2 = mine[SCHEDULE + t - 2];
    const sigma0 = rotr(w15, 7) ^ rotr(w15, 18) ^ shr(w15, 3);
    const sigma1 = rotr(w2, 17) ^ rotr(w2, 19) ^ shr(w2, 10);
    mine[SCHEDULE + t] = (sigma1 + mine[SCHEDULE + t - 7] + sigma0 + mine[SCHEDULE + t - 16]) | 0;
  }
  let a: i32 = words[hash];
  let b: i32 = words[hash + 1];
  let c: i32 = words[hash + 2];
  let d: i32 = words[hash + 3];
  let e: i32 = words[hash + 4];
  let f: i32 = words[hash + 5];
  let g: i32 = words[hash + 6];
  let h: i32 = words[hash + 7];
  for (let t: i32 = 0; t < ROUNDS; t++) {
    const sum1 = rotr(e, 6) ^ rotr(e, 11) ^ rotr(e, 25);
    const ch = (e & f) ^ (~e & g);
    const t1 = (h + sum1 + ch + words[CONSTANTS + t] + mine[SCHEDULE + t]) | 0;
    const sum0 = rotr(a, 2) ^ rotr(a, 13) ^ rotr(a, 22);
    const maj = (a & b) ^ (a & c) ^ (b & c);
    h = g;
    g = f;
    f = e;
    e = (d + t1) | 0;
    d = c;
    c = b;
    b = a;
    a = (t1 + sum0 + maj) | 0;
  }
  words[hash] = (words[hash] + a) | 0;
  words[hash + 1] = (words[hash + 1] + b) | 0;
  words[hash + 2] = (words[hash + 2] + c) | 0;
  words[hash + 3] = (words[hash + 3] + d) | 0;
  words[hash + 4] = (words[hash + 4] + e) | 0;
  words[hash + 5] = (words[hash + 5] + f) | 0;
  words[hash + 6] = (words[hash + 6] + g) | 0;
  words[hash + 7] = (words[hash + 7] + h) | 0;
}

function shr(x: i32, n: i32): i32 {
  return (x >> n) & ((1 << (32 - n)) - 1);
}

function rotr(x: i32, n: i32): i32 {
  return shr(x, n) | (x << (32 - n));
}

export default {
  name: 'sha-256',
  kind: 'dispatch',
  title: 'SHA-256 of blocks',
  question: 'How many bytes per second do all threads hash together?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'bytes',
  value: 'operations-over-time',
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that take blocks', word: THREADS },
    blocks: { default: 128, what: 'blocks of 4 KiB, each a unit', word: UNITS },
  },
  roles: ({ threads }) => Array<string>(threads).fill('digest'),
  selves: ({ threads }) => [...Array(threads).keys()],
  refuses: (dispatch, { threads, blocks }) => {
    if (blocks < 1 || blocks > MOST_BLOCKS) return `there must be from 1 to ${MOST_BLOCKS} blocks`;
    if (threads < 1 || threads > MOST_THREADS) return `the jobs here are for 1 to ${MOST_THREADS} threads`;
    return dispatch.sizeWords(threads) <= JOB ? null : `it needs more than ${JOB} words`;
  },
  sizeWords: (dispatch, { threads, blocks }) =>
    GIVEN + blocks * (BLOCK_WORDS + (dispatch.assigns === 'every-thread' ? threads : 1) * DIGEST_WORDS),
  init: (dispatch, words, { threads, blocks }) => {
    dispatch.init(words, threads);
    const copies = dispatch.assigns === 'every-thread' ? threads : 1;
    prepare(words, copies, blocks * BLOCK_WORDS, blocks * DIGEST_WORDS);
    addPhase(words, blocks);
    const primes: number[] = [];
    for (let n = 2; primes.length < ROUNDS; n++) if (primes.every((prime) => n % prime !== 0)) primes.push(n);
    // Section 5.3.3 and 4.2.2: the first 32 bits of the fractional parts of square and cube roots.
    const roots = [...primes.slice(0, DIGEST_WORDS).map(Math.sqrt), ...primes.map(Math.cbrt)];
    words.set(
      roots.map((root) => (root % 1) * 2 ** 32),
      OWN,
    ); // plain: not shared yet
  },
  figures: ([{ sum }]) => ({ serialNs: sum }),
  violations: ([{ errors, items }]) =>
    errors > 0 ? [`${errors} of ${items} jobs had another result than in one thread`] : [],
} satisfies ScenarioSpec<DispatchSpec>;
