/**
 * An open loop, as bench/ring/load.ts, for a program's messages. They carry no time stamp, so the n-th message to arrive is
 * timed from when the n-th was due. With several producers that may be another message, which keeps the mean latency exact.
 *
 * A producer sleeps until its next send, as a program does, whose caches are cold afterwards. A single one wakes early and polls
 * the clock. Several may share CPUs, so their latency includes waking up. A producer's CPU time is read around its sends, and
 * around the timer that sends a batch.
 */

import { nowNs } from '../../src/atomics/clock.ts';
import type { AnySubject, i32, Params, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import {
  DURATION_US,
  NAP,
  PARAM,
  SAMPLES,
  SAMPLES_CAPACITY,
  SAMPLES_TAKEN,
  STARTED_US,
  SUM,
} from '../../src/lab/harness/protocol.ts';
import { takeTurn } from '../../src/library/waiting/turns.ts';
import { openThreadClock } from '../../src/machine/threads/thread-cpu-time.ts';
import { announce, COMMON, checkReceived, end, expectsMore, MAX_PRODUCERS } from './ends.ts';
import { burstsInBatchTime, scheduleOf } from './schedule.ts';

const ITEMS_PER_SECOND: i32 = PARAM;
const BURST_ITEMS: i32 = PARAM + 1;
const BATCH_NS: i32 = PARAM + 2;
const PRODUCERS: i32 = PARAM + 3;
const MAX_DELAY_NS: i32 = PARAM + 4;

/** The schedule starts so long after the start line, when the consumer is listening. */
const LEAD_NS = 200e3;
/** A single producer polls the clock for so long before a send, which outlasts its wake-up. */
const POLL_NS = 200e3;
/** After the end, overdue messages are still sent until the trial has lasted this much longer. Only overload leaves any. */
const MAX_OVERRUN = 1.25;
/** The last message may wait for a whole delay. In a shorter trial, that would look as if the queue had fallen behind. */
const MIN_DELAYS_PER_TRIAL = 32;
/** A trial must contain several sends of each producer. */
const MAX_SEND_PERIOD_NS = 100e6;
/** Reading a thread's CPU time is a system call, so sends that follow each other faster than this are timed at random. */
const TIMED_SEND_PERIOD_NS = 100e3;
/** The samples of a trial must fit their buffer. */
const MAX_SAMPLES_PER_SECOND = 100_000;
/** V8 optimizes by call count, so the warm-up sends so often. The consumer still sleeps in between. */
const WARM_UP_PERIOD_NS = { single: 30e3, several: 150e3 };

const threadCpuNs = openThreadClock();
/** Where the system does not report CPU times, the elapsed time of a send stands in. */
const sendClock = threadCpuNs() === null ? nowNs : (threadCpuNs as () => number);

export async function produce(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const { outbox, shape } = end;
  // A program that allocates its buffers keeps the allocator busy, which every way then pays for.
  const hasNewBuffers = shape.obstacles.transfer === undefined;
  const take = (count: number): unknown[] =>
    hasNewBuffers ? outbox.takeWithNewBuffers(count, shape.buffers) : outbox.take(count);
  const params = paramsOf(mine);
  const { burstItems, batchNs, maxDelayNs } = params;
  const { periodNs, hasTimer, burstDueNs, burstsDueBy } = scheduleOf(params);
  const minDurationNs = hasTimer || maxDelayNs > 0 ? MIN_DELAYS_PER_TRIAL * batchNs : 0;
  const durationNs = Math.max(1000 * control[DURATION_US], minDurationNs); // plain: constant during a trial
  const bursts = Math.ceil(durationNs / periodNs);
  const maxBurstsInBatch = Math.floor(outbox.size / burstItems);
  const clock = new TrialClock(control);
  const timedShare = hasTimer ? 1 : periodNs / TIMED_SEND_PERIOD_NS;
  const pollNs = params.producers > 1 ? 0 : POLL_NS;
  const cost = new SenderCost();
  // The bursts before `ready` are due, and any timer for them has fired.
  for (let sent = 0, ready = 0, isLast = false; !isLast; ) {
    const burst = hasTimer ? undefined : take(burstItems);
    if (sent === ready) {
      const dueNs = burstDueNs(self, sent);
      // A program would have slept in its event loop, so its next send need not yield to that.
      if (sleepUntil(clock, dueNs - pollNs, mine)) await takeTurn();
      pollUntil(clock, dueNs);
      if (hasTimer) await cost.awaitTimer(batchNs / 1e6);
      ready = hasTimer ? Math.min(bursts, Math.max(sent + 1, burstsDueBy(self, clock.elapsedNs()))) : sent + 1;
    }
    const messages = burst ?? take(burstItems * Math.min(ready - sent, maxBurstsInBatch));
    sent += messages.length / burstItems;
    isLast = sent === bursts || clock.elapsedNs() > MAX_OVERRUN * durationNs;
    if (isLast) announce(words, control, mine, sent * burstItems);
    const isTimed = Math.random() < timedShare || (isLast && cost.messages === 0);
    const accepted = isTimed ? cost.send(messages) : outbox.sendAtOnce(messages);
    if (accepted) await accepted;
  }
  mine[SUM] = Math.max(1, cost.cpuNs / cost.messages); // plain: own words, published by the worker's add to FINISHED
}

/** Adds up the CPU time of sends and of their timers. */
class SenderCost {
  messages = 0;
  cpuNs = 0;

  /** It subtracts the time for reading the clock. */
  send(messages: unknown[]): Promise<void> | void {
    const firstReadNs = sendClock();
    const startNs = sendClock();
    const accepted = end.outbox.sendAtOnce(messages);
    const endNs = sendClock();
    this.cpuNs += ((endNs - startNs) | 0) - ((startNs - firstReadNs) | 0);
    this.messages += messages.length;
    return accepted;
  }

  /** The timer of a batch wakes its thread, which can cost more than the batch. */
  awaitTimer(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const startNs = threadCpuNs() ?? 0;
      setTimeout(() => {
        this.cpuNs += (threadCpuNs() ?? 0) - startNs;
        resolve();
      }, ms);
    });
  }
}

