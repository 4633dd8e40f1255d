/** The labs' decisions on invented machines, where the right one is known. */

import { describe, expect, test } from 'vitest';
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import { printComparisonScreen } from '../../src/cli/results/compare-print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { answerFor } from '../../src/compare/answer.ts';
import { Collection } from '../../src/compare/collect/collection.ts';
import { summaryOf } from '../../src/compare/collect/summary.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import { pick, pickAll, versus } from '../../src/lab.ts';
import type { Cell, LabResult, OverviewTable } from '../../src/results/format/schema.ts';
import { findingText, screenFindings } from '../../src/results/text/finding-text.ts';
import { shownTable } from '../../src/results/values/overview-table.ts';
import { scalingLaws } from '../../src/results/values/scaling-laws.ts';
import { sideOf } from '../compare/series.ts';
import type { SyntheticMachine } from '../machine/synthetic-machine.ts';
import { invent, recordOf, registry, subjects } from './invented-runs.ts';

const labs = await findLabs();
const SIXTEEN = { coresPerL3: 16 };
const HYBRID: SyntheticMachine = { coresPerL3: 8, kinds: { P: '0-3', E: '4-7' } };
const TWO_SOCKETS = { packages: 2, coresPerL3: 12, threadsPerCore: 2 };

type Time = (subject: string, cell: PlannedCell) => number;

function run(name: string, machine: SyntheticMachine, time: Time): LabResult {
  const lab = labs.get(name)!;
  const record = recordOf(invent(lab, machine), (cell) => ({ ns: time(cell.subject.spec.name, cell) }));
  return concluded(lab, { ...record, lab: { ...record.lab, name }, warnings: [] }, subjects);
}

/** The alternative of the run's choice, or else its object. */
const fastestNamed = ({ overview, cells }: LabResult) =>
  cells.find(({ id }) => id === (overview?.choice?.alternative ?? overview?.choice)?.cell)?.subject;

/** Returns the thread counts at which the tables show one workload of a subject. The table of workloads may have a curve's end. */
function shownCurve({ cells }: LabResult, tables: readonly OverviewTable[], subject: string): number[] {
  const casesIn = ({ rows }: OverviewTable): Cell[] =>
    cells.filter((cell) => cell.subject === subject && rows.some((row) => row.cells.includes(cell.id)));
  const workloadOf = ({ scenario, backend, params }: Cell): string =>
    JSON.stringify([scenario, backend, { ...params, threads: 0 }]);
  const curve = tables.filter(({ heads }) => heads.some((head) => /^2( \w+)?$/.test(head))).flatMap(casesIn);
  const workloads = new Set(curve.map(workloadOf));
  return tables
    .flatMap(casesIn)
    .filter((cell) => workloads.has(workloadOf(cell)))
    .map(({ threads }) => threads);
}

function linesOf(print: (output: Output) => void): string[] {
  const lines: string[] = [];
  print({ columns: 80, colour: false, line: (text = '') => void lines.push(...text.split('\n')) } as unknown as Output);
  return lines;
}

describe.each([
  ['16 equal cores', SIXTEEN, [2, 4, 8, 16]],
  ['4 fast and 4 slow cores', HYBRID, [2, 4, 8]],
  ['two sockets', TWO_SOCKETS, [2, 12, 24, 48]],
])('on %s', (_, machine, counts) => {
  test.each([
    ['locks', 'mutex()', 'mcs', ['mutex()', 'mcs']],
    ['counters', 'counter()', 'counter(striped)', ['fetch-add', 'striped', 'per-thread']],
    ['barriers', 'barrier()', 'dissemination', ['central', 'dissemination', 'parking']],
    ['rwlocks', 'rwlock()', 'rw-ticket', ['rwlock()']],
    ['structures', 'ring(mpmc-vyukov)', 'ring(mpmc-mutex)', ['ring(mpmc-vyukov)']],
  ])('%s chooses %s, names %s once that is 3x slower, and shows how %j scale', (name, best, second, curves) => {
    for (const [bestNs, expected] of [
      [60_000, best],
      [180_000, second],
    ] as const) {
      const times = { [best]: bestNs, [second]: 90_000 };
      const record = run(name, machine, (subject, { threads }) => (times[subject] ?? 150_000) / threads);
      expect(fastestNamed(record), record.headline).toBe(expected);
      const screen = screenOf(labs.get(name)!, record, { verbose: false, registry });
      const chosen = shownTable(record, record.overview.tables[record.overview.choice!.table!]);
      const { rows } = screen.tables.find(({ title }) => title === chosen.title)!;
      const maxThreads = name === 'structures' ? 16 : Infinity;
      for (const subject of curves) {
        const curve = shownCurve(record, screen.tables, subject);
        expect(curve, subject).toEqual(expect.arrayContaining(counts.map((count) => Math.min(count, maxThreads))));
      }
      expect(rows.find((row) => row.name === best)?.values ?? []).not.toContain('–');
      // The title takes three more lines.
      const lines = linesOf((output) => printResult(output, record, screen, {}));
      // A table of workloads comes on top of the usual 40 lines (docs/development.md).
      // So does a curve.
      const onTop = screen.tables.findIndex(({ shaded }) => shaded);
      const ends = [...lines.keys()].filter((at) => lines[at] === '');
      const maxLines = onTop < 0 ? 50 : ends[onTop] + 41;
      expect(lines.length, lines.join('\n')).toBeLessThanOrEqual(maxLines);
    }
  });
});

