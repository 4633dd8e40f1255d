/**
 * An open loop: messages are due on a fixed schedule, steadily or in bursts, whether or not the consumer keeps up. Each
 * carries the time at which it was due, not at which it was pushed, so a stall counts for every message that it delays
 * (no coordinated omission). Its latency ends when the consumer has finished its work on it, and includes up to two clock
 * reads. The producer polls the clock, so only the consumer's CPU time is reported. JavaScript only.
 *
 * A subject that can wait by itself does so: `ring()` blocks, or with `parks` is read in the event loop. On the others, the consumer spins or parks, and nothing flushes them.
 */

import * as subject from '#subject';
import { relax, STAY_CLOSE } from '../../src/atomics/backoff.ts';
import { nowNs } from '../../src/atomics/clock.ts';
import { cancelWait, commitWait, prepareWait, signal } from '../../src/atomics/eventcount.ts';
import { pause } from '../../src/atomics/pause.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import {
  DURATION_US,
  ERRORS,
  EVENT,
  ITEMS,
  LOOK_MASK,
  NAP,
  OPS,
  PARAM,
  PRODUCING,
  SAMPLES,
  SAMPLES_CAPACITY,
  SAMPLES_TAKEN,
  SCRATCH,
  SCRATCH_WORDS,
  SUM,
  TRIAL,
} from '../../src/lab/harness/protocol.ts';
import { fill } from './_batch.ts';
import { popSome, pushSome } from './_transfer.ts';
import messages from './messages.ts';

const { blockingPush, blockingPop, blockingPushMany, blockingPopMany, listen }: Partial<RingSpec> = subject;

const ITEMS_PER_SECOND: i32 = PARAM;
const BURST_ITEMS: i32 = PARAM + 1;
const WORK_NS: i32 = PARAM + 2;
const MESSAGE_BYTES: i32 = PARAM + 3;
const PARKS: i32 = PARAM + 4;
/** Keeps the result of the work, so that no compiler removes it. */
const RESULT: i32 = PARAM + 5;

/** A message's integers count up from its time stamp, which has 31 bits. One END follows the last message. */
const STAMP_MASK: i32 = 0x7fffffff;
const END: i32 = -1;
/** Ends a round of the warm-up. */
const AGAIN: i32 = -2;

/**
 * V8 optimizes by call count, which a light load would take seconds to reach, and its compiler threads would then preempt the
 * measured ones. So the first trial is a warm-up at a high load, in short rounds that also call the outer loops often. `ring()`
 * then gets a load at which it parks.
 */
const WARM_UP = { itemsPerSecond: 1e6, durationNs: 30e6, roundItems: 16, maxSteps: 64 };
const PARKING_WARM_UP = { itemsPerSecond: 30e3, durationNs: 120e6 };

/** After the end, overdue messages are still sent until the trial has lasted this much longer. Only overload leaves any. */
const MAX_OVERRUN = 1.25;

/** Above this rate a random sample is timed, so that the samples of a trial fit their buffer. */
const MAX_SAMPLES_PER_SECOND = 100_000;

/** A trial must contain several bursts, and a full ring must drain before its consumer counts as hung. */
const MAX_BURST_PERIOD_NS = 10e6;
const MAX_DRAIN_NS = 1e9;

export function produce(ring: Words, control: Words, mine: Words, self: i32): void {
  const itemsPerSecond = mine[ITEMS_PER_SECOND]; // plain: own words
  awaitConsumer(control, mine);
  if (isFirstTrial(control)) {
    warmUp(ring, control, mine, self, WARM_UP);
    if (blockingPush) warmUp(ring, control, mine, self, PARKING_WARM_UP);
  } else offer(ring, control, mine, self, itemsPerSecond, 1000 * control[DURATION_US]); // plain: constant during a trial
  send(ring, control, mine, self, END, 1);
  subject.flush(ring, self);
  signal(control, EVENT);
}

function warmUp(ring: Words, control: Words, mine: Words, self: i32, load: typeof PARKING_WARM_UP): void {
  const startNs = nowNs();
  while ((nowNs() - startNs) >>> 0 < load.durationNs) {
    offer(ring, control, mine, self, load.itemsPerSecond, (WARM_UP.roundItems * 1e9) / load.itemsPerSecond);
    if (!listens(mine)) send(ring, control, mine, self, AGAIN, mine[MESSAGE_BYTES] >> 2); // plain: own words
  }
}

