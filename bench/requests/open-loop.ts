/**
 * Requests at a fixed rate. The caller must sleep in its event loop, as a server does, and a timer cannot wake it more often than
 * once in a millisecond. So a second thread, the pacer, sleeps until requests are due, and then posts their arrival to the caller.
 * A round trip runs from that arrival, so it includes the time for which the caller was busy.
 *
 * The caller reads its own CPU time. The pacer reads that of the process without its own, which has the workers' too.
 *
 * Words: LATE_BY_NS, the shortest round trip. The caller writes it before it ends the trial through PRODUCING.
 */
import type { MessagePort } from 'node:worker_threads';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { CallSpec, i32, Params, RequestWay, ScenarioSpec, Words } from '../../src/contract.ts';
import {
  DURATION_US,
  LATE_NS,
  NAP,
  PARAM,
  PRODUCING,
  SAMPLES,
  SAMPLES_CAPACITY,
  SAMPLES_TAKEN,
  SUM,
} from '../../src/lab/harness/protocol.ts';
import { nowMs, nowNs } from '../../src/lab/harness/real-clock.ts';
import { openThreadClock } from '../../src/machine/threads/thread-cpu-time.ts';
import { type Schedule, scheduleOf } from '../messages/schedule.ts';
import { Caller, type CallerSettings, COMMON, WORKERS_PARAM } from './caller.ts';

const ITEMS_PER_SECOND: i32 = PARAM;
const BURST_ITEMS: i32 = PARAM + 1;
const LATE_BY_NS: i32 = 0;

/** A request that has not been sent so long after the last arrival is left out. Only overload leaves any. */
const MAX_OVERRUN_NS = 60e6;
/** A trial must contain several bursts. */
const MAX_BURST_PERIOD_NS = 100e6;
/** V8 optimizes by call count, so the warm-up sends so many requests. */
const WARM_UP_PER_SECOND = 40_000;
const MAX_SAMPLE_NS = 2 ** 31 - 1;

/** When requests arrived, how many have arrived in the trial until then, and whether they are its last. */
type Arrival = readonly [atNs: i32, total: number, isLast: boolean];

export interface Connection {
  readonly port: MessagePort;
  /** Absent: the thread is the pacer. */
  readonly settings?: CallerSettings;
}

const threadCpuNs = openThreadClock();
/** Each visit has an instance of this module. */
let port: MessagePort;
let caller: Caller | undefined;

function scheduleFor({ itemsPerSecond, burstItems }: Params): Schedule {
  return scheduleOf({ itemsPerSecond, burstItems, batchNs: 0, producers: 1, maxDelayNs: 0 });
}

export function pace(words: Words, control: Words, mine: Words, self: i32): void {
  const burstItems = mine[BURST_ITEMS]; // plain: own words, as below
  const { periodNs } = scheduleFor({ itemsPerSecond: mine[ITEMS_PER_SECOND], burstItems });
  const bursts = Math.ceil((1000 * control[DURATION_US]) / periodNs); // plain: constant during a trial
  const periodMs = periodNs / 1e6;
  const cpuBeforeNs = cpuOfOthersNs();
  const startMs = nowMs();
  for (let posted = 0; posted < bursts; ) {
    const sleepMs = startMs + posted * periodMs - nowMs();
    if (sleepMs > 0) Atomics.wait(mine, NAP, 0, sleepMs); // no thread notifies this word
    // A sleep lasts some tens of microseconds too long, so at a high rate several bursts arrive together.
    const due = Math.min(bursts, Math.floor((nowMs() - startMs) / periodMs) + 1);
    if (due > posted) port.postMessage([nowNs(), due * burstItems, due === bursts] satisfies Arrival);
    posted = due;
  }
  while (Atomics.wait(control, PRODUCING, 0) !== 'not-equal'); // [acquire] pairs with the store in call
  mine[SUM] = (cpuOfOthersNs() - cpuBeforeNs) / 1000; // plain: own words, published by the worker's add to FINISHED
  mine[LATE_NS] = words[LATE_BY_NS]; // plain: published by the store of PRODUCING
}

function cpuOfOthersNs(): number {
  const ownNs = threadCpuNs() ?? Number.NaN;
  const { user, system } = process.cpuUsage();
  return 1000 * (user + system) - ownNs;
}

