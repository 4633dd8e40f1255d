import { join } from 'node:path';
import { expect, test } from 'vitest';
import { OpenCell, type ThreadTrial } from '../../src/lab/harness/cell.ts';
import { needsFreshWorkers } from '../../src/lab/harness/isolation.ts';
import { KeptWorkers } from '../../src/lab/measure/kept-workers.ts';
import { recordCells } from '../../src/lab/measure/record.ts';
import { runPlan } from '../../src/lab/measure/run.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import type { Settings } from '../../src/lab/plan/settings.ts';
import { caseValue } from '../../src/results/values/case-value.ts';
import { ratioTo } from '../../src/results/values/compare-cells.ts';
import { faultyCell } from './harness/fixtures/cells.ts';
import whereabouts from './harness/fixtures/whereabouts.ts';
import { planned, planOf, quiet, SETTINGS } from './small-plans.ts';

test('a run goes on past cells that fail, reports each with its error, and does not visit them again', async () => {
  const plan = planOf([planned('work'), planned('fail'), planned('leave')]);
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, quiet, new AbortController().signal);
  const [worked, failed, left] = runs;
  expect(worked).toMatchObject({ error: null, violations: new Set() });
  expect(worked.trials.map(({ block }) => block)).toEqual([0, 1]);
  expect(failed).toMatchObject({
    error: expect.stringMatching(/^Thread 1 \(fail\) failed: out of cheese \(faults\.ts:\d+\)$/),
    trials: [],
    warmupTrials: 0,
  });
  expect(left.error).toMatch(/^Thread 1 \(leave\) failed: /);
  const { cells, sections } = recordCells(plan, runs);
  expect(cells.map(({ id, error }) => [id, error !== undefined])).toEqual([
    ['work', false],
    ['fail', true],
    ['leave', true],
  ]);
  expect(sections[0].cells).toEqual(['work', 'fail', 'leave']);
});

test('a cell whose invariant fails says so, once for all its trials', async () => {
  const plan = planOf([planned('lie')]);
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, quiet, new AbortController().signal);
  const [cell] = recordCells(plan, runs).cells;
  expect(cell.checks).toEqual({ invariantsHeld: false, details: ['3 looks were wrong'] });
  expect(cell.placement).toMatchObject({ policy: 'none', pinned: false, verified: false, reason: 'not asked for' });
});

test('a stop ends the run after the trial under way; finished cells keep their trials, others are left out', async () => {
  const plan = planOf([planned('work'), { ...planned('work'), id: 'work again' }]);
  const stop = new AbortController();
  const seen: string[] = [];
  const progress = {
    visit: () => {},
    trial: (cell: PlannedCell) => {
      seen.push(cell.id);
      stop.abort();
    },
  };
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, progress, stop.signal);
  expect(seen).toHaveLength(1);
  const { cells, sections } = recordCells(plan, runs);
  expect(cells.map(({ id, trials }) => [id, trials.length])).toEqual([[seen[0], 1]]);
  expect(sections[0].cells).toEqual(seen);
});

function telling(id: string, spec = {}): PlannedCell {
  const scenario = {
    path: join(import.meta.dirname, 'harness/fixtures/whereabouts.ts'),
    spec: { ...whereabouts, ...spec },
  };
  return { ...planned('work'), id, scenario, params: { gap: 9 } };
}

const runOf = (cells: readonly PlannedCell[], settings: Partial<Settings>) =>
  runPlan(planOf(cells), new Map(), { ...SETTINGS, sliceMs: 4, ...settings }, 1, quiet, new AbortController().signal);

