/** What each name in a lab's first table promises, on two sockets with two cores each. */
import { expect, vi } from 'vitest';
import { PAGE_WORDS, placeOf } from '../../../bench/operation/_places.ts';
import { prepareMine, prepareTheirs, stateWords } from '../../../bench/operation/_states.ts';
import type { CounterSpec, LitmusSpec, OperationSpec, WalkSpec, Words } from '../../../src/contract.ts';
import { OWN_WORDS } from '../../../src/lab/harness/protocol.ts';
import { setUpInstance, setUpOwn } from '../../../src/lab/harness/set-up.ts';
import type { PlannedCell } from '../../../src/lab/plan/plan.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { callsOf, callsSoFar, callsTo, expectLoop, type Step, workNsIn } from './recording.ts';

export const MACHINE = { packages: 2, coresPerL3: 2 };
const CPUS = 4;
const CACHE_LINE_WORDS = 16;

/** @param row - the name of the case's row, and then that of its column. */
type Check = (cell: PlannedCell, row: string, column: string) => unknown;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function runs(spec: object): Check {
  return (cell) => expect(cell.subject.spec).toMatchObject(spec);
}

function sets(params: object): Check {
  return (cell) => expect(cell.params).toMatchObject(params);
}

function onOwnCpus(count: number): Check {
  return ({ threads, placement }) => expect([threads, new Set(placement.cpus).size]).toEqual([count, count]);
}
const onAllCpus = onOwnCpus(CPUS);
const sharesCpus: Check = ({ threads, placement }) => {
  expect(placement.cpus).not.toContain(null);
  expect(threads).toBeGreaterThanOrEqual(2 * new Set(placement.cpus).size);
};

/** A single thread is as far away as its memory. */
function onSockets(count: number): Check {
  return ({ placement, memory, threads }) => {
    const sockets = placement.cpus.map((cpu) => Math.floor(Number(cpu) / MACHINE.coresPerL3));
    expect(new Set(threads === 1 ? [...sockets, memory?.node] : sockets).size).toBe(count);
  };
}

/** Every thread repeats these steps. */
function repeats(...steps: Step[]): Check {
  return async (cell) => {
    for (const calls of await callsOf(cell, {}, { stopAfterCalls: 300 })) expectLoop(calls, steps);
  };
}

function reads99Percent(read: string, write: string): Check {
  return async (cell) => {
    const calls = (await callsOf(cell, {}, { stopAfterCalls: 8000 / cell.threads })).flat();
    const [reads, writes] = [read, write].map((method) => callsTo(method, calls).length);
    expect(Math.abs((100 * reads) / calls.length - 99)).toBeLessThan(0.25);
    expect(reads + writes).toBe(calls.length);
  };
}

const unevenPhases: Check = async (cell) => {
  const threads = await callsOf(cell, {}, { stopAfterCalls: 2000 });
  const phases = threads.map(workNsIn);
  for (const [rank, own] of phases.entries()) {
    expect(callsTo('arriveAndWait', threads[rank])).toHaveLength(own.length + 1);
    const sorted = own.toSorted((a, b) => a - b);
    for (const share of [0.01, 0.25, 0.5, 0.75, 0.99])
      expect(sorted[Math.floor(share * own.length)] / 200_000).toBeCloseTo(share, 1);
    // A tie does not count: if all threads had the same phases, none would be late.
    const isLatest = (ns: number, episode: number): boolean =>
      phases.every((other) => other === own || other[episode] < ns);
    const shareAsLatest = own.filter(isLatest).length / own.length;
    expect(shareAsLatest).toBeGreaterThan(0.5 / CPUS);
  }
};

function unitsOf(ns: number): Check {
  return async (cell) => expect(workNsIn((await callsOf(cell, { units: 50 }))[0])).toEqual(Array(50).fill(ns));
}

/** A row's work is its multiplications. A static split gives one thread each half of the picture. */
const unevenRows: Check = async (cell) => {
  const { imul } = Math;
  const work: number[] = [];
  Math.imul = (a, b) => {
    const row = callsSoFar('take') - 1;
    if (row >= 0) work[row] = (work[row] ?? 0) + 1;
    return imul(a, b);
  };
  try {
    await callsOf(cell, { rows: 16 });
  } finally {
    Math.imul = imul;
  }
  const halves = [sum(work.slice(0, 8)), sum(work.slice(8, 16))];
  expect(Math.max(...halves) / Math.min(...halves)).toBeGreaterThan(2);
};

