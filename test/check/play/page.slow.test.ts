/** What the page of `npm run play` is made of, without a browser. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepared } from '../../../src/check/explore/prepared.ts';
import type { ThreadCode } from '../../../src/check/explore/thread-code.ts';
import type { Planned } from '../../../src/check/plan.ts';
import type { PlayData } from '../../../src/check/play/page/data.ts';
import { gamesOf } from '../../../src/check/play/page/games.ts';
import { linkText, readLink } from '../../../src/check/play/page/link.ts';
import { goalText, outlook, unbroken } from '../../../src/check/play/page/message.ts';
import { Session } from '../../../src/check/play/session.ts';
import { playData } from '../../../src/check/play/write/play-data.ts';
import { programsFor } from '../../../src/check/programs-for.ts';
import { seededBugs, withSeeded } from '../../../src/cli/check/seeded-subjects.ts';
import { type FoundSubject, PROJECT, subjectAt } from '../../../src/kernel/registry.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { FLAG_LOCK } from './flag-lock.ts';

async function plansOf(subject: FoundSubject): Promise<readonly Planned[]> {
  const plans = await programsFor(subject);
  if (typeof plans === 'string') throw new Error(plans);
  return plans;
}

test('the page plays the programs that the explorer explores, also on a structure that has been used', async () => {
  const subject = await subjectAt(join(PROJECT, 'src/locks/ticket.ts'));
  const plans = await plansOf(subject);
  const chosen = [plans.findIndex(({ program }) => program.before), 0];
  const shown = chosen.map((index) => ({ planned: plans[index], index }));
  const { data, advance } = playData(subject, shown);
  const functions = advance.map((text) => new Function(`return ${text}`)() as ThreadCode['advance']);
  const games = gamesOf(JSON.parse(JSON.stringify(data)) as PlayData, await plansOf(subject), functions);
  for (const [at, { planned }] of shown.entries()) {
    const sessions = [games[at], prepared(planned.program, planned)].map((game) => new Session(game));
    for (const session of sessions) for (const thread of [0, 1, 1, 0]) session.run(thread);
    expect(sessions[0].schedule).toBe(sessions[1].schedule);
    expect(sessions[0].machine.state).toEqual(sessions[1].machine.state);
  }
});

test('the player is not asked to break an algorithm that is known to be correct', async () => {
  const goalOf = async (path: string, isChecked: boolean): Promise<string> => {
    const subject = await subjectAt(join(PROJECT, path));
    const plans = await plansOf(subject);
    const { data } = playData(subject, [{ planned: plans[0], index: 0 }], undefined, isChecked);
    return goalText(gamesOf(data, plans, [])[0]);
  };
  expect(await goalOf('src/locks/ticket.ts', true)).toContain('correct: no order lets two threads into');
  expect(await goalOf('src/locks/ticket.ts', false)).toContain('Is there an order that lets two threads into');
  // It declares that it loses additions.
  expect(await goalOf('src/atomics/counters/plain.ts', true)).toContain('Is there an order');
});

test('a kernel outside the dialect is refused with its line', async () => {
  const folder = temporaryFolder({ 'flag.ts': FLAG_LOCK.replace('=== HELD;', '=== HELD >>> 0;') });
  const subject = await subjectAt(join(folder, 'flag.ts'));
  const [planned] = await plansOf(subject);
  expect(() => playData(subject, [{ planned, index: 0 }])).toThrow(/flag\.ts:14:\d+ /);
});

test('a search that ends at its limit says how far it got', () => {
  const search = { way: null, isComplete: false, states: 300_001, hasEnded: true };
  for (const { text } of [outlook(search, 0), unbroken(search)])
    expect(text).toMatch(/^Inconclusive: .*300,001 states/);
});

test('what is broken stays broken, however far the threads run on', () => {
  const fault = { kind: 'invariant', sentence: 'Both are inside.', threads: [] } as const;
  const search = { way: { fault, path: [0, 1], preemptions: 1 }, isComplete: true, states: 0, hasEnded: true };
  for (const made of [2, 4]) expect(outlook(search, made)).toMatchObject({ title: 'Broken.', text: fault.sentence });
  expect(outlook(search, 1).text).toBe('in 1 more step. The next one is thread 1’s.');
});

test('a link names the program and the steps; a cut one is none', () => {
  const link = { program: '2 + 2 sections | 50 %/#', schedule: '0123456789ab.AAEB' };
  expect(readLink(linkText(link))).toEqual(link);
  for (const hash of ['', '#', '#2', '#%/0123456789ab.AA']) expect(readLink(hash)).toBeNull();
});

test('a seeded bug is a subject while it is used', async () => {
  const bug = (await seededBugs()).find(({ name }) => name === 'tas-locks-in-two-steps');
  const tas = await subjectAt(join(PROJECT, 'src/locks/tas.ts'));
  if (!bug) throw new Error('Expected the seeded bug, found none.');
  const path = await withSeeded(bug, [tas], async (subject) => {
    expect(subject.spec.name).toBe(bug.name);
    expect(existsSync(subject.path)).toBe(true);
    return subject.path;
  });
  expect(existsSync(path)).toBe(false);
});
