/** From a user's file to the threads, a lab awaits thenables. thenables.slow.serial.test.ts has the rarer forms. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../temporary-folder.ts';
import { measureRows } from './measure-rows.ts';

const QUERY = `let isPending = false;
  function query() {
    if (isPending) throw new Error('not awaited');
    isPending = true;
    return { then: (resolve) => resolve(void (isPending = false)) };
  }`;

const save = (text: string): string => join(temporaryFolder({ 'mine.js': QUERY + text }), 'mine.js');

test('of a scenario’s function, also if its first results are plain', async () => {
  const file = save(`export const mine = { setup: () => 0, threads: [query] };
    let calls = 0;
    let isAwaited = false;
    function afterHits() {
      if (++calls > 50 && !isAwaited) throw new Error('not awaited');
      return calls === 12 || calls === 40 ? { then: (resolve) => resolve((isAwaited = true)) } : 0;
    }
    export const late = { setup: () => 0, threads: [afterHits] };`);
  const { mine, late } = await measureRows(file, '--threads', '1', '--pin', 'none', '--section', 'calls');
  expect([mine.error, late.error, mine.trials.length > 0]).toEqual([null, null, true]);
});

test('of a lock’s methods', async () => {
  const file = save(
    `export default { kind: 'lock', create: () => new SharedArrayBuffer(4), open: () => ({ lock: query, unlock: query }) };`,
  );
  const { mine } = await measureRows('locks', file, '--threads', '1', '--pin', 'none', '--section', 'uncontended');
  expect([mine.error, mine.trials.length > 0]).toEqual([null, true]);
});
