/** Which findings about its tables a run states on the screen, and which it leaves to the report. */

import type { Figure, Finding, TableFinding } from '../../results/format/schema.ts';
import type { Experiment, LabSpec } from '../spec.ts';
import { failureFindings } from './experiment/failures.ts';
import type { Focus } from './experiment/focus.ts';
import { unrankedFindings } from './experiment/unranked-rows.ts';
import { narrowedFinding } from './fastest-row.ts';
import type { Findings } from './findings.ts';
import { type Weighed, weighFindings } from './overview-findings.ts';
import { COST, SPEED } from './quantities.ts';

const MAX_SCREEN_FINDINGS = 3;

export interface OrderedFindings {
  readonly onScreen: readonly TableFinding[];
  readonly others: readonly TableFinding[];
}

interface RunFindings extends OrderedFindings {
  /** The speedups from which a recommendation follows, if the run compares the rows that the user asked for. */
  readonly contests: readonly Figure[];
  readonly hasFailures: boolean;
}

export function findingsOfTables(found: Findings, lab: LabSpec, experiment: Experiment, focus: Focus): RunFindings {
  const { grids, further } = focus;
  const main = [...unrankedFindings(found, grids), ...focus.main];
  const failures = failureFindings(found, experiment);
  if (failures.length > 0) {
    // The lab's own findings could praise a row that has failed.
    const { onScreen, others } = orderForExperiment(main, [], further);
    return { onScreen: [...failures, ...onScreen], others, contests: [], hasFailures: true };
  }

  const specs = lab.overview?.findings;
  const declared = weighFindings(found, grids, specs ?? []);
  if (main.length > 0) {
    const contests = focus.contests ?? [main[0].figure];
    return { ...orderForExperiment(main, declared, further), contests, hasFailures: false };
  }
  if (specs && declared.length === 0) {
    const onScreen = narrowedFinding(found, grids);
    return { onScreen, others: [], contests: onScreen.map(({ figure }) => figure), hasFailures: false };
  }
  return { ...orderDeclared(declared, lab.overview?.maxScreenFindings?.(found)), contests: [], hasFailures: false };
}

/**
 * The screen has the first clear differences, then open differences and equal values. The lab's first finding keeps its
 * place if it is any of these. If none is, the screen has the first, whose sentence says so.
 */
export function orderDeclared(
  declared: readonly Weighed[],
  maxOnScreen: number = MAX_SCREEN_FINDINGS,
): OrderedFindings {
  const { difference = [], equal = [], open = [], none = [] } = Object.groupBy(declared, ({ result }) => result);
  const notable = [...difference, ...open, ...equal];
  const firstChoices = [...new Set([...declared.slice(0, 1), ...notable])].filter((own) => notable.includes(own));
  const chosen = notable.length === 0 ? none.slice(0, 1) : firstChoices.slice(0, maxOnScreen);
  const ranked = [...notable, ...none];
  return {
    onScreen: ranked.filter((own) => chosen.includes(own)).map(({ finding }) => finding),
    others: ranked.filter((own) => !chosen.includes(own)).map(({ finding }) => finding),
  };
}

/** The findings about a user's experiment come first, and get the lab's cause for the same two cases. */
export function orderForExperiment(
  main: readonly TableFinding[],
  declared: readonly Weighed[],
  further: readonly TableFinding[],
): OrderedFindings {
  const decided = orderDeclared(declared.filter(({ result }) => result === 'difference')).onScreen;
  const warnings = orderDeclared(declared.filter(({ isWarning }) => isWarning)).onScreen;
  const candidates = onePerComparison([...main.toSpliced(1, 0, ...warnings), ...decided, ...further]);
  const all = onePerComparison([...candidates, ...declared.map(({ finding }) => finding)]);
  const onScreen = candidates.slice(0, MAX_SCREEN_FINDINGS);
  return { onScreen, others: all.slice(onScreen.length) };
}

function onePerComparison(findings: readonly TableFinding[]): TableFinding[] {
  return [...Map.groupBy(findings, comparisonKey).values()].map((alike) => {
    const cause = alike.find((finding) => finding.cause)?.cause;
    return { ...alike[0], ...(cause && { cause }) };
  });
}

/** A ratio of costs is a ratio of speeds in the other order. */
function comparisonKey({ figure: { cells, quantity } }: TableFinding): string {
  return `${cells.toSorted()} ${quantity === COST.id ? SPEED.id : quantity}`;
}

export function inReportOnly<Own extends Finding>(finding: Own): Own {
  return { ...finding, isInReportOnly: true };
}
