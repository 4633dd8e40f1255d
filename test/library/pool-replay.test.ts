/** Which broadcasts a new thread of a pool repeats. */
import { expect, onTestFinished, test } from 'vitest';
import { pool } from '../../src/library/index.ts';

const TASKS = `data:text/javascript,${encodeURIComponent(`
  const log = [];
  export const read = () => log;
  export const exit = () => process.exit(1);
  export const note = (entry) => void log.push(entry);
  export function configure({ name, isGone }) {
    if (isGone?.[0]) throw new Error(name + ' is gone'); // plain: written while no call runs
    log.push(name);
  }`)}`;

function start() {
  const workers = pool({ threads: 1 });
  onTestFinished(() => workers.close({ force: true }));
  const tasks = workers.module(TASKS);
  return {
    workers,
    tasks,
    crash: () => expect(tasks.run('exit')).rejects.toHaveProperty('code', 'ERR_CROSSCORE_THREAD_ENDED'),
    configure: (name: string, isGone?: ArrayLike<number>, signal?: AbortSignal) =>
      tasks.broadcast('configure', { name, isGone }, { replay: 'latest', signal }),
  };
}

test.for([undefined, {}, { replay: 'last' }])(
  'a broadcast with the options %o shows the three forms',
  async (options) => {
    const { tasks } = start();
    await expect(tasks.broadcast('note', 1, options as never)).rejects.toMatchObject({
      code: 'ERR_CROSSCORE_INVALID_ARGUMENT',
      message: expect.stringMatching(/replay: false.*replay: true.*replay: 'latest'/),
    });
    expect(await tasks.run('read')).toEqual([]);
  },
);

test("a new thread repeats the set-ups in order, and of each function's 'latest' calls only the newest", async () => {
  const { tasks, crash, configure } = start();
  await tasks.broadcast('note', 'first', { replay: true });
  await Promise.all(Array.from({ length: 1100 }, (_, version) => configure(`version ${version}`)));
  await tasks.broadcast('note', 'work', { replay: false });
  await tasks.broadcast('note', 'level', { replay: 'latest' });
  await tasks.broadcast('note', 'second', { replay: true });
  await configure('final');
  await crash();
  expect(await tasks.run('read')).toEqual(['first', 'level', 'second', 'final']);
});

test("a 'latest' call does not replace that of a function with the same name in another module", async () => {
  const { workers, tasks, crash, configure } = start();
  const others = workers.module(`${TASKS}// another module`);
  await configure('first module');
  await others.broadcast('configure', { name: 'second module' }, { replay: 'latest' });
  await crash();
  expect([await tasks.run('read'), await others.run('read')]).toEqual([['first module'], ['second module']]);
});

test('the number of set-ups has no limit', async () => {
  const { tasks, crash } = start();
  const entries = Array.from({ length: 1100 }, (_, entry) => entry);
  await Promise.all(entries.map((entry) => tasks.broadcast('note', entry, { replay: true })));
  await crash();
  expect(await tasks.run('read')).toEqual(entries);
});

test('a new call makes the pool whole again when the call that it replaces no longer works', async () => {
  const { tasks, crash, configure } = start();
  const isGone = new Uint8Array(new SharedArrayBuffer(1));
  await configure('old', isGone);
  isGone[0] = 1; // plain: no call is running
  await crash();
  await configure('new');
  expect(await tasks.run('read')).toEqual(['new']);
});

test('a call that fails or is aborted replaces nothing, also on the thread that was started for it', async () => {
  const { tasks, crash, configure } = start();
  await configure('old');
  await crash();
  const [failing, read] = [configure('broken', [1]), tasks.run('read')];
  await expect(failing).rejects.toThrow('broken is gone');
  expect(await read).toEqual(['old']);

  await crash();
  const abort = new AbortController();
  const aborted = configure('aborted', [1], abort.signal);
  abort.abort();
  await expect(aborted).rejects.toBe(abort.signal.reason);
  expect(await tasks.run('read')).toEqual(['old']);

  await crash();
  expect(await tasks.run('read')).toEqual(['old']);
});
