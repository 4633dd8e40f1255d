/** `exercise grade`, `--file`, `starter` and `gradescope`, with real processes and a teacher's own exercise. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { openPromise } from 'yauzl';
import { LAUNCHER } from '../../../src/cli/terminal/launcher.ts';
import { exerciseFolders } from '../../../src/course/find.ts';
import type { Grade } from '../../../src/course/grade/grade.ts';
import { solvedStub } from '../../../src/course/stub.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { TIMEOUT_MS } from '../../timeout.ts';
import { folderWith, type Tree } from './tree.ts';

const LONG = { timeout: 6 * TIMEOUT_MS };

/** Its stages call the program with 1 and with 2, and hand it what the rules of programs would hide. */
const EXERCISE = `import { writeFileSync } from 'node:fs';
import { caseStage, defineExercise } from 'crosscore/exercise';
const tools = { process, writeFileSync };
const stage = (name, x) => caseStage({ name, property: 'It doubles.', seeds: 1,
  check: (program) => (program.double(x, tools) === 2 * x ? null : 'It is not doubled.') });
export default defineExercise({ id: '20.1', title: 'Double', task: 'Double it.', minutes: 1, writes: 'program',
  stages: [stage('one', 1), stage('two', 2)], hints: ['a', 'b', 'c'] });`;
const SOLUTION = 'export default {\n  double(x) {\n    // #hole double it\n    return 2 * x;\n    // #end\n  },\n};\n';
const OWN = {
  'own/20.1-double/exercise.ts': EXERCISE,
  'own/20.1-double/solution.ts': SOLUTION,
  'own/20.1-double/README.md': '# 20.1 Double\n\n<details><summary>Why</summary>\n\nTwice.\n\n</details>\n',
};

/** It passes the first stage, and does `this` in the second. */
const atTwo = (code: string): string =>
  `export default { double(x, tools) { if (x === 2) { ${code} } return 2 * x; } };`;

function environment(): NodeJS.ProcessEnv {
  const { INIT_CWD, ...env } = process.env;
  return env;
}

function exercise(cwd: string, ...args: string[]): Promise<{ code: unknown; text: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [LAUNCHER, 'exercise', ...args], { cwd, env: environment() }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, text: stdout + stderr }),
    );
  });
}

function gradesIn(root: string): Grade[] {
  return JSON.parse(readFileSync(join(root, 'out/grades.json'), 'utf8')).grades;
}

async function grade(tree: Tree, ...args: string[]) {
  const root = folderWith({ ...OWN, ...tree });
  const { code, text } = await exercise(root, 'grade', 'class', '--exercises', 'own', '--out', 'out', ...args);
  const grades = gradesIn(root);
  const rows = Object.fromEntries(grades.map((one) => [one.student, `${one.status} ${one.score} ${one.message}`]));
  return { root, code, text, grades, rows };
}

test('a bad submission keeps the points that it has earned, and stops no other', LONG, async () => {
  const { rows, code, text } = await grade(
    {
      'class/good.ts': atTwo(''),
      'class/wrong.ts': atTwo('return 5;'),
      'class/loop.ts': atTwo("for (;;) console.log('flood');"),
      'class/regex.ts': atTwo("/^(a+)+$/.test('a'.repeat(60) + 'b');"),
      'class/heap.ts': atTwo(
        'const all = []; const more = () => { all.push(new Array(1e6).fill(1.5)); more(); }; more();',
      ),
      'class/buffer.ts': atTwo(
        'const all = []; const more = () => { all.push(new Uint8Array(1e7).fill(1)); more(); }; more();',
      ),
      'class/exit.ts': atTwo('tools.process.exit(0);'),
      'class/write.ts': atTwo("tools.writeFileSync('x', '');"),
      'class/crash.ts': atTwo("tools.process.kill(tools.process.pid, 'SIGKILL');"),
      'class/cut.zip': 'PK',
    },
    ...['20.1', '--timeout', '4', '--memory', '500'],
  );
  expect(rows).toEqual({
    good: 'passed 2 ',
    wrong: 'failed 1 two: It is not doubled.',
    loop: expect.stringMatching(/^failed 1 .*this loop does not end/),
    regex: expect.stringMatching(/^failed 1 two: regex\.ts:1: .*4 s/),
    heap: expect.stringMatching(/^failed 1 .*more than 500 MB/),
    buffer: expect.stringMatching(/^failed 1 .*more than 500 MB/),
    exit: expect.stringMatching(/^failed 1 .*ends the program/),
    write: expect.stringMatching(/^failed 1 .*--allow-fs-write/),
    crash: expect.stringMatching(/^error null .*SIGKILL/),
    cut: expect.stringMatching(/^unreadable null /),
  });
  expect(text).toContain('2 submissions have no score');
  expect(code).toBe(5);
});

