import { expect, test } from 'vitest';
import { withKeys } from '../../scripts/sync/answer-keys.ts';
import { questionsOf } from '../../src/course/predict/find.ts';
import { formOf } from '../../src/course/predict/form.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { galleryFindings } from '../labs/gallery-findings.ts';
import { handoutRounds } from '../labs/handout-text.ts';
import { subjects } from '../labs/invented-runs.ts';
import { inventedScreen } from '../labs/invented-screens.ts';

test('a key with a figure gets the value of the run, and keeps its labels and its explanation', async () => {
  const runOf = (section: string) => {
    const machine = { shape: {}, sections: [section] };
    const { record } = inventedScreen('line-state', machine, (_, { params }) => (params.state === 3 ? 150 : 5));
    return new Findings(record, subjects);
  };
  const [{ asked }] = (await questionsOf('line-state')).rounds;
  const written = '1. **shared: 7; modified: 7.** Because.';
  expect(withKeys(written, asked, runOf('states'))).toBe('1. **shared: 1x; modified: 30x.** Because.');
  expect(withKeys(written, asked, runOf('overlap'))).toBe(written);
});

test('the order of the batching lab’s steps holds on both machines', async () => {
  const [{ asked, answers }] = await handoutRounds('batching');
  const at = asked.findIndex(({ prediction }) => prediction.asks === 'ranking');
  const mark = formOf(asked[at].prediction).read(answers[at])!;
  const agreeing = galleryFindings('batching').filter((found) => mark(found).verdict === 'right');
  expect(new Set(agreeing.map(({ record }) => record.machine.cpu.vendor)).size).toBe(2);
});
