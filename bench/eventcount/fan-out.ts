/**
 * Requests that need a reply from each of `servers` servers, and so end with the slowest. Servers sleep instead of
 * working, as many of them share a CPU: for `fastUs` ± half of it, or SLOW times `fastUs` in `slowPercent` of all cases.
 *
 * With `backups`, each server has another one beside it, which gets a copy of the request if there is no reply after
 * `copyAfterUs`. The first reply counts, and cancels the other.
 *
 * Clients need no threads: the server with the last reply records the latency and sends the next request. JavaScript
 * only, as each client has its own part of the words, with an eventcount in it.
 */
import { advance, awaitCount } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import { parkWithin } from '../../src/atomics/timed-park.ts';
import { wake } from '../../src/atomics/wait.ts';
import type { EventcountSpec, i32, Params, ScenarioSpec, ThreadOutcome, Words } from '../../src/contract.ts';
import {
  ITEMS,
  OPS,
  PARAM,
  SAMPLES,
  SAMPLES_CAPACITY,
  SAMPLES_TAKEN,
  SCRATCH,
  STOP,
  SUM,
} from '../../src/lab/harness/protocol.ts';

/** How many times as long as others slow replies take. */
const SLOW = 10;

/** More threads would take longer to start than a cell may. */
const MOST_THREADS = 128;

const CLIENTS: i32 = PARAM;
const SERVERS: i32 = PARAM + 1;
const BACKUPS: i32 = PARAM + 2;
const COPY_AFTER_US: i32 = PARAM + 3;
const FAST_US: i32 = PARAM + 4;
const SLOW_PERCENT: i32 = PARAM + 5;
const FAST_CLIENTS: i32 = PARAM + 6;

/** Own word: the number of the last request. The words persist, so the next trial continues from there. */
const SO_FAR: i32 = SCRATCH;

/** A client's words, before those of its eventcount. When the request was sent; the number that ends the trial. */
const SENT_NS: i32 = 0;
const LAST: i32 = 1;
/** Servers that have replied to the request. */
const REPLIES: i32 = LINE_WORDS;
/** For each server with its backup, the number of the last request that one of them has replied to. */
const REPLIED: i32 = 2 * LINE_WORDS;

export function serve(words: Words, control: Words, mine: Words, self: i32): void {
  // plain: own words, here and below
  const servers = mine[SERVERS];
  const threads = servers * (1 + mine[BACKUPS]);
  const client = Math.floor(self / threads);
  const rank = self % threads;
  const shared = wordsOf(client, words, mine[CLIENTS]);
  const events = eventsOf(shared, servers);
  const replied = REPLIED + (rank % servers) * LINE_WORDS;
  const delayUs = rank < servers ? 0 : mine[COPY_AFTER_US];
  const slowShare = client < mine[FAST_CLIENTS] ? 0 : mine[SLOW_PERCENT] / 100;

  let request = mine[SO_FAR];
  const send = () => {
    if (Atomics.load(control, STOP) === 1) shared[LAST] = request + 1; // [acquire] pairs with the main thread's store
    shared[REPLIES] = 0; // plain: published by advance, as LAST and SENT_NS
    shared[SENT_NS] = nowNs();
    advance(events, rank);
  };
  if (rank === 0) send();
  for (;;) {
    request++;
    awaitCount(events, rank, request);
    if (shared[LAST] === request) break; // plain: published by advance
    if (sleepUntilReply(shared, replied, request, delayUs)) continue;
    mine[ITEMS]++;
    sleepUntilReply(shared, replied, request, drawUs(mine[FAST_US], slowShare));
    if (!isFirstReply(shared, replied, request)) continue;
    if (threads > servers) wake(shared, replied, 1);
    mine[SUM]++;
    if (Atomics.add(shared, REPLIES, 1) + 1 < servers) continue; // [acq-rel] the last reply comes after all others
    mine[SAMPLES + (mine[OPS] & (SAMPLES_CAPACITY - 1))] = (nowNs() - shared[SENT_NS]) | 0; // plain: as LAST
    mine[OPS]++;
    mine[SAMPLES_TAKEN] = mine[OPS];
    send();
  }
  mine[SO_FAR] = request;
}

function wordsOf(client: number, words: Words, clients: number): Words {
  const each = words.length / clients;
  return words.subarray(client * each, (client + 1) * each);
}