function offer(ring: Words, control: Words, mine: Words, self: i32, itemsPerSecond: number, durationNs: number): void {
  // plain: own words, here and below
  const burst = mine[BURST_ITEMS];
  const length = mine[MESSAGE_BYTES] >> 2;
  const periodNs = (burst * 1e9) / itemsPerSecond;
  const startNs = nowNs();
  let elapsedNs = 0;
  let items: i32 = 0;
  for (;;) {
    const dueNs = Math.floor(Math.floor(items / burst) * periodNs);
    if (dueNs > elapsedNs || (items & LOOK_MASK) === LOOK_MASK) {
      elapsedNs += (nowNs() - startNs - elapsedNs) >>> 0;
      if (dueNs > durationNs || elapsedNs > MAX_OVERRUN * durationNs) return;
      if (dueNs > elapsedNs) continue;
    }
    const stamp = (startNs + dueNs) & STAMP_MASK;
    send(ring, control, mine, self, stamp, length);
    items++;
    mine[ITEMS]++; // published by the worker's add to FINISHED, like SUM
    mine[SUM] += stamp;
  }
}

function listens(mine: Words): boolean {
  return listen !== undefined && (blockingPop === undefined || mine[PARKS] !== 0); // plain: own words
}

function isFirstTrial(control: Words): boolean {
  return Atomics.load(control, TRIAL) === 1; // [relaxed] the main thread's store was published by the start line
}

/** The schedule starts once the consumer is ready. */
function awaitConsumer(control: Words, mine: Words): void {
  let paused: i32 = 0;
  // [relaxed] pairs with consume's store; publishes nothing
  while (Atomics.load(control, PRODUCING) === 0) paused = relax(mine, NAP, paused, STAY_CLOSE);
}

function send(ring: Words, control: Words, mine: Words, self: i32, stamp: i32, length: i32): void {
  fill(mine, length, stamp);
  if (blockingPush && blockingPushMany) {
    if (length === 1) blockingPush(ring, self, stamp);
    else blockingPushMany(ring, self, mine, SCRATCH, length);
    return;
  }
  for (let sent: i32 = 0; sent < length; ) {
    const count = pushSome(ring, self, mine, length, sent);
    sent += count;
    // Also after a failed push, which publishes withheld items.
    if (mine[PARKS] !== 0) signal(control, EVENT); // plain: own words
    if (count === 0) pause();
  }
}

export async function consume(ring: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const steps = stepsFor(mine[WORK_NS]); // plain: own words
  const reader = new Reader(mine, isFirstTrial(control) ? Math.min(steps, WARM_UP.maxSteps) : steps);
  Atomics.store(control, PRODUCING, 1); // [relaxed] pairs with awaitConsumer's load
  if (listens(mine)) await listen?.(ring, (items) => reader.read(items, 0, items.length));
  else while (!reader.hasEnded) receiveAll(ring, control, mine, self, reader);
  reader.report();
}

function receiveAll(ring: Words, control: Words, mine: Words, self: i32, reader: Reader): void {
  let count: i32;
  do count = receive(ring, control, mine, self, reader.missing);
  while (reader.read(mine, SCRATCH, count));
}

/** Waits for up to `max` integers, and moves them to SCRATCH. Returns their number. */
function receive(ring: Words, control: Words, mine: Words, self: i32, max: i32): i32 {
  if (blockingPop && blockingPopMany) {
    if (max > 1) return blockingPopMany(ring, self, mine, SCRATCH, max);
    mine[SCRATCH] = blockingPop(ring, self); // plain: own words, as below
    return 1;
  }
  let count = popSome(ring, self, mine, max);
  while (count === 0) {
    if (mine[PARKS] === 0) pause();
    else {
      const epoch = prepareWait(control, EVENT);
      count = popSome(ring, self, mine, max);
      if (count > 0) cancelWait(control, EVENT);
      else commitWait(control, EVENT, epoch);
    }
    count ||= popSome(ring, self, mine, max);
  }
  return count;
}

/** Checks messages, which may arrive in parts, works on them and times them. All its accesses are to the thread's own words. */
class Reader {
  readonly #mine: Words;
  readonly #steps: i32;
  readonly #length: i32;
  /** The mean distance between two timed messages. */
  readonly #stride: i32;
  #untilSample: i32 = 1;
  #position: i32 = 0;
  #stamp: i32 = 0;
  #items: i32 = 0;
  #sum: i32 = 0;
  #errors: i32 = 0;
  #samples: i32 = 0;

  constructor(mine: Words, steps: i32) {
    this.#mine = mine;
    this.#steps = steps;
    this.#length = mine[MESSAGE_BYTES] >> 2;
    this.#stride = Math.ceil(mine[ITEMS_PER_SECOND] / MAX_SAMPLES_PER_SECOND);
  }

  /** Integers until the end of the current message. */
  get missing(): i32 {
    return this.#length - this.#position;
  }

