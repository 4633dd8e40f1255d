/** What `npm run bench:libraries` compares: tasks, the forms in which they can be written, and a program per library. */
import { type Blocks, matches as blockMatches } from './blocks/contents.ts';
import { IN_FLIGHT, matches } from './buffers/contents.ts';
import { IN_FLIGHT as CALLS_IN_FLIGHT } from './calls/in-flight.ts';
import type { Lists } from './list/lists.ts';
import primesBelow from './list/primes-below.ts';
import squareRoot from './list/square-root.ts';
import { BATCH as MESSAGE_BATCH, type Messages, PAYLOADS } from './messages/payloads.ts';
import { type Numbers, waves } from './numbers/wave.ts';
import { BATCH, countsUp } from './stream/batches.ts';
import { BURST, type Bursts } from './to-worker/bursts.ts';

export interface Task<Result = unknown> {
  /** For `--only`. */
  readonly name: string;
  readonly title: string;
  /** The folder of its programs. */
  readonly folder: string;
  /** A run delivers a multiple of this many results. */
  readonly step: number;
  /** Items that a result stands for; 1 if absent. */
  readonly itemsPerResult?: number;
  /** The first argument of a program that is to deliver `count` results. */
  input(count: number): unknown;
  isCorrect(result: Result, index: number): boolean;
  /** Checks what a program passes to `take.batch`. */
  isCorrectBatch?(results: Int32Array, length: number, firstIndex: number): boolean;
  /** The first program of the first form is the simplest use of crosscore. */
  readonly forms: readonly Form[];
}

/** Programs that do a task in the same way. */
export interface Form {
  readonly title: string;
  /** Labels by file name. The first uses crosscore, and the others are compared with it. */
  readonly programs: Readonly<Record<string, string>>;
  /** The length of a run, if the usual one is too short to warm up. */
  readonly runMs?: number;
}

/** Each run has a new worker, and with one call per batch, V8 needs a quarter of a second to optimize its code. */
const BATCHED_RUN_MS = 1200;

const integers: Task<number> = {
  name: 'integers',
  title: 'A stream of integers',
  folder: 'stream',
  step: BATCH,
  input: (count) => count,
  isCorrect: (number, index) => number === index,
  isCorrectBatch: countsUp,
  forms: [
    {
      title: 'written singly, read in batches',
      programs: { 'crosscore-batch-reader': '`ring()`, `batches()`', 'ringbuf-js': 'ringbuf.js, polling' },
    },
    {
      title: 'batches of 1,024',
      runMs: BATCHED_RUN_MS,
      programs: {
        'crosscore-batches': '`ring()`, `pushMany`, `popManyAsync`',
        'ringbuf-js-batches': 'ringbuf.js, polling',
        'post-message-batches': '`postMessage`',
        'comlink-batches': 'comlink',
      },
    },
    {
      title: 'batches of 256',
      runMs: BATCHED_RUN_MS,
      programs: {
        'crosscore-short-batches': '`ring({ type })`, `pushMany`, `peek`',
        'post-message-batches': '`postMessage`, still 1,024',
      },
    },
  ],
};

const SINGLY: Form = {
  title: 'one at a time',
  programs: { crosscore: '`channel()`', 'post-message': '`postMessage`' },
};
const POSTED_ARRAYS = { 'post-message-arrays': '`postMessage`, an array' };

function messages(payload: string, title: string, ...forms: Form[]): Task {
  return {
    name: payload,
    title,
    folder: 'messages',
    step: MESSAGE_BATCH,
    input: (count): Messages => ({ payload, count }),
    isCorrect: PAYLOADS[payload].matches,
    forms,
  };
}

const records = messages('records', 'A stream of records with four numbers', {
  title: 'batches of 64',
  programs: {
    'crosscore-ring': '`ring({ type })`',
    'post-message-floats': '`postMessage`, packed by hand',
    msgpackr: 'msgpackr',
    ...POSTED_ARRAYS,
  },
});

const objects = messages(
  'objects',
  'A stream of objects with five fields',
  { title: 'batches of 64', programs: { 'crosscore-arrays': '`channel()`, `sendMany`', ...POSTED_ARRAYS } },
  {
    title: 'batches of 64, encoded',
    programs: {
      'crosscore-fields': '`channel({ type })`, `sendMany`',
      'post-message-text': '`postMessage`, as JSON',
      msgpackr: 'msgpackr',
    },
  },
);

const strings = messages('strings', 'A stream of 100-byte strings', SINGLY, {
  title: 'batches of 64',
  programs: {
    'crosscore-arrays': '`channel()`, `sendMany`',
    ...POSTED_ARRAYS,
    'post-message-text': '`postMessage`, lines of one string',
  },
});

function toWorker(payload: Bursts['payload'], title: string, ours: Form['programs']): Task<number> {
  const programs = { ...ours, 'post-message': '`postMessage`', 'post-message-polling': '`postMessage`, polling' };
  return {
    name: `${payload}-to-worker`,
    title,
    folder: 'to-worker',
    step: 1,
    itemsPerResult: BURST,
    input: (count): Bursts => ({ payload, count }),
    isCorrect: (correct) => correct === BURST,
    forms: [{ title: 'one at a time', programs }],
  };
}

