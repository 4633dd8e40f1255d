import { expect, test } from 'vitest';
import delegation from '../../labs/delegation/lab.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { invent, recordOf, subjects } from '../labs/invented-runs.ts';
import { withCommand } from '../results/sample.ts';

test('a run of one algorithm states its time', () => {
  const quick = recordOf(invent(delegation, {}, 'quick'), () => ({ ns: 5 }));
  const command = 'npm run lab:delegation -- --subjects ffwd';
  const alone = subjects.filter(({ name }) => name === 'ffwd');
  expect(conclude(delegation, withCommand(quick, command), alone).headline).toBe(
    'ffwd completes one operation every 5.0 ns, over all threads',
  );
});
