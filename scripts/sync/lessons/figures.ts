/** What the lessons' charts and diagrams show, by the name of their file. */
import { drawBoxes } from './boxes.ts';
import { drawCompetingWrites } from './coherence-run.ts';
import type { CostChart } from './costs.ts';
import { drawStoreBuffers } from './hardware.ts';
import { drawMessages } from './messages.ts';
import type { OutcomeChart } from './outcomes.ts';
import { drawListInsertion, drawRing } from './structures.ts';

const CALL = 'call.nested/function-call/js/1/none';
const MESSAGE = 'eventcount.wake-up-loop/message-event/js/2/cores';
const UNITS = 'dispatch.units/shared-index/wasm/2/cores/exponential=1,';

export const CHARTS: Readonly<Record<string, CostChart>> = {
  '0-costs': {
    lab: 'ladder',
    title: 'Time to reach other code',
    rows: [
      ['function call', CALL],
      ['cache line to a polling core', 'signal.ping-pong/cas-one-line/js/2/cores'],
      ['waking a sleeping thread', 'eventcount.wake-up/park/js/2/cores'],
      ['TCP round trip within the machine', 'call.request/tcp-loopback/js/1/none'],
    ],
    claims: [
      [1, 0, 2],
      [2, 1, 20],
      [3, 2, 1],
    ],
  },
  '1-costs': {
    lab: 'ladder',
    title: 'Overhead of handing over work',
    rows: [
      ['function call', CALL],
      ['message to a running worker', MESSAGE],
      ['task in a thread pool, and reply', 'call.request/piscina-task/js/1/none'],
      ['new worker, and reply', 'call.request/new-worker/js/1/none'],
    ],
    claims: [
      [3, 2, 100],
      [2, 0, 1000],
    ],
  },
  '2-costs': {
    lab: 'false-sharing',
    title: 'Time per atomic add in JavaScript, with a counter per thread',
    rows: [4, 32, 64, 256].map((bytes) => [
      `${bytes} bytes apart`,
      `counter.add/striped/js/2/cores/strideBytes=${bytes}`,
    ]),
    claims: [
      [0, 2, 1.5],
      [1, 2, 1.5],
      [3, 2, 0.7],
    ],
  },
  '3-costs': {
    lab: 'locks',
    title: 'Time per operation with a mutex, for all threads together',
    rows: [
      ['1 thread: 0.2 µs locked, 1 µs not', 'lock.contended/mutex()/js/1/cores/insideNs=200,outsideNs=1000,threads=1'],
      ['2 threads: 0.2 µs locked, 1 µs not', 'lock.contended/mutex()/js/2/cores/insideNs=200,outsideNs=1000'],
      ['1 thread: only lock and unlock', 'lock.contended/mutex()/js/1/cores/threads=1'],
      ['2 threads: only lock and unlock', 'lock.contended/mutex()/js/2/cores'],
    ],
    claims: [
      [0, 1, 1.4],
      [3, 2, 1.1],
    ],
  },
  '4-costs': {
    lab: 'waiting',
    title: 'Wake-up latency on two CPUs, with reading the clock',
    rows: [
      ['1 waiter, spinning', 'eventcount.wake-up/pause/js/2/cores'],
      ['1 waiter, sleeping', 'eventcount.wake-up/park/js/2/cores'],
      ['7 waiters, spinning', 'eventcount.wake-up/pause/js/8/cores/waiters=7'],
      ['7 waiters, sleeping', 'eventcount.wake-up/park/js/8/cores/waiters=7'],
    ],
    claims: [
      [1, 0, 5],
      [2, 3, 2],
    ],
  },
  '5-costs': {
    lab: 'structures',
    title: 'Time per operation, for two threads together',
    rows: [
      ['stack, lock-free, no backoff', 'stack.pairs/treiber/js/2/cores'],
      ['stack, with a mutex', 'stack.pairs/stack-futex/js/2/cores'],
      ['hash map, reads without a lock', 'map.mix/open-addressing/js/2/cores/readPercent=90'],
      ['hash map, with a mutex', 'map.mix/map-futex/js/2/cores/readPercent=90'],
    ],
    claims: [
      [0, 1, 0.9],
      [3, 2, 1.3],
    ],
  },
  '6-costs': {
    lab: 'line-state',
    title: 'Time per access, by the state of its cache line',
    rows: [
      ['load, shared', 'operation.line-state/load/wasm/2/same-l3/state=1'],
      ['load, modified by another core', 'operation.line-state/load/wasm/2/same-l3'],
      ['atomic add, only copy', 'operation.line-state/add/wasm/2/same-l3/state=0'],
      ['atomic add, modified by another core', 'operation.line-state/add/wasm/2/same-l3'],
    ],
    claims: [
      [1, 0, 3],
      [3, 2, 3],
    ],
  },
  '7-batches': {
    lab: 'batching',
    title: 'Time per item, by the items for each acquisition of a ticket lock',
    rows: [
      ['1 item', 'lock.units/ticket/js/2/cores'],
      ...[4, 16, 64, 256].map((items) => [`${items} items`, `lock.units/ticket/js/2/cores/batch=${items}`] as const),
    ],
    claims: [
      [0, 2, 2],
      [4, 3, 0.7],
    ],
  },
  '7-units': {
    lab: 'speedup',
    title: 'Time per µs of work, as two threads claim units of random length',
    rows: [
      ['1 unit per thread', `${UNITS}unitNs=2000000,units=2`],
      ['10', `${UNITS}unitNs=200000,units=20`],
      ['100', `${UNITS}unitNs=20000`],
      ['1,000', `${UNITS}unitNs=2000,units=2000`],
      ['10,000', `${UNITS}unitNs=200,units=20000`],
    ],
    claims: [
      [0, 2, 1.1],
      [4, 2, 1.05],
    ],
  },
  '7-pinning': {
    lab: 'pinning',
    title: 'Round trip between two threads that spin, then sleep',
    rows: [
      ['not pinned', 'ring.ping-pong/spsc-cached/js/2/none'],
      ['pinned to two cores', 'ring.ping-pong/spsc-cached/js/2/cores'],
      ['pinned to the same CPU', 'ring.ping-pong/spsc-cached/js/2/0'],
    ],
    claims: [
      [1, 0, 0.8],
      [2, 1, 100],
    ],
  },
};

