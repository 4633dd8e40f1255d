import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { channel, latch, mutex, pool, ring, semaphore } from '../../src/library/index.ts';
import { sourceFiles } from '../architecture/source-files.ts';

const files = sourceFiles('src/library');

test('the library creates errors only through the functions that add a code', () => {
  const uncoded = /(?<!withCode\(\s*'\w+',\s*)new (?:Type|Range)?Error\(/;
  const creators = files.filter(({ text }) => uncoded.test(text)).map(({ path }) => path);
  // The second file creates the copies of a user's errors.
  expect(creators).toEqual(['src/library/memory/errors.ts', 'src/library/values/errors.ts']);
});

test('the reference explains exactly the codes that are in use', () => {
  const codesIn = (text: string) => new Set(text.match(/ERR_CROSSCORE_\w+/g));
  const reference = readFileSync(new URL('../../docs/reference/api.md', import.meta.url), 'utf8');
  expect(codesIn(reference)).toEqual(codesIn(files.map(({ text }) => text).join()));
});

test('a map without items is rejected with a code', async () => {
  await expect(pool().map(null as never, import.meta.url)).rejects.toMatchObject({
    code: 'ERR_CROSSCORE_INVALID_ARGUMENT',
  });
});

function after<T>(object: T, prepare: (object: T) => unknown): T {
  prepare(object);
  return object;
}

test.for([
  ['CLOSED', 'Closed', () => after(ring(), (jobs) => jobs.close()).push(1)],
  ['ABORTED', 'Error', () => after(channel(), (jobs) => jobs.abort()).receive()],
  ['DEADLOCK', 'Error', () => after(mutex({ algorithm: 'recoverable' }), (lock) => lock.lock()).lock()],
  ['INVALID_ARGUMENT', 'TypeError', () => channel().send(undefined)],
  ['INVALID_ARGUMENT', 'TypeError', () => mutex().run(3 as never)],
  ['INVALID_STATE', 'Error', () => latch(0).countDown()],
  ['MESSAGE_TOO_LONG', 'RangeError', () => channel({ capacity: 64 }).send('x'.repeat(64))],
  ['OUT_OF_RANGE', 'RangeError', () => ring({ capacity: 0 })],
  ['TIMEOUT', 'TimeoutError', () => semaphore(0).run(() => {}, 0)],
] as const)('ERR_CROSSCORE_%s is on an error named %s', ([code, name, fail]) => {
  expect(fail).toThrow(expect.objectContaining({ code: `ERR_CROSSCORE_${code}`, name }));
});
