import { expect, test } from 'vitest';
import { reconclude } from '../../bench/programs/native/reconclude.ts';
import { ROWS } from '../../bench/programs/native/rows.ts';
import { renderNative } from '../../scripts/sync/native-section.ts';
import type { NativeResult } from '../../src/results/format/native-result.ts';
import { sampleNative } from '../bench/native-sample.ts';

type Visits = NativeResult['visits'];

/** `spsc-cached` takes 30 ns in JavaScript and 5 ns in WebAssembly, and the best peer 10.3 ns. */
const sample = sampleNative();

function pageWith(visits: Visits): string {
  return renderNative({ path: 'sample/native.json', record: { ...sample, visits } });
}

/** Returns the two speedups of `spsc-cached`, and the fastest C++ program with its time. */
function cellsWith(visits: Visits): string[] {
  return /\| spsc-cached \| (.*) \|/.exec(pageWith(visits))![1].split(' | ');
}

test('a stored run is concluded as it was when measured', () => {
  expect(reconclude(sample)).toEqual(sample.phases);
});

test('the section has the run’s speedups, result file and libraries', () => {
  const visits = sample.visits.map((visit) => (visit.backend === 'native' ? { ...visit, ns: 2 * visit.ns } : visit));
  expect(cellsWith(sample.visits)).toEqual(['0.34x', '2.0x', 'good peer', '10.3']);
  expect(cellsWith(visits)).toEqual(['0.69x', '4.1x', 'good peer', '20.7']);
  expect(pageWith(visits)).toContain('sample/native.json');
  expect(pageWith(visits)).toMatch(/Good Library 1\.74, Slow Library/);
});

test('our ring in C++ competes for single items, as it does for batches', () => {
  const { title } = ROWS.find(({ peers }) => peers === 'spsc-release')!;
  const translation = sample.visits
    .filter(({ name }) => name === 'slow peer')
    .map((visit) => ({ ...visit, row: title, name: 'translation', ns: 3 }));
  expect(cellsWith([...sample.visits, ...translation]).slice(1)).toEqual(['0.59x', 'translation', '3.00']);
});

test('the task that supplies that ring gets no rows of its own', () => {
  const { title } = ROWS.find(({ peers }) => peers === 'spsc-release')!;
  const repeated = sample.visits.map((visit) => ({ ...visit, row: title }));
  const visits = [...sample.visits, ...repeated];
  const record = { ...sample, visits, phases: reconclude({ ...sample, visits }) };
  expect(renderNative({ path: 'native.json', record }).match(/\| spsc-cached \|/g)).toHaveLength(1);
});

test('only the longest phase counts, and five rounds in it give a confidence interval', () => {
  const visits = sample.visits.map((visit) => (visit.round < 3 ? { ...visit, ns: 100, controlNs: 900 } : visit));
  expect(cellsWith(visits).slice(0, 2)).toEqual(['0.34x', '2.0x']);
  expect(cellsWith(sample.visits.filter(({ round }) => round >= 3)).slice(0, 2)).toEqual(['0.34x†', '2.0x†']);
});

test('the section says that trials were left out only if some were', () => {
  const inTwoPhases = sample.visits.map((visit) => (visit.round < 3 ? { ...visit, controlNs: 900 } : visit));
  const inOnePhase = sample.visits.map((visit) => ({ ...visit, controlNs: 900 }));
  expect(pageWith(inTwoPhases)).toMatch(/in 6[345]\s% of the run/);
  expect(pageWith(inOnePhase)).not.toContain('of the run');
});

test('a speedup whose confidence interval includes 1x is marked', () => {
  const visits = sample.visits.map((visit) =>
    visit.backend === 'wasm' ? { ...visit, ns: visit.round % 2 === 0 ? 5 : 20 } : visit,
  );
  expect(cellsWith(visits).slice(0, 2)).toEqual(['0.34x', '1.0x?']);
});
