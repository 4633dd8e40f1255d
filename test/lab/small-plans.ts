import type { Plan, PlannedCell } from '../../src/lab/plan/plan.ts';
import { planCases } from '../../src/lab/plan/plan-cases.ts';
import type { SectionSpec } from '../../src/lab/spec.ts';
import { faultyCell } from './harness/fixtures/cells.ts';
import type { FAULTS } from './harness/fixtures/faults.ts';

export const SETTINGS = {
  blocks: 2,
  trialsPerVisit: 1,
  trialMs: 5,
  warmupTrialMs: 2,
  mostWarmupTrials: 3,
  pairsPerTrial: 8,
};

export function planned(fault: (typeof FAULTS)[number]): PlannedCell {
  const placement = { policy: 'none', cpus: [null, null], sentence: 'Not pinned.', oversubscribed: false };
  const spot = { site: { policy: 'none' }, placement, nodes: [null, null], memory: null, tour: null };
  return { ...faultyCell(fault), id: fault, backend: 'js', threads: 2, megabytes: 0, ...spot };
}

export function planOf(cells: readonly PlannedCell[]): Plan {
  const spec: SectionSpec = {
    ...{ id: 'all', title: 'All', question: 'Which?', kind: 'ring', scenario: 'faults' },
    subjects: () => true,
    baseline: () => true,
  };
  const lab = { name: 'test', title: '', question: '', threads: () => [2], sections: [spec] };
  return {
    lab,
    places: [],
    sections: [{ spec, cells, baseline: cells[0], plan: planCases(lab, spec, { cells, sites: [] }, 2) }],
    cells,
    cpus: 2,
    notMeasured: [],
  };
}

export const quiet = { visit: () => {}, trial: () => {} };
