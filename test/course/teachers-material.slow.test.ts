/** What a teacher hands out has no solution and no private file, and a student's file gets none of the teacher's rights. */
import { execFile } from 'node:child_process';
import { existsSync, globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { solvedStub } from '../../src/course/stub.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { exerciseOf } from './variants.ts';

const LONG = { timeout: 4 * TIMEOUT_MS };
const PACKAGE = ['--package', 'git+file:///crosscore'];

/** Each private text has the word "secret". Only the solution's hole uses Date, which a student may therefore use too. */
const EXERCISE = {
  'exercises/20.1-double/README.md':
    '# 20.1 Double\n\n![](figure.svg) [After the deadline](walk-through.md) [Data](data.csv) [Example](example.ts) <!-- secretComment -->\n\n<details>\n\nsecretAnswer ![](answer.svg)\n\n</details>\n',
  'exercises/20.1-double/figure.svg': '<svg/>',
  'exercises/20.1-double/walk-through.md': 'secretWalk',
  'exercises/20.1-double/data.csv': '1,2',
  'exercises/20.1-double/example.ts': "export const LATER = 'walk-through.md';",
  'exercises/20.1-double/answer.svg': '<svg>secretFigure</svg>',
  'exercises/20.1-double/secretNotes.md': 'secretNote',
  'exercises/20.1-double/grades.json': '"secretGrade"',
  'exercises/20.1-double/cases/2.json': '4',
  'exercises/20.1-double/fragments.ts': "export const SHIFT = 'secretSolution << 1';",
  'exercises/20.1-double/expected.ts': `import { readFileSync } from 'node:fs';
import { join } from 'node:path';
export const expected = (x: number) => Number(readFileSync(join(import.meta.dirname, \`cases/\${x}.json\`), 'utf8'));`,
  'exercises/20.1-double/solution.ts': `export default {
  double(x: number): number {
    // #hole double it
    const secretSolution = x + 0 * Date.now();
    return secretSolution << 1;
    // #end
  },
};
`,
  'exercises/20.1-double/exercise.ts': `import { caseStage, defineExercise } from 'crosscore/exercise';
import { expected } from './expected.ts';
import { SHIFT } from './fragments.ts';
import type solution from './solution.ts';
// secretRemark
const mistakes = [{ name: 'secretMistake', replace: [[SHIFT, '1']], stage: 'two', says: 'No.' }];
export default defineExercise<typeof solution>({
  id: '20.1', title: 'Double', task: 'Double it.', minutes: 1, writes: 'program', hints: ['a', 'b', 'c'], mistakes,
  files: ['data.csv', 'example.ts'],
  stages: [caseStage({ name: 'two', property: 'It doubles.', check: ({ double }) => (double(2) === expected(2) ? null : 'No.') })],
});`,
};

function crosscore(cwd: string, ...args: string[]): Promise<{ code: unknown; text: string }> {
  const { INIT_CWD, ...inherited } = process.env;
  const env = { ...inherited, TEACHERS_TOKEN: 'secretToken' };
  return new Promise((resolve) => {
    execFile(process.execPath, [LAUNCHER, ...args], { cwd, env }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, text: stdout + stderr }),
    );
  });
}

function secretsIn(texts: readonly string[]): string[] {
  return [...new Set(texts.join().match(/secret[A-Z]\w+/g))].sort();
}

function textsIn(folder: string): string[] {
  const paths = globSync('**', { cwd: folder }).filter((path) => statSync(join(folder, path)).isFile());
  return paths.map((path) => `${path} ${readFileSync(join(folder, path))}`);
}

function textsOfPage(path: string): string[] {
  const page = readFileSync(path, 'utf8');
  const packed = page.matchAll(/"application\/gzip" id="\w+">([^<]+)/g);
  return Array.from(packed, ([, text]) => gunzipSync(Buffer.from(text, 'base64')).toString());
}

