/**
 * What `npm run calibrate` measures: a few cells of the kinds that labs compare, each planned twice under two ids. The two are
 * visited as any two cells of a lab are, in shuffled blocks of one run, all cells of a block as one group: a pair then lies as
 * far apart in time as the cells of the largest section do.
 */

import type { Registry } from '../../kernel/registry.ts';
import type { Topology } from '../../machine/types.ts';
import { FEWEST_BLOCKS } from '../../results/caveats/doubts.ts';
import { settingsFor } from '../plan/budget.ts';
import { expectedS } from '../plan/costs.ts';
import { type Choice, type Plan, type PlannedCell, planRun } from '../plan/plan.ts';
import { BUDGET_S, type Settings } from '../plan/settings.ts';
import { sectionFor } from '../section-for-kind.ts';
import type { LabSpec } from '../spec.ts';
import { isCachedPair, isPlainTicket, isSharedAdd } from '../subject-predicates.ts';

/** Twice what a verdict needs, so that a comparison as long as a lab's can be drawn from a pair in many ways. */
const MOST_BLOCKS = 2 * FEWEST_BLOCKS;

/** One cell, planned twice. */
export type Pair = readonly [PlannedCell, PlannedCell];

export interface CalibrationPlan {
  readonly plan: Plan;
  readonly pairs: readonly Pair[];
  readonly settings: Settings;
}

/** Two threads on one CPU measure the scheduler. */
const fitsTwo = ({ cpus }: { readonly cpus: number }) => cpus >= 2;

const CALIBRATION: LabSpec = {
  name: 'calibrate',
  title: 'Calibration',
  question: 'How far apart do equal cells look on this machine?',
  threads: () => [1, 2],
  sections: [
    sectionFor('ring', {
      id: 'throughput',
      title: 'Items through a ring',
      question: 'How many items per second?',
      scenario: 'throughput',
      subjects: isCachedPair,
      sweep: (context) => (fitsTwo(context) ? [{}] : []),
    }),
    sectionFor('ring', {
      id: 'round-trip',
      title: 'Round trips',
      question: 'How long to the other thread and back?',
      scenario: 'ping-pong',
      effort: 'default',
      subjects: isCachedPair,
      sweep: (context) => (fitsTwo(context) ? [{}] : []),
    }),
    sectionFor('lock', {
      id: 'contended',
      title: 'A contended lock',
      question: 'How many acquisitions per second?',
      scenario: 'contended',
      subjects: isPlainTicket,
      backends: { js: 'default' },
      sweep: (context) => (fitsTwo(context) ? [{ threads: 2 }] : []),
    }),
    sectionFor('lock', {
      id: 'uncontended',
      title: 'An uncontended lock',
      question: 'How long does it take?',
      scenario: 'uncontended',
      subjects: isPlainTicket,
      backends: { wasm: 'default' },
    }),
    sectionFor('counter', {
      id: 'counting',
      title: 'A counter',
      question: 'How many additions per second?',
      scenario: 'add',
      subjects: isSharedAdd,
      backends: { js: 'default' },
      sweep: (context) =>
        fitsTwo(context) && context.effort !== 'quick' ? [{ threads: 1 }, { threads: 2 }] : [{ threads: 1 }],
    }),
  ],
};

/**
 * The cells of a calibration. Trials and warm-up are those of a lab of the same effort; what time is left goes into blocks.
 *
 * @throws PlacementRefused when `pin` names something that the machine does not have.
 */
export function planCalibration(
  registry: Registry,
  topology: Topology,
  { effort, pin }: Pick<Choice, 'effort' | 'pin'>,
): CalibrationPlan {
  const choice = { effort, pin, subjects: null, backends: ['js', 'wasm'], threads: null, capacitySlots: 1024 } as const;
  const single = planRun(CALIBRATION, registry, topology, choice);
  // Of several subjects that fit, the first stands for all.
  const once = single.sections.flatMap(({ cells }) => cells.filter(({ subject }) => subject === cells[0].subject));
  const pairs = once.map((cell): Pair => [cell, { ...cell, id: `${cell.id}/again` }]);
  const cells = pairs.flat();
  const sections = single.sections.slice(0, 1).map((section) => ({ ...section, cells, baseline: null }));
  return {
    plan: { ...single, sections, cells },
    pairs,
    settings: withBlocks(settingsFor(effort, cells, single.cpus), effort, cells, single.cpus),
  };
}

/** The draws treat blocks as interchangeable, so no case is kept warm. */
function withBlocks(
  { timed: _timed, budgetMs: _budget, blocksPerWarmVisit: _warm, ...settings }: Settings,
  effort: Choice['effort'],
  cells: readonly PlannedCell[],
  cpus: number,
): Settings {
  let blocks = MOST_BLOCKS;
  while (blocks > FEWEST_BLOCKS && expectedS({ ...settings, blocks }, cells, cpus) > BUDGET_S[effort]) blocks--;
  return { ...settings, blocks };
}