/** The first thread does a column's number of units for each synchronization. */
function perBatch(round: (units: number[]) => Step[]): Check {
  return async (cell, _, column) => {
    const units = Array<number>(Number(column)).fill(cell.params.unitSteps);
    const [calls] = await callsOf(cell, {}, { stopAfterCalls: 3 * (units.length + 2) });
    expectLoop(calls, round(units));
    for (const { args } of callsTo('pushMany', calls)) expect(args.at(-1)).toBe(units.length);
  };
}

/** Half of the threads push single items, and the others pop them. */
const streams: Check = async (cell) => {
  const producers = Math.floor(cell.threads / 2);
  for (const [rank, calls] of (await callsOf(cell)).entries())
    expectLoop(calls, [rank < producers ? 'tryPush' : 'tryPop']);
};

const roundTrips: Check = async (cell) => {
  for (const calls of await callsOf(cell)) expectLoop(calls, ['tryPush', 'flush', 'tryPop']);
};

/** Returns the bytes between the words to which two threads add. */
function writerDistance({ scenario, subject, params }: PlannedCell): number {
  const counter = subject.spec as CounterSpec;
  const words = new Int32Array(scenario.spec.sizeWords(counter, params));
  const selves = scenario.spec.selves(params);
  setUpInstance(scenario.spec, counter, words, { params, selves, nodes: [] });
  const [first, second] = selves.map((self) => {
    counter.add(words, self, 7000 + self);
    return words.indexOf(7000 + self);
  });
  return Int32Array.BYTES_PER_ELEMENT * Math.abs(second - first);
}
const unshared: Check = (cell) => expect(writerDistance(cell)).toBeGreaterThanOrEqual(128);

const wakesAfter100Us: Check = async (cell) => {
  const [signaller, waiter] = await callsOf(cell, {}, { stopAfterCalls: 3 });
  const [first, second] = callsTo('advance', signaller);
  expect((second.atNs - first.atNs) / 100_000).toBeCloseTo(1, 1);
  expect(waiter).toHaveLength(signaller.length);
};

/** Every client repeats these steps. A server makes no requests, and the last request only verifies the trial. */
function requests(...steps: Step[]): Check {
  return async (cell) => {
    const clients = (await callsOf(cell)).filter((calls) => callsTo('execute', calls).length > 0);
    expect(clients.length).toBeGreaterThanOrEqual(Math.max(1, cell.threads - 1));
    for (const calls of clients) expectLoop(calls, steps);
  };
}

/** Returns the names of the atomic operations that a function uses. */
function atomicsIn(body: () => unknown): string[] {
  const names = ['load', 'store', 'add', 'exchange', 'compareExchange'] as const;
  const spies = names.map((name) => vi.spyOn(Atomics, name));
  body();
  const used = names.filter((_, at) => spies[at].mock.calls.length > 0);
  for (const spy of spies) spy.mockRestore();
  return used;
}

/** Returns words that report each plain access. */
function watchedWords(onAccess: (kind: 'reads' | 'writes', at: number) => void): Words {
  return new Proxy(new Int32Array(), {
    get(_, at) {
      onAccess('reads', Number(at));
      return 0;
    },
    set(_, at) {
      onAccess('writes', Number(at));
      return true;
    },
  });
}

function applies(atomics: string[], after: number): Check {
  return ({ subject }) => {
    const word = Int32Array.of(5);
    expect(atomicsIn(() => (subject.spec as OperationSpec).apply(word, 0, 1))).toEqual(atomics);
    expect([...word]).toEqual([after]);
  };
}

/** What the other and the measuring core do to each line before it is timed, and whether it has left all caches before that. */
function prepared(expected: { other?: string; own?: string; isCold?: true }): Check {
  return ({ scenario, params }) => {
    const mine = new Int32Array(OWN_WORDS);
    setUpOwn(scenario.spec, mine, params);
    const [other, own] = [prepareTheirs, prepareMine].map((prepare) => {
      const accesses = new Map<number, string>();
      prepare(
        watchedWords((kind, at) => accesses.set(at - (at % CACHE_LINE_WORDS), kind)),
        0,
        0,
        1,
        mine,
      );
      return [...new Set(Array.from({ length: params.lines }, (_, line) => accesses.get(placeOf(line, 0))))];
    });
    expect([other, own]).toEqual([[expected.other], [expected.own]]);
    expect(stateWords(mine) > 10_000 * PAGE_WORDS).toBe(expected.isCold ?? false);
  };
}

/** The loop passes the case's form to the shape, whose accesses are then all atomic or all plain. */
function accesses(kind: 'atomic' | 'plain'): Check {
  return async (cell) => {
    const [[{ args }]] = await callsOf(cell);
    const shape = cell.subject.spec as LitmusSpec;
    const used = new Set<string>();
    const words = watchedWords(() => used.add('plain'));
    const spies = (['load', 'store'] as const).map((name) => vi.spyOn(Atomics, name).mockReturnValue(0 as never));
    for (let self = 0; self < shape.threads; self++) shape.access(words, self, 0, 1, Number(args.at(-1)));
    if (spies.some(({ mock }) => mock.calls.length > 0)) used.add('atomic');
    for (const spy of spies) spy.mockRestore();
    expect([...used]).toEqual([kind]);
  };
}

