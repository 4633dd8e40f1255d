/** The first tables of the ring and lock labs, from invented times. */
import { describe, expect, test } from 'vitest';
import { findLabs } from '../../src/lab/find.ts';
import { settingsFor } from '../../src/lab/plan/budget.ts';
import { costsOf } from '../../src/lab/plan/costs.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { invent, withFigures } from './invented-runs.ts';
import { inventedScreen, MACHINES } from './invented-screens.ts';

const labs = await findLabs();

describe('the ring lab', () => {
  const sections = ['one-at-a-time', 'distance', 'distance-round-trip'];
  const screenWith = (lockNs: number, unpinnedNs = 100) =>
    inventedScreen('ringbuf', { shape: {}, sections }, (subject, { placement }) => {
      if (placement.policy === 'none') return unpinnedNs;
      if (subject === 'mpmc-mutex') return lockNs;
      return subject === 'spsc-cached' ? 25 : 100;
    });

  test('adds three rows below the ladder, and keeps its headline', () => {
    const { tables, record } = screenWith(50);
    expect(tables[0].rows.slice(4).map(({ name, values }) => [name, values[0]])).toEqual([
      ['spsc-adaptive', '10 M/s'],
      ['spsc-fastforward', '10 M/s'],
      ['mpmc-vyukov', '10 M/s'],
      ['mpmc-mutex', '20 M/s'],
    ]);
    expect(tables[0].onScreen?.notes.join()).toMatch(/finds the ring full or empty backs off for/);
    expect(record.headline).toMatch(/^In WebAssembly, padding and caching.* 4\.0x as fast/);
  });

  test('leaves the placements of two CPUs to a longer run, even if they differ', () => {
    expect(screenWith(50, 300).record.sections.map(({ id }) => id)).not.toContain('distance');
  });
});

describe('the locks lab', () => {
  const { tables, record, lines } = inventedScreen(
    'locks',
    MACHINES['two CPUs'],
    (subject, { threads, params }) => {
      if (params.dataLines) return 400;
      if (params.insideNs > 0) return params.insideNs + 600;
      if (threads === 8) return subject === 'ticket' ? 9000 : 90;
      return subject === 'ttas' ? 30 * threads : 20;
    },
    (run) => withFigures(run, ({ subject, threads }) => ({ changedHands: subject === 'ticket' ? 1 : threads / 20 })),
  );
  const valuesOf = (table: number, lock: string) => tables[table].rows.find(({ name }) => name === lock)?.values;

  test('opens with eight locks and mutex() on six workloads, whose names give their sizes', () => {
    const { rows } = tables[0];
    const groups = [...Map.groupBy(rows, ({ group }) => group).values()];
    expect(groups.map((group) => group.map(({ name }) => name))).toEqual([
      ['tas', 'ttas', 'ttas-backoff'],
      ['ticket', 'mcs', 'mcs-park'],
      ['futex', 'adaptive'],
      ['mutex()'],
    ]);
    expect(valuesOf(0, 'mutex()')).not.toContain('–');
    expect(record.overview.tables[0].heads.slice(2)).toEqual([
      'changes hands',
      '16 cache lines, 200 ns outside',
      '200 ns inside, 1 µs outside',
      'held for 20 µs',
      '8 threads on 2 CPUs',
    ]);
    expect(new Set(rows.flatMap(({ cells }) => cells).filter((id) => id?.includes('/wasm/'))).size).toBe(48);
    expect(valuesOf(0, 'ttas')).toEqual(['30 ns', '60 ns', '10 %', '400 ns', '800 ns', '21 µs', '90 ns']);
    expect(lines.filter((line) => /ttas +30 ns .* 90 ns$/.test(line))).toHaveLength(1);
  });

  test('takes each finding from its own workload, and keeps the handoffs for the report', () => {
    const findings = screenFindings(record.overview).map(({ table, figure }) => [table, Math.round(figure.estimate)]);
    expect(findings).toEqual([
      [0, 100],
      [0, 3],
      [0, 1],
    ]);
    const handoffs = record.overview?.tables.find(({ title }) => title === 'How often the lock changes hands');
    expect(handoffs?.rows[0]).toMatchObject({ name: 'tas', values: ['10 %', '10 %', '40 %'] });
  });

  test('leaves the lock mostly free in the workload with think time, however many threads there are', () => {
    const { plan } = invent(labs.get('locks')!, MACHINES['two sockets'].shape, 'thorough');
    const [{ threads, params }] = plan.sections.find(({ spec }) => spec.id === 'think-time')!.cells;
    expect(threads).toBe(96);
    expect((threads * params.insideNs) / params.outsideNs).toBeLessThan(0.25);
  });

  test('saves visits only where work decides the time, and time is short', () => {
    const lifetime = (machine: keyof typeof MACHINES, section: string, budgetS?: number) => {
      const { cells, cpus, sections } = invent(labs.get('locks')!, MACHINES[machine].shape).plan;
      const [cell] = sections.find(({ spec }) => spec.id === section)!.cells;
      return costsOf(settingsFor('default', cells, cpus, budgetS), cell, cpus).lifetime;
    };
    expect([
      lifetime('two CPUs', 'think-time'),
      lifetime('two CPUs', 'think-time', 1000),
      lifetime('two sockets', 'contended'),
    ]).toEqual(['long', 'medium', 'medium']);
  });
});

describe.for(['quick', 'default'] as const)('a %s run on a larger machine', (effort) => {
  test.for(['locks', 'counters', 'barriers'])('shares the main column of %s with two CPUs', (name) => {
    const [{ rows, barColumn }] = inventedScreen(name, { shape: {}, choice: { effort } }, () => 100).tables;
    const { cells } = invent(labs.get(name)!, MACHINES['two L3 caches'].shape, effort).plan;
    expect(rows.length).toBeGreaterThan(3);
    expect(cells.map(({ id }) => id)).toEqual(expect.arrayContaining(rows.map((row) => row.cells[barColumn])));
  });
});
