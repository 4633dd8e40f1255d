/**
 * `npm run bench:handles`: `ring()` and `mutex()` beside their algorithms' functions, `ring()` beside the package ringbuf.js,
 * the calls that wait beside their lower bounds and with slow wake-ups, an event loop that takes items from a worker,
 * the CPU time of a pipeline and of `select`, and start-up. With `--against`, it compares releases instead.
 */

import type { Arguments } from '../../src/cli/terminal/arguments.ts';
import { seedOf } from '../../src/cli/terminal/arguments.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT } from '../../src/cli/terminal/failure.ts';
import { table } from '../../src/io/table.ts';
import { median } from '../../src/stats/median.ts';
import { createRandom } from '../../src/stats/random.ts';
import { whileItemsArrive } from './handles/event-loop.ts';
import { byLoops, bySelect, cpuUsPerItem, QUEUES } from './handles/many-queues.ts';
import { ITEMS_PER_SECOND, measurePipelines, READINGS } from './handles/pipeline.ts';
import { compareReleases, RELEASE_FLAGS } from './handles/releases.ts';
import { DELAYS_US, ROUNDS, timeWithDelays } from './handles/slow-wake-ups.ts';
import { LIBRARIES, STARTS, startMs } from './handles/start.ts';
import { BATCH, type Size, Stream, WAYS, type Way } from './handles/streams.ts';
import { COMPARISONS, timeRoles } from './handles/waiting-calls.ts';
import { interleave, pairedRatioText, SEED_FLAG, typicalOf } from './interleave.ts';
import {
  batchByFunctions,
  batchByHandle,
  lockByFunctions,
  lockByHandle,
  oneByFunctions,
  oneByHandle,
} from './micro/handles.ts';
import { OWN_WORDS } from './micro/own-words.ts';

const BASELINE: Way = 'ringbuf.js';
/** New threads each time: one in thirty stays half as fast as the others. */
const PAIRS = 7;
/** Runs of each pair, and those in which V8 still optimizes it. */
const RUNS = 4;
const FIRST_RUNS = 2;
const WAITING_ROUNDS = 15;
const EVENT_LOOP_ROUNDS = 5;
const SELECT_ROUNDS = 6;
const START_ROUNDS = 20;

/** Turns of both loops, and those in which V8 still optimizes them. */
const TURNS = 150;
const FIRST_TURNS = 50;

const FLAGS = { ...RELEASE_FLAGS, seed: SEED_FLAG } as const;

await runTool('bench:handles', "measure what the library's objects cost", {
  usage: '[flags]',
  flags: FLAGS,
  run,
});

async function run(args: Arguments): Promise<number> {
  if (Object.keys(RELEASE_FLAGS).some((flag) => args.text(flag) !== undefined)) return compareReleases(args);
  const seed = seedOf(args);
  print('A push and a pop in one thread, ns per item');
  printTable([
    ['', 'ring()', 'functions'],
    ['one at a time', ...inOneThread(oneByHandle, oneByFunctions, 50_000)],
    ['batches of 64', ...inOneThread(batchByHandle, batchByFunctions, 1_000_000)],
  ]);
  print('\nA lock and an unlock in one thread, ns');
  printTable([
    ['', 'mutex()', 'functions'],
    ['uncontended', ...inOneThread(lockByHandle, lockByFunctions, 50_000)],
  ]);

  const [single, batch] = [await betweenThreads('single', seed), await betweenThreads('batch', seed)];
  print('\nBetween two threads, million items/s, and times as fast as ringbuf.js (95 % CI)');
  print(`Same capacity, batch size and backoff for all; random order, seed ${seed}`);
  printTable([
    ['', 'one at a time', '', `batches of ${BATCH}`],
    ...WAYS.map((way) => [way, ...single[way], ...batch[way]]),
  ]);

  print('\nCalls that wait, between unpinned threads: ns per item, and times as fast as their lower bound (95 % CI)');
  printTable(await besideLowerBounds(seed));

  print('\nTwo threads that wait for each other: µs per round, and with slower wake-ups, times as long (95 % CI)');
  printTable(await withSlowWakeUps(seed));

  print('\nA pipeline that only forwards items: the CPUs that its two workers use (95 % CI)');
  printTable(await pipelineBesideMessages(seed));

  print('\nfor await, from a worker: the longest time between two turns of the event loop');
  const rounds = [['million items/s', 'longest, ms', 'on the CPU, ms']];
  for (let round = 0; round < EVENT_LOOP_ROUNDS; round++) {
    const { perSecond, wallMs, cpuMs } = await whileItemsArrive();
    rounds.push([perSecond / 1e6, wallMs, cpuMs].map((figure) => figure.toFixed(1)));
  }
  printTable(rounds.map((round) => ['', ...round]));

  print(`\nAn item per millisecond from one of ${QUEUES} rings: the consumer's CPU time per item, µs (95 % CI)`);
  printTable(await selectBesideLoops(seed));

  print('\nStart-up of the package as `npm run build` wrote it, ms (95 % CI)');
  printTable(await startBesidePiscina(seed));
  return EXIT.done;
}