/** The chain visits every line, in no order that a prefetcher could follow, and the region exceeds the L3 cache. */
const chasesPointers: Check = ({ subject, params }) => {
  const chase = subject.spec as WalkSpec;
  const lines = 256;
  const words = new Int32Array(chase.sizeWords(lines));
  chase.init(words, lines);
  const order = Array.from({ length: lines }, (_, loads) => chase.walk(words, lines, 0, loads));
  expect(new Set(order).size).toBe(lines);
  expect(new Set(order.slice(1).map((line, at) => line - order[at])).size).toBeGreaterThan(lines / 8);
  expect(64 * params.lines).toBeGreaterThanOrEqual(64 * 2 ** 20);
};

const onePercentSlow: Check = async (cell) => {
  const random = vi.spyOn(Math, 'random').mockImplementation(createRandom(1).next);
  const subject = () => ({ advance() {}, awaitCount() {}, parkWithin: () => 0 });
  const [calls] = await callsOf(cell, { clients: 1, servers: 1 }, { subject, stopAfterCalls: 4500 });
  random.mockRestore();
  const repliesUs = callsTo('parkWithin', calls).map(({ args }) => Number(args.at(-1)));
  const slow = repliesUs.filter((us) => us > 5 * cell.params.fastUs);
  expect((100 * slow.length) / repliesUs.length).toBeCloseTo(1, 0);
};

const WAIT = 'arriveAndWait';
const threadsOfColumn: Check = (cell, row, column) => onOwnCpus(Number(column))(cell, row, column);
const handoffs = [runs({ name: 'cas-one-line' }), repeats('passTurn')];
const inWasm: Check = ({ backend }) => expect(backend).toBe('wasm');
const inJs: Check = ({ backend }) => expect(backend).toBe('js');

