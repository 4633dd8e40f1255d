/** How the ways compare: by their highest rate, or at a fixed rate by the CPU time of those that keep up. */
import { shortRate } from '../../../src/io/quantity.ts';
import { cheapestRow } from '../../../src/lab/conclude/best-row.ts';
import {
  COST,
  type Figure,
  type Findings,
  type MessageShape,
  type Outcome,
  outcomeClause,
  outcomeOf,
  type Quantity,
  RATE,
  type RingSpec,
  type SummaryRow,
  statedValue,
  type TakeawaySpec,
} from '../../../src/lab.ts';
import { isRankable } from '../../../src/results/caveats/ranking-rule.ts';
import { deliveredPerSecond, isSaturated } from '../../../src/results/caveats/saturation.ts';
import { isPosted } from '../subjects.ts';
import { conditionName, rowName, SENDER_CPU, TOTAL_CPU, type Workload, workloadsIn } from './cases.ts';

/** A run that has the section at a fixed rate is ranked by that. */
interface SectionIds {
  readonly atRate: string;
  readonly fullSpeed?: string;
}

/** The workloads that some way keeps up with, and only those ways. Less of `cost` is better. */
interface Ranking {
  readonly cost: Quantity;
  readonly workloads: readonly Workload[];
}

export function rankingOf(found: Findings, ids: SectionIds): Ranking {
  const atRate = workloadsIn(found, ids.atRate);
  const measured = atRate.length > 0 || ids.fullSpeed === undefined ? atRate : workloadsIn(found, ids.fullSpeed);
  const workloads = measured
    .map(({ name, cases }) => ({ name, cases: cases.filter(({ cell }) => isRankable(cell, found.record)) }))
    .filter(({ cases }) => cases.length > 0);
  if (atRate.length === 0) return { cost: COST, workloads };
  // Windows does not report the CPU time of a thread.
  const hasTotal = found.figure(atRate[0].cases[0], undefined, {}, TOTAL_CPU).length > 0;
  return { cost: hasTotal ? TOTAL_CPU : SENDER_CPU, workloads };
}

/** Compares the library's best way with postMessage under each condition, such as for single messages and for batches. */
export function overPostMessage(shape: MessageShape, ids: SectionIds): TakeawaySpec<RingSpec> {
  return {
    figures(found) {
      const ranking = rankingOf(found, ids);
      const ratios = comparisons(found, ranking, shape).map(({ figure }) => figure);
      if (ratios.length > 0) return ratios;
      const row = leaderOf(found, ranking) ?? workloadsIn(found, ids.atRate).at(0)?.cases[0];
      return found.figure(row, undefined, {}, ranking.cost === COST ? RATE : ranking.cost);
    },
    sentence([figure], found) {
      const ranking = rankingOf(found, ids);
      const clauses = comparisons(found, ranking, shape).map(({ clause }) => clause);
      if (clauses.length > 0) return clauses.join('. ');
      const cell = leaderOf(found, ranking)?.cell;
      if (cell === undefined) return whyNoLeader(workloadsIn(found, ids.atRate));
      const value = statedValue(figure);
      const predicate =
        figure.quantity === RATE.id ? `passes ${value}` : `keeps up with ${value} of CPU time per message`;
      return `For messages sent ${conditionName(cell.params)}, ${rowName(cell, shape)} ${predicate}`;
    },
  };
}

/** Compares the dearer of two cases with the other one, so that a sentence states a factor above 1. */
export function costOutcome(found: Findings, pair: readonly SummaryRow[], cost: Quantity): Outcome | undefined {
  const [low, high] = cheapestRow(found, pair, cost) === pair[0] ? pair : pair.toReversed();
  const ratio = found.figure(high, low, {}, cost).at(0);
  return ratio && outcomeOf(found.record, ratio);
}

function leaderOf(found: Findings, { cost, workloads }: Ranking): SummaryRow | undefined {
  return cheapestRow(found, workloads.at(-1)?.cases ?? [], cost);
}

/** A way that keeps up is unranked too if its trials were left out, as when the hypervisor moved the CPUs. */
function whyNoLeader(workloads: readonly Workload[]): string {
  const cells = workloads.flatMap(({ cases }) => cases.map(({ cell }) => cell));
  if (!cells.every(isSaturated)) return 'This run has too few usable trials to recommend a way';
  return `No way keeps up with this rate; the fastest delivered ${shortRate(Math.max(...cells.map(deliveredPerSecond)))}`;
}

function comparisons(
  found: Findings,
  { cost, workloads }: Ranking,
  shape: MessageShape,
): { figure: Figure; clause: string }[] {
  const { name: workload = '', cases = [] } = workloads.at(-1) ?? {};
  return [...Map.groupBy(cases, ({ cell }) => conditionName(cell.params))].flatMap(([condition, alike], at) => {
    const sides = Object.groupBy(alike, (row) => (isPosted(found.subject(row)) ? 'posted' : 'library'));
    const [ours, posted] = [sides.library, sides.posted].map((side = []) => cheapestRow(found, side, cost));
    if (ours === undefined || posted === undefined) return [];
    const setting = `${at === 0 && workload ? `With ${workload} and` : 'For'} messages sent ${condition}`;
    if (cost === COST)
      return found.figure(ours, posted).map((ratio) => {
        const outcome = outcomeOf(found.record, ratio);
        const compared = { setting, subject: rowName(ours.cell, shape), than: rowName(posted.cell, shape) };
        return { figure: outcome.figure, clause: outcomeClause(outcome, compared) };
      });
    const outcome = costOutcome(found, [ours, posted], cost);
    if (outcome === undefined) return [];
    const [where, than] = outcome.cases.map((cell) => `with ${rowName(cell, shape)}`);
    const subject = cost === TOTAL_CPU ? 'the total CPU time' : 'the sender’s time';
    return { figure: outcome.ratio, clause: outcomeClause(outcome, { setting, subject, where, than }) };
  });
}
