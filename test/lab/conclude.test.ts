import { expect, test } from 'vitest';
import delegation from '../../labs/delegation/lab.ts';
import falseSharing from '../../labs/false-sharing/lab.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { invent, recordOf, subjects } from '../labs/invented-runs.ts';
import { withCommand } from '../results/sample.ts';

test('claims about several threads say so after a run with one', () => {
  const record = recordOf(invent(falseSharing, {}, 'quick'), () => ({ ns: 5 }));
  const command = 'npm run lab:false-sharing -- --quick --threads 1';
  const alone = { ...withCommand(record, command), cells: record.cells.map((cell) => ({ ...cell, threads: 1 })) };
  const needs = conclude(falseSharing, alone, subjects).claims.map((claim) => claim.needs);
  expect(new Set(needs)).toEqual(new Set(['2 threads']));
});

test('a run of one algorithm states its time', () => {
  const quick = recordOf(invent(delegation, {}, 'quick'), () => ({ ns: 5 }));
  const command = 'npm run lab:delegation -- --subjects ffwd';
  const alone = subjects.filter(({ name }) => name === 'ffwd');
  expect(conclude(delegation, withCommand(quick, command), alone).headline).toBe(
    'ffwd completes one operation every 5.0 ns, over all threads',
  );
});

test.each([
  [128, 'held', undefined],
  [null, 'undecided', 'a machine that reports the size of its cache lines'],
])('false sharing is judged by the reported size of a line, %j bytes: %s', (cacheLineBytes, verdict, needs) => {
  const { plan, machine } = invent(falseSharing, {});
  const apple = { plan, machine: { ...machine, cpu: { ...machine.cpu, cacheLineBytes } } };
  const record = recordOf(apple, ({ params }) => ({ ns: params.strideBytes >= 128 ? 5 : 40 }));
  const claim = conclude(falseSharing, record, subjects).claims.find(({ id }) => id === 'knee-is-line');
  expect({ verdict: claim?.verdict, needs: claim?.needs }).toEqual({ verdict, needs });
});
