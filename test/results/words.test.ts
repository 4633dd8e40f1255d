import { expect, test } from 'vitest';
import type { Cell, Figure } from '../../src/results/format/schema.ts';
import { figureValue, intervalText } from '../../src/results/text/figure-text.ts';
import { type Cells, figuresSentence } from '../../src/results/text/words.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sampleCell } from './sample.ts';

const random = createRandom(1);
const cellOf = (subject: string, backend: Cell['backend'] = 'wasm', also: Partial<Cell> = {}): Cell => ({
  ...sampleCell({ scenario: 'throughput', subject, backend, value: 1e8 }, random),
  ...{ id: `${subject}/${backend}/${also.threads ?? 2}`, ...also },
});
const cells: Cells = new Map(
  [cellOf('mcs'), cellOf('ttas'), cellOf('mcs', 'js'), cellOf('mcs', 'wasm', { threads: 8 })].map((cell) => [
    cell.id,
    cell,
  ]),
);
const [mcs, ttas, mcsJs, mcs8] = cells.keys();

const figure = (of: readonly string[], also: Partial<Figure> = {}): Figure => ({
  ...{ cells: of, quantity: 'speed', unit: of.length > 1 ? 'x' : 'ns', estimate: 2, low: 1.9, high: 2.1, ...also },
});
const sentenceOf = (...figures: Figure[]) => figuresSentence(figures, cells, 0.05);

test('a comparison names what tells its cells apart, and the backend where it is one', () => {
  const said = (of: readonly string[], also?: Partial<Figure>) => sentenceOf(figure(of, also));
  expect(said([mcs, ttas])).toBe('mcs is 2.0x as fast as ttas in WebAssembly');
  expect(said([mcs8, mcs])).toBe('mcs is 2.0x as fast with 8 threads as with 2 threads in WebAssembly');
  expect(said([mcsJs, mcs], { quantity: 'cost' })).toBe('mcs takes 2.0x as long in JavaScript as in WebAssembly');
  expect(said([mcs, ttas], { quantity: 'p99' })).toBe(
    'the p99 latency of mcs is 2.0x as high as that of ttas in WebAssembly',
  );
});

test('Jain’s index has three decimals', () => {
  const fair = figure([mcs], { quantity: 'jain', unit: '', estimate: 0.9999, low: 0.997, high: 1 });
  expect([figureValue(fair), intervalText(fair, cells)]).toEqual(['1.000', '95 % CI 0.997 to 1.000']);
});

test('a loss is stated as the gain of the other', () => {
  const loss = figure([mcs, ttas], { estimate: 0.5, low: 0.4, high: 0.6 });
  expect(sentenceOf(loss)).toBe('ttas is 2.0x as fast as mcs in WebAssembly');
});

test('a simulated figure has no confidence interval', () => {
  const simulated: Cells = new Map([...cells].map(([id, cell]) => [id, { ...cell, simulated: true }]));
  const gain = figure([mcs, ttas]);
  expect([cells, simulated].map((own) => intervalText(gain, own))).toEqual(['95 % CI 1.90–2.10', '']);
  expect(figuresSentence([gain], simulated, 0.05)).toBe(
    'mcs may be faster than ttas in simulation (2.0x as fast, which is within the model’s error)',
  );
});

test('the sentence of a ranking has no intervals', () => {
  const figures = [figure([mcs], { low: 1, high: 4 }), figure([ttas], { estimate: 3, low: 2.6, high: 3.4 })];
  expect(sentenceOf(...figures)).toBe('WebAssembly: mcs 2.0 ns, ttas 3.0 ns');
});