export async function call(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const own = caller as Caller;
  const cpuBeforeNs = threadCpuNs() ?? Number.NaN;
  const startMs = nowMs();
  try {
    await answerArrivals(own, mine);
    mine[SUM] = ((threadCpuNs() ?? Number.NaN) - cpuBeforeNs) / 1000; // plain: own words, as below
    // No reply can come in a trial's first round trip. If that time counted, a slow reply would look like overload.
    const lateMs = Math.min(own.window.shortestMs, nowMs() - startMs - control[DURATION_US] / 1000); // plain: constant
    mine[LATE_NS] = Math.min(MAX_SAMPLE_NS, 1e6 * Math.max(0, lateMs));
    words[LATE_BY_NS] = mine[LATE_NS]; // plain: published by the store below
  } finally {
    Atomics.store(control, PRODUCING, 1); // [release] pairs with the wait in pace
    Atomics.notify(control, PRODUCING); // pairs with the same wait
  }
}

function answerArrivals(own: Caller, mine: Words): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const arrivals: Arrival[] = [];
  let oldest = 0;
  let sent = 0;

  const takeSample = (arrivalNs: i32): void => {
    // plain: own words, published by the worker's add to FINISHED
    mine[SAMPLES + (mine[SAMPLES_TAKEN]++ & (SAMPLES_CAPACITY - 1))] = Math.min(sinceNs(arrivalNs), MAX_SAMPLE_NS);
  };
  const proceed = (): void => {
    const [newestNs, total, isLast] = arrivals[arrivals.length - 1];
    const isOverdue = isLast && sent > 0 && sinceNs(newestNs) > MAX_OVERRUN_NS;
    for (; sent < total && own.hasRoom && !isOverdue; sent++) {
      if (sent === arrivals[oldest][1]) oldest++;
      const [arrivalNs] = arrivals[oldest];
      own.send(() => {
        takeSample(arrivalNs);
        proceed();
      }, reject);
    }
    if (isLast && own.inFlight === 0) resolve();
  };
  const onArrival = (arrival: Arrival): void => {
    arrivals.push(arrival);
    proceed();
  };
  port.on('message', onArrival);
  return promise.finally(() => port.off('message', onArrival));
}

/** The clock wraps around every four seconds. */
function sinceNs(startNs: i32): number {
  return (nowNs() - startNs) >>> 0;
}

export async function afterTrial(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  await caller?.endTrial(mine);
}

export default {
  ...COMMON,
  name: 'open-loop',
  title: 'Requests at a fixed rate',
  question: 'How much CPU time does a request cost its caller and the workers, and how long does its reply take?',
  metric: { name: 'latency', unit: 'ns', better: 'lower' },
  value: 'median-sample',
  isOpenLoop: true,
  endsItself: true,
  studied: ['call'],
  warmupParams: ({ itemsPerSecond }) => ({ itemsPerSecond: Math.max(itemsPerSecond, WARM_UP_PER_SECOND) }),
  params: {
    itemsPerSecond: { default: 10_000, what: 'requests', word: ITEMS_PER_SECOND, min: 10, max: 1e7 },
    burstItems: { default: 1, what: 'requests that arrive at the same time', word: BURST_ITEMS, min: 1, max: 2 ** 12 },
    workers: WORKERS_PARAM,
  },
  roles: () => ['call', 'pace'],
  selves: () => [0, 0],
  sizeWords: () => LINE_WORDS,
  refuses: (_way, params) =>
    scheduleFor(params).periodNs > MAX_BURST_PERIOD_NS
      ? 'requests must arrive at least every 100 ms: raise itemsPerSecond, or lower burstItems'
      : null,
  async attach(way, connection) {
    const { settings, port: own } = connection as Connection;
    port = own;
    if (settings) caller = await Caller.open(way as RequestWay, settings);
  },
  figures(threads) {
    const [{ ops, sum: callerUs }, { sum: totalUs }] = threads;
    // Both are 0 where the system does not report the CPU time of a thread.
    const cpuTimes = {
      callerCpuNs: (1000 * callerUs) / ops,
      workerCpuNs: (1000 * Math.max(0, totalUs - callerUs)) / ops,
    };
    return { ...COMMON.figures(threads), ...(callerUs > 0 && cpuTimes) };
  },
} satisfies ScenarioSpec<CallSpec>;
