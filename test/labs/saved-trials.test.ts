/** The trials of a run reach its file before any analysis, and no failure of the analysis costs them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import numa from '../../labs/numa/lab.ts';
import ringbuf from '../../labs/ringbuf/lab.ts';
import { discover } from '../../src/kernel/registry.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { AnyRun } from '../../src/results/format/schema.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { tinyRing } from '../tiny-ring.ts';
import { scriptedRun } from './scripted-machine.ts';

const withTakeaway = (figures: TakeawaySpec['figures']): LabSpec => ({
  ...numa,
  sections: [{ ...numa.sections[0], takeaways: [{ figures, sentence: () => 'It is faulty' }] }],
});

test('the record is handed over between blocks, and before the analysis', async () => {
  const steps: string[] = [];
  const lab = withTakeaway(() => (steps.push('analysed') ? [] : []));
  const onMeasured = (record: AnyRun) => {
    const { complete, cells } = readResult(JSON.stringify(record));
    steps.push(`saved ${cells.length} cells, ${complete ? 'complete' : 'incomplete'}`);
  };
  await scriptedRun(lab, {}, { onMeasured });
  expect([...new Set(steps)]).toEqual(['saved 2 cells, incomplete', 'saved 2 cells, complete', 'analysed']);
});

const notFinite = { cells: [], quantity: 'speed', unit: 'x', estimate: Number.NaN, low: 0, high: 1 };
test.for<[what: string, figures: TakeawaySpec['figures'], message: RegExp]>([
  ['throws', () => JSON.parse('{'), /JSON/],
  ['has a figure that JSON cannot hold', () => [notFinite], /findings\[\d+\]\.figure\.estimate/],
])('a takeaway that %s costs the conclusions only, and a warning says so', async ([, figures, message]) => {
  const record = readResult(JSON.stringify(await scriptedRun(withTakeaway(figures))));
  expect(record.cells.map(({ trials }) => trials.length)).toEqual([6, 6]);
  expect(record).toMatchObject({ complete: true, headline: expect.stringMatching(/^Measurements only/) });
  expect(record.warnings.at(-1)).toMatchObject({ code: 'analysis/failed', message: expect.stringMatching(message) });
});

test('one trial without a handoff counts as the slowest, and its row has no ratio', async () => {
  const isHandoff = (id: string) => id.includes('lock.handover');
  const record = await scriptedRun(numa, {
    thread: (usual, { id, nth }) => (isHandoff(id) && nth === 0 ? { ...usual, ops: 0 } : usual),
  });
  const row = summarize(record)
    .flatMap(({ rows }) => rows)
    .find(({ cell }) => isHandoff(cell.id))!;
  expect(row.values[0]).toBe(row.cell.trials[0].durationNs);
  expect(row).toMatchObject({ low: null, ratio: null, failure: null });
  expect(row.median).toBeLessThan(1000);
  expect(row.doubts).toContainEqual({ code: 'stats/no-progress', text: '1 of 6 trials' });
});

test('a subject whose file is damaged during the run is recorded as it was measured', async () => {
  const folder = temporaryFolder({ 'mine.ts': tinyRing({ name: 'mine' }) });
  const record = await scriptedRun(ringbuf, {
    registry: await discover([folder]),
    choice: { subjects: ['mine'] },
    thread(usual) {
      writeFileSync(join(folder, 'mine.ts'), 'function half(');
      return usual;
    },
  });
  expect(record.cells[0]).toMatchObject({ subject: 'mine', trials: { length: 6 } });
});