function eventsOf(shared: Words, servers: number): Words {
  return shared.subarray(REPLIED + servers * LINE_WORDS);
}

/** From no fixed seed: the threads of each block must draw anew. */
function drawUs(fastUs: number, slowShare: number): number {
  return Math.random() < slowShare ? SLOW * fastUs : Math.round(fastUs * (0.5 + Math.random()));
}

/** Sleeps for `us` microseconds, or until there is a reply. Returns whether there is one. */
function sleepUntilReply(words: Words, replied: i32, request: i32, us: number): boolean {
  let leftUs = us;
  for (;;) {
    const seen = Atomics.load(words, replied); // [acquire] pairs with the other server's compareExchange
    if (seen >= request) return true;
    if (leftUs <= 0) return false;
    leftUs = parkWithin(words, replied, seen, leftUs);
  }
}

function isFirstReply(words: Words, replied: i32, request: i32): boolean {
  const seen = Atomics.load(words, replied); // [relaxed] compared again
  // [acq-rel] of a server and its backup one succeeds; pairs with the other's loads
  return seen < request && Atomics.compareExchange(words, replied, seen, request) === seen;
}

export default {
  name: 'fan-out',
  kind: 'eventcount',
  title: 'Requests to several servers',
  question: 'How long does a request take that needs a reply from each of several servers?',
  metric: { name: 'request', unit: 'ns', better: 'lower' },
  operations: 'requests',
  value: 'median-sample',
  instances: 1,
  params: {
    clients: { default: 1, what: 'clients, each with servers of its own', word: CLIENTS },
    servers: { default: 1, what: 'servers that must reply to a request', word: SERVERS },
    backups: { default: 0, what: '1: each server has a backup', word: BACKUPS },
    copyAfterUs: { default: 0, what: 'microseconds without a reply until the backup gets a copy', word: COPY_AFTER_US },
    fastUs: { default: 1000, isWork: true, what: 'microseconds that a reply takes, ± 50 %', word: FAST_US },
    slowPercent: { default: 1, what: `percentage of replies that take ${SLOW} times as long`, word: SLOW_PERCENT },
    fastClients: { default: 0, what: 'clients whose servers are never slow', word: FAST_CLIENTS },
  },
  roles: (params) => Array<string>(threadsOf(params)).fill('serve'),
  selves: (params) => [...Array(threadsOf(params)).keys()],
  refuses: ({ waiting }, params) => {
    if (waiting === 'event-loop') return 'it waits in the event loop';
    return threadsOf(params) > MOST_THREADS
      ? `requests here are for at most ${MOST_THREADS} servers, backups included`
      : null;
  },
  sizeWords: (subject, { clients, servers }) =>
    clients * (REPLIED + servers * LINE_WORDS + subject.sizeWords(2 * servers)),
  init: (subject, words, { clients, servers }) => {
    for (let client = 0; client < clients; client++)
      subject.init?.(eventsOf(wordsOf(client, words, clients), servers), 2 * servers);
  },
  figures: (threads, { servers, fastUs, fastClients }) => {
    const latencies = threads.flatMap(({ samples }) => [...samples]);
    return {
      slow: latencies.filter((ns) => ns >= 1000 * SLOW * fastUs).length,
      copies: totalOf(threads, 'items') - totalOf(threads, 'sum'),
      // Alone, each server records the latencies of its own requests.
      ...(servers === 1 &&
        fastClients > 0 && { p99Ns: p99(latencies), meanOfP99sNs: mean(threads.map(({ samples }) => p99(samples))) }),
    };
  },
  limits: ({ fastUs }) => ({ serialNs: (1000 * fastUs) / 2, shares: ['slow'] }),
  violations: (threads, { servers }) => {
    const [requests, replies] = [totalOf(threads, 'ops'), totalOf(threads, 'sum')];
    return replies === servers * requests ? [] : [`${requests} requests to ${servers} servers had ${replies} replies`];
  },
} satisfies ScenarioSpec<EventcountSpec>;

function threadsOf({ clients, servers, backups }: Params): number {
  return clients * servers * (1 + backups);
}

function totalOf(threads: readonly ThreadOutcome[], count: 'items' | 'sum' | 'ops'): number {
  return threads.reduce((sum, thread) => sum + thread[count], 0);
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function p99(samples: Iterable<number>): number {
  const sorted = Int32Array.from(samples).sort();
  return sorted[Math.ceil(0.99 * sorted.length) - 1] ?? 0;
}