test('a stage that the reference solution fails too gives no score', LONG, async () => {
  const { rows } = await grade(
    { 'own/20.1-double/solution.ts': atTwo('return 0;'), 'class/ada.ts': atTwo('return 5;') },
    '20.1',
  );
  expect(rows.ada).toMatch(/^error null .*reference solution/);
});

test('a submission that gets no CPU time is inconclusive', LONG, async () => {
  const asleep = atTwo('Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);');
  const { rows } = await grade({ 'class/ada.ts': asleep }, '20.1', '--timeout', '3');
  expect(rows.ada).toMatch(/^inconclusive null /);
});

test('kernel files run on real threads, and each puzzle earns its own point', LONG, async () => {
  const solved = (id: string): string => {
    const path = join(exerciseFolders().find((folder) => folder.includes(`/${id}-`)) as string, 'solution.ts');
    return solvedStub({ path, text: readFileSync(path, 'utf8') }, join(PROJECT, 'workspace'));
  };
  const { grades, root, code } = await grade(
    {
      'class/5.1.ts': `\ufeff${solved('5.1').replaceAll('\n', '\r\n')}`,
      'class/6.1.ts': solved('6.1').replace(/^ +return /m, "throw new Error('later'); $&"),
    },
    ...['--single', '--quick', '--timeout', '60'],
  );
  const [counters, puzzles] = grades;
  // The last stage needs two CPUs.
  expect(counters.message).toMatch(availableParallelism() > 1 ? /^$/ : /needs two CPUs/);
  expect(puzzles).toMatchObject({ status: 'failed', score: puzzles.maxScore - 1 });
  expect(puzzles.stages[0].status).toBe('failed');
  expect([code, existsSync(join(root, 'out/results.json'))]).toEqual(
    availableParallelism() > 1 ? [4, true] : [5, false],
  );
});

test('Ctrl-C keeps what was graded', LONG, async () => {
  const root = folderWith({
    ...OWN,
    'class/a.ts': atTwo(''),
    'class/b.ts': atTwo("/^(a+)+$/.test('a'.repeat(60) + 'b');"),
  });
  const args = [LAUNCHER, 'exercise', 'grade', 'class', 'own/20.1-double', '--jobs', '1', '--out', 'out'];
  const child = spawn(process.execPath, args, { cwd: root, env: environment() });
  child.stderr.on('data', (text) => String(text).includes('b 20.1') && child.kill('SIGINT'));
  expect((await once(child, 'close'))[0]).toBe(130);
  expect(gradesIn(root).map(({ status, score }) => [status, score])).toEqual([
    ['passed', 2],
    ['interrupted', null],
  ]);
});

test('--file grades a file anywhere, and its commands repeat both paths', LONG, async () => {
  const root = folderWith({ ...OWN, 'my file.ts': atTwo('return 5;') });
  onTestFinished(() => rmSync(join(PROJECT, 'reports/exercises/20.1-double.html'), { force: true }));
  const { code, text } = await exercise(root, '20.1', '--exercises', 'own', '--file', 'my file.ts');
  expect(text).toContain("Replay:   npm run exercise -- own/20.1-double --file 'my file.ts' --seed 1");
  expect(code).toBe(4);
});

test('a starter repository tracks the stubs, has the own exercise, and overwrites nothing', LONG, async () => {
  const root = folderWith({ ...OWN, 'packed.tgz': gzipSync('') });
  const args = ['starter', 'repo', '5.1', 'own/20.1-double', '--package', 'packed.tgz'];
  expect((await exercise(root, ...args)).code).toBe(0);
  const tracked = execFileSync('git', ['ls-files'], { cwd: join(root, 'repo'), encoding: 'utf8' }).split('\n');
  const stubs = ['workspace/5.1-six-counters.ts', 'workspace/20.1-double.ts'];
  const others = ['.github/workflows/grade.yml', 'exercises/20.1-double/exercise.ts', 'vendor/crosscore.tgz'];
  expect(tracked).toEqual(expect.arrayContaining([...stubs, ...others]));
  expect(readFileSync(join(root, 'repo', stubs[0]), 'utf8')).toContain("from 'crosscore/contract'");
  const text = (path: string): string => readFileSync(join(root, 'repo', path), 'utf8');
  expect(text('exercises/20.1-double/README.md')).toBe('# 20.1 Double\n');
  expect(text('handouts/5.1-six-counters.md')).toContain('## Explain');
  expect(text('handouts/5.1-six-counters.md').match(/(?<=<summary>)\w+/g)).toEqual(['Hint']);
  expect(await exercise(root, ...args)).toMatchObject({
    code: 2,
    text: expect.stringContaining('not an empty folder'),
  });
});