function blocks(name: string, title: string, length: number, inFlight: number): Task<Float32Array> {
  const programs = {
    crosscore: '`ring({ type, blockLength })`, in place',
    'ringbuf-js': 'ringbuf.js, spinning',
    'post-message-transfer': '`postMessage`, transferred and returned',
  };
  return {
    name,
    title,
    folder: 'blocks',
    step: inFlight,
    input: (count): Blocks => ({ length, inFlight, count }),
    isCorrect: (block, index) => block.length === length && blockMatches(block, index),
    forms: [{ title: 'one at a time', programs }],
  };
}

const buffers: Task<Uint8Array> = {
  name: 'buffers',
  title: 'A stream of 64 KiB buffers, each written and compared in full',
  folder: 'buffers',
  step: IN_FLIGHT,
  input: (count) => count,
  isCorrect: matches,
  forms: [
    { title: 'copied', programs: { crosscore: '`channel()`', 'post-message': '`postMessage`' } },
    {
      title: 'in place',
      programs: {
        'crosscore-in-place': '`ring({ type, blockLength })`',
        'post-message-transfer': '`postMessage`, transferred and returned',
      },
    },
  ],
};

const requests: Task<number> = {
  name: 'requests',
  title: 'One request after the other',
  folder: 'request',
  step: 64,
  input: (count) => count,
  isCorrect: (answer, index) => answer === 2 * index,
  forms: [
    {
      title: 'messages',
      programs: {
        crosscore: 'two of `ring()`',
        'ringbuf-js': 'ringbuf.js, polling',
        'post-message': '`postMessage`',
        'post-message-polling': '`postMessage`, polling',
      },
    },
    {
      title: 'function calls',
      programs: {
        'crosscore-pool': '`pool().run`',
        piscina: 'Piscina',
        'piscina-tuned': 'Piscina, tuned',
        comlink: 'comlink',
      },
    },
  ],
};

const calls: Task<number> = {
  name: 'calls',
  title: '1,000 calls in flight',
  folder: 'calls',
  step: CALLS_IN_FLIGHT,
  input: (count) => count,
  isCorrect: requests.isCorrect,
  forms: [
    {
      title: 'function calls',
      programs: {
        crosscore: '`pool().run`',
        'post-message-batches': '`postMessage`, up to 64 per message',
        piscina: 'Piscina, tuned',
      },
    },
  ],
};

const MILLION = new Float64Array(1e6).map((_, i) => i / 7);
const WAVES = Buffer.from(waves(MILLION.slice()).buffer);

const numbers: Task<Float64Array> = {
  name: 'numbers',
  title: 'A Float64Array of a million numbers',
  folder: 'numbers',
  step: 1,
  itemsPerResult: MILLION.length,
  input: (count): Numbers => ({ numbers: MILLION, count }),
  isCorrect: (results) => WAVES.equals(new Uint8Array(results.buffer)),
  forms: [
    {
      title: 'ordinary arrays',
      programs: {
        crosscore: '`pool().map` with `into`',
        'piscina-transfer': 'Piscina, tuned, 16 parts transferred',
        'one-thread': 'no workers: a loop',
      },
    },
    {
      title: 'shared arrays',
      programs: {
        'crosscore-shared': '`pool().map` with `into`',
        'piscina-shared': 'Piscina, tuned, 16 views',
        'piscina-transfer': 'Piscina as above, not shared',
      },
    },
  ],
};

const IN_CHUNKS: Form = {
  title: 'chunks',
  programs: {
    crosscore: '`pool()`',
    'piscina-chunks': 'Piscina, tuned',
    'post-message-chunks': '`postMessage`',
    'comlink-chunks': 'comlink',
    'one-thread': 'no workers: `Array.map`',
  },
};

function mapping(file: string, compute: (item: number) => number, list: readonly number[]) {
  const module = new URL(`list/${file}`, import.meta.url).href;
  const expected = list.map((item) => compute(item));
  return {
    folder: 'list',
    step: 1,
    itemsPerResult: list.length,
    input: (count: number): Lists => ({ module, list, count }),
    isCorrect: (results: number[]): boolean =>
      results.length === expected.length && expected.every((value, at) => results[at] === value),
  };
}

const LIMITS = Array.from({ length: 640 }, (_, i) => 300 * (1 + ((7 * i) % 20)));
const NUMBERS = Array.from({ length: 100_000 }, (_, i) => i + 0.5);

export const TASKS: readonly Task[] = [
  integers,
  blocks('audio', 'A stream of blocks of 128 floats', 128, 64),
  records,
  objects,
  strings,
  blocks('large-blocks', 'A stream of 64 KiB blocks', 2 ** 14, 16),
  buffers,
  toWorker('integers', 'Integers from the main thread to a worker', {
    'crosscore-ring': '`ring()`, `await pushAsync`',
  }),
  toWorker('strings', '100-byte strings from the main thread to a worker', {
    'crosscore-channel': '`channel()`, `await sendAsync`',
  }),
  requests,
  calls,
  numbers,
  {
    name: 'slow-items',
    title: 'A list of 640 items that take up to 0.3 ms',
    ...mapping('primes-below.ts', primesBelow, LIMITS),
    forms: [
      IN_CHUNKS,
      {
        title: 'one item per message',
        programs: {
          'crosscore-single': '`pool()`, `chunk: 1`',
          piscina: 'Piscina',
          'piscina-tuned': 'Piscina, tuned',
          'post-message': '`postMessage`',
          comlink: 'comlink',
        },
      },
    ],
  },
  {
    name: 'fast-items',
    title: 'A list of 100,000 items that take nanoseconds',
    ...mapping('square-root.ts', squareRoot, NUMBERS),
    forms: [IN_CHUNKS],
  },
];
