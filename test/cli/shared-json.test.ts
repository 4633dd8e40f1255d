/** What `--json` prints is saved and shared, so it has no message of a user's error. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkTasks, moduleTasks } from '../../src/check/js/check-module.ts';
import { eventOf } from '../../src/cli/check/explore-print.ts';
import { profileJson } from '../../src/cli/profile/save.ts';
import type { ProgramProfile } from '../../src/profile/profile.ts';
import { findModule } from '../../src/user-modules/inspect.ts';
import { temporaryFolder } from '../temporary-folder.ts';

test('an event of explore has the class and the place of an error', async () => {
  const folder = temporaryFolder({ 'app.mjs': "throw new RangeError('token hunter2');" });
  const tasks = moduleTasks(await findModule(join(folder, 'app.mjs'), []));
  const events: unknown[] = [];
  const onAnswer = (_: number, answer: Parameters<typeof eventOf>[0]) => events.push(eventOf(answer, 'app'));
  await checkTasks(tasks, { seed: 1, timeoutMs: 20_000 }, new AbortController().signal, () => {}, onAnswer);
  expect(JSON.stringify(events)).toMatch(/app\.mjs:1.*RangeError/);
  expect(JSON.stringify(events)).not.toContain('hunter2');
});

test('a profile has the class of an error, and no password in its command', () => {
  const status = { type: 'ended', error: 'RangeError: token hunter2', errorClass: 'RangeError' };
  const profile = {
    command: ['node', 'app.js', 'postgres://ada:hunter2@db/main'],
    hang: { threads: [{ name: 'worker 1', status, objects: [], stack: [] }], deadlocks: [] },
  } as unknown as ProgramProfile;
  const json = profileJson(profile, { page: null, trace: null });
  expect(JSON.parse(json).hang.threads[0]).toMatchObject({ name: 'worker 1', status: { error: 'RangeError' } });
  expect(json).not.toContain('hunter2');
});
