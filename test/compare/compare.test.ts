import { expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { labComparison } from '../../src/compare/shared/schema.ts';
import { hasFailed } from '../../src/compare/shared/words.ts';
import { versionRemarks } from '../../src/compare/versions/caveats.ts';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { caveatsOf, compareSides } from './compare-sides.ts';
import { series, sideOf } from './series.ts';

const isCached = ({ subject }: { subject: string }) => subject === 'spsc-cached';

test('one machine, five runs a side: the slower subject is found, and nothing else', async () => {
  const sides = [
    series({ name: 'old', runs: 5 }),
    series({ name: 'new', runs: 5, factor: (c) => (isCached(c) ? 1.2 : 1) }),
  ];
  const { comparison } = await answerFor(sides);
  expect(labComparison.parse(comparison)).toEqual(comparison);
  const rows = comparison.tables.flatMap(({ rows }) => rows);
  const verdicts = rows
    .filter(({ against }) => against.length > 0)
    .map((row) => [isCached(row), row.against[0].verdict]);
  expect(verdicts.length).toBeGreaterThan(8);
  expect(verdicts.filter(([isSlow, verdict]) => (verdict === 'slower') !== isSlow)).toEqual([]);
  expect(comparison.sides.map(({ inputs }) => inputs.length)).toEqual([5, 5]);
  expect(comparison.headline).toMatch(
    /^Of \d+ benchmarks in new, compared with old, 1 is slower and \d+ are unchanged\.$/,
  );
});

test('a check that failed in one of five runs leaves no figure: wrong results have no speed', () => {
  const [one, other] = [series({ name: 'old', runs: 5 }), series({ name: 'new', runs: 5 })];
  const [first, ...more] = other.runs;
  const checks = { invariantsHeld: false, details: ['An item was lost.'] };
  const cells = first.record.cells.map((cell) => (isCached(cell) ? { ...cell, checks } : cell));
  const broken = { ...other, runs: [{ ...first, record: { ...first.record, cells } }, ...more] };
  const rows = compareSides([one, broken]).tables.flatMap(({ rows }) => rows);
  expect(rows.filter(hasFailed).map((row) => [row.subject, row.sides[1]])).toEqual([
    ['spsc-cached', { runs: 0, trials: 0, figure: null, setup: expect.any(String), failure: 'An item was lost.' }],
  ]);
});

test('a run that was interrupted before its first cell hides nothing', () => {
  const [one, other] = [series({ name: 'old', runs: 2 }), series({ name: 'new', runs: 1 })];
  const [first, last] = one.runs;
  const empty = { ...last, record: { ...last.record, cells: [], sections: [] } };
  const { tables } = compareSides([{ ...one, runs: [first, empty] }, other]);
  expect(tables[0].rows.length).toBeGreaterThan(8);
});

test('one run a side: figures, but no verdict, and how to get one', () => {
  const sides = [series({ name: 'old', runs: 1 }), series({ name: 'new', runs: 1, factor: () => 2 })];
  const comparison = compareSides(sides);
  const against = comparison.tables.flatMap(({ rows }) => rows.flatMap(({ against }) => against));
  expect(new Set(against.map(({ verdict, obstacle }) => `${verdict} ${obstacle}`))).toEqual(
    new Set(['inconclusive runs']),
  );
  expect(against[0].ratio).toMatchObject({ low: null, high: null });
  expect(versionRemarks(compareVersions(sides)).join(' ')).toContain('needs 5 runs of each version');
});

test('older files without controls, and sides in different phases, have no verdict', () => {
  const reasonOf = (controlNs: number | null) => {
    const sides = [series({ name: 'old', runs: 5, controlNs }), series({ name: 'new', runs: 5, factor: () => 2 })];
    return compareSides(sides).tables[0].rows[0].against[0].obstacle;
  };
  expect(reasonOf(null)).toBe('control');
  expect(reasonOf(600)).toBe('phase');
});

test('sides that share a phase in all runs but one are not said to have run in different phases', () => {
  const [old, steady, slow] = [150, 150, 600].map((controlNs, at) =>
    series({ name: at === 0 ? 'old' : 'new', runs: 5, controlNs }),
  );
  const comparison = compareSides([old, { ...steady, runs: steady.runs.with(4, slow.runs[4]) }]);
  expect(comparison.tables[0].rows[0].against[0]).toMatchObject({ obstacle: 'phase', moreRuns: 1 });
  expect(caveatsOf(comparison).join(' ')).toContain(
    'fewer than 5 runs of one version had a core-to-core round trip like',
  );
});

test('a simulated machine has no phases, so its runs need no controls for a verdict', () => {
  const sides = ['old', 'new'].map((name, side) => {
    const { from, runs } = series({ name, runs: 5, controlNs: null, factor: () => 1 + side });
    const simulated = runs.map((run) => {
      const cells = run.record.cells.map((cell) => ({ ...cell, simulated: true as const }));
      return { ...run, record: { ...run.record, cells } };
    });
    return { from, runs: simulated };
  });
  expect(compareSides(sides).tables[0].rows[0].against[0].verdict).toBe('slower');
});

test('different machines: times, and the facts that differ', () => {
  const other = {
    id: 'ba9876543210',
    os: { ...series({ name: 'a', runs: 1 }).runs[0].record.machine.os, release: '7.0' },
  };
  const sides = [
    series({ name: 'here', runs: 5 }),
    series({ name: 'there', runs: 5, machine: other, factor: (cell) => (cell.subject === 'spsc-batch' ? 30 : 3) }),
  ];
  const { isSameMachine, tables, facts } = compareSides(sides);
  expect(isSameMachine).toBe(false);
  expect(new Set(tables.map(({ quantity }) => quantity))).toEqual(new Set(['cost']));
  expect(facts.find(({ name }) => name === 'Kernel')?.values[1]).toBe('7.0');
});

test('runs are versions if their hardware and ids are equal, whatever their labels', () => {
  const sides = [series({ name: 'one', runs: 1 }), series({ name: 'two', runs: 1, machine: { profile: 'arm64|x' } })];
  expect(compareSides(sides).isSameMachine).toBe(false);
  const unknown = ['one', 'two!'].map((name) => series({ name, runs: 1, machine: { id: null, label: null } }));
  expect(compareSides(unknown).isSameMachine).toBe(true);
  const labelled = (id: string | null, ...labels: string[]) =>
    compareSides(labels.map((label, at) => series({ name: `${at}`, runs: 2, machine: { id, label } })));
  expect(labelled('a', 'node-one', 'node-two')).toMatchObject({
    isSameMachine: true,
    sides: [{ title: 'node-one' }, { title: 'node-two' }],
  });
  expect(labelled(null, 'mac', 'mac')).toMatchObject({ isSameMachine: true, sides: [{ title: '0' }, { title: '1' }] });
});

test.each([
  [
    [44],
    '1 result is inconclusive because the runs scatter too much. About 44 more runs of each version would decide it.',
  ],
  [
    [1],
    '1 result is inconclusive because the runs scatter too much. About 1 more run of each version would decide it.',
  ],
  [
    [9, 3],
    '2 results are inconclusive because the runs scatter too much. About 9 more runs of each version would decide them.',
  ],
  [
    [9, 3, 5],
    '3 results are inconclusive because the runs scatter too much. About 5 more runs of each version would decide 2 of them.',
  ],
  [
    [9, null],
    '2 results are inconclusive because the runs scatter too much. About 9 more runs of each version would decide 1 of them.',
  ],
  [[null], '1 result is inconclusive because the runs scatter too much.'],
])('the runs that comparisons still need are told for as many as they would decide: %j', (needed, sentence) => {
  const comparison = compareSides([series({ name: 'old', runs: 5 }), series({ name: 'new', runs: 5 })]);
  const [table] = comparison.tables;
  const [row] = table.rows;
  const open = { ...row.against[0], verdict: 'inconclusive', obstacle: null } as const;
  const rows = needed.map((moreRuns) => ({ ...row, against: [{ ...open, moreRuns }] }));
  expect(caveatsOf({ ...comparison, tables: [{ ...table, rows }] })).toContain(sentence);
});

test('a side that has nothing in common with the first one is named, with the reason', () => {
  const [one, other, { runs }] = ['one', 'other', 'empty'].map((name) => series({ name, runs: 2 }));
  const empty = runs.map((run) => ({ ...run, record: { ...run.record, cells: [], sections: [] } }));
  expect(compareSides([one, { from: 'empty', runs: empty }, other]).notCompared).toEqual([
    expect.stringMatching(/^empty is not compared with one\. The two sides have no timed case in common/),
  ]);
});

test('trials of another length compare, with a note', () => {
  const sides = [500, 20].map((trialMs, at) => series({ name: `${at}`, runs: 5, trialMs, factor: () => 1 + at }));
  const { tables, notes, notCompared } = compareSides(sides);
  expect(tables[0].rows[0].against[0].verdict).toBe('slower');
  expect([notes, notCompared]).toEqual([['The trial lengths differ: 500 ms against 20 ms.'], []]);
});

test('sliced trials compare with uninterrupted ones, with a note', () => {
  const [old, { runs }] = ['old', 'new'].map((name) => series({ name, runs: 1 }));
  const cells = runs[0].record.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, slices: 13 })),
  }));
  expect(compareSides([old, sideOf([{ ...runs[0].record, cells }])]).notes).toEqual([
    'The kinds of trials differ: uninterrupted against sliced.',
  ]);
});

