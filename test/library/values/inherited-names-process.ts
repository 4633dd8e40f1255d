/** Prints how many objects arrive changed through each transport. There are enough for the decoder to compile their creation. */
import { channel, pool, team } from '../../../src/library/index.ts';

const TEXT = '{"user":"a","__proto__":{"admin":true}}';
const texts = [TEXT, '{"constructor":1,"toString":2}', `{"rows":[${TEXT}],"__proto__":null}`];
const expected = Array.from({ length: 3300 }, (_, at) => texts[at % texts.length]);
const values = expected.map((text): object => JSON.parse(text));

function countChanged(copies: unknown): number {
  const isIntact = (copy: unknown, text: string): boolean =>
    Object.getPrototypeOf(copy) === Object.prototype && JSON.stringify(copy) === text;
  return expected.filter((text, at) => !isIntact((copies as unknown[])[at], text)).length;
}

const FUNCTIONS = new URL('functions.ts', import.meta.url);
const queue = channel({ capacity: 2 ** 20 });
const workers = pool({ threads: 1 });
const tasks = workers.module(FUNCTIONS);
const threads = await team(FUNCTIONS, { threads: 2 });

const send = countChanged(values.map((value) => queue.send(value) && queue.receive()));
queue.sendMany(values);
const changed = {
  send,
  sendMany: countChanged(queue.receiveMany(values.length)),
  run: countChanged(await Promise.all(values.map((value) => tasks.run('echo', value)))),
  map: countChanged(await tasks.map('echo', values)),
  team: countChanged(threads.collect('echoData', { to: 2, schedule: 'static', data: values })[1]),
};
await Promise.all([workers.close(), threads.close()]);
console.log(JSON.stringify(changed));