type Loop = typeof oneByHandle;

/** Median times of both loops, which take turns, as the speed of a machine changes. */
function inOneThread(first: Loop, second: Loop, items: number): string[] {
  const own = new Int32Array(OWN_WORDS);
  const time = (loop: Loop): number => {
    const since = performance.now();
    loop(own, own, items);
    return ((performance.now() - since) * 1e6) / items;
  };
  const turns = Array.from({ length: TURNS }, () => [time(first), time(second)]).slice(FIRST_TURNS);
  return [0, 1].map((at) => median(turns.map((turn) => turn[at])).toFixed(1));
}

async function betweenThreads(size: Size, seed: number): Promise<Record<Way, string[]>> {
  const random = createRandom(seed);
  const perSecond = WAYS.map((): number[] => []);
  for (let pair = 0; pair < PAIRS; pair++) {
    const streams = WAYS.map((way) => new Stream(way, size));
    const runs = await interleave(streams, RUNS, random, (stream) => stream.run());
    for (const [at, own] of runs.entries()) perSecond[at].push(median(own.slice(FIRST_RUNS)));
    for (const stream of streams) await stream.end();
  }
  const baseline = perSecond[WAYS.indexOf(BASELINE)];
  const figures = WAYS.map((way, at) => {
    const ratio = way === BASELINE ? '' : pairedRatioText(perSecond[at], baseline);
    return [way, [(typicalOf(perSecond[at]) / 1e6).toFixed(0), ratio]];
  });
  return Object.fromEntries(figures);
}

async function besideLowerBounds(seed: number): Promise<string[][]> {
  const random = createRandom(seed);
  const rows = [['', 'ns', 'lower bound', 'ns', 'speedup']];
  for (const { call, roles, bound, boundRoles } of COMPARISONS) {
    const [own, lower] = await interleave([roles, boundRoles], WAITING_ROUNDS, random, timeRoles);
    rows.push([call, typicalOf(own).toFixed(1), bound, typicalOf(lower).toFixed(1), pairedRatioText(lower, own)]);
  }
  return rows;
}

async function withSlowWakeUps(seed: number): Promise<string[][]> {
  const random = createRandom(seed);
  const rows = [['', 'µs', ...DELAYS_US.slice(1).map((delayUs) => `${delayUs} µs slower`)]];
  for (const name of Object.keys(ROUNDS)) {
    const [undelayed, ...delayed] = await timeWithDelays(name, random);
    rows.push([name, typicalOf(undelayed).toFixed(2), ...delayed.map((times) => pairedRatioText(times, undelayed))]);
  }
  return rows;
}

async function pipelineBesideMessages(seed: number): Promise<string[][]> {
  const random = createRandom(seed);
  const rows = [['', 'items/s', 'ring()', 'postMessage', 'speedup']];
  for (const reading of READINGS)
    for (const rate of ITEMS_PER_SECOND)
      rows.push([reading, rate.toLocaleString('en'), ...withRatio(await measurePipelines(rate, reading, random), 3)]);
  return rows;
}

async function selectBesideLoops(seed: number): Promise<string[][]> {
  const values = await interleave([bySelect, byLoops], SELECT_ROUNDS, createRandom(seed), cpuUsPerItem);
  return [
    ['', 'select', 'a loop per ring', 'speedup'],
    ['', ...withRatio(values)],
  ];
}

async function startBesidePiscina(seed: number): Promise<string[][]> {
  const rows = [['', ...LIBRARIES, 'speedup']];
  for (const [what, label] of Object.entries(STARTS)) {
    const values = await interleave(LIBRARIES, START_ROUNDS, createRandom(seed), (library) => startMs(library, what));
    rows.push([label, ...withRatio(values)]);
  }
  return rows;
}

function withRatio([own, other]: readonly number[][], decimals = 1): string[] {
  return [typicalOf(own).toFixed(decimals), typicalOf(other).toFixed(decimals), pairedRatioText(other, own)];
}

function printTable(rows: readonly (readonly string[])[]): void {
  for (const line of table(rows, { indent: 2 })) print(line);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
