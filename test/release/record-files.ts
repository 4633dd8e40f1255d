/** Runs the commands of a checkout as a user does, and keeps the files that they write in the folder of a release. */
import { copyFileSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { chromium, type Page } from 'playwright-core';
import { solvedStub } from '../../src/course/stub.ts';
import { download, goTo, grade } from '../browser/course-page.ts';
import { npmRun, PROJECT } from './checkout.ts';
import { gradesOf, PAGE_LAB, shownWork, WRITTEN_FIELD } from './course-page.ts';

/** The exercise that the learner has started, and taken a hint for, but not solved. */
const UNFINISHED = '13.1';
/** Answers to the questions of `lab:false-sharing`; the third is skipped. */
const PREDICTIONS = [
  '64',
  '4x, because both words share a cache line',
  '',
  '20 ns',
  '2 ns',
  'WebAssembly',
  'JavaScript',
];
const SMALL_RUN = 'lab:counters --quick --subjects fetch-add,per-thread --backend wasm';

export function recordCalibration(checkout: string, release: string): void {
  npmRun(checkout, 'calibrate --quick --runs 6');
  copyFileSync(filesIn(checkout, 'reports/calibration-*.json')[0], join(release, 'calibration.json'));
  npmRun(checkout, 'calibrate --profile reports/mine.json');
  copyFileSync(join(checkout, 'reports/mine.json'), join(release, 'machine-profile.json'));
}

/** Call it before `recordResults`: a prediction is marked by a run that started after it. */
export function recordWorkspace(checkout: string, release: string): void {
  const workspace = join(checkout, 'workspace');
  for (const path of filesIn(checkout, 'labs/**/exercises/*/solution.ts')) {
    const name = basename(dirname(path));
    const [id] = name.split('-');
    npmRun(checkout, `exercise ${id} --start`);
    if (id === UNFINISHED) npmRun(checkout, `exercise ${id} --hint`);
    else
      writeFileSync(join(workspace, `${name}.ts`), solvedStub({ path, text: readFileSync(path, 'utf8') }, workspace));
    npmRun(checkout, `exercise ${id}`, { exitCode: id === UNFINISHED ? 4 : 0 });
  }
  npmRun(checkout, 'exercise predict false-sharing', { input: `${PREDICTIONS.join('\n')}\n` });

  // The suffix keeps compilers, formatters and refactoring tools away from the learner's files.
  mkdirSync(join(release, 'learner'));
  for (const name of readdirSync(workspace).filter((name) => /\.(ts|json|ndjson)$/.test(name)))
    copyFileSync(join(workspace, name), join(release, 'learner', `${name}.txt`));
  mkdirSync(join(release, 'first-answers'));
  for (const name of readdirSync(join(workspace, '.first')))
    copyFileSync(join(workspace, '.first', name), join(release, 'first-answers', `${name}.txt`));
}

/** A student's download from the course's page, the points for it, and what the browser stores and shows. */
export async function recordCoursePage(checkout: string, release: string): Promise<void> {
  const folder = join(release, 'course-page');
  const write = (name: string, value: unknown): void =>
    writeFileSync(join(folder, name), `${JSON.stringify(value, null, 2)}\n`);
  mkdirSync(folder);
  npmRun(checkout, 'exercise page reports/course.html');
  const executablePath = process.env.CHROMIUM ?? '/usr/bin/chromium';
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
  try {
    const page = await browser.newPage();
    await page.goto(pathToFileURL(join(checkout, 'reports/course.html')).href);
    await workOnPage(page);
    await download(page, join(folder, 'crosscore-answers.zip'));
    write('local-storage.json', await page.evaluate(() => ({ ...localStorage })));
    write('shown.json', await shownWork(page));
  } finally {
    await browser.close();
  }
  const { marks, written, sheet } = gradesOf(checkout, join(folder, 'crosscore-answers.zip'));
  write('grades.json', marks);
  writeFileSync(join(folder, 'written.txt'), written);
  writeFileSync(join(folder, 'marking.csv'), sheet);
}

/** Solves exercise 0.1, gets a part of 4.2 right and takes a hint for it, and answers its questions and a lab's. */
async function workOnPage(page: Page): Promise<void> {
  const solutionOf = (id: string): string => {
    const [path] = filesIn(PROJECT, `labs/**/exercises/${id}-*/solution.ts`);
    return solvedStub({ path, text: readFileSync(path, 'utf8') }, null);
  };
  await goTo(page, '0.1');
  await page.getByLabel('Your name').fill('Zoë Example');
  await grade(page, solutionOf('0.1'));
  await goTo(page, '4.2');
  await grade(page, solutionOf('4.2').replace(' || a.node.localeCompare(b.node)', ''));
  await page.getByRole('button', { name: 'Hint' }).press('Enter');
  const fields = await page.getByRole('textbox', { name: WRITTEN_FIELD }).all();
  for (const [at, field] of fields.entries()) await field.fill(`Answer ${at + 1}: a → b,\nso L(a) < L(b).`);

  await page.evaluate((route) => location.assign(route), `#lab/${PAGE_LAB}`);
  await page.locator('.round').first().waitFor();
  const inputs = await page.getByRole('textbox', { name: WRITTEN_FIELD }).all();
  for (const [at, input] of inputs.entries()) await input.fill(PREDICTIONS[at] || '1');
  await page.getByRole('button', { name: 'Show the recorded result' }).first().press('Enter');
  await page.getByRole('textbox', { name: 'Your explanation' }).first().fill('Each write moves the cache line.');
}

export function recordResults(checkout: string, release: string): void {
  const record = (command: string, out: string, target: (path: string) => string): void => {
    npmRun(checkout, `${command} --out reports/${out}`);
    for (const path of filesIn(checkout, `reports/${out}/*/*.json`)) {
      const file = join(release, `${target(path)}.gz`);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, gzipSync(readFileSync(path), { level: 9 }));
    }
  };
  for (const lab of filesIn(checkout, 'labs/*/lab.ts').map((path) => basename(dirname(path))))
    record(`lab:${lab} --quick --budget 5`, `of-${lab}`, () => `results/${lab}.json`);
  record('lab:function labs/function/primes.js --quick --budget 5', 'of-function', () => 'results/function.json');
  record('lab docs/examples/increments.js --quick --budget 5', 'of-scenarios', () => 'results/own-scenarios.json');
  record('lab:ringbuf docs/examples/message.js --quick --budget 5', 'of-message', () => 'results/own-message.json');
  record('lab:locks --param insideNs=50,2000 --quick --budget 5', 'of-sweep', () => 'results/sweep.json');
  record('suite --labs latency,counters --budget 10', 'of-suite', () => 'suite.json');
  record(`${SMALL_RUN} --threads 1,4 --machine xeon-2s`, 'simulated', () => 'results/simulated.json');
  for (const side of ['baseline', 'candidate'])
    record(`${SMALL_RUN} --threads 2 --runs 6`, side, (path) => `series/${side}/${basename(path)}`);
  record('bench:native --quick', 'of-native', () => 'native.json');
}

function filesIn(checkout: string, pattern: string): string[] {
  return globSync(pattern, { cwd: checkout })
    .sort()
    .map((path) => join(checkout, path));
}
