/** Work for a pool whose function does almost nothing, so that copying its values takes most of the time. */
import assert from 'node:assert/strict';
import { pool } from 'crosscore';
import { type Programs, SCALE, timeWarm } from './_timing.ts';

const ITEMS = 10_000 * SCALE;
const NUMBERS = 1_000_000 * SCALE;

export default function ignore(): number {
  return 1;
}

const flat = (id: number) => ({ id, name: `item ${id}`, price: id + 0.5 });
const nested = (id: number) => ({ id, name: `item ${id}`, tags: ['new', 'red'] });
const listOf = <T>(length: number, create: (id: number) => T): T[] => Array.from({ length }, (_, id) => create(id));

class Order {
  readonly at = new Date(0);
  readonly lines = new Map([[1, 'first']]);
}

export const createFlat = flat;
export const createRows = () => listOf(100, flat);
export const createBuffer = () => new Uint8Array(2 ** 16);

async function timeResults(name: string, count: number): Promise<number> {
  const workers = pool({ threads: 2 });
  const [tasks, ids] = [workers.module(import.meta.url), listOf(count, (id) => id)];
  const timeNs = await timeWarm(count, async () => assert.equal((await tasks.map(name, ids)).length, count));
  await workers.close();
  return timeNs;
}

async function timeMap(items: readonly unknown[]): Promise<number> {
  const workers = pool({ threads: 2 });
  const map = async (): Promise<void> => assert.equal((await workers.map(items, import.meta.url)).at(-1), 1);
  const timeNs = await timeWarm(items.length, map);
  await workers.close();
  return timeNs;
}

function timeMapInto(Memory: ArrayBufferConstructor | SharedArrayBufferConstructor): Promise<number> {
  const workers = pool({ threads: 2 });
  const [items, into] = listOf(2, () => new Float64Array(new Memory(8 * NUMBERS)));
  return timeWarm(NUMBERS, async () => assert.equal((await workers.map(items, import.meta.url, { into })).at(-1), 1));
}

function timeCall(argument: unknown): Promise<number> {
  const workers = pool({ threads: 1 });
  return timeWarm(1, async () => assert.equal(await workers.run(argument, import.meta.url), 1));
}

export const programs: Programs = {
  'map-of-flat-objects': () => timeMap(listOf(ITEMS, flat)),
  'map-of-nested-objects': () => timeMap(listOf(ITEMS, nested)),
  'map-of-instances': () => timeMap(listOf(ITEMS, () => new Order())),
  'map-of-buffers': () => timeMap(listOf(100 * SCALE, () => new Uint8Array(2 ** 16))),
  'map-to-flat-objects': () => timeResults('createFlat', ITEMS),
  'map-to-rows': () => timeResults('createRows', 200 * SCALE),
  'map-to-buffers': () => timeResults('createBuffer', 100 * SCALE),
  'map-into-array': () => timeMapInto(ArrayBuffer),
  'map-into-shared-array': () => timeMapInto(SharedArrayBuffer),
  'call-with-rows': () => timeCall(listOf(1000 * SCALE, flat)),
  'call-with-dictionary': () => timeCall(Object.fromEntries(listOf(1000 * SCALE, (id) => [`key ${id}`, id]))),
};
