import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runChallenge } from '../../../src/cli/exercise/faster.ts';
import { judgeExercise } from '../../../src/cli/exercise/judge.ts';
import { EXIT } from '../../../src/cli/terminal/failure.ts';
import { Output } from '../../../src/cli/terminal/output.ts';
import { isUnchanged, readAnswer } from '../../../src/course/challenge/answer.ts';
import { firstAnswerPath, keepFirstAnswer } from '../../../src/course/challenge/first-answer.ts';
import { CURRENT, FIRST } from '../../../src/course/challenge/lab.ts';
import { planChallenge } from '../../../src/course/challenge/plan.ts';
import { type FoundExercise, findExercises, withStages } from '../../../src/course/find.ts';
import { classFiles } from '../../../src/course/grade/class-files.ts';
import { hasTwoCores } from '../../../src/course/machine-probes.ts';
import { solvedStub } from '../../../src/course/stub.ts';
import { Workspace } from '../../../src/course/workspace.ts';
import { discover } from '../../../src/kernel/registry.ts';
import { namesInCode } from '../../../src/kernel/word-names.ts';
import { simulatedHost } from '../../../src/simulate/host.ts';
import { simulatedMachine } from '../../../src/simulate/machine.ts';
import { traceCase } from '../../../src/simulate/traffic/trace-case.ts';
import { callAll } from '../../cli/calls.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

const EXERCISES = await findExercises();
const MACHINE = simulatedMachine('core:8 pu:2');

