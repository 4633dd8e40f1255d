/** What counts as one machine, as one case and as a clear lead. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isMatrixFile } from '../../src/compare/matrices/matrices.ts';
import { withVerdict } from '../../src/compare/shared/cases/leads.ts';
import { isOneHost } from '../../src/compare/shared/runs/machine-identity.ts';
import { readNamed, readSides } from '../../src/compare/shared/runs/read-sides.ts';
import { costRows } from '../../src/compare/shared/words.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { sampleRecord } from '../results/sample.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { collectionOf } from './class.ts';
import { onMachines, shownComparison } from './lab-screens.ts';
import { runOn, series, sideOf } from './series.ts';

type Machine = LabResult['machine'];

const sample = sampleRecord();
const withModel = (model: string, more: Partial<Machine> = {}): Machine => ({
  ...sample.machine,
  id: 'clone',
  label: null,
  cpu: { ...sample.machine.cpu, model },
  ...more,
});

describe('different processors', () => {
  const models = ['Xeon 8259CL', 'Xeon 8275CL'];

  test.each([{}, { id: null, label: 'ci' }])('are different machines, and equal ones are one, with %j', (more) => {
    expect(isOneHost(models.map((model) => withModel(model, more)))).toBe(false);
    expect(isOneHost(models.map(() => withModel(models[0], more)))).toBe(true);
  });

  test('are two sides of a folder without machine ids, and two kinds of a collection', async () => {
    const runs = models.map((model) => ({ ...sample, runId: model, machine: withModel(model, { id: null }) }));
    const folder = temporaryFolder(Object.fromEntries(runs.map((run, at) => [`${at}.json`, JSON.stringify(run)])));
    expect((await readSides([[folder, folder]])).sides).toHaveLength(2);
    expect(collectionOf(runs).kinds.size).toBe(2);
  });

  test('do not include an Arm core that an earlier release named differently', () => {
    const arm = (model: string) => withModel('', { cpu: { ...sample.machine.cpu, vendor: '0x41', model } });
    expect(isOneHost([arm('Arm Cortex-A55'), arm('Arm Cortex-A55 + Cortex-A76')])).toBe(true);
  });
});

describe('a lead', () => {
  const run = (ns: number) => runOn({ cpus: 2, contended: [2], costNs: () => ns });

  test.each([
    [1.06, 1.4, 'faster'],
    [1.02, 1.4, 'inconclusive'],
    [0.99, 1.04, 'same'],
  ])('with an interval from %f to %f and a noise floor of 5 percent is %s', async (low, high, verdict) => {
    const { comparison } = await onMachines(run(100), run(100));
    const { time: _, ...row } = comparison.keyRows[0];
    const speed = [
      { estimate: Math.sqrt(low * high), low, high },
      { estimate: 1, low: null, high: null },
    ];
    expect(withVerdict({ ...row, speed }, comparison)).toMatchObject({ verdict, fastest: 'A' });
  });

  test.each([
    [400, 'faster', ') 4.0x (2.2–7.2) |'],
    [120, 'inconclusive', ') 1.2x? (0.67–2.2) |'],
  ])('of 100 against %i ns has the screen’s verdict in each row of the JSON', async (ns, verdict, text) => {
    const { comparison, markdown } = await onMachines(run(ns), run(100));
    expect(costRows(comparison).map(({ lead }) => lead)).toMatchObject(Array(2).fill({ verdict, fastest: 'B' }));
    expect(markdown()).toContain(text);
  });
});

test.each(['one machine', 'two'])('a case with other parameters is in no mean on %s', async (machines) => {
  const sides = [1, 2].map((pauses) => {
    const run = runOn({ cpus: 2, contended: [2], costNs: (subject) => (subject === 'mcs' ? 100 * pauses ** 3 : 100) });
    const cells = run.cells.map((cell) =>
      cell.subject === 'mcs' ? { ...cell, params: { ...cell.params, pauses } } : cell,
    );
    return sideOf([{ ...run, cells, machine: { ...run.machine, id: machines === 'two' ? `${pauses}` : 'one' } }]);
  });
  const { comparison, markdown } = await shownComparison(sides);
  const speeds = [...comparison.means.speed, ...comparison.keyRows.map(({ speed }) => speed[0]?.estimate)];
  expect(new Set(speeds.map((speed) => speed?.toFixed(2)))).toEqual(new Set(['1.00']));
  expect(markdown()).toMatch(/\| contended: mcs.*(?:\*|other parameters)/);
});

test('one lab’s comparison has the round trips, and no other basic cost', async () => {
  const sides = [90, 300].map((controlNs) => {
    const { runs } = series({ name: `${controlNs}`, runs: 1, controlNs, machine: { id: `${controlNs}` } });
    const add = (when: string, value: number) => ({ name: `uncontended-atomic-add, ${when}`, value, unit: 'ns' });
    const controls = [add('before', 99), add('after', controlNs / 10)];
    return sideOf([{ ...runs[0].record, controls, pauseNs: { js: controlNs / 6, wasm: 116 } }]);
  });
  const screen = (await shownComparison(sides)).screen().join('\n');
  expect(screen).toMatch(/round trip 90 ns.*300 ns\)/s);
  expect(screen).not.toMatch(/pause in|atomic add/);
});

test('an HTML report is no latency matrix, and asks for the result file', () => {
  const path = join(temporaryFolder(), 'report');
  writeFileSync(path, '<!doctype html>\n<script>\n1, 2, 3\n4, 5, 6\n7, 8, 9\n</script>');
  expect(isMatrixFile(path)).toBe(false);
  expect(() => readNamed(path, 'report')).toThrow(/HTML report.*\.json/);
});