test(
  "the autograder's script writes results.json, whatever is submitted and also if the grader cannot start",
  LONG,
  async () => {
    const root = folderWith({ 'packed.tgz': gzipSync('') });
    const args = ['gradescope', 'auto.zip', '0.1', '--package', 'packed.tgz'];
    expect((await exercise(root, ...args)).code).toBe(0);
    expect(await exercise(root, ...args)).toMatchObject({ code: 2, text: expect.stringContaining('exists') });
    const zip = await openPromise(join(root, 'auto.zip'));
    for await (const entry of zip.eachEntry()) {
      const path = join(root, 'source', entry.fileName);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, await buffer(await zip.openReadStreamPromise(entry)), {
        mode: entry.externalFileAttributes >>> 16,
      });
    }
    const resultsOf = (submission: Tree) => {
      rmSync(join(root, 'submission'), { force: true, recursive: true });
      cpSync(folderWith(submission), join(root, 'submission'), { recursive: true });
      const env = { PATH: `${dirname(process.execPath)}:${process.env.PATH}`, AUTOGRADER_ROOT: root };
      execFileSync(join(root, 'source/run_autograder'), { cwd: root, env, stdio: 'pipe' });
      return JSON.parse(readFileSync(join(root, 'results/results.json'), 'utf8'));
    };
    expect(resultsOf({})).toMatchObject({ score: 0, output: expect.stringContaining('ended without a result') });

    // In place of setup.sh, which .ci/package runs.
    mkdirSync(join(root, 'source/node_modules'));
    symlinkSync(PROJECT, join(root, 'source/node_modules/crosscore'));
    const silent = 'export default { init() {}, onMessage() {} };';
    expect(resultsOf({}).tests[0].output).toContain('no file');
    expect(resultsOf({ 'a/0.1.ts': silent, 'b/0.1.ts': `${silent};` }).output).toMatch(/differ[\s\S]*no final score/);
    expect(resultsOf({ 'mine.ts': silent }).tests[0]).toMatchObject({
      score: 0,
      output: expect.stringMatching(/\.\n\n./),
    });
  },
);

test('--per-part grades the other parts, even after a stage has run out of time', LONG, async () => {
  const stages = "stage('two', 2), stage('three', 3), stage('four', 4), stage('all', 5)]";
  const folder = folderWith({
    ...OWN,
    'own/20.1-double/exercise.ts': EXERCISE.replace(
      "stage('two', 2)]",
      `${stages}, parts: [['one', 'two', 'three'], ['four']]`,
    ),
    'class/right.ts': atTwo(''),
    'class/slow.ts': atTwo('const f = (n) => n < 2 ? n : f(n - 1) + f(n - 2); f(99);'),
    'class/wrong.ts': atTwo('return 0;'),
  });
  const graded = async (...flags: string[]): Promise<Grade[]> => {
    await exercise(folder, 'grade', 'class', 'own/20.1-double', '--timeout', '3', '--out', 'out', ...flags);
    return JSON.parse(readFileSync(join(folder, 'out/grades.json'), 'utf8')).grades;
  };
  const byParts = await graded('--per-part');
  expect(byParts.map(({ score }) => score)).toEqual([5, 2, 2]);
  expect(byParts[2].stages.map(({ status }) => status)).toEqual([
    'passed',
    'failed',
    'not tried',
    'passed',
    'not tried',
  ]);
  rmSync(join(folder, 'class/slow.ts'));
  expect((await graded()).map(({ score }) => score)).toEqual([5, 1]);
});

test('the stages that the page runs earn their points after a failed stage that needs Node.js', LONG, async () => {
  const stages =
    "{ ...stage('two', 2), needs: 'real threads' }, stage('three', 3), stage('four', 4), stage('five', 5)]";
  const folder = folderWith({
    ...OWN,
    'own/20.1-double/exercise.ts': EXERCISE.replace("stage('two', 2)]", stages),
    'class/ada.ts': atTwo('return 0;'),
    'class/bob.ts': 'export default { double: (x) => (x % 2 === 0 ? 0 : 2 * x) };',
  });
  await exercise(folder, 'grade', 'class', 'own/20.1-double', '--out', 'out');
  const { grades } = JSON.parse(readFileSync(join(folder, 'out/grades.json'), 'utf8'));
  expect(grades).toMatchObject([
    { status: 'failed', score: 4 },
    { status: 'failed', score: 2 },
  ]);
});
