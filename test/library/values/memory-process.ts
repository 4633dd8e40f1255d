/** Prints the memory of received values over that of structured clones. It needs --expose-gc. */
import { channel, pool } from '../../../src/library/index.ts';

const COUNT = 1500;
const list = <T>(length: number, create: (at: number) => T): T[] => Array.from({ length }, (_, at) => create(at));

/** It is a hash table, so the receiver finds no hidden class for its keys. */
function record(name: string, values: unknown[]): object {
  const object = Object.create(null);
  for (const [at, value] of values.entries()) object[name + at] = value;
  return object;
}

const KINDS: Record<string, (id: number) => unknown> = {
  'short arrays': (id) => list(20, (at) => (at % 2 ? [id + 0.5, at + 0.5] : [id, 'a', null])),
  'strings among numbers': (id) => list(8, (at) => [`${id}`.padEnd(14 + at, 'x'), list(7, Math.sqrt)]).flat(),
  'many strings': (id) =>
    record(
      'text',
      list(12, (at) => `${id}`.padEnd(16, at % 4 ? 'x' : '€')),
    ),
  'many fields': (id) => record(`field ${id % 3} `, list(50, Number)),
  'hundreds of fields': () => record('column ', list(200, Number)),
  'a field named constructor': (id) => list(8, (lap) => ({ id, lap, constructor: null })),
};

const queue = channel({ capacity: 2 ** 24 });
const workers = pool({ threads: 1 });
const tasks = workers.module(new URL('functions.ts', import.meta.url));

function sendAll(values: unknown[]): unknown[] {
  queue.sendMany(values);
  return queue.receiveMany(COUNT);
}

const TRANSPORTS: Record<string, (values: unknown[]) => unknown[] | Promise<unknown[]>> = {
  send: (values) => values.map((value) => queue.send(value) && queue.receive()),
  sendMany: sendAll,
  run: (values) => Promise.all(values.map((value) => tasks.run('echo', value))),
};

function usedBytes(): number {
  globalThis.gc!();
  return process.memoryUsage().heapUsed;
}

/** What dropping the values frees, which leaves out compiled code and caches. */
function bytesOf(values: unknown[]): number {
  globalThis.gc!();
  const before = usedBytes();
  values.fill(null);
  return before - usedBytes();
}

const cloneAll = (values: unknown[]): unknown[] => values.map((value) => structuredClone(value));
const ratios: [string, number][] = [];
for (const [kind, create] of Object.entries(KINDS)) {
  const values = list(COUNT, create);
  const received = new Map<string, number>();
  for (const [name, copy] of Object.entries(TRANSPORTS)) {
    const copies = await copy(values);
    await new Promise(setImmediate); // The settled promises refer to the copies until then.
    received.set(name, bytesOf(copies));
  }
  // This comes last, because it creates the hidden classes.
  const cloned = bytesOf(cloneAll(values));
  for (const [name, bytes] of received) ratios.push([`${kind}, ${name}`, bytes / cloned]);
}
const lines = list(COUNT, (at) => `${at}`.padEnd(400, at % 20 ? 'x' : '€'));
ratios.push(['a few wide strings, sendMany', bytesOf(sendAll(lines)) / bytesOf(cloneAll(lines))]);
await workers.close();
console.log(JSON.stringify(ratios));