test('cases share the workers of the run, and each visit has its own instance of the modules', async () => {
  // Oversubscribed cases repeat no trial, so their calls can be counted on a busy machine too.
  const placement = { ...planned('work').placement, oversubscribed: true };
  const cells = ['a', 'b'].map((id) => ({ ...telling(id), placement }));
  const runs = await runOf(cells, { blocks: 4, blocksPerVisit: 2, mostWarmupTrials: 0 });
  expect(
    new Set(runs.flatMap(({ trials }) => trials.flatMap(({ threads }) => threads.map(({ sum }) => sum)))).size,
  ).toBe(2);
  for (const { trials, reports } of runs) {
    expect(trials.map(({ visit, threads }) => `visit ${visit}, call ${threads[0].items}`)).toEqual([
      'visit 0, call 1',
      'visit 0, call 2',
      'visit 1, call 1',
      'visit 1, call 2',
    ]);
    expect(reports).toHaveLength(2);
  }
});

test('a user’s module gets fresh workers in each visit, and a peer that changes V8 gets kept ones of its own', async () => {
  const [usual, users, peer] = ['usual', 'users', 'peer'].map((id) => telling(id));
  const isolated = { isolation: 'subject', connect: () => [{}, {}] } as never;
  const cells = [
    usual,
    { ...users, subject: { ...users.subject, path: users.scenario.path } },
    { ...peer, subject: { ...peer.subject, spec: { ...peer.subject.spec, peer: isolated } } },
  ];
  const ids = (await runOf(cells, { blocks: 4, blocksPerVisit: 2 })).map(({ trials }) =>
    trials.map(({ threads }) => threads[0].sum),
  );
  expect([...ids, ids.flat()].map((own) => new Set(own).size)).toEqual([1, 2, 1, 4]);
  expect(needsFreshWorkers(usual.subject, 512)).toBe(true);
});

test('a case that crashes the shared workers costs the others no block', async () => {
  const cells = [...['a', 'b', 'c'].map((id) => telling(id)), planned('leave'), planned('fail')];
  const runs = await runOf(cells, { blocksPerVisit: 2 });
  expect(runs.map(({ error, trials }) => (error ? 'failed' : trials.length))).toEqual([2, 2, 2, 'failed', 'failed']);
});

test.for([{ visits: 1 }, { heapBytes: 1 }])('the pool is renewed at its limit of %j', async (limit) => {
  const workers = new KeptWorkers({ workers: 8, visits: 8, heapBytes: 2 ** 30, ...limit });
  const [cell, { pool }] = [planned('work'), workers];
  const open = new OpenCell({ ...faultyCell('work'), pool });
  await open.report();
  workers.parked.set(cell, open);
  await workers.prepare([planned('work')]);
  expect([pool.isDestroyed, workers.pool.isDestroyed, workers.parked.size]).toEqual([true, false, 0]);
});

test('the parameters of the warm-up reach no measured trial', async () => {
  const gaps = new Set<number>();
  const violations = ([{ failedTries }]: ThreadTrial[]) => (gaps.add(failedTries) ? [] : []);
  const [{ trials }] = await runOf([telling('a', { warmupParams: () => ({ gap: 1 }), violations })], {});
  expect([[...gaps], trials.map(({ threads }) => threads[0].failedTries)]).toEqual([
    [9, 1],
    [9, 9],
  ]);
});

test('an open loop has the jitter beside it', async () => {
  const [open, closed] = await runOf([telling('a', { isOpenLoop: true }), telling('b')], { blocks: 1 });
  expect([open, closed].map(({ trials }) => typeof trials[0].jitterNs)).toEqual(['number', 'undefined']);
});

test('extra blocks have only their cases, and ratios stay quotients of the values', async () => {
  const extra = { hasExtraBlocks: true } as const;
  const cells = [{ ...telling('a'), ...extra }, { ...telling('b'), ...extra }, telling('c')];
  const runs = await runOf(cells, { extraBlocks: 2, blocksPerVisit: 2 });
  expect(
    runs.map(({ trials }) =>
      trials
        .map(({ block }) => block)
        .sort()
        .join(''),
    ),
  ).toEqual(['012345', '012345', '03']);
  expect(runs.map(({ visits }) => visits)).toEqual([1, 1, 1]);
  const [a, , c] = recordCells(planOf(cells), runs).cells;
  expect(ratioTo(a, c, {})?.estimate).toBeCloseTo(caseValue(a).estimate / caseValue(c).estimate, 9);
});
