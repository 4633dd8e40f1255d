/** Calls that fail are errors of their cells: the run goes on, and keeps what the others measured. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { discover, type FoundSubject } from '../../src/kernel/registry.ts';
import { recordCells } from '../../src/lab/measure/record.ts';
import { runPlan } from '../../src/lab/measure/run.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import { planCases } from '../../src/lab/plan/plan-cases.ts';
import type { SectionSpec } from '../../src/lab/spec.ts';

const SETTINGS = { blocks: 2, trialsPerVisit: 1, trialMs: 5, warmupTrialMs: 2, mostWarmupTrials: 3 };

const registry = await discover([join(import.meta.dirname, 'fixtures')]);
const scenario = registry.scenario('call', 'request');

function planned(name: string): PlannedCell {
  const subject = registry.ofKind('call').find(({ spec }) => spec.name === name) as FoundSubject;
  const placement = { policy: 'none', cpus: [null], sentence: 'Not pinned.', oversubscribed: false };
  const spot = { site: { policy: 'none' }, placement, nodes: [null], memory: null, tour: null };
  return { id: name, subject, scenario, params: {}, backend: 'js', threads: 1, megabytes: 0, ...spot };
}

test('a closed connection ends its cell, a wrong reply breaks its cell, and the others are measured', async () => {
  const cells = ['tcp-loopback', 'closing-server', 'wrong-reply'].map(planned);
  const spec: SectionSpec = {
    ...{
      id: 'all',
      title: 'All',
      question: 'Which?',
      kind: 'call',
      scenario: 'request',
    },
    subjects: () => true,
  };
  const lab = { name: 'test', title: '', question: '', threads: () => [1], sections: [spec] };
  const section = { spec, cells, baseline: null, plan: planCases(lab, spec, { cells, sites: [] }, 2) };
  const plan = { lab, cpus: 2, places: [], sections: [section], cells, notMeasured: [] };
  const quiet = { visit: () => {}, trial: () => {} };
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, quiet, new AbortController().signal);
  const [healthy, closed, wrong] = recordCells(plan, runs).cells;
  expect(healthy).toMatchObject({ checks: { invariantsHeld: true }, trials: [{ block: 0 }, { block: 1 }] });
  expect(healthy.error).toBeUndefined();
  expect(healthy.latency).toBeDefined();
  expect(closed.error).toBe(
    'Thread 0 (ask) failed: Expected a reply over TCP, found a closed connection; repeat the run.',
  );
  expect(wrong.checks.invariantsHeld).toBe(false);
  expect(wrong.checks.details[0]).toMatch(/^\d+ of \d+ replies belonged to another request$/);
});
