/** The JSON of the checkers and the profiler is saved and shared, so it has no message of a user's error. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkTasks, moduleTasks } from '../../src/check/js/check-module.ts';
import { stressAdapter } from '../../src/check/stress/adapter/stress-adapter.ts';
import { eventOf } from '../../src/cli/check/explore-print.ts';
import { recordViolation } from '../../src/cli/check/stress-record.ts';
import { profileJson } from '../../src/cli/profile/save.ts';
import type { ProgramProfile } from '../../src/profile/profile.ts';
import { findAdapter, findModule } from '../../src/user-modules/inspect.ts';
import { ALLOWED_CPUS } from '../allowed-cpus.ts';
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

test('the record of a stress run has the class and the place of an error, and the screen its message', async () => {
  const folder = temporaryFolder({
    'lock.mjs': `export default { kind: 'lock', create: () => new SharedArrayBuffer(4),
      open: () => ({ lock() { throw new RangeError('token hunter2'); }, unlock() {} }) };`,
  });
  const choices = { mixtures: ['js'], cpus: ALLOWED_CPUS, mostThreads: 2, oneCpu: false, roundMs: [5, 20] } as const;
  const request = { ...choices, seconds: 30, seed: 1, patienceMs: 30_000 };
  const watcher = { compiled() {}, round() {}, quiet() {} };
  const adapter = await findAdapter(join(folder, 'lock.mjs'));
  const { violation } = await stressAdapter(adapter, request, watcher, new AbortController().signal);
  expect(violation?.result.wrong).toContain('hunter2');
  const [path] = recordViolation(folder, violation!);
  expect(JSON.parse(readFileSync(path, 'utf8')).violation).toMatch(/^Thread \d threw RangeError \(lock\.mjs:2\)$/);
});

test('a profile has the class of an error, but not its message', () => {
  const status = { type: 'ended', error: 'RangeError: token hunter2', errorClass: 'RangeError' };
  const profile = {
    command: ['node', 'app.js'],
    hang: { threads: [{ name: 'worker 1', status, objects: [], stack: [] }], deadlocks: [] },
  } as unknown as ProgramProfile;
  const json = profileJson(profile, { page: null, trace: null });
  expect(JSON.parse(json).hang.threads[0]).toMatchObject({ name: 'worker 1', status: { error: 'RangeError' } });
  expect(json).not.toContain('hunter2');
});
