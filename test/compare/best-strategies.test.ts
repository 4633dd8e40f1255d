/** Whether the best strategy differs between machines, on invented runs whose winners are known. */
import { describe, expect, test } from 'vitest';
import { labComparison } from '../../src/compare/shared/schema.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import type { Doing } from '../labs/invented-runs.ts';
import { onMachines } from './lab-screens.ts';

type Times = Record<string, number | Doing>;
type Shown = Awaited<ReturnType<typeof onMachines>>;

const [rings, quickLocks] = [await plannedFor(['ringbuf']), await plannedFor(['locks'], { coresPerL3: 2 })];
const ringRun = (ns: Times) => concludedFrom(rings, (name) => ns[name] ?? 100);
const firstOf = async (...machines: Times[]) => (await onMachines(...machines.map(ringRun))).labs[0].workloads[0];
const verdictsOf = ({ comparison }: Shown) => comparison.bestStrategies?.map(({ verdict }) => verdict);

/** Returns the run with these cases so many times as slow. */
function scaled(run: LabResult, ids: readonly (string | null)[], factor: number): LabResult {
  const cells = run.cells.map((cell) => {
    const trials = cell.trials.map((trial) => ({
      ...trial,
      durationNs: trial.durationNs * factor,
      ...(trial.value && { value: trial.value * factor }),
    }));
    return ids.includes(cell.id) ? { ...cell, trials } : cell;
  });
  return { ...run, cells };
}

describe.each(['locks', 'barriers', 'counters'])('%s', async (lab) => {
  const planned = await plannedFor([lab, '--backend', 'wasm'], { coresPerL3: 2 }, ['--pin', 'cores']);
  // Even a sixth of this time is above every workload's physical limit.
  const even = concludedFrom(planned, () => 2e7);
  const { rows, heads, countColumn } = even.overview!.tables[0];
  const [first, second] = [rows[0], rows.findLast(({ cells }) => cells.every((id, at) => id || at === countColumn))!];
  const columns = [...heads.keys()].filter((at) => at !== countColumn);
  const usual = scaled(even, first.cells, 0.5);

  test.each(columns)('a new winner in column %i is the only change, and has its price', async (column) => {
    const shown = await onMachines(usual, scaled(usual, [second.cells[column]], 1 / 6));
    const [change, ...others] = shown.labs[0].workloads.filter(({ verdict }) => verdict !== 'same');
    expect(others).toEqual([]);
    expect(shown.labs[0].workloads.indexOf(change)).toBe(columns.indexOf(column));
    expect(change).toMatchObject({
      verdict: 'differs',
      sides: [
        { best: first.name, wrongChoices: [{ name: second.name, slowdown: expect.closeTo(2, 1) }] },
        { best: second.name, wrongChoices: [{ name: first.name, slowdown: expect.closeTo(3, 1) }] },
      ],
    });
    for (const part of [change.workload, first.name, second.name, '3.0x']) expect(shown.lead).toContain(part);
  });
});

