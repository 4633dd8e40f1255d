/** How a stored result marks answers. */

import { expect, test } from 'vitest';
import { formOf } from '../../../src/course/predict/form.ts';
import type { Mark } from '../../../src/course/predict/mark.ts';
import { discover } from '../../../src/kernel/registry.ts';
import { Findings } from '../../../src/lab/conclude/findings.ts';
import { eachOf, type Prediction } from '../../../src/lab/conclude/predictions.ts';
import { named } from '../../../src/lab/subject-predicates.ts';
import { printed } from '../../on-this-system.ts';
import { withCommand } from '../../results/sample.ts';
import { STORED } from './stored-result.ts';

const subjects = (await discover()).subjects.map(({ spec }) => spec);
const rows = { section: 'one-at-a-time', backend: 'js' } as const;
const cachedOverPadded = {
  rows: { ...rows, subjects: named('spsc-cached') },
  than: { subjects: named('spsc-padded') },
};

function markOf(prediction: Prediction, text: string, record = STORED): Mark | undefined {
  return formOf(prediction).read(text)?.(new Findings(record, subjects));
}

test('a ranking is wrong if two are in reverse order; what the run cannot tell apart does not count', () => {
  // 15 ns, 52 ns and 58 ns; the last two within the noise.
  const among = eachOf(['spsc-cached', 'spsc-padded', 'spsc-lamport'], rows);
  const verdict = (asks: 'ranking' | 'fastest' | 'slowest', text: string) => markOf({ asks, among }, text)?.verdict;
  expect(verdict('ranking', 'cached, padded, lamport')).toBe('right');
  expect(verdict('ranking', 'padded, cached, lamport')).toBe('wrong');
  expect(verdict('fastest', 'padded')).toBe('wrong');
  expect(verdict('slowest', 'lamport')).toBe('right');
});

test('a comma after a leading zero separates decimals', () => {
  const factor = (times: number): Prediction => ({ asks: 'factor', of: cachedOverPadded, times });
  expect(markOf(factor(0.04), '0,125')?.verdict).toBe('right');
  expect(markOf(factor(40), '0,125')?.verdict).toBe('wrong');
  expect(markOf(factor(400), '1,250')?.verdict).toBe('right');
});

test('a word is right if its bound holds', () => {
  const choice: Prediction = { asks: 'choice', of: cachedOverPadded, among: { faster: 'faster', slower: 'slower' } };
  expect(markOf(choice, 'faster')).toMatchObject({
    verdict: 'right',
    measured: expect.stringMatching(/^faster; spsc-cached is 3/),
  });
  expect(markOf(choice, 'slower')?.verdict).toBe('wrong');
});

test('a number is marked by the estimate, and a wide interval comes with the command that narrows it', () => {
  const figure = { cells: [], quantity: 'speed', unit: 'x', estimate: 10, low: 4, high: 25 };
  const wide: Prediction = { asks: 'factor', of: () => [figure] };
  const verdicts = ['4.9', '5', '20', '21'].map((text) => markOf(wide, text)?.verdict);
  expect(verdicts).toEqual(['wrong', 'right', 'right', 'wrong']);
  expect(markOf(wide, '10')).toMatchObject({
    measured: expect.stringMatching(/^10\.0x \(4.*25/),
    command: printed('npm run lab:ringbuf -- --thorough'),
  });
  expect(markOf({ ...wide, within: 3 }, '10')).not.toHaveProperty('command');
});

test('a lower bound keeps its mark, and refutes only a guess that is too small', () => {
  const figure = { cells: [], quantity: 'longest-wait', unit: 'ns', estimate: 52e6, low: 51e6, high: 53e6 };
  const wait: Prediction = { asks: 'time', of: () => [{ ...figure, isLowerBound: true }] };
  expect(markOf(wait, '≥ 50 ms')).toEqual({ verdict: 'right', measured: '≥ 52.0 ms' });
  expect(['1 ms', '900 ms'].map((text) => markOf(wait, text)?.verdict)).toEqual(['wrong', 'undecided']);
});

test('what the run left out comes with the command that measures it', () => {
  const left: Prediction = { asks: 'factor', of: { rows: { section: 'batching' } } };
  const quick = withCommand(STORED, 'npm run lab:ringbuf -- --quick --seed 7');
  expect(markOf(left, '4', quick)).toEqual({ verdict: 'not measured', measured: '', command: 'npm run lab:ringbuf' });
  const simulated = withCommand(quick, `${quick.command} --machine 'node:4 core:4'`);
  expect(markOf(left, '4', simulated)?.command).toBe(printed("npm run lab:ringbuf -- --machine 'node:4 core:4'"));
  const onWindows = withCommand(quick, 'npm run lab:ringbuf "--" --quick --machine "node:4 core:4"');
  expect(markOf(left, '4', onWindows)?.command).toMatch(/ --machine (['"])node:4 core:4\1$/);
  expect(markOf({ ...left, lacks: () => '2 NUMA nodes' }, '4')).toMatchObject({ needs: '2 NUMA nodes' });
});
