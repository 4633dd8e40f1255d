/** The waiting policy in virtual time: real objects wait for a modelled partner, and the tests count sleeps. */
import { MessageChannel } from 'node:worker_threads';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { NEXT_TICKET, READY, ROOM } from '../../src/library/control.ts';
import * as library from '../../src/library/index.ts';
import { createLink, Link } from '../../src/library/pool/pool-link.ts';
import { Posted } from '../../src/library/pool/pool-values.ts';
import * as waiters from '../../src/library/pool/pool-waiter.ts';
import { Barrier } from '../../src/library/synchronizers/barrier.ts';
import { ARRIVALS, arrive, isInRound, WAITS_IN } from '../../src/library/synchronizers/barrier-kernel.ts';
import { Caller, forkJoinWords, Member } from '../../src/library/team/fork-join.ts';
import { prepare, SHARED, wakeWaiters } from '../../src/library/waiting/event.ts';
import * as spin from '../../src/library/waiting/spin.ts';
import { Ticket } from '../../src/library/waiting/ticket.ts';
import futex from '../../src/locks/futex.ts';

const PAUSE_US = 0.035;
/** The partner polls for this long after each answer, and never probes. */
const PARTNER_SPIN_US = 12;

const host = vi.hoisted(() => ({ cpus: 2, quota: Number.POSITIVE_INFINITY, onPause() {} }));
vi.mock('../../src/atomics/pause.ts', () => ({ pause: () => host.onPause() }));
vi.mock('../../src/library/cgroups/own-quota.ts', () => ({ ownQuota: () => host.quota }));
vi.mock('node:os', async (original) => ({ ...(await original<object>()), availableParallelism: () => host.cpus }));

/** Virtual time goes on from test to test, as the backoff belongs to the thread. */
let startUs = 0;

beforeEach(() => {
  Object.assign(host, { cpus: 2, quota: Number.POSITIVE_INFINITY, onPause() {} });
  startUs += 1e7;
  Object.assign(spin.polling, { hasWoken: false, hasSent: false });
  for (let success = 0; success < 100; success++) spin.notePollSuccess();
});
afterEach(() => vi.restoreAllMocks());

interface Exchange {
  /** Sends a request, and waits for the answer. */
  round(): unknown;
  /** The partner sleeps on this block's first event. */
  readonly control: Int32Array;
  takeRequest(): boolean;
  answer(): void;
}

class Simulation {
  nowUs = startUs;
  polledUs = 0;
  sleeps = 0;
  /** The longest time that one round has polled for. */
  longestPollUs = 0;
  wakeUpUs = 40;
  workUs = 1;
  /** On one CPU, the partner runs only while this thread sleeps. */
  sharesCpu = false;
  #partner: 'polling' | 'asleep' | 'waking' | 'working' = 'polling';
  #untilUs = 0;
  readonly #exchange: Exchange;

