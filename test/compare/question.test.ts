import { expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { referenceSide } from '../../src/compare/shared/runs/reference-runs.ts';
import { shownComparison } from './lab-screens.ts';
import { series, sideOf } from './series.ts';

function sidesWith(first: object, second: object): Side[] {
  return [first, second].map((machine, at) => series({ name: `run${at}`, runs: 1, machine }));
}

test.for([
  ['equal ids', { id: 'a' }, { id: 'a' }, true, '--different-machines'],
  ['no ids and two labels', { id: null, label: 'x' }, { id: null, label: 'y' }, true, '--different-machines'],
  ['different ids', { id: 'a' }, { id: 'b' }, false, '--same-machine'],
  ['one id', { id: 'a' }, { id: null }, false, '--same-machine'],
  ['one id on different hardware', { id: 'a' }, { id: 'a', profile: 'arm64|x' }, false, undefined],
  ['no ids on different hardware', { id: null }, { id: null, profile: 'arm64|x' }, false, undefined],
] as const)('%s', async ([, first, second, isSameMachine, flag]) => {
  const { comparison, screen } = await shownComparison(sidesWith(first, second));
  expect(comparison.isSameMachine).toBe(isSameMachine);
  expect(/--(?:same-machine|different-machines)/.exec(screen().join(' '))?.[0]).toBe(flag);
});

test('a run from --with is another machine, and the run beside it is yours', async () => {
  const reference = referenceSide('zen3-kvm-2c', new Set(['locks']))!;
  const copy = reference.runs.map(({ record }) => ({
    ...record,
    runId: 'own',
    machine: { ...record.machine, label: null },
  }));
  const { comparison } = await answerFor([sideOf(copy), reference]);
  expect(comparison).toMatchObject({ isSameMachine: false, sides: [{ title: 'yours' }, { title: 'zen3-kvm-2c' }] });
});

test.for([
  ['machines', { id: 'a' }, false],
  ['versions', { id: 'b' }, true],
] as const)('asking for %s overrides the rule, and nothing is assumed', async ([question, second, isSameMachine]) => {
  const { comparison, opening } = await answerFor(sidesWith({ id: 'a' }, second), { question });
  expect(comparison.isSameMachine).toBe(isSameMachine);
  expect(opening.lead.join(' ')).not.toContain('hardware is equal');
});

test('the regression gate accepts only versions', async () => {
  const gate = { problems: [], isStrict: false };
  await expect(answerFor(sidesWith({ id: 'a' }, { id: 'b' }), { gate })).rejects.toThrow('--same-machine');
});
