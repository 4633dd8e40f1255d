import { expect, test } from 'vitest';
import { reconclude } from '../../bench/native/reconclude.ts';
import { ROWS } from '../../bench/native/rows.ts';
import { renderNative } from '../../scripts/sync/native-section.ts';
import type { NativeResult } from '../../src/results/format/native-result.ts';
import { sampleNative } from '../bench/native-sample.ts';

type Visits = NativeResult['visits'];

/** `spsc-cached` takes 30 ns in JavaScript and 5 ns in WebAssembly, and the best peer 10.3 ns. */
const sample = sampleNative();

/** Returns the section for the sample and for a second machine, which has one library less. */
function pageWith(visits: Visits): string {
  const machine = { ...sample.machine, cpu: { ...sample.machine.cpu, model: 'Other' } };
  const other = { ...sample, machine, visits, libraries: sample.libraries.slice(0, 1) };
  return renderNative([sample, other].map((record, at) => ({ path: `${at}/native.json`, record })));
}

/** Returns a machine's two speedups of `spsc-cached`, and its fastest C++ program with its time. */
function cellsWith(visits: Visits, machine = 1): string[] {
  return /\| spsc-cached \| (.*) \|/.exec(pageWith(visits).split('### ')[machine + 1])![1].split(' | ');
}

test('a stored run is concluded as it was when measured', () => {
  expect(reconclude(sample)).toEqual(sample.phases);
});

test('each machine has its own speedups, result file and libraries', () => {
  const visits = sample.visits.map((visit) => (visit.backend === 'native' ? { ...visit, ns: 2 * visit.ns } : visit));
  expect(cellsWith(visits, 0)).toEqual(['0.34x', '2.0x', 'good peer', '10.3']);
  expect(cellsWith(visits)).toEqual(['0.69x', '4.1x', 'good peer', '20.7']);
  expect(pageWith(visits).match(/\d\/native\.json/g)).toEqual(['0/native.json', '1/native.json']);
  expect(pageWith(visits)).toMatch(/Good Library 1\.74, Slow Library \(.* only\)/);
});

test('our ring in C++ competes for single items, as it does for batches', () => {
  const { title } = ROWS.find(({ peers }) => peers === 'spsc-release')!;
  const translation = sample.visits
    .filter(({ name }) => name === 'slow peer')
    .map((visit) => ({ ...visit, row: title, name: 'translation', ns: 3 }));
  expect(cellsWith([...sample.visits, ...translation]).slice(1)).toEqual(['0.59x', 'translation', '3.00']);
});

test('only the longest phase counts, and a speedup from its few rounds is marked', () => {
  const visits = sample.visits.map((visit) => (visit.round < 3 ? { ...visit, ns: 100, controlNs: 900 } : visit));
  expect(cellsWith(visits).slice(0, 2)).toEqual(['0.34x†', '2.0x†']);
});

test('a speedup whose confidence interval includes 1x is marked', () => {
  const visits = sample.visits.map((visit) =>
    visit.backend === 'wasm' ? { ...visit, ns: visit.round % 2 === 0 ? 5 : 20 } : visit,
  );
  expect(cellsWith(visits).slice(0, 2)).toEqual(['0.34x', '1.0x?']);
});
