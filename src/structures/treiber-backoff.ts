/**
 * Treiber's stack with a back-off after each failed exchange: the control for elimination, which waits as long but can
 * meet another operation meanwhile.
 *
 * Source: treiber.ts; Hendler, Shavit & Yerushalmi, "A scalable lock-free stack algorithm", SPAA 2004, who compare
 * theirs with a stack that backs off. Differences: the back-off has a fixed length.
 *
 * Words (each group on its own line):
 *   TOP       the node of the newest item, or NONE
 *   PATIENCE  pauses per back-off; constant after init
 *   POOL…     the number of free slots, and the nodes (_nodes.ts)
 *
 * Thread contract, order, full and empty, wrap and ABA: as treiber.ts.
 * Progress: lock-free; the back-off is bounded. A thread that stops forever takes at most one slot and one node with it.
 */
import { LINE_WORDS } from '../atomics/layout.ts';
import { pause } from '../atomics/pause.ts';
import type { i32, StackSpec, Words } from '../contract.ts';
import { CURSOR, FREE, initPool, LINK, LOST, NODE_WORDS, NODES, NONE, PAYLOAD, poolWords, REFS } from './_nodes.ts';
import { tryCreate, tryLink, tryUnlink } from './_stack.ts';
import { USUAL_PATIENCE } from './elimination.ts';

const TOP: i32 = 0;
const PATIENCE: i32 = LINE_WORDS;
const POOL: i32 = 2 * LINE_WORDS;

const REFUSED: i32 = -1;

export function init(words: Words, capacitySlots: i32, threads: i32): void {
  words[PATIENCE] = USUAL_PATIENCE; // plain: not shared yet
  initPool(words, POOL, capacitySlots);
}

export function push(words: Words, self: i32, value: i32): i32 {
  let failed: i32 = 0;
  let node = tryCreate(words, POOL, value); // LP if full
  // Ends with a node, or without one; a failure proves that another thread has reserved or freed a slot.
  while (node === LOST) {
    failed = (failed + 1) | 0;
    stayAway(words);
    node = tryCreate(words, POOL, value);
  }
  if (node === NONE) return REFUSED;
  // LP. Ends with success; a failure proves that another thread has pushed or popped.
  while (!tryLink(words, TOP, node)) {
    failed = (failed + 1) | 0;
    stayAway(words);
  }
  return failed;
}

export function pop(words: Words, self: i32, into: Words, at: i32): i32 {
  let failed: i32 = 0;
  let node = tryUnlink(words, TOP, POOL, into, at); // LP
  // Ends with a node, or without one; a failure proves that another thread has pushed or popped.
  while (node === LOST) {
    failed = (failed + 1) | 0;
    stayAway(words);
    node = tryUnlink(words, TOP, POOL, into, at);
  }
  return node === NONE ? REFUSED : failed;
}

function stayAway(words: Words): void {
  const pauses = words[PATIENCE]; // plain: constant after init
  for (let i: i32 = 0; i < pauses; i++) pause();
}

export default {
  kind: 'stack',
  name: 'treiber-backoff',
  title: "Treiber's stack with backoff",
  family: 'list',
  meets: 'top',
  refusals: 'in-flight',
  progress: 'lock-free',
  control: true,
  isForTeaching: true,
  useWhen: 'for teaching and comparison only: it separates the effect of backoff from that of elimination',
  restrictions: [
    'the limitations of treiber',
    'a thread that has lost an exchange backs off for a fixed time, even if the top is free by then',
  ],
  sources: [
    { who: 'Treiber', year: 1986, what: 'Systems programming: coping with parallelism, IBM RJ 5118' },
    { who: 'Hendler, Shavit & Yerushalmi', year: 2004, what: 'A scalable lock-free stack algorithm, SPAA' },
  ],
  layout: { TOP, FREE: POOL + FREE, CURSOR: POOL + CURSOR },
  legend: {
    records: {
      node: { at: POOL + NODES, length: NODE_WORDS, words: { REFS, LINK, PAYLOAD } },
    },
    values: { TOP: { NONE }, LINK: { NONE } },
    pointers: ['TOP', 'LINK'],
  },
  freeRunning: [],
  tunables: {
    patience: { word: PATIENCE, default: USUAL_PATIENCE, min: 1, max: 1000000, what: 'pauses after a failed exchange' },
  },
  sizeWords: (capacitySlots) => POOL + poolWords(capacitySlots),
  init,
  push,
  pop,
} satisfies StackSpec;
