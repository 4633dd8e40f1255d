import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { conclude } from '../../bench/programs/native/conclude.ts';
import { cellsOf, type Entry } from '../../bench/programs/native/entries.ts';
import { measureRounds } from '../../bench/programs/native/rounds.ts';
import { ROWS } from '../../bench/programs/native/rows.ts';
import { nativeTable } from '../../bench/programs/native/table.ts';
import { renderNative } from '../../scripts/sync/native-section.ts';
import { discover, PROJECT } from '../../src/kernel/registry.ts';
import { readNativeResult } from '../../src/results/format/native-result.ts';
import { createRandom } from '../../src/stats/random.ts';
import { commandOf } from '../cli/lab-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { tinyRing } from '../tiny-ring.ts';
import { ENTRIES, row, sampleNative, steady, visitsOf } from './native-sample.ts';

test('the ratio is taken over the best peer, with the pauses that suit it', async () => {
  const { visits } = await measured(6);
  const [phase, ...others] = conclude([{ row, entries: ENTRIES }], visits);
  expect(others).toEqual([]);
  const [{ subjects, peers }] = phase.rows;
  expect(peers).toEqual([
    { name: 'good peer', ns: 10, pauses: 32 },
    { name: 'slow peer', ns: 15 },
  ]);
  const { costs } = subjects.find(({ name }) => name === 'spsc-cached') ?? {};
  expect(costs?.js?.ratio?.estimate).toBeCloseTo(3);
  expect(costs?.wasm?.ratio?.estimate).toBeCloseTo(0.5);
});

test('a machine that was quiet and then loud has two distances with ratios of their own', () => {
  const visits = visitsOf([...Array(8).fill('quiet'), ...Array(8).fill('loud')]);
  const phases = conclude([{ row, entries: ENTRIES }], visits);
  // The last quiet visit may have ended after the move, so it counts at neither distance.
  const half = visits.length / 2;
  expect(phases.map(({ share }) => share)).toEqual([half - 1, half].map((count) => count / (visits.length - 1)));
  const [quiet, loud] = phases.map(({ rows: [{ subjects }] }) => subjects[0].costs.js?.ratio?.estimate ?? 0);
  expect(quiet / loud).toBeCloseTo(2);
  expect(nativeTable(phases)).toMatch(/^Distance 1: a native round trip takes 1\d\d ns \(49 % of the run\)/);
});

test('the table fits 80 columns, with a dash for what was not measured and no interval from few rounds', () => {
  const rows = ROWS.map((one) => ({ row: one, entries: ENTRIES }));
  const table = (rounds: number) => {
    const visits = ROWS.flatMap((one) => visitsOf(Array(rounds).fill('quiet'), one));
    return nativeTable(conclude(rows, visits));
  };
  for (const line of table(8).split('\n')) expect([...line].length, line).toBeLessThanOrEqual(80);
  expect(table(8)).toMatch(/^ {2}ringbuf-js +30\.\d +0\.\d+x \(0\.\d+–0\.\d+\) +–$/m);
  expect(table(5)).toMatch(/^ {2}ringbuf-js +30\.\d +0\.\d+x +–$/m);
});

test('a note is shown with its row, if it holds for the run, and the docs have today’s notes', () => {
  const notes = [
    { about: 'slow peer', text: 'It backs off for longer.' },
    { about: 'missing peer', text: 'It was not installed.' },
    { about: 'spsc-cached', arch: process.arch, text: 'It retries here.' },
    { about: 'spsc-cached', arch: 'mips', text: 'It retries elsewhere.' },
  ] as const;
  const noted = { ...row, notes };
  const phases = conclude([{ row: noted, entries: ENTRIES }], visitsOf(['quiet'], noted));
  const record = readNativeResult(JSON.stringify({ ...sampleNative(), phases }));
  expect(nativeTable(record.phases)).toMatch(
    /C\+\+: .*\n {2}Note: It backs off for longer\.\n {2}Note: It retries here\.$/,
  );
  const renamed = readNativeResult(JSON.stringify(record).replaceAll('"spsc-cached"', '"spsc-adaptive"'));
  const page = renderNative({ path: 'a.json', record: renamed });
  expect(page.match(/^- \*\*.*/gm)).toEqual([`- **${row.title}:** ${row.notes?.[0].text}`]);
});

