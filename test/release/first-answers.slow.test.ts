/** A learner's kept first answers remain the baselines of their challenges. */
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { firstAnswerPath } from '../../src/course/challenge/first-answer.ts';
import { FIRST } from '../../src/course/challenge/lab.ts';
import { planChallenge } from '../../src/course/challenge/plan.ts';
import { findExercises } from '../../src/course/find.ts';
import { Workspace } from '../../src/course/workspace.ts';
import { compilePlan } from '../../src/lab/measure/compile-plan.ts';
import { thisMachine } from '../../src/lab/measure/host.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { filesOf, readRecorded, releasesChanging } from './releases.ts';

const exercises = await findExercises();
const answers = releasesChanging('first-answers').flatMap((release) =>
  filesOf(release, 'first-answers').map((path) => ({ release, path, name: basename(path, '.txt') })),
);

test.for(answers)('$name of $release is found and compiled', async ({ path, name }) => {
  const folder = temporaryFolder({ [`.first/${name}`]: readRecorded(path), 'current.ts': readRecorded(path) });
  const found = exercises.find(({ exercise }) => name.startsWith(`${exercise.id}-`))!;
  const paths = { first: firstAnswerPath(new Workspace(folder), found), current: join(folder, 'current.ts') };
  const host = { ...thisMachine(), topology: syntheticTopology({}) };
  const { plan } = await planChallenge(found, found.exercise.challenge!, paths, host);
  const cells = plan.cells.filter(({ subject }) => subject.spec.name === FIRST);
  expect(cells).not.toEqual([]);
  await compilePlan({ ...plan, cells }, { step() {}, end() {} });
});
