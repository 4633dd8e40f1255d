/** What the lab finds out about a user's `reply` before it measures. */
import { expect, test } from 'vitest';
import { findMessage } from '../../src/user-modules/inspect.ts';
import { sampleShape } from '../../src/user-modules/message-sample.ts';
import { inspectReply } from '../../src/user-modules/reply-sample.ts';
import { MESSAGE, userFiles } from './user-files.ts';

const { fileWith } = userFiles();
const message = (i: number) => ({ id: i });
const shape = sampleShape(message);
const inspected = (reply: unknown) => inspectReply({ message, reply }, shape);
type Message = ReturnType<typeof message>;

test.for([
  ['a plain function', ({ id }: Message) => id, { isAsync: false, varies: false }],
  ['one without a result', () => {}, { isAsync: false, varies: false }],
  ['one that returns NaN', () => Number.NaN, { isAsync: false, varies: false }],
  ['an async one', async ({ id }: Message) => id, { isAsync: true, varies: false }],
  ['a random one', Math.random, { isAsync: false, varies: true }],
  ['one that changes its message', (own: Message) => ++own.id, { isAsync: false, varies: false }],
] as const)('%s can be measured', async ([, reply, expected]) => {
  expect(await inspected(reply)).toEqual({ reply: expected });
});

test.for([
  ['a number', 42, /Expected reply to be a function/],
  ['undefined', undefined, /Expected reply to be a function/],
  ['a rejection', () => Promise.reject('text'), /reply\(message\(0\)\) throws text/],
  ['a promise that never settles', () => new Promise(() => {}), /reply\(message\(0\)\) has not settled/],
  ['a result that cannot be copied', () => () => 1, /cannot be copied/],
] as const)('%s is rejected with its reason', async ([, reply, reason]) => {
  expect(await inspected(reply)).toEqual({ complaints: [expect.stringMatching(reason)] });
});

test('an error is reported with its place in the file', async () => {
  const file = fileWith(`${MESSAGE}\nexport function reply() { throw new RangeError('no'); }`);
  await expect(findMessage(file)).rejects.toThrow(/throws RangeError: no \(request-\d+\.mjs:2\)/);
});

test('a reply that a program could not import is not ignored', async () => {
  const file = fileWith('export default { message: (i) => i, reply: (i) => i };');
  await expect(findMessage(file)).rejects.toThrow(/Export message and reply by name/);
});

test('CommonJS exports count, and a file without reply has messages', async () => {
  const both = await findMessage(fileWith('exports.message = (i) => i; exports.reply = (i) => i;', 'cjs'));
  expect(both?.reply).toBeDefined();
  expect(await findMessage(fileWith(MESSAGE))).not.toHaveProperty('reply');
});
