/** The answer, the table, the CSV file and the slide of machines whose times are known. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { writeAnswer } from '../../src/cli/results/compare-files.ts';
import { answerFor, reconcludedSide } from '../../src/compare/answer.ts';
import { MAIN_COLUMNS, mainCsv } from '../../src/compare/files/main-csv.ts';
import { mainSlide } from '../../src/compare/files/main-slide.ts';
import { mainTable } from '../../src/compare/files/main-table.ts';
import { readSides } from '../../src/compare/shared/runs/read-sides.ts';
import { seriesBars } from '../../src/report/charts/series-bars.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { onMachines, shownComparison } from './lab-screens.ts';
import { series } from './series.ts';

type Answer = Awaited<ReturnType<typeof answerFor>>;

const [rings, locks] = [
  await plannedFor(['ringbuf']),
  await plannedFor(['locks'], { coresPerL3: 2 }, ['--pin', 'cores']),
];
const ringRun = (usualNs: number, ns: Record<string, number> = {}) =>
  concludedFrom(rings, (name) => ns[name] ?? usualNs);
const without = (run: LabResult, subject: string): LabResult => ({
  ...run,
  cells: run.cells.filter((cell) => cell.subject !== subject),
});

async function inGallery(file: string) {
  const paths = [`epyc-kvm-2c/${file}`, `xeon-kvm-2c/${file}.gz`].map((path) =>
    join(import.meta.dirname, '../../reports/gallery', path),
  );
  const { sides } = await readSides(paths.map((path) => [path, path] as const));
  return shownComparison(await Promise.all(sides.map(reconcludedSide)));
}

function csvOf(answer: Answer): Record<string, string>[] {
  const [, ...lines] = mainCsv(mainTable(answer), answer);
  const fields = (line: string) => line.trimEnd().split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/);
  return lines.map((line) => Object.fromEntries(fields(line).map((text, at) => [MAIN_COLUMNS[at], text])));
}

describe('the answer', () => {
  test('opens with the faster machine, its range of speedups and the exception', async () => {
    const { paragraphs } = await onMachines(ringRun(100), ringRun(25, { 'spsc-cached': 10, 'spsc-padded': 300 }));
    expect(paragraphs[0]).toMatch(
      /^m1 is 4\.0x to 10x as fast as m0 with 7 of the 8 rings\. With spsc-padded, m0 is 3\.0x/,
    );
    expect(paragraphs[1]).toContain('ring');
  });

  test('names the workloads in which a machine is faster', async () => {
    const run = (aloneNs: number) => concludedFrom(locks, (_, { threads }) => (threads === 1 ? aloneNs : 100));
    const { paragraphs } = await onMachines(run(50), run(10));
    expect(paragraphs[0]).toMatch(/^m1 is 5\.0x as fast as m0 with most locks in the workload “[^”]+”\.$/);
  });

  test('stands above the workload with the most clear differences', async () => {
    const isFaster = (name: string, threads: number) => threads === 1 || !['tas', 'ttas', 'ticket'].includes(name);
    const faster = concludedFrom(locks, (name, { threads }) => (isFaster(name, threads) ? 20 : 100));
    const { screen } = await onMachines(
      concludedFrom(locks, () => 100),
      faster,
    );
    expect(screen()).toContain('one thread');
  });

  test('names the workload of two wins once', async () => {
    const run = (ns: number) =>
      concludedFrom(locks, (name, { threads }) => (threads === 1 && ['tas', 'ttas'].includes(name) ? ns : 100));
    const { paragraphs } = await onMachines(run(100), run(10));
    expect(paragraphs[0]).toContain('with tas and ttas in “one thread”.');
  });

  test('names no winner within the variation between runs', async () => {
    expect((await onMachines(ringRun(100), ringRun(110))).paragraphs[0]).toContain('do not show');
  });

  test('does not count a machine against a winner that it lacks', async () => {
    const [cached, padded] = ['spsc-cached', 'spsc-padded'].map((name) => ringRun(100, { [name]: 10 }));
    const { labs } = await onMachines(cached, padded, without(padded, 'spsc-cached'));
    expect(labs[0].workloads[0]).toMatchObject({ verdict: 'differs', sides: [{}, {}, null] });
  });
});

describe('three machines with three runs each', async () => {
  const runsAround = (ns: number) => [ns / 1.1, ns, ns * 1.1].map((own) => ringRun(own));
  const shown = await onMachines(
    runsAround(50),
    runsAround(100),
    runsAround(20).map((run) => without(run, 'mpmc-mutex')),
  );
  // The logarithms have a standard deviation of ln 1.1. Student's t is 4.303 for 2 degrees of freedom, and 2.776 for 4.
  const valueMargin = Math.exp((4.303 * Math.log(1.1)) / Math.sqrt(3));
  const speedupMargin = Math.exp(2.776 * Math.log(1.1) * Math.sqrt(2 / 3));

  test('have a line each in the CSV file, with the merged value and the speedup over the slowest', () => {
    const lines = csvOf(shown.answer).filter((line) => line.case === 'spsc-cached');
    expect(lines.map(({ name, runs, relative_to }) => `${name} ${runs} ${relative_to}`)).toEqual([
      'm0 3 m1',
      'm1 3 m1',
      'm2 3 m1',
    ]);
    const { value, low, high, speedup, speedup_low, speedup_high } = lines[0];
    const expected = [20, 20 / valueMargin, 20 * valueMargin, 2, 2 / speedupMargin, 2 * speedupMargin];
    expect(
      [value, low, high, speedup, speedup_low, speedup_high].map((text, at) => Number(text) / expected[at]),
    ).toEqual(expected.map(() => expect.closeTo(1, 2)));
  });

  test('have all these intervals in the Markdown and on the page', () => {
    const row =
      /spsc-cached\b.*20\.0 M\/s \(15\.[78]–25\.3\) +2\.0x \(1\.6–2\.5\).* M\/s \(7\.8\d–12\.[67]\).*5\.0x \(4\.0–6\.2\)/;
    expect(shown.markdown()).toMatch(row);
    expect(shown.page().replaceAll(/<[^>]+>/g, '')).toMatch(row);
  });

  test('have an error bar for each value on the slide', () => {
    const { table } = mainSlide(mainTable(shown.answer), shown.answer)!;
    const [bar] = seriesBars(table).get(table.rows[0])!;
    expect(bar!.interval!.map((end) => end / bar!.share)).toEqual(
      [1 / valueMargin, valueMargin].map((end) => expect.closeTo(end, 2)),
    );
  });

  test('show a missing value as such in every format', () => {
    expect(shown.table!.rows.find(({ name }) => name === 'mpmc-mutex')!.values[2]).toBe(null);
    expect(csvOf(shown.answer).findLast((line) => line.case === 'mpmc-mutex')).toMatchObject({ name: 'm2', value: '' });
    expect(shown.markdown()).toContain('A dash means');
  });
});

test('the CSV file of two versions has every case with its speedup over the first', async () => {
  const answer = await answerFor([
    series({ name: 'old', runs: 5 }),
    series({ name: 'newer', runs: 5, factor: () => 2 }),
  ]);
  const speedups = csvOf(answer).filter(({ name, value }) => name === 'newer' && value !== '');
  expect(speedups.length).toBeGreaterThan(5);
  for (const { speedup } of speedups) expect(Number(speedup)).toBeCloseTo(0.5, 1);
});

test('the screen explains only the marks of the rows that it shows', async () => {
  const { table, screen } = await inGallery('tail.json');
  expect(table!.notes).toContain('? marks a difference that may not be real.');
  expect(screen().join(' ')).not.toContain(' marks a');
});

describe('a table of shares', async () => {
  const { answer } = await inGallery('litmus.json');

  test('has its shares in the CSV file, and not the times of their cases', () => {
    const line = csvOf(answer).find((own) => own.case === 'sb');
    expect(line?.unit).toBe('share');
    expect(Number(line?.value)).toBeCloseTo(0.092, 3);
  });

  test('gets no bars, and the slide of an earlier comparison does not stay beside it', async () => {
    const folder = temporaryFolder();
    const earlier = await onMachines(ringRun(100), ringRun(25));
    for (const own of [earlier.answer, answer]) writeAnswer({ columns: 80, colour: false, line() {} }, folder, own);
    expect(readdirSync(folder)).toEqual(['comparison.csv', 'comparison.html']);
  });
});

describe('the files', async () => {
  const { answer } = await onMachines(ringRun(100), ringRun(25));
  const output = { columns: 80, colour: false, line: () => {} };

  test('are a slide, a table and a page that links them', () => {
    const folder = temporaryFolder();
    writeAnswer(output, folder, answer);
    expect(readdirSync(folder)).toEqual(['comparison.csv', 'comparison.html', 'comparison.png']);
    expect(readFileSync(join(folder, 'comparison.html'), 'utf8')).toMatch(
      /href="comparison\.png".*href="comparison\.csv"/,
    );
  });

  test('replace those of the last comparison, and keep a copy only of an edited table', async () => {
    const folder = temporaryFolder();
    const other = await onMachines(ringRun(100), ringRun(50));
    for (const own of [answer, other.answer]) writeAnswer(output, folder, own);
    expect(readdirSync(folder)).toEqual(['comparison.csv', 'comparison.html', 'comparison.png']);
    writeFileSync(join(folder, 'comparison.csv'), 'my notes', { flag: 'a' });
    writeAnswer(output, folder, answer);
    expect(readFileSync(join(folder, 'comparison-earlier-1.csv'), 'utf8')).toMatch(/my notes$/);
  });

  test('leave the user’s own picture alone', () => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'comparison.png'), 'a screenshot');
    writeAnswer(output, folder, answer);
    expect(readFileSync(join(folder, 'comparison.png'), 'utf8')).toBe('a screenshot');
    expect(readFileSync(join(folder, 'comparison.html'), 'utf8')).not.toContain('comparison.png');
  });
});
