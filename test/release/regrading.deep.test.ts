/** What a learner has solved with a release still passes. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ALLOWED_CPUS } from '../allowed-cpus.ts';
import { copyProject, npmRun } from './checkout.ts';
import { filesOf, readRecorded, readTable, releasesWith } from './releases.ts';

const solutions = releasesWith('learner').flatMap((release) =>
  readTable<{ hasPassed: boolean }>(release, 'learner/progress.json.txt')
    .filter(([, { hasPassed }]) => hasPassed)
    .map(([id]) => {
      const path = filesOf(release, 'learner').find((one) => basename(one).startsWith(`${id}-`))!;
      return { release, id, name: basename(path, '.txt'), text: readRecorded(path) };
    }),
);
/** A solution that several releases share is graded once. */
const distinct = solutions.filter(({ text }, at) => solutions.findIndex((other) => other.text === text) === at);

const checkout = mkdtempSync(join(tmpdir(), 'crosscore-'));
beforeAll(() => {
  copyProject(checkout);
  mkdirSync(join(checkout, 'workspace'));
});
afterAll(() => rmSync(checkout, { recursive: true, force: true }));

test.for(distinct)('the solution of $id from $release passes', ({ id, name, text }, { skip }) => {
  writeFileSync(join(checkout, 'workspace', name), text);
  try {
    expect(npmRun(checkout, `exercise ${id} --quick`)).toContain(id);
  } catch (error) {
    const isInconclusive = /found 5:.*needs two CPUs/s.test((error as Error).message);
    if (ALLOWED_CPUS.length > 1 || !isInconclusive) throw error;
    skip('it needs two CPUs, and this process may use one');
  }
});