test('each note is about a subject of its row or one of its C++ peers', () => {
  const folder = join(PROJECT, 'bench/programs/native');
  const sources = readdirSync(folder).map((file) => readFileSync(join(folder, file), 'utf8'));
  for (const { subjects, peers, notes = [] } of ROWS)
    for (const { about } of notes)
      expect(subjects.includes(about) || sources.some((text) => text.includes(`"${peers}/${about}"`)), about).toBe(
        true,
      );
});

test('each round visits every entry once; one that fails is reported and not visited again', async () => {
  let tries = 0;
  const broken: Entry = {
    ...steady('broken', 'js', 1),
    measure: async () => {
      tries++;
      throw new Error('2 items were lost');
    },
  };
  const { visits, failures } = await measured(3, [...ENTRIES, broken]);
  expect(tries).toBe(1);
  expect(failures).toEqual([`${row.title}: broken (js) failed: 2 items were lost`]);
  for (const round of [0, 1, 2]) {
    const visited = visits.filter((visit) => visit.round === round).map(({ entry }) => entry);
    expect(new Set(visited)).toEqual(new Set(ENTRIES));
    expect(visited).toHaveLength(ENTRIES.length);
  }
});

test.for([Number.POSITIVE_INFINITY, Number.NaN, 0])('a trial of %d ns costs its entry, not the run', async (ns) => {
  const entries = [...ENTRIES, steady('stalled', 'native', ns)];
  const { visits, failures } = await measured(6, entries);
  expect(failures).toEqual([`${row.title}: stalled (native) failed: no operation was completed`]);
  expect(conclude([{ row, entries }], visits)[0].rows[0].peers[0].name).toBe('good peer');
});

test('an interrupt keeps what was measured', async () => {
  const stop = new AbortController();
  const { visits } = await measured(3, ENTRIES, stop.signal, (done) => done === 8 && stop.abort());
  expect(visits).toHaveLength(9);
});

test("a ring of the user's own joins the rows that it fits", async () => {
  const registry = await discover([temporaryFolder({ 'my-ring.ts': tinyRing() })]);
  const own = cellsOf(ROWS, registry, new Set(['my-ring'])).filter(({ subject }) => subject.spec.name === 'my-ring');
  expect(own.map((cell) => `${cell.row.title}: ${cell.backend}`)).toEqual([
    'Ring, one item at a time: js',
    'Ring, one item at a time: wasm',
    'Ring, 256 items per call: js',
    'Ring, 256 items per call: wasm',
    'Round trip of one item: js',
    'Round trip of one item: wasm',
  ]);
});

test.each([
  ['without a compiler', [], /^There is no C\+\+ compiler \(g\+\+ or clang\+\+\)\. Install .* g\+\+ lib.*\.\n$/],
  ['an unknown flag', ['--quikc'], /^Expected a known flag, found '--quikc': did you mean --quick\?\n$/],
  [
    'an unknown row',
    ['--only', 'stack'],
    /^Expected --only to name a subject or a word of a title, found 'stack': .*\.\n$/,
  ],
])('%s: one sentence and exit code 2', (_case, flags, message) => {
  const { CXX, ...env } = process.env;
  const [program, ...args] = commandOf('bench:native');
  const { status, stdout, stderr } = spawnSync(program, [...args, ...flags], {
    cwd: PROJECT,
    env: { ...env, PATH: temporaryFolder({}) },
    encoding: 'utf8',
  });
  expect(stderr).toMatch(message);
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
});

function measured(
  mostRounds: number,
  entries: readonly Entry[] = ENTRIES,
  signal = new AbortController().signal,
  onVisit: (done: number) => void = () => {},
) {
  const settings = { mostRounds, budgetMs: 1e6 };
  return measureRounds([{ row, entries }], async () => 150, settings, createRandom(1), onVisit, signal);
}
