/** Which run marks an answer, and when its order is clear. */
import { expect, test } from 'vitest';
import { formOf } from '../../../src/course/predict/form.ts';
import { Runs } from '../../../src/course/predict/runs.ts';
import { discover } from '../../../src/kernel/registry.ts';
import { eachOf, type Prediction } from '../../../src/lab/conclude/predictions.ts';
import { named } from '../../../src/lab/subject-predicates.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { sampleCell, sampleRecord, withPlans } from '../../results/sample.ts';

const subjects = (await discover()).subjects.map(({ spec }) => spec);
const sample = sampleRecord();
const rows = { section: 'rings', backend: 'wasm' } as const;
const of = { rows: { ...rows, subjects: named('spsc-cached') }, than: { subjects: named('spsc-padded') } };
const fastest: Prediction = { asks: 'fastest', among: eachOf(['spsc-cached', 'spsc-padded'], rows) };
const word: Prediction = { asks: 'choice', of, among: { faster: 'faster', slower: 'slower' } };

/** `spsc-cached` is `gain` times as fast as `spsc-padded`; `null` leaves it out. */
function run(runId: string, gain: number | null, { simulated = false, trials = 10 } = {}): LabResult {
  const random = createRandom(1);
  const speeds = { 'spsc-padded': 1, ...(gain !== null && { 'spsc-cached': gain }) };
  const cells = Object.entries(speeds).map(([subject, speed]) => ({
    ...sampleCell({ scenario: 'throughput', backend: 'wasm', subject, value: 1e7 * speed, trials }, random),
    ...(simulated && { simulated }),
  }));
  const section = { ...sample.sections[0], id: 'rings', cells: cells.map(({ id }) => id), baseline: null };
  return withPlans({ ...sample, runId, cells, sections: [section] });
}

function marked(prediction: Prediction, answer: string, ...newestFirst: LabResult[]): string {
  const { mark, record } = new Runs(newestFirst, subjects).mark(formOf(prediction).read(answer)!);
  return `${mark.verdict} by ${record.runId}`;
}

test.for([
  { gain: 1.02, simulated: false, padded: 'right', slower: 'undecided' },
  { gain: 1.15, simulated: false, padded: 'wrong', slower: 'wrong' },
  { gain: 1.8, simulated: true, padded: 'right', slower: 'undecided' },
  { gain: 2.3, simulated: true, padded: 'wrong', slower: 'wrong' },
])('an order must be clear to make an answer wrong: $gain, simulated $simulated', ({ gain, simulated, ...wanted }) => {
  const record = run('it', gain, { simulated });
  expect(marked(fastest, 'cached', record)).toBe('right by it');
  expect(marked(fastest, 'padded', record)).toBe(`${wanted.padded} by it`);
  expect(marked(word, 'slower', record)).toBe(`${wanted.slower} by it`);
});

test('the newest run that decides an answer marks it, a real one first', () => {
  const simulations = ['a', 'b', 'c', 'd'].map((name) => run(`simulation ${name}`, 5, { simulated: true }));
  const [lacking, short] = [run('lacking', null), run('short', 2, { trials: 2 })];
  const [newer, older] = [run('newer', 0.5), run('older', 2)];
  expect(marked(fastest, 'padded', ...simulations, lacking, short, newer, older)).toBe('right by newer');
  expect(marked(fastest, 'padded', lacking, short, ...simulations)).toBe('wrong by simulation a');
  expect(marked(fastest, 'padded', lacking, short)).toBe('undecided by short');
  const unmodelled: Prediction = { ...fastest, notModelled: 'memory bandwidth' };
  expect(marked(unmodelled, 'padded', ...simulations, lacking)).toBe('not measured by lacking');
});