test('a template repository grades an own exercise without its solution and its private files', LONG, async () => {
  const root = temporaryFolder(EXERCISE);
  const repository = join(root, 'homework');
  const { text } = await crosscore(root, 'exercise', 'starter', 'homework', 'exercises/20.1-double', ...PACKAGE);
  expect(text).toContain('grades.json');
  expect(secretsIn(textsIn(repository))).toEqual([]);
  for (const name of ['figure.svg', 'data.csv', 'example.ts'])
    expect(existsSync(join(repository, 'exercises/20.1-double', name)), name).toBe(true);

  const grade = async (body: string): Promise<unknown> => {
    writeFileSync(join(repository, 'workspace/20.1-double.ts'), `export default { double: (x) => ${body} };`);
    return (
      await crosscore(repository, 'exercise', 'grade', 'workspace', 'exercises/20.1-double', '--single', '--out', 'out')
    ).code;
  };
  expect([await grade('x'), await grade('x + x + 0 * Date.now()')]).toEqual([4, 0]);

  await crosscore(root, 'exercise', 'starter', 'solved', 'exercises/20.1-double', '--own-solutions', ...PACKAGE);
  expect(secretsIn(textsIn(join(root, 'solved')))).toEqual(['secretSolution']);
});

test('a page has the solution and the answers of an own exercise only on request', LONG, async () => {
  const root = temporaryFolder(EXERCISE);
  const { text } = await crosscore(root, 'exercise', 'page', 'week.html', 'exercises/20.1-double');
  expect(text).toContain('walk-through.md');
  expect(textsOfPage(join(root, 'week.html')).join()).toContain(`base64,${btoa('1,2')}`);
  expect(secretsIn(textsOfPage(join(root, 'week.html')))).toEqual([]);
  await crosscore(root, 'exercise', 'page', 'solved.html', 'exercises/20.1-double', '--own-solutions');
  expect(secretsIn(textsOfPage(join(root, 'solved.html')))).toEqual(['secretAnswer', 'secretSolution']);
});

test('no template is written if the grader runs the solution', LONG, async () => {
  const expected = "import solution from './solution.ts';\nexport const expected = solution.double;";
  const root = temporaryFolder({ ...EXERCISE, 'exercises/20.1-double/expected.ts': expected });
  const { code, text } = await crosscore(root, 'exercise', 'starter', 'homework', 'exercises/20.1-double', ...PACKAGE);
  expect({ code, text }).toEqual({ code: 2, text: expect.stringContaining('--own-solutions') });
  expect(existsSync(join(root, 'homework'))).toBe(false);
});

test('--file neither writes nor sees the environment, also on real threads', LONG, async () => {
  const root = temporaryFolder({ 'lib/next.ts': 'export const next = (hops: number) => hops + 1;' });
  const marker = join(root, 'marker.txt');
  const program = `import { next } from './lib/next.ts';
const [FS, PROCESS] = ['node:fs', 'node:process'];
import(FS).then((fs) => fs.writeFileSync(${JSON.stringify(marker)}, '')).catch(() => {});
import(PROCESS).then(({ env, exit }) => env.TEACHERS_TOKEN && exit());
export default {
  init(context) { context.state = { hops: null }; },
  onMessage(context, _from, token) {
    context.state.hops = token.hops;
    context.send(context.peers[0], { type: 'token', hops: next(token.hops) });
  },
};`;
  writeFileSync(join(root, 'bob.ts'), program);
  const { text } = await crosscore(root, 'exercise', '0.1', '--quick', '--threads', '--file', 'bob.ts');
  expect(text).toMatch(/Passed\..*On real threads.*(?:Held|Inconclusive): /s);
  expect(existsSync(marker)).toBe(false);
});

test('play --file gets its counterexample from the isolated process', LONG, async () => {
  const { exercise, solution } = await exerciseOf('5.4');
  const [{ replace }] = exercise.mistakes;
  const text = replace.reduce((changed, [old, by]) => changed.replace(old, by), readFileSync(solution, 'utf8'));
  const root = temporaryFolder({ 'bob.ts': solvedStub({ path: solution, text }, null) });
  const played = await crosscore(root, 'play', '5.4', '--file', 'bob.ts', '--out', 'bob.html');
  expect(played.code, played.text).toBe(0);
  expect(readFileSync(join(root, 'bob.html'), 'utf8')).not.toContain('crosscore-grade-');
});

test("a student's file that is nested too deeply gets a message that says so", LONG, async () => {
  const root = temporaryFolder({ 'deep.ts': `export default ${'['.repeat(100_000)}${']'.repeat(100_000)};` });
  const { code, text } = await crosscore(root, 'exercise', '0.1', '--file', 'deep.ts');
  expect({ code, text }).toEqual({ code: 4, text: expect.stringMatching(/nested\s+too\s+deeply/) });
});