/** Writes the solution as a learner has it, without the names in its descriptor's `layout`. */
function solve(
  id: string,
  edit: (text: string) => string = (text) => text,
): { found: FoundExercise; workspace: Workspace; path: string } {
  const found = EXERCISES.find(({ exercise }) => exercise.id === id)!;
  const text = readFileSync(found.solution, 'utf8').replace(/ *\/\/ #omit Traces.*?#end\n/s, '');
  const folder = temporaryFolder({ [`${found.name}.ts`]: edit(solvedStub({ path: found.solution, text }, null)) });
  return { found, workspace: new Workspace(folder), path: join(folder, `${found.name}.ts`) };
}

function silentOutput(): Output {
  return Object.assign(new Output(false, new AbortController()), { line() {} });
}

test.for([
  {
    id: '1.1',
    params: [{ capacitySlots: 1024 }, { capacitySlots: 2, pauses: 1 }],
    lines: ['head', 'slots', 'tail'],
  },
  { id: '2.3', params: [{ threads: 2 }, { threads: 4 }], lines: ['arrived', 'sense'] },
  { id: '5.1', params: [{ threads: 2, sharded: 0 }], lines: ['count'] },
  { id: '5.4', params: [{ threads: 2, algorithm: 1 }], lines: ['held'] },
])('$id measures three rows on two cores, and names their cache lines', async ({ id, params, lines }) => {
  const { found, workspace, path } = solve(id);
  const challenge = found.exercise.challenge!;
  keepFirstAnswer(workspace, found, readAnswer(found, path)!);
  const paths = { first: firstAnswerPath(workspace, found), current: path };
  const { plan } = await planChallenge(found, challenge, paths, simulatedHost(MACHINE, 1));

  const rows = Map.groupBy(plan.cells, ({ subject }) => subject.spec.name);
  expect(new Set(rows.keys())).toEqual(new Set([FIRST, CURRENT, challenge.target]));
  for (const name of [FIRST, CURRENT]) expect(rows.get(name)?.map((cell) => cell.params)).toMatchObject(params);
  expect(new Set(plan.cells.flatMap(({ placement }) => placement.cpus)).size).toBe(2);

  const [cell] = rows.get(CURRENT)!;
  expect(cell.subject.path).toContain(found.name);
  const { trace, nameOf } = await traceCase({ ...cell, cpus: cell.placement.cpus }, MACHINE);
  const moved = new Set(trace.transfers.map(({ line }) => line));
  expect([...moved].map(nameOf)).toEqual(expect.arrayContaining(lines));
});

test('a cache line is also named after a constant that lies on it', async () => {
  const { found, path } = solve('1.1', (text) => text.replace('CAPACITY: i32 = 2 * LINE_WORDS', 'CAPACITY: i32 = 1'));
  const { plan } = await planChallenge(found, found.exercise.challenge!, { current: path }, simulatedHost(MACHINE, 1));
  const cell = plan.cells.find(({ subject }) => subject.spec.name === CURRENT)!;
  const { trace, nameOf } = await traceCase({ ...cell, cpus: cell.placement.cpus }, MACHINE);
  const moved = new Set(trace.transfers.map(({ line }) => line));
  expect([...moved].map(nameOf)).toContain('head + capacity');
});

test('the first answer keeps its own modules, is never replaced, and is no submission', async () => {
  const { found, workspace, path } = solve('1.1', (text) =>
    text.replace('const HEAD: i32 = 0;', "import { HEAD } from './layout.ts';"),
  );
  const layout = join(workspace.folder, 'layout.ts');
  writeFileSync(layout, 'export const HEAD = 3;\n');
  const answer = readAnswer(found, path)!;
  keepFirstAnswer(workspace, found, answer);
  expect(isUnchanged(answer)).toBe(true);

  writeFileSync(layout, 'export const HEAD = 5;\n');
  expect(isUnchanged(answer)).toBe(false);
  keepFirstAnswer(workspace, found, readAnswer(found, path)!);
  rmSync(layout);
  const { subjects } = await discover([firstAnswerPath(workspace, found)]);
  expect(namesInCode(subjects.find(({ spec }) => spec.name === '1.1-first')!)).toMatchObject({ HEAD: 3 });

  const { students } = await classFiles(workspace.folder, [found], true);
  expect(students[0].files.map((file) => file.path)).toEqual([`${found.name}.ts`]);
});

test('a racy answer is stopped, and the first one that passes is kept', async () => {
  const { found, workspace, path } = solve('5.1');
  const correct = readFileSync(path, 'utf8');
  writeFileSync(path, correct.replace(/while \(Atomics.compareExchange.*/, 'words[COUNT] = (seen + amount) | 0;'));
  expect(await runChallenge(silentOutput(), found, workspace, {})).toBe(EXIT.incorrect);

  writeFileSync(path, correct);
  appendFileSync(path, '// The second attempt.\n');
  const judged = {
    found: withStages(found, ['one word, several threads']),
    path,
    workspace,
    next: undefined,
    isFullTrace: false,
  };
  expect(await judgeExercise(silentOutput(), judged, { effort: 'default', isVerdictOnly: true })).toBe(EXIT.done);
  expect(readFileSync(firstAnswerPath(workspace, found), 'utf8')).toContain('The second attempt.');
});

test('a simulated challenge is missed by the reference solution, and names its machine', async () => {
  const { found, workspace } = solve('5.1');
  const lines: string[] = [];
  const output = Object.assign(silentOutput(), { line: (text = '') => lines.push(text), handleInterrupts() {} });
  const code = await runChallenge(output, found, workspace, { machine: 'xeon-2s', reports: temporaryFolder() });
  expect(code).toBe(hasTwoCores() ? EXIT.regression : EXIT.inconclusive);
  if (hasTwoCores()) expect(lines.join('\n')).toContain('xeon-2s');
});

test('--faster names the exercises that have a challenge, and rejects a partial grading', () => {
  const [without, quick] = callAll([
    ['exercise', '0.1', '--faster'],
    ['exercise', '1.1', '--faster', '--quick'],
  ]);
  expect(without).toMatchObject({ code: EXIT.usage, stderr: expect.stringMatching(/1\.1.*2\.3.*5\.1.*5\.4/) });
  expect(quick).toMatchObject({ code: EXIT.usage, stderr: expect.stringContaining('--quick') });
});
