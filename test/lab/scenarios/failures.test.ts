/** How a user's row fails on real threads. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { messageOf } from '../../../src/user-modules/thrown.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { measureRows } from './measure-rows.ts';

const FLAGS = ['--threads', '1', '--pin', 'none', '--section', 'calls'];

/** Such a promise begins its work at once. Its library reports a rejection that nothing handles, after some turns of the event loop. */
const LIBRARY = `const row = (call) => ({ setup: () => 0, threads: [call] });
  function eager(reason, turns = 50) {
    let onRejected;
    const promise = { then: (_, callback) => void (onRejected = callback) };
    const settle = () => (onRejected ? onRejected(reason) : process.emit('unhandledRejection', reason, promise));
    const work = (left) => setImmediate(() => (left > 0 ? work(left - 1) : settle()));
    work(turns);
    return promise;
  }`;

const save = (text: string): string => join(temporaryFolder({ 'rows.js': LIBRARY + text }), 'rows.js');

test('a rejection that a call leaves behind fails its row, but one from loading the file does not', async () => {
  const file = save(`eager(new Error('while loading'), 0);
    let timer;
    const report = () => process.emit('unhandledRejection', new Error('forgotten'), {});
    export const forgetful = row(() => void (timer ??= setTimeout(report)));
    export const correct = row(() => new Promise(setImmediate));`);
  const { forgetful, correct } = await measureRows(file, ...FLAGS);
  expect([forgetful.error, correct.error]).toEqual([expect.stringContaining('forgotten'), null]);
});

test('a failure shows the message of an object that is no Error', async () => {
  const file = save(`class DriverError { retry = () => {}; get message() { return 'disk is full'; } }
    const fail = () => { throw new DriverError(); };
    export const inCall = row(fail);
    export const inTimer = row(() => new Promise(() => setImmediate(fail)));`);
  const { inCall, inTimer } = await measureRows(file, ...FLAGS);
  for (const { error } of [inCall, inTimer]) expect(error).toContain('failed: disk is full');
});

test("the public form of a failure has the error's class, code and place, but not its message", async () => {
  const file = save(`class ApiError extends Error { code = 'E_AUTH'; }
    const fail = () => { throw new ApiError('hunter2\\n    at /srv/hunter2.js:1:1'); };
    export const inCall = row(fail);
    export const inPromise = row(async () => fail());
    export const inThenable = row(() => ({ then: fail }));
    export const inSetup = { setup: fail, threads: [() => 1] };
    export const asText = row(() => { throw 'hunter2'; });
    export const asCode = row(() => { throw { code: 'key hunter2' }; });
    export const inData = { setup: () => () => 'hunter2', threads: [() => 1] };
    export const inItems = { ...row(() => 1), items: () => 'hunter2' };`);
  const { 'empty function': _, 'empty async function': __, ...rows } = await measureRows(file, ...FLAGS);
  for (const { error, publicError } of Object.values(rows)) {
    expect(error).toContain('hunter2');
    expect(publicError).not.toContain('hunter2');
  }
  for (const { publicError } of [rows.inCall, rows.inPromise, rows.inThenable, rows.inSetup])
    expect(publicError).toContain('ApiError [E_AUTH] (rows.js:10)');
}, 60_000);

test.for([
  [new TypeError('wrong'), 'wrong'],
  [new RangeError(), 'RangeError'],
  [new AggregateError([new Error('refused')]), 'refused'],
  [{ message: 'plain' }, 'plain'],
  [Object.assign(Object.create(null), { status: 404 }), 'status: 404'],
  [undefined, 'undefined'],
] as const)('thrown value %# has a readable message', ([thrown, expected]) => {
  expect(messageOf(thrown)).toContain(expected);
});
