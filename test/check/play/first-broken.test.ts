import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import type { Session } from '../../../src/check/play/session.ts';
import type { SeededBug } from '../../../src/check/seeded-bug.ts';
import { seededBugs } from '../../../src/cli/check/seeded-subjects.ts';
import { LAUNCHER } from '../../../src/cli/terminal/launcher.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import { faultsByHand, openedSession } from './seeded-program.ts';

afterEach(() => vi.restoreAllMocks());

test.for([0, 1000])('the same program opens if each clock read takes %i ms', { timeout: TIMEOUT_MS }, async (ms) => {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += ms));
  const bug = (await seededBugs()).find(({ name }) => name === 'mcs-keeps-the-tail') as SeededBug;
  const session = (await openedSession(bug)) as Session;
  expect(session.game.program.name).toBe('2 + 2 sections');
  expect(faultsByHand(session)).toContain('race');
});

test('a seeded bug whose threads only spin is shown as broken', { timeout: TIMEOUT_MS }, async () => {
  const bug = (await seededBugs()).find(({ name }) => name === 'semaphore-keeps-one-back') as SeededBug;
  expect(faultsByHand((await openedSession(bug)) as Session)).toEqual(['livelock']);
});

test('a seeded bug that no schedule shows gets no page', { timeout: TIMEOUT_MS }, () => {
  const folder = temporaryFolder();
  const words = [LAUNCHER, 'play', 'tas-claims-fifo', '--out', `${folder}/page.html`];
  const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining('tas-claims-fifo') });
  expect(readdirSync(folder)).toEqual([]);
});