export const OUTCOMES: Readonly<Record<string, OutcomeChart>> = {
  '6-store-buffering': {
    shape: 'sb',
    labels: {
      '0,1': 'only the first reads 0',
      '1,0': 'only the second reads 0',
      '1,1': 'neither reads 0',
      '0,0': 'both read 0',
    },
    reordered: '0,0',
  },
  '6-message-passing': {
    shape: 'mp',
    labels: {
      '0,0': 'no flag, old data',
      '0,1': 'no flag, new data',
      '1,1': 'flag, new data',
      '1,0': 'flag, but old data',
    },
    reordered: '1,0',
  },
};

export const DIAGRAMS: Readonly<Record<string, string>> = {
  '0-coherence': drawMessages(
    ['core 0', 'directory', 'core 1'],
    [
      [0, 1, 'I want to read'],
      [1, 0, 'a copy: PRICE is 10'],
      [2, 1, 'I want to write'],
      [1, 0, 'invalidate'],
      [0, 1, 'acknowledged'],
      [1, 2, 'the only copy is yours'],
      { lane: 2, note: 'writes PRICE = 12' },
    ],
  ),
  '0-twin': drawMessages(
    ['cache', 'web server', 'database', 'editor'],
    [
      [1, 0, 'get: a miss'],
      [2, 1, 'the price is 10'],
      [3, 2, 'set it to 12'],
      [3, 0, 'invalidate'],
      [1, 0, 'put 10'],
      { lane: 0, note: 'stale', isFault: true },
    ],
  ),
  '1-scan': drawBoxes([
    [
      'The heights, in three blocks',
      [
        [3, 5, 2],
        [4, 1, 8],
        [6, 9, 7],
      ],
    ],
    ['1. In parallel: the peak of each block', [[5], [8], [9]]],
    ['2. Sequentially: the peak of all blocks before it', [[0], [5], [8]]],
    [
      '3. In parallel: each block continues from that value',
      [
        [3, 5, 5],
        [5, 5, 8],
        [8, 9, 9],
      ],
    ],
  ]),
  '1-twin': drawMessages(
    ['shop A', 'database', 'shop B'],
    [
      [1, 0, '1 seat is left'],
      [1, 2, '1 seat is left'],
      [2, 1, 'sell one'],
      [0, 1, 'sell one'],
      { lane: 1, note: '2 tickets, 1 seat', isFault: true },
    ],
  ),
  '2-queue': drawMessages(
    ['holder A', 'the tail', 'waiter B'],
    [
      [2, 1, 'exchange: B is last'],
      [1, 2, 'it was A'],
      [2, 0, 'A.next = B'],
      { lane: 2, note: 'spins on B.waiting' },
      { lane: 0, note: 'finishes, reads A.next' },
      [0, 2, 'B.waiting = 0'],
      { lane: 2, note: 'holds the lock' },
    ],
  ),
  '2-window': drawMessages(
    ['holder A', 'the tail', 'waiter B'],
    [
      [2, 1, 'exchange: B is last'],
      { lane: 0, note: 'A.next is empty' },
      [0, 1, 'CAS from A to none'],
      [1, 0, 'fails: it is B'],
      { lane: 0, note: 'spins on A.next' },
      [2, 0, 'A.next = B'],
      [0, 2, 'B.waiting = 0'],
    ],
  ),
  '2-twin': drawMessages(
    ['bidder A', 'server', 'bidder B'],
    [
      [1, 0, 'no bid, version 1'],
      [1, 2, 'no bid, version 1'],
      [2, 1, 'bid 9 if version 1'],
      { lane: 1, note: '9, version 2' },
      [0, 1, 'bid 5 if version 1'],
      [1, 0, 'rejected'],
    ],
  ),
  '3-twin': drawMessages(
    ['transaction A', 'server X', 'server Y', 'transaction B'],
    [
      [0, 1, 'lock x: granted'],
      [3, 2, 'lock y: granted'],
      [0, 2, 'lock y'],
      { lane: 2, note: 'A waits for B', isFault: true },
      [3, 1, 'lock x'],
      { lane: 1, note: 'B waits for A', isFault: true },
    ],
  ),
  '4-permits': drawMessages(
    ['releaser', 'the count', 'sleeper A', 'sleeper B'],
    [
      [0, 1, 'add: 0 to 1'],
      [0, 2, 'wake one'],
      [0, 1, 'add: 1 to 2'],
      { lane: 0, note: 'no wake', isFault: true },
      [2, 1, 'take: 2 to 1'],
      { lane: 3, note: 'sleeps on', isFault: true },
    ],
  ),
  '4-rounds': drawBoxes([
    ['Round 0, before its barrier', [['even buffer: write yours'], ['odd buffer: unused']]],
    ['After that barrier, and before the next', [['even buffer: read the others'], ['odd buffer: write yours']]],
    ['After the barrier of round 1', [['even buffer: write yours'], ['odd buffer: read the others']]],
  ]),
  '4-twin': drawMessages(
    ['client', 'server', 'deployer'],
    [
      [1, 0, 'settings, version 7'],
      [2, 1, 'change the settings'],
      { lane: 1, note: 'version 8, no watcher' },
      [0, 1, 'watch from version 7'],
      [1, 0, 'at once: version 8'],
    ],
  ),
  '5-tag': drawBoxes([
    ['CURRENT, as thread 0 has read it', [['tag 0'], ['index 0']]],
    ['After the first update of thread 1', [['tag 1'], ['index 2']]],
    ['After its second: the same index, but another word', [['tag 2'], ['index 0']]],
  ]),
  '5-list': drawListInsertion(),
  '5-ring': drawRing(4, 6, 9),
  '5-twin': drawMessages(
    ['worker A', 'store', 'worker B'],
    [
      [0, 1, 'write, with token 1'],
      { lane: 0, note: 'pauses; its lease expires' },
      [2, 1, 'write, with token 2'],
      [0, 1, 'write, with token 1'],
      [1, 0, 'rejected: 1 is old'],
    ],
  ),
  '6-competing-writes': drawCompetingWrites(),
  '6-store-buffers': drawStoreBuffers(),
  '6-twin': drawMessages(
    ['eastbound', 'replica A', 'replica B', 'westbound'],
    [
      [0, 1, 'write EAST = 1'],
      [3, 2, 'write WEST = 1'],
      [1, 0, 'WEST is 0'],
      [2, 3, 'EAST is 0'],
      { lane: 3, note: 'enters too', isFault: true },
      [1, 2, 'copy EAST = 1'],
      [2, 1, 'copy WEST = 1'],
    ],
  ),
  '7-first-touch': drawBoxes([
    ['Six pages, by the thread that will use them', [['thread A, on node 0'], ['thread B, on node 1']]],
    ['Where they are if A fills the whole array', [Array(6).fill('node 0')]],
    ['Where they are if each thread fills its part', [Array(3).fill('node 0'), Array(3).fill('node 1')]],
  ]),
};
