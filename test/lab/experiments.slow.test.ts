/** A run concludes about the rows that the user names or adds. */
import { describe, expect, test } from 'vitest';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLab } from '../../src/lab/find.ts';
import { screenText } from '../labs/agreeing-views.ts';
import { subjects } from '../labs/invented-runs.ts';
import { narrowedRun } from '../labs/narrowed-runs.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { comparedIn, experiment, plannedFor, sentences } from './invented-experiments.ts';

const words = (command: string) => command.split(' ');

describe('named rows', () => {
  test.for([
    ['ringbuf', 'spsc-cached', 'ringbuf-js'],
    ['counters', 'striped', 'cas-loop'],
    ['counters', 'counter()', 'cas-loop'],
    ['locks', 'mutex()', 'clh'],
  ])('%s compares %s with %s', async ([lab, fast, slow]) => {
    const record = await experiment([lab, '--subjects', `${slow},${fast}`], (name) => (name === fast ? 2000 : 6000));
    expect(comparedIn(record)).toEqual([fast, slow].sort());
    expect(record.headline).toContain(`${fast} is 3.0x as fast as`);
  });

  test('equal rows get no winner', async () => {
    const { headline } = await experiment(words('locks --subjects tas,clh'), () => 2000);
    expect(headline).toMatch(/(tas|clh) (?:is about as fast as|may be [a-z ]+ than) (tas|clh)/);
  });

  test('a difference within the noise floor is none, and its backend is named', async () => {
    const record = await experiment(words('locks --subjects tas,futex'), (name) => (name === 'tas' ? 2000 : 2080));
    const screen = screenText(record);
    expect(screen).toMatch(/\(in WebAssembly\), .*about as fast/);
    expect(screen).not.toContain('import ');
  });

  test('a verdict that another table reverses is followed by that one', async () => {
    const record = await experiment(words('locks --subjects ticket,tas'), (name, { threads }) => {
      if (name === 'tas') return 4000;
      return threads > 4 ? 40_000 : 2000;
    });
    expect(sentences(record).slice(0, 2)).toEqual([
      expect.stringContaining('With 4 threads (in WebAssembly), ticket is 2.0x as fast as tas'),
      expect.stringContaining('With 16 threads on 4 CPUs, tas is 10x as fast as ticket'),
    ]);
  });

  test('rows without a common section are announced before the run', async () => {
    const { omissions } = await plannedFor(words('structures --subjects chase-lev,map-futex'));
    expect(omissions).toMatchObject([{ what: 'the comparison of chase-lev with map-futex' }]);
    expect((await plannedFor(words('counters --subjects striped,cas-loop'))).omissions).toEqual([]);
  });
});

describe('an added row', async () => {
  const lab = await findLab('locks');

  test('is compared with the named one, and begins the sentence', () => {
    const record = concluded(lab, narrowedRun(recordedRun('locks'), ['ticket', 'futex'], ['ticket']), subjects);
    expect(record.headline).toMatch(/ticket takes \S+ as long as futex/);
    expect(record.overview?.tables[0].rows.map(({ name }) => name)).toContain('ticket');
  });

  test('is otherwise compared with the fastest row of its table', () => {
    const record = concluded(lab, narrowedRun(recordedRun('locks'), null, ['ticket']), subjects);
    const [fastest] = record.overview!.tables[0].rows.toSorted((a, b) => b.size - a.size);
    expect(comparedIn(record)).toEqual([fastest.name, 'ticket'].sort());
  });

  test('that hung in one case is reported first, and wins nothing', () => {
    const run = narrowedRun(recordedRun('locks'), ['ticket', 'futex'], ['futex']);
    const hung = run.cells.findLast(({ subject }) => subject === 'futex');
    const cells = run.cells.map((cell) => (cell === hung ? { ...cell, error: 'It hangs.' } : cell));
    const record = concluded(lab, { ...run, cells }, subjects);
    expect(sentences(record)).toEqual([expect.stringMatching(/^futex failed with \d+ threads?: It hangs\.$/)]);
    expect(record.overview.choice).toBeUndefined();
  });
});