  get hasEnded(): boolean {
    return this.#stamp === END;
  }

  /** Reads at most `missing` integers. Returns false at the end of the trial, or of a round. */
  read(from: Words, at: i32, count: i32): boolean {
    if (this.#position === 0) this.#stamp = from[at];
    if (this.#stamp < 0) {
      this.#position = (this.#position + count) % this.#length;
      return false;
    }
    const first = (this.#stamp + this.#position) | 0;
    let wrong: i32 = 0;
    for (let i: i32 = 0; i < count; i++) wrong |= from[at + i] ^ (first + i);
    if (wrong !== 0) this.#errors++;
    this.#position += count;
    if (this.#position === this.#length) this.#finish();
    return true;
  }

  report(): void {
    this.#mine[OPS] = this.#items; // published by the worker's add to FINISHED
    this.#mine[ITEMS] = this.#items;
    this.#mine[SUM] = this.#sum;
    this.#mine[ERRORS] = this.#errors;
    this.#mine[SAMPLES_TAKEN] = this.#samples;
  }

  #finish(): void {
    this.#mine[RESULT] = work(this.#steps, this.#stamp);
    if (--this.#untilSample === 0) {
      this.#mine[SAMPLES + (this.#samples++ & (SAMPLES_CAPACITY - 1))] = (nowNs() - this.#stamp) & STAMP_MASK;
      // A fixed distance would always time the same position in a burst or a batch.
      this.#untilSample = 1 + Math.floor(Math.random() * (2 * this.#stride - 1));
    }
    this.#position = 0;
    this.#sum = (this.#sum + this.#stamp) | 0;
    this.#items++;
  }
}

export default {
  name: 'load',
  kind: 'ring',
  title: 'An open loop at a fixed offered load',
  question: 'How long after it was due is an item done, and how much CPU time does the consumer use?',
  metric: { name: 'latency', unit: 'ns', better: 'lower' },
  operations: 'items',
  value: 'median-sample',
  isOpenLoop: true,
  endsItself: true,
  warmupFactor: 0.5,
  // With work per item, a higher load would only fill the ring.
  warmupParams: ({ itemsPerSecond, workNs }) =>
    workNs === 0 ? { itemsPerSecond: Math.max(itemsPerSecond, WARM_UP.itemsPerSecond) } : {},
  instances: 1,
  params: {
    capacitySlots: { default: 1024, what: 'capacity of the ring in items' },
    itemsPerSecond: { default: 100_000, what: 'offered load', word: ITEMS_PER_SECOND, min: 1000, max: 1e9 },
    burstItems: { default: 1, what: 'items that are due at the same time', word: BURST_ITEMS, min: 1 },
    workNs: { ...messages.params.workNs, what: 'the consumer’s work per item', word: WORK_NS },
    messageBytes: { ...messages.params.messageBytes, word: MESSAGE_BYTES, max: 4 * SCRATCH_WORDS },
    parks: {
      default: 0,
      what: 'how the consumer waits. With 0, it spins on a raw ring and blocks in ring(). With 1, it sleeps on a raw ring and uses for await with ring()',
      word: PARKS,
      max: 1,
    },
  },
  roles: () => ['produce', 'consume'],
  studied: ['consume'],
  ends: () => ['producer', 'consumer'],
  selves: () => [0, 0],
  refuses: (ring, params) => {
    const { capacitySlots, itemsPerSecond, burstItems, workNs } = params;
    if ((burstItems * 1e9) / itemsPerSecond > MAX_BURST_PERIOD_NS)
      return 'bursts must be at most 10 ms apart: lower burstItems, or raise itemsPerSecond';
    if (capacitySlots * workNs > MAX_DRAIN_NS)
      return 'a full ring must hold at most 1 s of work: lower the capacity or workNs';
    if (ring.blockingPop && params.parks !== 0 && params.messageBytes > 4)
      return 'for await would take a message one integer at a time';
    return messages.refuses(ring, params);
  },
  sizeWords: messages.sizeWords,
  init: messages.init,
  figures: ([, { samples }]) => ({ p99Ns: samples.toSorted()[Math.ceil(0.99 * samples.length) - 1] }),
  limits: ({ workNs }) => ({ workNs, serialNs: workNs }),
  violations: ([producer, consumer]) => [
    ...(consumer.errors > 0 ? [`${consumer.errors} messages were torn`] : []),
    ...(producer.items !== consumer.items || producer.sum !== consumer.sum
      ? [`${producer.items} items (sum ${producer.sum}) were due, but ${consumer.items} (sum ${consumer.sum}) arrived`]
      : []),
  ],
} satisfies ScenarioSpec<RingSpec>;
