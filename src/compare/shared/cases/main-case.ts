/** Which case stands for a lab when machines are compared. `compare` and `collect` use the same rule. */

import { isControl } from '../../../results/caveats/ranking-rule.ts';
import type { Cell } from '../../../results/format/schema.ts';
import { BASIC_COSTS, basicCostsOf, isComputing } from '../../../results/values/basic-costs.ts';
import { threadsOf } from '../../../results/values/case-roles.ts';
import type { Occurrence } from './cases.ts';

/** What speaks for or against a case, apart from the machines that have it. */
export interface Suitability {
  readonly threads: number;
  readonly isControl: boolean;
  /** It has a row among the basic costs. */
  readonly isBasicCost: boolean;
  readonly isComputing: boolean;
  /** It has one thread, although its lab also measures that algorithm with more. */
  readonly isUncontended: boolean;
  /** The position of its algorithm in the lab's advice; `Infinity` if it is not recommended. */
  readonly adviceRank: number;
  readonly hasAdvisedScenario: boolean;
  readonly isAdvisedCase: boolean;
  /** Its algorithm is recommended, but for more threads. */
  readonly isScaledDown: boolean;
}

export interface MainCandidate extends Suitability {
  /** How many have the case. */
  readonly machines: number;
  readonly hasOtherCode: boolean;
}

/** @param advised - the recommended cases, the most important first. */
export function suitabilityOf({ cell, record }: Occurrence, advised: readonly Cell[]): Suitability {
  const threads = threadsOf(cell);
  const hasSameAlgorithm = ({ subject }: Cell): boolean => subject === cell.subject;
  const advisedAlike = advised.filter(hasSameAlgorithm);
  const { choice } = record.overview;
  return {
    threads,
    isControl: isControl(cell, record),
    isBasicCost: basicCostsOf(cell, record).length > 0,
    isComputing: isComputing(cell, record),
    isUncontended: threads === 1 && record.cells.some((other) => hasSameAlgorithm(other) && threadsOf(other) > 1),
    adviceRank: advisedAlike.length > 0 ? advised.indexOf(advisedAlike[0]) : Number.POSITIVE_INFINITY,
    hasAdvisedScenario: advisedAlike.some(({ scenario }) => scenario === cell.scenario),
    // Beside a choice, the headline's case may show an unusual setting, such as a barrier that never spins.
    isAdvisedCase: advised.includes(cell) && (!choice || [choice.cell, choice.alternative?.cell].includes(cell.id)),
    isScaledDown: advisedAlike.length > 0 && advisedAlike.every((other) => threadsOf(other) > threads),
  };
}

/** Returns what tells a case from the basic cost that has the same algorithm: where its threads or its memory were. */
export function placementLabel({ subject, pairs, label }: Cell, lab: string): string | undefined {
  if (!Object.values(BASIC_COSTS).some((cost) => cost.lab === lab && cost.subject === subject)) return undefined;
  return pairs === undefined ? label : 'median pair of CPUs';
}

/** Of equally suitable candidates, the first one wins. */
export function mostSuitable<Candidate extends MainCandidate>(candidates: readonly Candidate[]): Candidate | undefined {
  const maxMachines = Math.max(...candidates.map(({ machines }) => machines));
  // These are in order of importance, and a lower value is better.
  const drawbacks: ((candidate: Candidate, rivals: readonly Candidate[]) => number | boolean)[] = [
    ({ machines }) => machines <= maxMachines / 2,
    ({ isBasicCost }) => isBasicCost,
    ({ isControl }) => isControl,
    ({ isUncontended }) => isUncontended,
    ({ machines }) => -machines,
    // Large machines share the two-thread case of any algorithm, which says little about them.
    ({ isScaledDown, threads }, rivals) => isScaledDown && rivals.some((rival) => rival.threads > threads),
    ({ hasAdvisedScenario }) => !hasAdvisedScenario,
    ({ hasOtherCode }) => hasOtherCode,
    ({ adviceRank }) => adviceRank,
    ({ isAdvisedCase }) => !isAdvisedCase,
    ({ threads }) => -threads,
  ];
  let remaining = candidates;
  for (const drawback of drawbacks) {
    const values = remaining.map((candidate) => Number(drawback(candidate, remaining)));
    const lowest = Math.min(...values);
    remaining = remaining.filter((_, at) => values[at] === lowest);
  }
  return remaining.at(0);
}

/**
 * Returns the independent work that shows what all CPUs achieve together: computing, unless another case has more threads.
 *
 * @param threadsIn - returns a candidate's threads on all machines together.
 */
export function mostParallel<Candidate extends MainCandidate>(
  candidates: readonly Candidate[],
  threadsIn: (candidate: Candidate) => number,
): Candidate | undefined {
  const maxThreads = Math.max(...candidates.map(threadsIn));
  const widest = candidates.filter((candidate) => threadsIn(candidate) === maxThreads);
  return mostSuitable(widest.filter(({ isComputing }) => isComputing)) ?? mostSuitable(widest);
}
