/** What a screen derives from the time of a pause, and from simulations. */

import { expect, test } from 'vitest';
import { countsText, missNotice } from '../../src/report/traffic/wording.ts';
import { exclusionOf } from '../../src/results/caveats/ranking-rule.ts';
import type { LabResult, TrafficDiagram } from '../../src/results/format/schema.ts';
import { upgradeRun } from '../../src/results/format/upgrade-run.ts';
import { machineOfRun } from '../../src/simulate/traffic/machine-of-run.ts';
import { inventedScreen } from './invented-screens.ts';

const RINGS = { shape: {}, sections: ['one-at-a-time'] };
const alu = (value: number) => [{ name: 'alu, before', value, unit: 'ns' }];

test.for<[string, Partial<LabResult>, 'js' | 'wasm', string, string]>([
  ['measured', { pauseNs: { js: 40, wasm: 100 }, controls: alu(1) }, 'wasm', '3.2 µs', 'about 300 µs'],
  ['measured in JavaScript', { pauseNs: { js: 40, wasm: 100 } }, 'js', '1.3 µs', 'about 120 µs'],
  ['estimated for an older file', { controls: alu(1) }, 'wasm', '2.2 µs', 'about 200 µs'],
  ['unknown', { controls: alu(1) }, 'js', '32 pauses', '3,000 pauses'],
])('backoffs and naps follow from a pause that is %s', ([, fields, backend, backoff, nap]) => {
  const choice = { backends: [backend] };
  const change = (record: LabResult) => upgradeRun({ ...record, ...fields });
  const rings = inventedScreen('ringbuf', { ...RINGS, choice }, () => 100, change);
  expect(rings.tables[0].notes.join(' ')).toContain(`backs off for ${backoff}.`);
  const locks = inventedScreen('locks', { shape: {}, sections: ['contended', 'crowded'], choice }, () => 5000, change);
  expect(locks.tables.flatMap(({ onScreen }) => onScreen?.notes)).toContain(
    `A spinning algorithm sleeps briefly after ${nap} so that others can run.`,
  );
});

const { record } = inventedScreen('ringbuf', RINGS, () => 100);
const fastForward = record.cells.find(({ subject, backend }) => subject === 'spsc-fastforward' && backend === 'wasm')!;

test('the model gets the measured pause', () => {
  expect(machineOfRun({ ...record, controls: alu(1), pauseNs: { wasm: 116 } }).profile.costs.pause).toBe(116);
});

test.for([
  [45, false],
  [55, true],
  [190, true],
  [210, false],
] as const)('a simulation of %i ns for a ring of 100 ns has its counts, and no notice: %s', ([ns, isShown]) => {
  const counts = { cell: fastForward.id, transfers: 2.7, atomicWrites: 2, ns };
  expect(countsText(record, counts as TrafficDiagram) !== undefined).toBe(isShown);
  const notice = missNotice(record, counts as TrafficDiagram);
  if (isShown) expect(notice).toBeUndefined();
  else expect(notice).toContain(ns < 100 ? '2.2x as fast' : '2.1x as slow');
});

test('in an old simulation, a FastForward ring is not ranked, and the other rings are', () => {
  const simulate = (run: LabResult) => ({
    ...run,
    hasOldSimulation: true as const,
    cells: run.cells.map((cell) => ({ ...cell, simulated: true as const })),
  });
  const screen = inventedScreen('ringbuf', { ...RINGS, choice: { backends: ['wasm'] } }, () => 100, simulate);
  const excluded = screen.record.cells.filter((cell) => exclusionOf(cell, screen.record)?.word === 'not modelled');
  expect(excluded.map(({ subject }) => subject)).toEqual(['spsc-fastforward']);
  expect(screen.tables[0].rows.map(({ name }) => name)).not.toContain('spsc-fastforward');
  expect(exclusionOf(fastForward, record)).toBeNull();
});