/** Returns whether it has slept. */
function sleepUntil(clock: TrialClock, wakeNs: number, mine: Words): boolean {
  const sleepNs = wakeNs - clock.elapsedNs();
  if (sleepNs > 0) Atomics.wait(mine, NAP, 0, sleepNs / 1e6); // no thread notifies this word
  return sleepNs > 0;
}

function pollUntil(clock: TrialClock, dueNs: number): void {
  while (clock.elapsedNs() < dueNs);
}

export async function consume(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const { inbox } = end;
  const params = paramsOf(mine);
  const { producers, itemsPerSecond } = params;
  const { messageDueNs } = scheduleOf(params);
  const clock = new TrialClock(control);
  const meanGap = Math.ceil(itemsPerSecond / MAX_SAMPLES_PER_SECOND);
  let nextTimed = 0;
  let samples: i32 = 0;
  await inbox.listen(() => {
    const elapsedNs = nextTimed < inbox.received ? clock.elapsedNs() : 0;
    // A fixed gap would always time the same position in a burst or a batch.
    for (; nextTimed < inbox.received; nextTimed += 1 + Math.floor(Math.random() * (2 * meanGap - 1))) {
      const latencyNs = elapsedNs - messageDueNs(nextTimed);
      mine[SAMPLES + (samples++ & (SAMPLES_CAPACITY - 1))] = Math.min(latencyNs, 2 ** 31 - 1); // plain: own words
    }
    return expectsMore(words, control, producers);
  });
  mine[SAMPLES_TAKEN] = samples; // plain: own words, published by the worker's add to FINISHED
}

export function afterTrial(words: Words, control: Words, mine: Words, self: i32): void {
  if (end.inbox) checkReceived(mine);
}

/** The time since the schedule's start, which all threads agree on. `nowNs` wraps around every four seconds. */
class TrialClock {
  readonly #startNs: i32;
  #sinceStartLineNs = 0;

  constructor(control: Words) {
    this.#startNs = Math.imul(control[STARTED_US], 1000); // plain: published by the start line
  }

  elapsedNs(): number {
    this.#sinceStartLineNs += (nowNs() - this.#startNs - this.#sinceStartLineNs) >>> 0;
    return this.#sinceStartLineNs - LEAD_NS;
  }
}

function paramsOf(mine: Words): Params {
  // plain: own words
  return {
    itemsPerSecond: mine[ITEMS_PER_SECOND],
    burstItems: mine[BURST_ITEMS],
    batchNs: mine[BATCH_NS],
    producers: mine[PRODUCERS],
    maxDelayNs: mine[MAX_DELAY_NS],
  };
}

/** A queue's delay replaces the batches that would need a timer. A single burst still goes as one batch. */
function maxDelayNsOf(subject: AnySubject, params: Params): number {
  return (subject as RingSpec).messages?.takesMaxDelay && burstsInBatchTime(params) > 1 ? params.batchNs : 0;
}

export default {
  ...COMMON,
  name: 'load',
  title: 'Messages at a fixed rate, received in an event loop',
  question: 'How much CPU time does a message cost its sender and its receiver, and how late does it arrive?',
  metric: { name: 'latency', unit: 'ns', better: 'lower' },
  value: 'median-sample',
  isOpenLoop: true,
  endsItself: true,
  studied: ['consume'],
  warmupFactor: 4,
  warmupParams(params) {
    const { messagesInRow, periodNs } = scheduleOf(params);
    const speedup = Math.max(1, Math.floor(periodNs / WARM_UP_PERIOD_NS[messagesInRow > 1 ? 'several' : 'single']));
    return { itemsPerSecond: params.itemsPerSecond * speedup, batchNs: Math.ceil(params.batchNs / speedup) };
  },
  params: {
    itemsPerSecond: { default: 50_000, what: 'messages of all producers', word: ITEMS_PER_SECOND, min: 10, max: 1e8 },
    burstItems: { default: 1, what: 'messages that are due at the same time', word: BURST_ITEMS, min: 1, max: 2 ** 16 },
    batchNs: {
      default: 0,
      what: 'how long a message may wait for others, in a batch or through maxDelayMs',
      word: BATCH_NS,
      max: 20e6,
    },
    producers: { default: 1, what: 'threads that send', word: PRODUCERS, min: 1, max: MAX_PRODUCERS },
    maxDelayNs: { default: 0, what: 'the queue’s maxDelayMs', word: MAX_DELAY_NS, derive: maxDelayNsOf },
  },
  refuses(subject, params) {
    if (params.maxDelayNs !== maxDelayNsOf(subject, params))
      return 'the delay follows from batchNs, so set that instead';
    const { messagesInRow, periodNs } = scheduleOf(params);
    if (periodNs > MAX_SEND_PERIOD_NS)
      return 'each producer must send at least every 100 ms: raise itemsPerSecond, or lower burstItems or producers';
    const isBatched = params.batchNs > 0 && params.maxDelayNs === 0;
    return isBatched && messagesInRow === 1 ? 'a batch would have only one message' : null;
  },
  figures(threads) {
    const producers = threads.slice(0, -1);
    return { senderCpuNs: producers.reduce((sum, thread) => sum + thread.sum, 0) / producers.length };
  },
} satisfies ScenarioSpec<RingSpec>;
