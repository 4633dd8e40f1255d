/** What a learner gets to see of a failure: named words, the whole trace, the logs, and a counterexample to play. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { AnySubject } from '../../src/contract.ts';
import { ORIGINS } from '../../src/course/counterexample/origin.ts';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { storyText } from '../../src/course/story-text.ts';
import { withWordNames } from '../../src/kernel/word-names.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { expectNoAcquittal, stepperOf } from './stepper.ts';
import { exerciseOf, verdictOf, withFailure } from './variants.ts';

const inferred = (path: string) => withWordNames({ path, spec: { layout: {} } as AnySubject }).spec.layout;

test.for([
  ['1.1', { HEAD: 0, TAIL: 32, CAPACITY: 64, SLOTS: 96 }],
  ['5.4', { ALGORITHM: 0, HELD: 32, NEXT_TICKET: 64, SERVING: 96, TAIL: 128, NODES: 160 }],
  ['14.1', { ROOT: 0, THREADS: 32, ACCOUNTS: 33, HAZARDS: 64 }],
] as const)('the addresses of %s are found among its constants, without offsets and values', async ([id, layout]) => {
  expect(inferred((await exerciseOf(id)).solution)).toEqual(layout);
});

test('an address is followed through a parameter, and other arrays name nothing', () => {
  const path = join(temporaryFolder(), 'mine.ts');
  writeFileSync(
    path,
    `const FULL = 1; const FLAG = 8; const RESULT = 2;
    function set(w, at) { Atomics.store(w, at, FULL); }
    export function run(words, into) { set(words, FLAG); into[RESULT] = 0; }`,
  );
  expect(inferred(path)).toEqual({ FLAG: 8 });
});

test('a diagnosis names a word that the layout does not list', async () => {
  const { solution } = await exerciseOf('1.1');
  const [listed] = /HEAD,\n[^}]*SLOTS,/.exec(readFileSync(solution, 'utf8')) ?? [''];
  const replace = [
    [listed, ''],
    ['Atomics.store(words, TAIL, (tail + 1) | 0);', 'words[TAIL] = (tail + 1) | 0;'],
  ] as const;
  expect(await verdictOf('1.1', { replace })).toContain('another thread uses TAIL');
});

const exercises = (await Promise.all(exerciseFolders().map(exerciseIn))).map(({ exercise }) => exercise);

// Only a file in the kernel dialect has interleavings to step through.
test.for(exercises.filter(({ writes, mistakes }) => writes === 'subject' && mistakes.length > 0))(
  'the page replays the counterexamples of $id, and calls none of its mistakes correct',
  async (exercise) => {
    let played = 0;
    for (const { name, replace, rung } of exercise.mistakes)
      await withFailure(exercise.id, { replace }, new RegExp(`^${rung}$`), (failed) => {
        const failure = failed?.story && ORIGINS.get(failed.story)?.failure;
        if (!failure) return;
        const stepper = stepperOf(exercise, failed);
        if (failure.steps.length > 5000) return expect(stepper).toBe(null);
        const { session, data } = stepper!;
        expect(session.schedule, name).toBe(data.start!.schedule);
        const shown = ({ steps }: typeof session | typeof failure) =>
          steps.map(({ word, after, returned }) => [word, after, returned.map(({ text }) => text)]);
        expect(shown(session), name).toEqual(shown(failure));
        expectNoAcquittal(stepper!, name);
        played++;
      });
    if (['1.1', '1.2', '2.3', '5.1', '5.4', '13.1', '14.1'].includes(exercise.id)) expect(played).toBeGreaterThan(0);
  },
);

const NO_RESTRICTION = { replace: [[' && isUpToDate', '']] } as const;

test("a scripted failure of Raft shows the node's log beside that of its rival", async () => {
  const state = await withFailure('12.1', NO_RESTRICTION, /^follower$/, (failed) => failed?.state);
  expect(state?.head).toEqual(['index', 'n1', 'n2', 'n3', 'n4', 'n5']);
  expect(state?.rows.map((row) => row.slice(0, 3))).toEqual([
    ['1', 't1 add 1', 't1 add 1'],
    ['2', 't2 add 8', 't1 add 2'],
    ['3', 't2 add 16', 't1 add 4'],
    ['4', '', 't1 add 32'],
  ]);
});

test('a failure of a whole cluster shows the logs, and its cut trace names the flag that shows all', async () => {
  const failed = await withFailure('12.1', NO_RESTRICTION, /^faults$/, (failed) => failed);
  expect(failed?.state?.rows.flat().join()).toMatch(/t\d+ (?:read|write|cas|add)/);
  expect(storyText(failed!.story!, 100).at(-1)).toContain('--full-trace');
  expect(storyText(failed!.story!, 100, Number.MAX_SAFE_INTEGER).join()).not.toMatch(/--full-trace|The last/);
});
