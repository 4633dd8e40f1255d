/** What the regression gate says: why it did not pass, and what to do. */

import { commandLine } from '../../io/command-line.ts';
import { EXCLUDED_SLOWDOWN, FEWEST_RUNS, RECOMMENDED_RUNS } from '../../stats/judge-runs.ts';
import type { Gate, GateRemark } from '../shared/schema.ts';

type Words = Omit<Gate['findings'][number], 'items'>;

const undecided = (reason: string, remedy: string): Words => ({ outcome: 'undecided', reason, remedy });

const IN_TURNS = 'Record both sides again, alternating a few runs of each.';

/** The most serious first. */
export const FINDINGS = {
  failed: {
    outcome: 'failed',
    reason: 'Failed, and did not fail in the baseline',
    remedy: 'Fix the failure; the report of the run has the details.',
  },
  slower: {
    outcome: 'slower',
    reason: 'Slower than the baseline',
    remedy:
      'Fix the slowdown or, if it is intended, record a new baseline. Where the code is the same, the cause is the machine, Node.js or a setting.',
  },
  skipped: undecided('Files were left out', 'Restore them, or move them out of the folder.'),
  interrupted: undecided('Runs were interrupted', 'Remove these files and record the runs again.'),
  missing: undecided(
    'In the baseline, but not compared',
    'Record both sides with the same labs and flags. If a case was removed on purpose, record a new baseline.',
  ),
  failedBefore: undecided(
    'Failed in the baseline',
    'Record a new baseline, if necessary without these cases (--subjects).',
  ),
  setup: undecided(
    'Measured with other threads, placement or parameters',
    'Record both sides with the same flags and CPUs, or record a new baseline.',
  ),
  mixed: undecided(
    'The runs of one side measured different code',
    'Remove the older runs, or record each side into an empty folder.',
  ),
  method: undecided('Measured by another method, which changes the times of the same code', 'Record a new baseline.'),
  scenario: undecided(
    'The benchmark loop (scenario) or code that it imports has changed, so the times may not be comparable',
    'Check the ratios of these cases (--out DIR shows all), then record a new baseline.',
  ),
  stalled: undecided(
    'Trials finished no operation, unlike in the baseline',
    'Record the runs again on an idle machine. If it happens again, the code stalls.',
  ),
  runs: undecided(
    `Fewer than ${FEWEST_RUNS} runs on a side`,
    `Record each side with --runs ${RECOMMENDED_RUNS}, and name its folder.`,
  ),
  disturbance: undecided(
    'May be slower: other programs or the hypervisor took CPU time',
    'Record the runs again on an idle machine.',
  ),
  control: undecided(
    'No round trips between CPUs were recorded, so the drift of the machine is unknown',
    'Record both sides with this version, on Linux with two cores or more.',
  ),
  phase: undecided('May be slower: too few runs of the two sides had a similar core-to-core round trip', IN_TURNS),
  machine: undecided('May be slower: the machine drifted between the sides', IN_TURNS),
  noise: undecided(
    'May be slower: the runs scatter too much',
    `Add runs to both sides, on an idle machine. If the noise floor is high, run ${commandLine('calibrate')} there first.`,
  ),
} as const satisfies Record<string, Words>;

export type FindingKind = keyof typeof FINDINGS;

/** Despite these, every case was compared. Alone, they stop only a strict gate. */
export const WARNINGS: ReadonlySet<FindingKind> = new Set(['interrupted', 'method', 'scenario']);

const HEADLINES: Readonly<Record<Gate['outcome'], string>> = {
  passed: `Gate passed: every case of the baseline was compared, none is clearly slower, and a ${EXCLUDED_SLOWDOWN}x slowdown is ruled out for each.`,
  failed: 'Gate failed: a case has a wrong result or none.',
  slower: 'Gate failed: a case is slower.',
  undecided: 'Gate inconclusive. No regression can be confirmed or excluded.',
};

export function gateHeadline({ outcome, warnings = [] }: Gate): string {
  if (warnings.length === 0) return HEADLINES[outcome];
  return `Gate passed with warnings: no case is clearly slower, and a ${EXCLUDED_SLOWDOWN}x slowdown is ruled out for each. With --strict, the gate would be inconclusive.`;
}

/** Why the gate did not pass, or what it warns of. */
export function gateRemarks({ findings, warnings = [] }: Gate): GateRemark[] {
  return [...findings, ...warnings];
}