describe('the verdict', () => {
  const cached = { 'spsc-cached': 20 };

  test.each([
    [10, 'differs', 'spsc-lamport'],
    [19.8, 'same', 'spsc-cached'],
    [50, 'same', 'spsc-cached'],
  ])('a rival with %f ns against 20 gives: %s', async (ns, verdict, best) => {
    expect(await firstOf(cached, { ...cached, 'spsc-lamport': ns })).toMatchObject({ verdict, sides: [{}, { best }] });
  });

  test('a tie that one machine breaks is no change, and only the shared tie is named', async () => {
    const shown = await onMachines(ringRun({ ...cached, 'spsc-lamport': 19.8 }), ringRun(cached));
    expect(verdictsOf(shown)).toEqual(['same', 'same']);
    expect(shown.paragraphs[1]).toMatch(/the same ring wins or ties/);
    expect(shown.screen().join('\n')).toMatch(/One item at a time +spsc-cached +50 M\/s +50 M\/s/);
  });

  test('a strategy that is the fastest everywhere needs no table', async () => {
    const shown = await onMachines(ringRun(cached), ringRun(cached));
    expect(shown.paragraphs[1]).toMatch(/^spsc-cached is the fastest in both workloads/);
    expect(shown.tables.map(({ title }) => title).join()).not.toContain('Workload');
  });

  test.each([
    [24.5, 'same'],
    [25.5, 'inconclusive'],
  ])('a winner that measures a noisy %f ns against 20 on the other machine gives: %s', async (ns, verdict) => {
    const noisy = { ns, noise: (block: number) => (block % 2 ? 1.5 : 1 / 1.5) };
    const lamport = { 'spsc-lamport': 20 };
    expect((await firstOf(cached, { ...lamport, 'spsc-cached': noisy })).verdict).toBe(verdict);
  });

  test.each([
    [24.5, []],
    [25.5, [{ name: 'spsc-lamport', isClear: true }]],
  ])(
    'a tie on one machine that takes %f ns against 20 on the other is a wrong choice: %j',
    async (ns, wrongChoices) => {
      const machines = [20.4, ns].map((own) => ({ ...cached, 'spsc-lamport': own }));
      expect((await firstOf(...machines)).sides).toMatchObject([
        { ties: ['spsc-lamport'], wrongChoices: [] },
        { wrongChoices },
      ]);
    },
  );

  test('of two common winners, the one with the smaller worst loss is named', async () => {
    const machines = [19.9, 20.8].map((ns) => ({ ...cached, 'spsc-lamport': ns }));
    expect((await firstOf(...machines)).sides).toMatchObject([{ best: 'spsc-cached' }, { best: 'spsc-cached' }]);
  });

  test('two of three machines are enough to differ', async () => {
    const partial = ringRun(cached);
    const cells = partial.cells.filter(({ subject }) => subject !== 'spsc-lamport');
    const { labs } = await onMachines(ringRun(cached), ringRun({ 'spsc-lamport': 20 }), { ...partial, cells });
    expect(labs[0].workloads[0].verdict).toBe('differs');
  });

  test('three machines differ if only each two of them share a winner', async () => {
    const [a, b, c] = [cached, { 'spsc-lamport': 20 }, { 'spsc-padded': 20 }];
    expect((await firstOf({ ...a, ...b }, { ...b, ...c }, { ...a, ...c })).verdict).toBe('differs');
  });

  test('a winner that the other machine has not measured leaves it inconclusive', async () => {
    const run = ringRun(cached);
    const partial = { ...run, cells: run.cells.filter(({ subject }) => subject !== 'spsc-lamport') };
    const { labs } = await onMachines(partial, ringRun({ ...cached, 'spsc-lamport': 10 }));
    expect(labs[0].workloads[0].verdict).toBe('inconclusive');
  });

  test('a ring that withholds items hides no change among the others', async () => {
    const runs = [cached, { 'spsc-lamport': 20 }].map((ns) => ringRun({ ...ns, 'spsc-adaptive': 2 }));
    expect(verdictsOf(await onMachines(...runs))?.slice(0, 2)).toEqual(['differs', 'same']);
  });

  test('suites name a change in either workload of a quick run', async () => {
    const locks = (best: string) =>
      concludedFrom(quickLocks, (name, { threads }) => (name === (threads > 2 ? best : 'tas') ? 50 : 200));
    const shown = await onMachines(...['futex', 'ticket'].map((best) => [ringRun(cached), locks(best)]));
    expect(shown.belowTable).toMatch(
      /^The best strategy differs in 1 of 4 workloads\. [^.]*locks[^.]*futex on m0, but ticket on m1/,
    );
    expect(shown.tables[1].rows).toHaveLength(2);
    expect(labComparison.parse(shown.comparison).bestStrategies).toHaveLength(4);
  });

  test.each([80, 50])('six machines keep each winner beside its price in %i columns', async (columns) => {
    const runs = [10, 10, 10, 50, 50, 80].map((ns) => ringRun({ ...cached, 'spsc-lamport': ns }));
    const lines = (await onMachines(...runs)).tableLines(columns);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(columns);
    expect(lines.join('\n')).toMatch(/^ +spsc-cached +2\.0x slower/m);
    expect(lines.join('\n')).toMatch(/^ +spsc-cached .*50 M\/s$/m);
    expect(lines.join('\n')).toMatch(/spsc-lamport.*4\.0x slower$/m);
  });
});

test('a finding names its workload even if one machine has it only in JavaScript', async () => {
  const shape = { coresPerL3: 2 };
  const plans = [[], ['--backend', 'wasm']].map((flags) =>
    plannedFor(['barriers', ...flags], shape, ['--pin', 'cores']),
  );
  const runs = (await Promise.all(plans)).map((planned) =>
    concludedFrom(planned, (_, { params }) => (params.spins === 0 ? 4e7 : 2e7)),
  );
  const sentences = (await onMachines(...runs)).labs[0].findings.map(({ sentence }) => sentence);
  expect(sentences).toContainEqual(
    expect.stringMatching(/^parking \(0 spins\) takes .* as central \(100 µs of work\)/),
  );
});

describe('the page', async () => {
  const planned = await plannedFor(['locks', '--backend', 'wasm'], { coresPerL3: 2 }, ['--pin', 'cores']);
  const run = (best: string) =>
    concludedFrom(planned, (name, { id }) => (name === (id.includes('protected-data') ? best : 'tas') ? 1e6 : 3e6));
  const boardsOf = (shown: Shown) => shown.page().match(/<figure class="board".*?<\/figure>/gs) ?? [];
  const textsOf = (board: string, pattern: RegExp) =>
    [...board.matchAll(pattern)].map(([, text]) => text.replaceAll(/<[^>]*>/g, '').trim());

  test('has the shaded table for each machine, with equal rows and columns, and marks the change', async () => {
    const other = run('futex');
    const dropped = other.sections.find(({ id }) => id === 'think-time')!.cells;
    const cells = other.cells.filter(({ id, subject }) => subject !== 'mcs' && !dropped.includes(id));
    const boards = boardsOf(await onMachines(run('tas'), { ...other, cells }));
    const [ours, theirs] = boards.map((board) => textsOf(board, /<th scope="(?:row|col)"[^>]*>(.*?)<\/th>/g));
    expect(ours).toEqual(expect.arrayContaining(['mcs', '200 ns inside, 1 µs outside']));
    expect(theirs).toEqual(ours);
    expect(ours.filter((name) => name.startsWith('≠'))).toEqual(['≠\u00a016 cache lines, 200 ns outside']);
    expect(boards.map((board) => textsOf(board, /<td class="[^"]*cited">(.*?)<\/td>/g))).toEqual([
      ['1.0 ms'],
      ['1.0 ms'],
    ]);
  });

  test('has only the winners beyond four machines', async () => {
    const shown = await onMachines(...Array(5).fill(run('tas')));
    expect(boardsOf(shown)).toEqual([]);
    expect(shown.page()).toContain('16 cache lines, 200 ns outside');
  });
});
