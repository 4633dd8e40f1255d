/** The same programs with several payloads: a table with a row for each payload. */
import { type Batch, type Batches, matches } from './copies/batches.ts';
import { IN_FLIGHT } from './echo/echo.ts';
import { BATCH, type Messages } from './messages/payloads.ts';
import { ARGUMENTS, LARGE_ARGUMENTS, MESSAGES, type Sized } from './messages/sized.ts';
import { type Form, TASKS, type Task } from './tasks.ts';
import { IN_FLIGHT as WAITING_IN_FLIGHT } from './waiting/length.ts';
import type { Load } from './waiting/load.ts';

export interface Sweep {
  /** For `--only`. */
  readonly name: string;
  readonly title: string;
  /** Each has the same single form. */
  readonly tasks: readonly Task[];
}

function tasksFor(
  payloads: Readonly<Record<string, Sized>>,
  folder: string,
  step: number,
  programs: Form['programs'],
): Task[] {
  return Object.entries(payloads).map(([payload, sized]) => ({
    name: `${folder}: ${payload}`,
    title: payload,
    folder,
    step,
    input: (count): Messages => ({ payload, count }),
    isCorrect: sized.matches,
    forms: [{ title: payload, programs }],
  }));
}

function copies(type: Batches['type'], length: number, capacity = 65_536): Task<Batch> {
  const title = `\`${type}\` of ${length.toLocaleString('en')}`;
  return {
    name: `${title} in ${capacity} slots`,
    title,
    folder: 'copies',
    step: 64,
    itemsPerResult: length,
    input: (count): Batches => ({ type, length, capacity, count }),
    isCorrect: matches,
    forms: [{ title, programs: { crosscore: '`ring()`', 'ringbuf-js': 'ringbuf.js, spinning' } }],
  };
}

const PISCINA = { piscina: 'Piscina', 'piscina-tuned': 'Piscina, tuned' };

function moduleCalls(payload: string, busyMs: number): Task {
  return {
    name: `module: ${payload}, ${busyMs} ms of other work`,
    title: payload,
    folder: 'waiting',
    step: WAITING_IN_FLIGHT,
    input: (count): Load => ({ payload, count, busyMs }),
    isCorrect: LARGE_ARGUMENTS[payload].matches,
    forms: [{ title: payload, programs: { 'crosscore-module': '`module().run`', ...PISCINA } }],
  };
}

export const SWEEPS: readonly Sweep[] = [
  {
    name: 'copies',
    title: 'Batches that are only copied',
    tasks: [
      copies('Int32Array', 4096),
      copies('Int32Array', 4097),
      copies('Uint8Array', 1499),
      copies('Uint8Array', 16_384),
    ],
  },
  {
    name: 'batch-sizes',
    title: 'Batches that are only copied, in a ring of 1,024 slots',
    tasks: [8, 32, 64, 256].map((length) => copies('Int32Array', length, 1024)),
  },
  {
    name: 'message-sizes',
    title: 'Messages by size, into an event loop',
    tasks: tasksFor(MESSAGES, 'messages', BATCH, {
      crosscore: '`channel()`',
      'post-message': '`postMessage`',
      'post-message-bounded': '`postMessage`, with backpressure',
    }),
  },
  {
    name: 'arguments',
    title: '100 calls in flight that return their argument',
    tasks: tasksFor(ARGUMENTS, 'echo', IN_FLIGHT, { crosscore: '`pool().run`', piscina: 'Piscina, tuned' }),
  },
  {
    name: 'large-arguments',
    title: '16 calls in flight on two threads, with large arguments',
    tasks: tasksFor(LARGE_ARGUMENTS, 'waiting', WAITING_IN_FLIGHT, { crosscore: '`pool().run`', ...PISCINA }),
  },
  {
    name: 'module-arguments',
    title: '16 calls in flight on two threads, through `module()`',
    tasks: ['30 rows with dates', '100 rows', '1,000 rows'].map((payload) => moduleCalls(payload, 0)),
  },
  {
    name: 'busy-route',
    title: '16 calls in flight on two threads, beside 10 ms of other work in each turn of the event loop',
    tasks: [moduleCalls('300 rows', 10)],
  },
];

export const ALL_TASKS: readonly Task[] = [...TASKS, ...SWEEPS.flatMap(({ tasks }) => tasks)];
