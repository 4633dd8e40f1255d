/** What limits a comparison of versions, and what would give a verdict. */

import { counted, listed } from '../../io/counted.ts';
import { processorKey } from '../../results/format/machine-key.ts';
import { FEWEST_RUNS, MAX_PROCESS_SPREAD, type Obstacle, RECOMMENDED_RUNS } from '../../stats/judge-runs.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import type { Against, Row, VersionComparison } from '../shared/schema.ts';
import { caveats, costRows, remarks } from '../shared/words.ts';
import { hasVerdicts, verdictText } from './verdict.ts';

export function versionCaveats(comparison: VersionComparison): string[] {
  return caveats(comparison, hasVerdicts(comparison) ? inconclusiveReasons(comparison) : []);
}

export function versionRemarks(comparison: VersionComparison): string[] {
  const rows = costRows(comparison);
  const isRestated = rows.some(({ against }) => against.some((one) => verdictText(one, comparison) !== one.verdict));
  return remarks(comparison, [
    ...sameCodeText(rows),
    ...(hasVerdicts(comparison) ? [] : inconclusiveReasons(comparison)),
    ...(isRestated ? [LIKE_FOR_LIKE] : []),
  ]);
}

/** Returns a sentence if runs that are compared as those of one machine had different processors. */
export function processorDifference(sides: readonly Side[], titles: readonly string[]): string | undefined {
  const machines = sides.map(({ runs }) => runs.map(({ record }) => record.machine));
  if (new Set(machines.flat().map(({ cpu }) => processorKey(cpu))).size < 2) return undefined;
  const clauses = machines.map((own, side) => {
    const models = new Set(own.map(({ cpu }) => cpu.model ?? 'an unknown processor'));
    return `${titles[side]} ran on ${listed([...models])}`;
  });
  return `The processors differ, so a change in speed may not come from the code: ${clauses.join(', and ')}. Measure both sides on one machine.`;
}

const LIKE_FOR_LIKE =
  'A verdict rests on the “like for like” ratio: that of the runs’ medians, in the trials whose core-to-core round trips are alike.';

function sameCodeText(rows: readonly Row[]): string[] {
  const found = rows.flatMap(({ against }) =>
    against.filter(({ verdict }) => verdict === 'faster' || verdict === 'slower'),
  );
  const same = found.filter(({ isSameCode }) => isSameCode).length;
  return same === 0
    ? []
    : [
        `${same} of the ${found.length} that differ run the same code: the reason is the machine, Node.js or a setting.`,
      ];
}

/** Why there is no verdict, and what would give one. */
const REASONS: Readonly<Record<Obstacle | 'scenario', string>> = {
  scenario: 'the benchmark loop has changed.',
  runs: `a verdict needs ${FEWEST_RUNS} runs of each version (2 for a difference well beyond ${MAX_PROCESS_SPREAD}x), since two processes with the same code also differ. Record them with --runs ${RECOMMENDED_RUNS}.`,
  disturbance:
    'other programs or the hypervisor took CPU time, which widens the threshold. Record the runs again on an idle machine.',
  control:
    'no core-to-core round trips were recorded, so only very large differences count. crosscore now records them on Linux with two cores or more.',
  phase: `fewer than ${FEWEST_RUNS} runs of one version had a core-to-core round trip like the other version’s, so only large differences count. To find smaller ones, record more runs of both, alternating them.`,
  machine:
    'the machine changed its speed between the recordings, which widens the threshold. To find smaller differences, record both versions again, alternating their runs.',
};

function inconclusiveReasons(comparison: VersionComparison): string[] {
  const all = costRows(comparison).flatMap(({ against }) => against);
  const open = Map.groupBy(
    all.filter(({ verdict }) => verdict === 'inconclusive'),
    ({ obstacle }) => obstacle,
  );
  return [...open].map(([obstacle, those]) => {
    const count = `${counted(those.length, 'result')} ${those.length > 1 ? 'are' : 'is'} inconclusive`;
    if (obstacle !== null) return `${count} because ${REASONS[obstacle]}`;
    return `${count} because the runs scatter too much.${cureText(those)}`;
  });
}

/** How many more runs would decide at least half of those for which that can be said. */
function cureText(open: readonly Against[]): string {
  const needed = open.flatMap(({ moreRuns }) => moreRuns ?? []).sort((a, b) => a - b);
  if (needed.length === 0) return '';
  const runs = needed[needed.length >> 1];
  const decided = needed.filter((one) => one <= runs).length;
  const which = decided < open.length ? `${decided} of them` : open.length === 1 ? 'it' : 'them';
  return ` About ${counted(runs, 'more run')} of each version would decide ${which}.`;
}