  constructor(exchange: Exchange, settings: Partial<Simulation> = {}) {
    this.#exchange = exchange;
    Object.assign(this, settings);
    host.onPause = () => {
      this.nowUs += PAUSE_US;
      this.polledUs += PAUSE_US;
      if (!this.sharesCpu) this.#runPartner();
    };
    // Not vi.fn, which would record millions of calls.
    vi.spyOn(process, 'uptime');
    process.uptime = () => this.nowUs / 1e6;
    vi.spyOn(Atomics, 'notify').mockImplementation((words) => this.#wakePartner(words));
    vi.spyOn(Atomics, 'wait').mockImplementation((words, at, value) => this.#sleep(words, at, value));
    vi.spyOn(Atomics, 'waitAsync').mockImplementation((words, at, value, timeoutMs) => ({
      async: true,
      // Only the watchdog passes a timeout.
      value: timeoutMs ? new Promise(() => {}) : Promise.resolve(this.#sleep(words, at, value)),
    }));
    this.idle(1000);
  }

  idle(durationUs: number): void {
    for (const endUs = this.nowUs + durationUs; this.nowUs < endUs; this.nowUs++) this.#runPartner();
  }

  /** Returns the sleeps per round, and the share of the time that was spent polling. */
  async run(rounds: number, idleUs = 0) {
    const { nowUs, polledUs, sleeps } = this;
    for (let round = 0; round < rounds; round++) {
      const before = this.polledUs;
      await this.#exchange.round();
      this.longestPollUs = Math.max(this.longestPollUs, this.polledUs - before);
      this.idle(idleUs);
    }
    return { sleeps: (this.sleeps - sleeps) / rounds, polling: (this.polledUs - polledUs) / (this.nowUs - nowUs) };
  }

  #runPartner(): void {
    const isDue = this.nowUs >= this.#untilUs;
    if (this.#partner === 'waking' && isDue) this.#enter('polling', PARTNER_SPIN_US);
    else if (this.#partner === 'working' && isDue) {
      // The partner stands for another thread, so its answer is nothing that this thread has sent.
      const { hasSent } = spin.polling;
      this.#exchange.answer();
      spin.polling.hasSent = hasSent;
      this.#enter('polling', PARTNER_SPIN_US);
    } else if (this.#partner === 'polling') {
      if (this.#exchange.takeRequest()) this.#enter('working', this.workUs);
      else if (isDue) {
        prepare(this.#exchange.control, READY, SHARED);
        this.#partner = 'asleep';
      }
    }
  }

  #enter(state: 'polling' | 'waking' | 'working', durationUs: number): void {
    this.#partner = state;
    this.#untilUs = this.nowUs + durationUs;
  }

  #wakePartner({ buffer, byteOffset }: ArrayBufferView): number {
    const { control } = this.#exchange;
    if (this.#partner !== 'asleep' || buffer !== control.buffer || byteOffset !== control.byteOffset) return 0;
    this.#enter('waking', this.wakeUpUs);
    return 1;
  }

  #sleep(words: ArrayLike<unknown>, at: number, value: unknown): 'ok' {
    this.sleeps++;
    for (const endUs = this.nowUs + 1e5; words[at] === value; this.idle(1))
      if (this.nowUs > endUs) throw new Error('The wake-up was lost.');
    this.idle(this.wakeUpUs);
    return 'ok';
  }
}

function throughRings(receive: (responses: library.Ring) => unknown): Exchange {
  const [requests, responses] = [library.ring(), library.ring()];
  return {
    round: () => requests.push(1) && receive(responses),
    control: requests.control,
    takeRequest: () => requests.tryPop() !== undefined,
    answer: () => responses.push(1),
  };
}

function throughWaiter(isTeam: boolean): Exchange {
  const [own, control] = [waiters.createEvent(), waiters.createEvent()];
  let turn = 'mine';
  const waiter = new waiters.Waiter(own, isTeam ? 'always' : 'to-probe', () => turn === 'mine');
  return {
    round() {
      turn = 'asked';
      spin.signal(control, READY);
      if (!waiter.poll(isTeam)) waiter.blockUntilReady();
    },
    control,
    takeRequest: () => turn === 'asked',
    answer() {
      turn = 'mine';
      wakeWaiters(own, READY);
    },
  };
}

function atBarrier(step = library.barrier(2)): Exchange {
  const { control } = step;
  const seat = new Int32Array(1);
  return {
    round: () => step.wait(),
    control,
    takeRequest: () => !isInRound(control[ARRIVALS], seat[WAITS_IN]),
    answer: () => arrive(control, seat, 2) && wakeWaiters(control, READY),
  };
}

const BLOCKING: Record<string, () => Exchange> = {
  ring: () => throughRings((responses) => responses.pop()),
  channel() {
    const [requests, responses] = [library.channel({ capacity: 4096 }), library.channel({ capacity: 4096 })];
    return {
      round: () => requests.send(1) && responses.receive(),
      control: requests.control,
      takeRequest: () => requests.tryReceive() !== undefined,
      answer: () => responses.send(1),
    };
  },
  semaphore() {
    const [requests, responses] = [library.semaphore(0), library.semaphore(0)];
    return {
      round() {
        requests.release();
        responses.acquire();
      },
      control: requests.control,
      takeRequest: () => requests.tryAcquire(),
      answer: () => responses.release(),
    };
  },
  condition() {
    const changed = library.condition(library.mutex());
    let isAsked = false;
    const setAsked = (value: boolean) => {
      isAsked = value;
      changed.notifyAll();
    };
    return {
      round: () =>
        changed.mutex.run(() => {
          setAsked(true);
          changed.wait(() => !isAsked);
        }),
      control: changed.control,
      takeRequest: () => isAsked,
      answer: () => setAsked(false),
    };
  },
  barrier: () => atBarrier(),
  team: () => throughWaiter(true),
};

const ASYNC: Record<string, () => Exchange> = {
  popAsync: () => throughRings((responses) => responses.popAsync()),
  select: () => throughRings((responses) => library.select([responses])),
  pool: () => throughWaiter(false),
};

describe.for(Object.entries({ ...BLOCKING, ...ASYNC }))('%s', ([name, create]) => {
  test('does not sleep once it has woken its partner, however slowly that wakes up', async () => {
    const simulation = new Simulation(create());
    for (const wakeUpUs of name in ASYNC ? [20, 40, 90] : [20, 40, 100, 200]) {
      simulation.wakeUpUs = wakeUpUs;
      simulation.idle(1000);
      expect((await simulation.run(100)).sleeps, `${wakeUpUs} µs`).toBe(0);
    }
  });

  test('polls in vain for about 1 % of the time, and recovers when its partner has a CPU again', async () => {
    const simulation = new Simulation(create(), { sharesCpu: true, workUs: 400 });
    await simulation.run(300);
    expect((await simulation.run(600)).polling).toBeLessThan(0.02);
    if (name in ASYNC) expect(simulation.longestPollUs).toBeLessThan(103);
    Object.assign(simulation, { sharesCpu: false, workUs: 1 });
    await simulation.run(800);
    expect((await simulation.run(100)).sleeps).toBe(0);
  });
});

describe.for(['ring', 'channel', 'condition', 'barrier', 'team'])('%s, whose partner works for 40 µs,', (name) => {
  // A consumer's long spins run out, and it sleeps twice before it has new ones.
  const maxSleeps = ['barrier', 'team'].includes(name) ? 0 : 0.01;

  test(`sleeps in at most ${100 * maxSleeps} % of the rounds`, async () => {
    const simulation = new Simulation(BLOCKING[name](), { workUs: 40 });
    expect((await simulation.run(600)).sleeps).toBeLessThanOrEqual(maxSleeps);
  });

  test('stops sleeping again after a time in which long spins have failed', async () => {
    const simulation = new Simulation(BLOCKING[name](), { workUs: 40 });
    await simulation.run(10);
    Object.assign(simulation, { workUs: 120, wakeUpUs: 5 });
    expect((await simulation.run(500)).sleeps).toBeGreaterThan(0.9);
    Object.assign(simulation, { workUs: 40, wakeUpUs: 40 });
    await simulation.run(800);
    expect((await simulation.run(250)).sleeps).toBeLessThanOrEqual(maxSleeps);
  });
});

test.for(Object.keys(ASYNC))('%s returns to its event loop while its partner works for 40 µs', async (name) => {
  const simulation = new Simulation(ASYNC[name](), { workUs: 40 });
  expect((await simulation.run(500)).sleeps).toBeGreaterThan(0.9);
});

test('probes back off if they succeed, but the partner has to be woken each time', async () => {
  const simulation = new Simulation(BLOCKING.ring(), { wakeUpUs: 100 });
  await simulation.run(200, 200);
  expect((await simulation.run(500, 200)).polling).toBeLessThan(0.02);
});

test('a client keeps its long spins while its server sleeps between requests, and uses them once that polls', async () => {
  const simulation = new Simulation(BLOCKING.ring(), { workUs: 40, wakeUpUs: 100 });
  await simulation.run(1000, 50);
  simulation.wakeUpUs = 5;
  expect((await simulation.run(100)).sleeps).toBeLessThanOrEqual(0.02);
});

test.for([{ cpus: 1 }, { cpus: 64, quota: 1.5 }])('a barrier of two polls only briefly with %o', async (machine) => {
  Object.assign(host, machine);
  const simulation = new Simulation(atBarrier(), { workUs: 40 });
  await simulation.run(100);
  expect(simulation.longestPollUs).toBeGreaterThan(0);
  expect(simulation.longestPollUs).toBeLessThan(25);
});

test('a barrier counts the CPUs where it is created, not in a pinned thread', async () => {
  const created = library.barrier(2);
  host.cpus = 1;
  const simulation = new Simulation(atBarrier(new Barrier({ ...created })), { workUs: 40 });
  expect((await simulation.run(100)).sleeps).toBe(0);
});

test('the consumer of a slow stream goes on sleeping after it has woken its producer', async () => {
  const items = library.ring();
  const stream = { round: () => items.pop(), control: items.control, answer: () => items.push(1) };
  const simulation = new Simulation({ ...stream, takeRequest: () => true }, { workUs: 80, wakeUpUs: 5 });
  items.push(1);
  prepare(items.control, ROOM, SHARED);
  vi.mocked(Atomics.notify).mockReturnValueOnce(1);
  expect((await simulation.run(500)).sleeps).toBeGreaterThan(0.9);
});

/** A pipeline's middle stage, whose successor is asleep whenever it gets an item. */
function asStage(forwards: (item: number) => boolean): Exchange {
  const [input, output] = [library.ring(), library.ring()];
  let item = 0;
  return {
    round() {
      input.pop();
      if (!forwards(item++)) return;
      prepare(output.control, READY, SHARED);
      vi.mocked(Atomics.notify).mockReturnValueOnce(1);
      output.push(1);
      output.pop();
    },
    control: input.control,
    takeRequest: () => true,
    answer: () => input.push(1),
  };
}

describe.for<[string, (item: number) => boolean]>([
  ['only its first items', (item) => item < 2],
  ['every item', () => true],
  ['every other item', (item) => item % 2 === 0],
  ['two items in ten', (item) => item % 10 < 2],
  ['one item in 100', (item) => item % 100 === 0],
])('a stage that forwards %s', ([, forwards]) => {
  test.for([25, 70])('sleeps between items that are %i µs apart', async (workUs) => {
    const simulation = new Simulation(asStage(forwards), { workUs, wakeUpUs: 5 });
    await simulation.run(600);
    expect((await simulation.run(800)).sleeps).toBeGreaterThan(0.9);
  });
});

test('a stage that forwards runs of items does not spin for those that it drops', async () => {
  const [input, output] = [library.ring(), library.ring()];
  let sleepsAfterDrops = 0;
  let item = 0;
  const round = (): void => {
    const { sleeps } = simulation;
    input.pop();
    const position = item++ % 250;
    if (position > 20) sleepsAfterDrops += simulation.sleeps - sleeps;
    if (position >= 20) return;
    // The successor is asleep for the first two items of a run, and then polls. That grants long spins.
    if (position < 2) {
      prepare(output.control, READY, SHARED);
      vi.mocked(Atomics.notify).mockReturnValueOnce(1);
    }
    output.push(1);
    output.pop();
  };
  const stage = { round, control: input.control, takeRequest: () => true, answer: () => input.push(1) };
  const simulation = new Simulation(stage, { workUs: 70, wakeUpUs: 5 });
  input.popMany(new Int32Array(input.capacity)); // The stage begins without a backlog.
  await simulation.run(1000);
  expect(sleepsAfterDrops).toBe(4 * 229);
});

/** Each sends a request without waking anybody. */
const REQUESTS: Record<string, () => unknown> = {
  push: () => library.ring().push(1),
  pushMany: () => library.ring().pushMany(Int32Array.of(1)),
  'push to a typed ring': () => library.ring({ type: Float64Array }).push(1),
  send: () => library.channel({ capacity: 64 }).send(1),
  release: () => library.semaphore(0).release(),
  notifyAll: () => library.condition(library.mutex()).notifyAll(),
  'the arrival at a barrier': () => library.barrier(1).wait(),
};

test.for(Object.entries(REQUESTS))('%s lets its thread expect an answer, also after a lock', ([, request]) => {
  request();
  new spin.Poller({ pollsLong: 'never' }).poll(() => true);
  expect(spin.polling.hasSent).toBe(true);
});

test('a stage with an item per millisecond polls for far less than a sleep costs', async () => {
  const stage = asStage(() => true);
  const simulation = new Simulation(stage, { workUs: 1000, wakeUpUs: 5 });
  await simulation.run(400);
  const usPerItem = 1000 * (await simulation.run(500)).polling;
  expect(usPerItem).toBeLessThan(3);
});

test('a team on one CPU backs off, although the other thread has often answered before a poll', async () => {
  const exchange = throughWaiter(true);
  const answered = new waiters.Waiter(waiters.createEvent(), 'always', () => true);
  const round = (): void => {
    exchange.round();
    for (let loop = 0; loop < 8; loop++) answered.poll(true);
  };
  const simulation = new Simulation({ ...exchange, round }, { sharesCpu: true, workUs: 50 });
  await simulation.run(600);
  expect((await simulation.run(600)).polling).toBeLessThan(0.02);
});

test.for(['caller', 'member'])('a team’s %s polls for 100 µs before it sleeps', (role) => {
  const words = new Int32Array(new SharedArrayBuffer(4 * forkJoinWords(2)));
  const caller = new Caller(words, 2);
  // The caller waits only for a member that is at work.
  const member = new Member(words, 1, { work: () => caller.join(), receiveData() {} });
  const simulation = new Simulation(BLOCKING.team());
  vi.mocked(Atomics.wait).mockImplementation(() => expect.unreachable('asleep'));
  if (role === 'caller') caller.fork(0);
  expect(() => member.serve()).toThrow('asleep');
  expect(simulation.polledUs).toBeCloseTo(100, -1);
});

test.for([true, false])('a pool probes after posting a value only if its thread was asleep: %s', (isAsleep) => {
  const [end] = createLink(waiters.createEvent());
  const { port1 } = new MessageChannel();
  if (isAsleep) prepare(end.peerEvent, waiters.EVENT, SHARED);
  new Link(end, port1, () => {}).send(0, new Posted(new Map()));
  port1.close();
  expect(spin.polling.hasWoken).toBe(isAsleep);
});

describe('a call that polls for a mutex', () => {
  /** Locks a mutex that another thread releases after ten pauses. Returns the pauses that it took. */
  function lockBehindHolder(lock: library.Mutex, onPause?: (pauses: number) => void): number {
    let pauses = 0;
    vi.spyOn(process, 'uptime').mockReturnValue(startUs / 1e6);
    futex.lock(lock.words, 1);
    host.onPause = () => {
      if (++pauses === 10) futex.unlock(lock.words, 1);
      onPause?.(pauses);
    };
    return lock.run(() => pauses);
  }

  test('takes no ticket', () => {
    const lock = library.mutex();
    expect(lockBehindHolder(lock)).toBeGreaterThanOrEqual(10);
    expect(lock.control[NEXT_TICKET]).toBe(0);
  });

  test('defers to a reservation', () => {
    const lock = library.mutex();
    const older = new Ticket(lock.control, READY);
    const pauses = lockBehindHolder(lock, (count) => {
      if (count === 1) older.reserve();
      if (count === 100) older.withdraw();
    });
    expect(pauses).toBeGreaterThanOrEqual(100);
  });
});

describe.for([
  { capacity: 1024, length: 1, pauses: 64 },
  { capacity: 1024, length: 256, pauses: 8 },
  { capacity: 1024, length: 4096, pauses: 4 },
  { capacity: 65_536, length: 256, pauses: 64 },
  { capacity: 8, length: 1, pauses: 16 },
  { capacity: 1024, length: 256, producers: 2, pauses: 64 },
])('a batch of $length at a full ring of $capacity', ({ capacity, length, producers, pauses }) => {
  test.for(['pushMany', 'pushManyAsync'] as const)(`polls after ${pauses} pauses in %s`, async (method) => {
    const items = library.ring({ capacity, producers });
    items.pushMany(new Int32Array(capacity));
    let paused = 0;
    host.onPause = () => {
      if (paused++ === 0) items.close();
    };
    // Room for the poll to attempt, which then finds the ring closed.
    vi.spyOn(items, 'size', 'get').mockReturnValue(0);
    await expect(async () => items[method](new Int32Array(length))).rejects.toThrow(library.Closed);
    expect(paused).toBe(pauses);
  });
});

describe('a batch that is longer than its ring', () => {
  /** The consumer empties the ring during every pause, so the producer has no reason to sleep. */
  function drainedRing(pauseUs: number): library.Ring {
    const items = library.ring({ capacity: 16 });
    let nowUs = startUs;
    vi.spyOn(process, 'uptime').mockImplementation(() => nowUs / 1e6);
    for (const sleep of ['wait', 'waitAsync'] as const)
      vi.spyOn(Atomics, sleep).mockImplementation(() => expect.unreachable('The producer has slept.'));
    host.onPause = () => {
      nowUs += pauseUs;
      while (items.tryPop() !== undefined);
    };
    return items;
  }

  test.for(['pushMany', 'pushManyAsync'] as const)('does not sleep in %s while its items move', async (method) => {
    const items = drainedRing(PAUSE_US);
    await items[method](new Int32Array(4096));
    expect(items.size).toBe(16);
  });

  test('has one timeout for all of its parts', () => {
    // Each part takes four pauses, so the third one ends after the timeout.
    expect(drainedRing(1).pushMany(new Int32Array(4096), 0.01)).toBe(16 + 3 * 16);
  });
});

test.for<[string, (items: library.Ring) => unknown]>([
  ['popMany', (items) => items.popMany(new Int32Array(256))],
  ['popManyAsync', (items) => items.popManyAsync(new Int32Array(256))],
  ['batches', (items) => items.batches(256).next()],
])('a backlog lengthens the first pause of %s only as far as its batches allow', async ([, take]) => {
  const items = library.ring();
  let paused = 0;
  host.onPause = () => {
    if (paused++ === 0) items.pushMany(new Int32Array(1024));
  };
  await take(items);
  items.popMany(new Int32Array(1024));
  paused = 0;
  await take(items);
  expect(paused).toBe(8);
});

test('a probe ends at the timeout of its call', () => {
  const exchange = throughRings((responses) => responses.pop(0.03));
  const simulation = new Simulation(exchange, { workUs: 1000 });
  exchange.round();
  expect(simulation.polledUs).toBeLessThan(35);
});

test('an async call stops polling although a test has stopped the clock', async () => {
  vi.spyOn(process, 'uptime').mockReturnValue(startUs / 1e6);
  const items = library.ring();
  const popped = items.popAsync();
  setTimeout(() => items.push(7));
  expect(await popped).toBe(7);
});