test('a system that cannot pin threads gets verdicts between its own runs, with a note', () => {
  const { topology } = series({ name: 'a', runs: 1 }).runs[0].record.machine;
  const machine = { id: null, topology: { ...topology, trust: 'unknown' } };
  const sides = [1, 1.5].map((factor) =>
    series({ name: `${factor}`, runs: 5, machine, controlNs: null, factor: () => factor }),
  );
  const { tables, notes } = compareVersions(sides);
  expect(tables[0].rows[0].against[0]).toMatchObject({ verdict: 'slower', drift: null });
  expect(notes).toEqual([expect.stringContaining('drift is not measured')]);
});

test('the times of single runs are those of their reports', () => {
  const sides = ['one', 'other'].map((name, at) =>
    series({ name, runs: 1, machine: { id: name }, factor: () => 1 + 2 * at }),
  );
  const [row] = compareSides(sides).tables.filter(({ quantity }) => quantity === 'cost')[0].rows;
  const reported = sides.map(({ runs }) => summarize(runs[0].record)[0].rows[0].perOpNs);
  expect(row.sides.map((side) => side?.figure?.estimate)).toEqual(reported);
  expect(row.against[0].ratio.estimate).toBeCloseTo(1 / 3, 1);
});

test('what cannot be compared is refused with the reason', () => {
  const one = series({ name: 'one', runs: 1 });
  const lab = { ...one.runs[0].record.lab, name: 'other' };
  const other = {
    from: 'other',
    runs: [{ ...one.runs[0], record: { ...one.runs[0].record, lab, runId: 'x', cells: [], sections: [] } }],
  };
  expect(() => compareSides([one])).toThrow('found one: name another');
  expect(() => compareSides([one, one])).toThrow('run one-0 is in one and in one');
  expect(() => compareSides([one, other])).toThrow('runs of the same lab, found ringbuf and other');
});

test('a comparison that version 2 of the format has stored is still valid', async () => {
  const { comparison } = await answerFor([series({ name: 'a', runs: 1 }), series({ name: 'bb', runs: 1 })]);
  const means = { ...comparison.means, workloads: [], summary: [] };
  const stored = { ...comparison, schemaVersion: '2.1', means, conclusions: [], equalWork: [] };
  expect(labComparison.parse(stored)).toMatchObject({ schemaVersion: '2.1', conclusions: [], equalWork: [] });
});
