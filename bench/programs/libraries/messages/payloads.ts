/** The messages of a stream, by their index, and how a batch of them is written as one string. */
import type { RecordOf } from '../../../../src/library/queues/fields.ts';
import { MESSAGES } from './sized.ts';

export const BATCH = 64;

export interface Payload<Message = unknown> {
  make(index: number): Message;
  matches(message: Message, index: number): boolean;
  encode(batch: Message[]): string;
  decode(text: string): Message[];
}

export const JOB = { id: 'f64', name: 'string', path: 'string', ratio: 'f64', done: 'boolean' } as const;
export const POINT = { id: 'f64', x: 'f64', y: 'f64', z: 'f64' } as const;

export type Point = RecordOf<typeof POINT>;

const records: Payload<Point> = {
  make: (id) => ({ id, x: id / 7, y: id / 3, z: id + 0.5 }),
  matches: ({ id, x, y, z }, index) => id === index && x === index / 7 && y === index / 3 && z === index + 0.5,
  encode: JSON.stringify,
  decode: JSON.parse,
};

const objects: Payload<RecordOf<typeof JOB>> = {
  make: (id) => ({ id, name: 'resize', path: '/images/a.png', ratio: 0.125, done: false }),
  matches: ({ id, name, path, ratio, done }, index) =>
    id === index && name === 'resize' && path === '/images/a.png' && ratio === 0.125 && done === false,
  encode: JSON.stringify,
  decode: JSON.parse,
};

/** Passed through a Buffer, so that V8 stores flat strings rather than concatenations. */
const LINES = Array.from({ length: 1021 }, (_, i) => Buffer.from(`GET /items/${i} `.padEnd(100, 'x')).toString());

const strings: Payload<string> = {
  make: (index) => LINES[index % LINES.length],
  matches: (line, index) => line === LINES[index % LINES.length],
  encode: (lines) => lines.join('\n'),
  decode: (text) => text.split('\n'),
};

export const PAYLOADS: Readonly<Record<string, Payload>> = { records, objects, strings };

export function makerOf(payload: string): Payload['make'] {
  return (PAYLOADS[payload] ?? MESSAGES[payload]).make;
}

export interface Messages {
  /** A key of PAYLOADS or of MESSAGES. */
  readonly payload: string;
  /** A multiple of BATCH. */
  readonly count: number;
}

export function* batchesOf({ payload, count }: Messages): Generator<unknown[]> {
  const { make } = PAYLOADS[payload];
  for (let first = 0; first < count; first += BATCH) {
    const batch: unknown[] = [];
    for (let i = 0; i < BATCH; i++) batch.push(make(first + i));
    yield batch;
  }
}
