/** Each workload in a lab's first table is what its name says: from the table to the planned case, and on to the calls of its loop. */
import { expect, test, vi } from 'vitest';
// The mocks must load before the labs, whose module hooks would load the originals.
import '../../../src/atomics/clock.ts';
import '../../../src/atomics/pause.ts';
import '../../../src/atomics/steps-for.ts';
import '../../../src/atomics/timed-park.ts';
import '../../../src/atomics/work.ts';
import '../../../src/kernel/unbound.ts';
import { Findings } from '../../../src/lab/conclude/findings.ts';
import type { Grid } from '../../../src/lab/conclude/overview-grid.ts';
import { gridsOf } from '../../../src/lab/conclude/overview-tables.ts';
import { findLabs } from '../../../src/lab/find.ts';
import type { PlannedCell } from '../../../src/lab/plan/plan.ts';
import type { LabSpec } from '../../../src/lab/spec.ts';
import { invent, recordOf, subjects } from '../../labs/invented-runs.ts';
import { MACHINE, MEANINGS } from './meanings.ts';
import { recorder } from './recording.ts';

const { mocked, forwarding } = vi.hoisted(() => {
  const mocked = {} as typeof recorder;
  /** Replaces each function that a module exports. */
  function forwarding(path: string) {
    const source = process.getBuiltinModule('node:fs').readFileSync(new URL(path, import.meta.url), 'utf8');
    const names = [...source.matchAll(/^export (?:const|function) (\w+)/gm)].map(([, name]) => name);
    return Object.fromEntries(names.map((name) => [name, (...args: unknown[]) => mocked.call(name, args)]));
  }
  return { mocked, forwarding };
});
vi.mock('../../../src/kernel/unbound.ts', () => forwarding('../../../src/kernel/unbound.ts'));
vi.mock('../../../src/atomics/work.ts', () => forwarding('../../../src/atomics/work.ts'));
vi.mock('../../../src/atomics/timed-park.ts', () => forwarding('../../../src/atomics/timed-park.ts'));
vi.mock('../../../src/atomics/steps-for.ts', () => ({ stepsFor: (ns: number) => ns }));
vi.mock('../../../src/atomics/clock.ts', () => ({ nowNs: () => mocked.nowNs() }));
vi.mock('../../../src/atomics/pause.ts', () => ({ pause: () => mocked.pause() }));
Object.assign(mocked, recorder);

const labs = await findLabs();

/** The table of workloads follows the curves. */
function firstTables(lab: LabSpec): { grids: Grid[]; cells: readonly PlannedCell[] } {
  const invented = invent(lab, MACHINE);
  const pairNs = (a: number, b: number): number => (a >> 1 === b >> 1 ? 50 : 200);
  const found = new Findings(
    recordOf(invented, () => ({ ns: 1000, pairNs })),
    subjects,
  );
  const grids = lab.overview!.tables.flatMap((table) => gridsOf(found, [table]));
  return { grids: grids.slice(0, grids.findIndex(({ spec }) => !spec.curve) + 1), cells: invented.plan.cells };
}

test.for([...labs.keys()])('%s', async (name) => {
  const meanings = MEANINGS[name];
  expect(meanings, 'Add the lab to meanings.ts').toBeDefined();
  const keyOf = (text: string): string => (text in meanings ? text : text.replace(/^\d+/, '#'));
  const { grids, cells } = firstTables(labs.get(name)!);
  const unused = new Set(Object.keys(meanings));

  for (const { grid, name: row, entries } of grids.flatMap((grid) => grid.rows.map((row) => ({ grid, ...row }))))
    for (const [at, entry] of entries.entries()) {
      if (entry === undefined) continue;
      const cell = cells.find(({ id }) => id === entry.row.cell.id)!;
      const column = grid.columns[at].name ?? '';
      // test/conformance holds an algorithm to its name.
      const labels = (row === cell.subject.spec.name ? [column] : [row, column]).filter((text) => text !== '');
      expect(
        labels.filter((text) => !(keyOf(text) in meanings)),
        'Add these to meanings.ts',
      ).toEqual([]);
      for (const key of [grid.spec.name, ...labels].map(keyOf)) {
        unused.delete(key);
        try {
          for (const check of meanings[key] ?? []) await check(cell, row, column);
        } catch (cause) {
          throw new Error(`${cell.id} is not “${key}”`, { cause });
        }
      }
    }
  expect([...unused], 'The table lacks these').toEqual([]);
});

test('each row of latency has the pairs of its distance', () => {
  const [{ rows }] = firstTables(labs.get('latency')!).grids;
  const times = rows.map(({ name, entries }) => [name, entries[0]?.figure?.estimate]);
  expect(Object.fromEntries(times)).toEqual({ 'same L3': 50, 'other package': 200 });
});
