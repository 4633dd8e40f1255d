/** The files that a release stored for its user, used through the commands of a checkout that was updated since. */

import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import { readTopology } from '../../src/machine/topology.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { copyProject, npmRun, PROJECT } from './checkout.ts';
import { type Grades, gradeDownload, gradesOf } from './course-page.ts';
import { DOCUMENTED, filesOf, pathOf, readRecorded, readTable, releasesWith } from './releases.ts';
import { inTier, type Tier } from './tiers.ts';

const SMALL_RUN = 'lab:counters --quick --subjects fetch-add --threads 1';

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function parseLines(ndjson: string) {
  return ndjson
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

/** Runs a short lab and returns its result file. */
function runLab(out: string, ...flags: string[]) {
  npmRun(PROJECT, [...SMALL_RUN.split(' '), '--out', out, ...flags]);
  const [name] = readdirSync(join(out, 'counters')).filter((name) => name.endsWith('.json'));
  return JSON.parse(readFileSync(join(out, 'counters', name), 'utf8'));
}

/** Returns a checkout for the calling file's tests. A workspace needs one, and so do files that import its sources. */
export function sharedCheckout(): string {
  const checkout = mkdtempSync(join(tmpdir(), 'crosscore-'));
  beforeAll(() => copyProject(checkout));
  afterAll(() => rmSync(checkout, { recursive: true, force: true }));
  return checkout;
}

export function testMeasurements(tier: Tier): void {
  test.each(inTier(tier, releasesWith('calibration.json')))('a lab finds and uses the calibration of %s', (release) => {
    const recorded = JSON.parse(readRecorded(pathOf(release, 'calibration.json')));
    // A calibration is valid for 30 days on one machine, so its date and machine are replaced.
    const { id, profile, runtime } = describeMachine(readTopology());
    const here = { machine: { id, profile, node: runtime.node }, at: new Date().toISOString() };
    const out = temporaryFolder({ [`calibration-${id ?? 'unnamed'}.json`]: JSON.stringify({ ...recorded, ...here }) });
    const { ratio, betweenRuns } = recorded;
    expect(runLab(out, '--backend', 'js').noiseFloor).toMatchObject({ ratio, ...(betweenRuns && { betweenRuns }) });
  });

  test.each(inTier(tier, releasesWith('machine-profile.json')))(
    'a lab runs on the machine profile of %s',
    (release) => {
      const path = pathOf(release, 'machine-profile.json');
      const { topology, costs } = JSON.parse(readRecorded(path));
      const { machine, cells } = runLab(temporaryFolder(), '--backend', 'wasm', '--machine', path);
      expect(machine.profile).toContain(topology);
      // One thread that adds atomically pays the profile's cost of an atomic operation.
      const [{ durationNs, ops }] = cells[0].trials;
      expect(durationNs / ops).toBeCloseTo(costs.atomic, 1);
    },
  );

  test.each(inTier(tier, releasesWith('series')))('compare gives verdicts for the two series of %s', (release) => {
    const sides = ['baseline', 'candidate'].map((side) => pathOf(release, `series/${side}`));
    const comparison = JSON.parse(npmRun(PROJECT, ['compare', ...sides, '--json']));
    expect(comparison).toMatchObject({ isSameMachine: true, notCompared: [] });
    const runs = filesOf(release, 'series/baseline');
    const { cells } = JSON.parse(readRecorded(runs[0]));
    const rows = comparison.tables.flatMap(({ rows }: { rows: unknown[] }) => rows);
    expect(rows).toHaveLength(cells.length);
    for (const row of rows)
      expect(row).toMatchObject({
        sides: [{ runs: runs.length }, { runs: runs.length }],
        against: [{ ratio: { low: expect.any(Number), high: expect.any(Number) }, verdict: expect.any(String) }],
      });
  });

  test.each(inTier(tier, releasesWith('suite.json.gz')))('the suite of %s is rendered and compared', (release) => {
    const text = readRecorded(pathOf(release, 'suite.json.gz'));
    const labs: string[] = JSON.parse(text).runs.map(({ lab }: LabResult) => lab.name);
    const folder = temporaryFolder({ 'suite.json': text });
    const suite = join(folder, 'suite.json');
    npmRun(PROJECT, ['report', suite]);
    expect(readdirSync(folder)).toEqual(
      expect.arrayContaining(['suite.html', ...labs.map((lab) => `suite.${lab}.html`)]),
    );

    const other = pathOf(release, `results/${labs[0]}.json.gz`);
    const comparison = JSON.parse(npmRun(PROJECT, ['compare', suite, other, '--json', '--out', folder]));
    expect(comparison.sides[0].inputs.map(({ lab }: { lab: string }) => lab)).toEqual(labs);
    expect(comparison.labs).toMatchObject([{ lab: labs[0] }]);
  });
}

export function testDownloads(tier: Tier): void {
  test.each(inTier(tier, releasesWith('course-page')))(
    "a download from the course's page of %s keeps its points",
    (release) => {
      const before: Grades = JSON.parse(readRecorded(pathOf(release, 'course-page/grades.json')));
      const { grades } = gradesOf(PROJECT, pathOf(release, 'course-page/crosscore-answers.zip')).marks;
      expect(grades.map(({ exercise }) => exercise)).toEqual(before.grades.map(({ exercise }) => exercise));
      for (const [at, { exercise, score, status }] of before.grades.entries()) {
        expect(grades[at].score, exercise).toBeGreaterThanOrEqual(score);
        if (status === 'passed') expect(grades[at].status, exercise).toBe(status);
      }
    },
  );

  test.each(inTier(tier, releasesWith('course-page/written.txt')))(
    'the written answers of %s reach the teacher',
    (release) => {
      const before = readRecorded(pathOf(release, 'course-page/written.txt'));
      const { written } = gradesOf(PROJECT, pathOf(release, 'course-page/crosscore-answers.zip'));
      // A paragraph is the name, or a question with its answer.
      for (const paragraph of before.split('\n\n')) expect(written).toContain(paragraph);
    },
  );

  test.each(inTier(tier, releasesWith('course-page/marking.csv')))(
    'grading again keeps the marks in a sheet of %s',
    (release) => {
      const sheet = readRecorded(pathOf(release, 'course-page/marking.csv'));
      const rows = parse(sheet, { bom: true });
      rows[rows.length - 1][rows[0].indexOf('mark')] = '1.75';
      const marked = rows.map((row) => `${row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join()}\n`).join('');
      const out = temporaryFolder({ 'marking.csv': marked });
      gradeDownload(PROJECT, pathOf(release, 'course-page/crosscore-answers.zip'), out);
      const sheets = globSync('marking*.csv', { cwd: out }).map((name) => readFileSync(join(out, name), 'utf8'));
      expect(sheets.join('')).toContain(',1.75');

      // Spreadsheets find columns by their position.
      const [columns] = sheet.split(/\r?\n/);
      expect(readFileSync(join(out, 'marking.csv'), 'utf8').slice(0, columns.length)).toBe(columns);
    },
  );
}

export function testUsersCode(checkout: string): void {
  test('a teacher’s exercise passes its selfcheck', () => {
    const folder = join(temporaryFolder(), '20.1-quorum');
    for (const path of filesOf(DOCUMENTED, 'own-exercise'))
      write(join(folder, basename(path, '.txt')), readRecorded(path));
    write(join(folder, 'README.md'), '# Commit index\n');
    expect(npmRun(PROJECT, ['exercise', 'selfcheck', folder])).toContain('20.1');
  });

  test('a user’s protocol passes nemesis', () => {
    const folder = temporaryFolder({ 'mine.ts': readRecorded(pathOf(DOCUMENTED, 'protocol.ts.txt')) });
    const events = parseLines(npmRun(PROJECT, ['nemesis', join(folder, 'mine.ts'), '--seeds', '5', '--json']));
    expect(events.at(-1).verdicts).toEqual(['pass']);
  });

  test.each(filesOf(DOCUMENTED, 'source-programs').map((path) => basename(path)))(
    '%s imports source files, and runs',
    (name) => {
      write(join(checkout, name), readRecorded(pathOf(DOCUMENTED, `source-programs/${name}`)));
      const { status, stderr } = spawnSync(process.execPath, [name], {
        cwd: checkout,
        encoding: 'utf8',
        timeout: TIMEOUT_MS,
      });
      expect(status, stderr).toBe(0);
    },
  );

  test('a user’s lab runs and states its finding', () => {
    write(join(checkout, 'labs/sharding/lab.ts'), readRecorded(pathOf(DOCUMENTED, 'lab.ts.txt')));
    const screen = npmRun(checkout, 'lab sharding --quick --machine laptop --threads 2');
    expect(screen).toContain('sharding makes a counter');
  });

  test('a copied algorithm passes the model checker with --also', () => {
    write(join(checkout, 'own/mine.ts'), readRecorded(pathOf(DOCUMENTED, 'mine.ts.txt')));
    expect(npmRun(checkout, 'explore mine --quick --also own/mine.ts')).toContain('mine');
  });
}

export function testWorkspaces(tier: Tier, checkout: string): void {
  describe.each(inTier(tier, releasesWith('learner')))('the workspace of a learner of %s', (release) => {
    const progress = readTable<{ hasPassed: boolean; rungs: number; hints: number }>(
      release,
      'learner/progress.json.txt',
    );
    const passed = progress.filter(([, { hasPassed }]) => hasPassed).map(([id]) => id);
    const [[unfinished, { rungs, hints }]] = progress.filter(([, { hasPassed }]) => !hasPassed);

    beforeEach(() => {
      for (const name of ['workspace', 'reports']) rmSync(join(checkout, name), { recursive: true, force: true });
      for (const path of filesOf(release, 'learner'))
        write(join(checkout, 'workspace', basename(path, '.txt')), readRecorded(path));
    });

    test('shows its progress, and continues with the next hint', () => {
      const list = npmRun(checkout, 'exercise').split('\n');
      const lineOf = (id: string) => list.find((line) => line.startsWith(`${id} `));
      for (const id of passed) expect(lineOf(id)).toMatch(/ passed$/);
      expect(lineOf(unfinished)).toContain(` ${rungs}/`);
      expect(npmRun(checkout, `exercise ${unfinished} --hint`)).toContain(`Hint ${hints + 1} `);
    });

    test('is told what is missing in the unfinished exercise', () => {
      expect(npmRun(checkout, `exercise ${unfinished} --quick`, { exitCode: 4 })).toContain('TODO');
    });

    test('has its predictions marked by a run of that release', () => {
      const answers = parseLines(readRecorded(pathOf(release, 'learner/predictions.ndjson.txt')));
      const [{ lab }] = answers;
      const result = readRecorded(pathOf(release, `results/${lab}.json.gz`));
      write(join(checkout, 'reports', lab, `${JSON.parse(result).runId}.json`), result);

      const marks = parseLines(npmRun(checkout, `exercise predict ${lab} --json`));
      expect(marks).toMatchObject(answers.map(({ answer, answeredAt }) => ({ answer, answeredAt })));
      expect(marks.map(({ verdict }) => verdict)).toEqual(
        expect.arrayContaining([expect.stringMatching(/^(right|wrong)$/)]),
      );
    });
  });
}