test('two locks are compared at each thread count', () => {
  const mutexNs = (threads: number) => (threads > 4 ? 900 : 1200 / threads);
  const record = run('locks', SIXTEEN, (subject, { threads }) =>
    subject === 'mcs' ? 1200 / Math.min(threads, 4) : mutexNs(threads),
  );
  const found = new Findings(record, subjects);
  const usual = { section: 'threads', subject: 'mutex()' };

  const at = (subject: string, threads: number) => pick(found, { ...usual, subject, threads });
  const pairs = [
    [at('mcs', 8), at('mutex()', 8)],
    [at('mutex()', 8), at('mcs', 8)],
    [at('mcs', 2), at('mutex()', 2)],
    [at('mcs', 2), at('clh', 2)],
  ];
  expect(pairs.map(([row, than]) => versus(found, row, than)?.kind)).toEqual(['gain', 'loss', 'equal', undefined]);
});

test('slow cores are no serial part, and rule out equal shares', () => {
  const record = run('speedup', HYBRID, (subject, { threads }) => {
    if (threads <= 4) return 1e5 / threads;
    return 1e5 / (subject === 'static-split' ? 0.35 * threads : 4 + 0.35 * (threads - 4));
  });
  const { overview, cells } = record;
  expect(findingText(screenFindings(overview)[1])).toMatch(/4 fast.*4\.0x.*\d+ slow/);
  const curve = pickAll(new Findings(record, subjects), { section: 'picture', subject: 'shared-index' });
  expect(curve.map(({ cell }) => cell.threads)).toContain(8);
  expect(
    scalingLaws(
      curve.map(({ cell }) => cell),
      record,
    ),
  ).toBeNull();
  const gains = screenFindings(overview).filter(({ figure }) => figure.estimate > 1);
  const pairs = gains.map(({ figure }) => figure.cells.map((id) => cells.find((cell) => cell.id === id)?.subject));
  expect(pairs).toContainEqual(['shared-index', 'static-split']);
});

test.each(['locks', 'speedup', 'rwlocks'])(
  'in %s, compare and collect find a machine at half speed 2x slower',
  async (name) => {
    const records = [1, 2].map((slowdown): LabResult => {
      const { machine, ...record } = run(name, { coresPerL3: 4 }, (_, { params }) => {
        const { insideNs = 0, outsideNs = 0, unitNs = 0 } = params;
        return 50 * slowdown + insideNs + outsideNs + unitNs;
      });
      const id = `machine-${slowdown}`;
      return { ...record, runId: id, machine: { ...machine, id, profile: id, cpu: { ...machine.cpu, model: id } } };
    });
    const answer = await answerFor(records.map((record) => sideOf([record])));
    const { comparison } = answer;
    const collection = new Collection();
    for (const record of records)
      collection.add(record, { path: record.runId, file: record.runId, student: record.runId, isLoose: true });
    collection.nameMachines();
    const compared = comparison.keyRows.map(({ speed }) => speed[0]?.estimate);
    const collected = summaryOf(collection)
      .groups.flatMap(({ columns }) => columns)
      .map(({ times }) => Math.max(...times.values()) / Math.min(...times.values()));
    for (const speeds of [compared, collected])
      expect(new Set(speeds.map((one) => one?.toFixed(1)))).toEqual(new Set(['2.0']));
    expect(linesOf((output) => printComparisonScreen(output, answer)).length).toBeLessThan(40);
  },
);