/** By lab, and by the name of a table, row or column. `#` stands for any number. */
export const MEANINGS: Record<string, Record<string, readonly Check[]>> = {
  barriers: {
    '#': [threadsOfColumn, repeats(WAIT)],
    '2 µs of work': [onAllCpus, repeats(WAIT, 2000)],
    '100 µs of work': [onAllCpus, repeats(WAIT, 100_000)],
    '0 to 200 µs of work': [onAllCpus, unevenPhases],
    'no work on shared CPUs': [sharesCpus, repeats(WAIT)],
    '100 µs of work on shared CPUs': [sharesCpus, repeats(WAIT, 100_000)],
    'parking (0 spins)': [runs({ name: 'parking' }), sets({ spins: 0 })],
  },
  batching: {
    '#': [onOwnCpus(2)],
    'push to a ring': [perBatch((units) => [units.length > 1 ? 'pushMany' : 'tryPush', ...units])],
    'flush of a log': [perBatch((units) => ['claim', ...units, 'commit'])],
    'lock acquisition': [perBatch((units) => ['lock', ...units, 'unlock'])],
    barrier: [perBatch((units) => [WAIT, ...units])],
  },
  counters: {
    '#': [threadsOfColumn, repeats('add')],
    '100 ns of think time': [onAllCpus, repeats('add', 100)],
    'mostly think time': [onAllCpus, repeats('add', 1000 * (CPUS - 1))],
    '99 % reads': [onAllCpus, reads99Percent('read', 'add')],
  },
  delegation: {
    'Time per 50 ns critical section': [onAllCpus, requests('execute', 50, 200)],
  },
  'false-sharing': {
    '# bytes': [onOwnCpus(2), repeats('add'), (cell, row) => expect(`${writerDistance(cell)} bytes`).toBe(row)],
    'Atomic add, by distance between 2 writers': [
      (cell) => expect(atomicsIn(() => writerDistance(cell))).toEqual(['add']),
    ],
    WebAssembly: [inWasm],
    JavaScript: [inJs],
  },
  ladder: {
    'Function call': [runs({ name: 'function-call' }), repeats('callNested')],
    'Message to another core': [onOwnCpus(2), ...handoffs],
    'Wait and notify': [runs({ name: 'park' }), wakesAfter100Us],
    'Atomics.waitAsync hop': [runs({ name: 'wait-async' }), wakesAfter100Us],
    'postMessage hop': [runs({ name: 'message-event' }), wakesAfter100Us],
    'A task for the thread pool Piscina': [runs({ name: 'piscina-task' }), repeats('request', 'settled')],
    'TCP round trip on 127.0.0.1': [runs({ name: 'tcp-loopback' }), repeats('request', 'settled')],
    'Start of a worker': [runs({ name: 'new-worker' }), repeats('request', 'settled')],
  },
  latency: { 'same L3': handoffs, 'other package': handoffs },
  'line-state': {
    'State of the cache line': [onOwnCpus(2), sets({ chained: 1 })],
    'atomic add': [applies(['add'], 6)],
    load: [applies(['load'], 5)],
    'plain add': [applies([], 6)],
    own: [prepared({ own: 'writes' })],
    shared: [prepared({ other: 'reads', own: 'reads' })],
    exclusive: [prepared({ other: 'reads', isCold: true })],
    modified: [prepared({ other: 'writes' })],
    memory: [prepared({ isCold: true })],
  },
  litmus: {
    plain: [inJs, accesses('plain')],
    'plain, Wasm': [inWasm, accesses('plain')],
    atomic: [accesses('atomic')],
  },
  locks: {
    '#': [threadsOfColumn],
    'Locks by thread count': [repeats('lock', 'unlock')],
    'With 200 ns inside the lock and 1 µs outside': [repeats('lock', 200, 'unlock', 1000)],
    // protected-data.isolated.test.ts counts the lines that this loop updates.
    '16 cache lines, 200 ns outside': [onAllCpus, sets({ dataLines: 16, outsideNs: 200 })],
    oversubscription: [sharesCpus, repeats('lock', 'unlock')],
  },
  numa: {
    near: [onSockets(1)],
    'other socket': [onSockets(2)],
    ratio: [onSockets(2)],
    'independent work': [unshared, repeats('add')],
    'memory load': [chasesPointers, repeats('walk')],
    'stream, cached indices': [runs({ name: 'spsc-cached' }), streams],
    'stream, uncached': [runs({ name: 'spsc-padded' }), streams],
    'round trip': [roundTrips],
    barrier: [repeats(WAIT)],
    'FIFO lock': [runs({ fairness: 'fifo' }), repeats('lock', 'unlock')],
  },
  pinning: {
    pinned: [({ placement, threads }) => expect(new Set(placement.cpus).size).toBe(threads)],
    unpinned: [({ placement }) => expect(new Set(placement.cpus)).toEqual(new Set([null]))],
    'round trip, 2 threads': [roundTrips],
    'ring item, 2 threads': [streams],
    'ticket (Wasm), 2 threads': [inWasm, runs({ name: 'ticket' }), repeats('lock', 200, 'unlock', 200)],
    'futex (Wasm), 2 threads': [inWasm, runs({ name: 'futex' }), repeats('lock', 200, 'unlock', 200)],
    'unshared add, 2 threads': [unshared, repeats('add')],
    'Mandelbrot row, 4 threads': [unevenRows],
  },
  replication: {
    'compare-and-swap': [runs({ family: 'compare-and-swap' }), onOwnCpus(1), repeats('add')],
    mutex: [runs({ name: 'inside-futex' }), onOwnCpus(1), requests('execute')],
    'owner thread': [runs({ runs: 'server' }), onOwnCpus(2), requests('execute')],
    // broken-subjects/replication.isolated.test.ts plays these loops.
    'Raft on threads': [runs({ name: 'raft' }), onAllCpus, sets({ sessions: 1, postMessage: 0 })],
    'Raft on three simulated continents': [runs({ name: 'raft' }), sets({ continents: 3 })],
  },
  ringbuf: { 'What makes a ring fast': [onOwnCpus(2), streams] },
  rwlocks: {
    'Time per access to 32 bytes, 99 % reads': [sets({ valueWords: 8 }), reads99Percent('readInto', 'writeFrom')],
    '#': [threadsOfColumn],
  },
  speedup: {
    '#': [threadsOfColumn, unevenRows],
    'Equal units of work': [onAllCpus],
    '10 ns units': [unitsOf(10)],
    '100 ns units': [unitsOf(100)],
    '1 µs units': [unitsOf(1000)],
    '10 µs units': [unitsOf(10_000)],
    '100 µs units': [unitsOf(100_000)],
  },
  structures: { 'Queue: half push, half pop': [streams], '#': [threadsOfColumn] },
  tail: {
    '#': [({ threads, params }, row) => expect(threads / params.clients).toBe(Number(row))],
    'slow requests': [onePercentSlow],
    p99: [sets({ slowPercent: 1, backups: 0 })],
    median: [sets({ slowPercent: 1, backups: 0 })],
  },
  waiting: { latency: [onOwnCpus(2), wakesAfter100Us], 'CPU time': [onOwnCpus(2), wakesAfter100Us] },
};
