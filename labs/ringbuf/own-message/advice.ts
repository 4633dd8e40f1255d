/** The best way for a user's message: the fastest, or at a fixed rate the one that keeps up with the least CPU time. */
import { isBatched } from '../../../bench/messages/loops.ts';
import { shortRate } from '../../../src/io/quantity.ts';
import { canAdvise } from '../../../src/lab/conclude/interrupted.ts';
import {
  COST,
  type Figure,
  type Findings,
  listed,
  type MessageShape,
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
import type { Choice } from '../../../src/results/format/schema.ts';
import { MAX_TIE_RATIO } from '../../../src/results/values/contest.ts';
import { wayName } from '../messages.ts';
import { isPosted } from '../subjects.ts';
import {
  AT_RATE,
  collectsByTimer,
  FULL_SPEED,
  formName,
  SENDER_CPU,
  TOTAL_CPU,
  type Workload,
  workloadsIn,
} from './cases.ts';
import { programFor } from './program.ts';

/** The workloads that some way keeps up with, and only those ways. Less of `cost` is better. */
interface Ranking {
  readonly cost: Quantity;
  readonly workloads: readonly Workload[];
}

function rankingOf(found: Findings): Ranking {
  const atRate = workloadsIn(found, AT_RATE);
  const workloads = (atRate.length > 0 ? atRate : workloadsIn(found, FULL_SPEED))
    .map(({ name, cases }) => ({ name, cases: cases.filter(({ cell }) => isRankable(cell, found.record)) }))
    .filter(({ cases }) => cases.length > 0);
  if (atRate.length === 0) return { cost: COST, workloads };
  // Windows does not report the CPU time of a thread.
  const hasTotal = found.figure(atRate[0].cases[0], undefined, {}, TOTAL_CPU).length > 0;
  return { cost: hasTotal ? TOTAL_CPU : SENDER_CPU, workloads };
}

function cheapest(found: Findings, cases: readonly SummaryRow[], cost: Quantity): SummaryRow | undefined {
  const costOf = (row: SummaryRow): number => cost.measure(found, row, undefined)?.estimate ?? Infinity;
  return cases.toSorted((a, b) => costOf(a) - costOf(b)).at(0);
}

/** Returns the first case that ties with the cheapest. */
function bestOf(found: Findings, cases: readonly SummaryRow[], cost: Quantity): SummaryRow | undefined {
  const least = cheapest(found, cases, cost);
  return cases.find((row) => {
    if (row === least) return true;
    const [ratio] = found.figure(row, least, {}, cost);
    return ratio && ratio.estimate <= MAX_TIE_RATIO && outcomeOf(found.record, ratio).kind !== 'gain';
  });
}

export function adviceOnOwnMessage(found: Findings, shape: MessageShape): Choice | undefined {
  const { cost, workloads } = rankingOf(found);
  const last = workloads.at(-1);
  const best = last && bestOf(found, last.cases, cost);
  if (last === undefined || best === undefined || !canAdvise(found.record, [])) return undefined;

  const wayOf = ({ cell }: SummaryRow): string => `${wayName(cell.subject, shape)} ${formName(cell.params)}`;
  const codeOf = (row: SummaryRow): string => programFor(found.subject(row) as RingSpec, shape, row.cell.params);
  const winners = Map.groupBy(workloads, ({ cases }) => wayOf(bestOf(found, cases, cost) as SummaryRow));
  const elsewhere = [...winners]
    .filter(([way]) => way !== wayOf(best))
    .map(([way, alike]) => `With ${listed(alike.map(({ name }) => name))}, use ${way}.`);
  const lead = elsewhere.length > 0 ? `With ${last.name}, use` : 'Use';
  const reason = reasonFor(cost, best === cheapest(found, last.cases, cost));
  const limit = isPosted(found.subject(best)) ? ['Its queue grows without limit if the receiver falls behind.'] : [];
  const sentence = [`${lead} ${wayOf(best)}, because ${reason}.`, ...limit, ...elsewhere].join(' ');
  const choice = { sentence, cell: best.cell.id, code: codeOf(best), table: 0 };

  const singles = last.cases.filter(({ cell }) => !isBatched(cell.params));
  const waitsForBatch = cost === COST ? isBatched(best.cell.params) : collectsByTimer(best.cell.params);
  const single = waitsForBatch ? bestOf(found, singles, cost) : undefined;
  if (single === undefined) return choice;
  const instead = `If a message cannot wait for a batch, use ${wayOf(single)}.`;
  return { ...choice, alternative: { sentence: instead, cell: single.cell.id, code: codeOf(single) } };
}

function reasonFor(cost: Quantity, isCheapest: boolean): string {
  if (cost === COST) return isCheapest ? 'it passed the most messages' : 'no other way is clearly faster';
  return isCheapest ? 'it took the least CPU time' : 'no other way takes clearly less CPU time';
}

/** Compares the library's best way with postMessage: single messages with single ones, and batches with batches. */
export function overPostMessage(shape: MessageShape): TakeawaySpec<RingSpec> {
  return {
    figures(found) {
      const ratios = comparisons(found, shape).map(({ figure }) => figure);
      if (ratios.length > 0) return ratios;
      const { cost } = rankingOf(found);
      const row = leaderOf(found) ?? workloadsIn(found, AT_RATE).at(0)?.cases[0];
      return found.figure(row, undefined, {}, cost === COST ? RATE : cost);
    },
    sentence([figure], found) {
      const clauses = comparisons(found, shape).map(({ clause }) => clause);
      if (clauses.length > 0) return clauses.join('. ');
      const cell = leaderOf(found)?.cell;
      if (cell === undefined) return whyNoLeader(found);
      const value = statedValue(figure);
      const predicate =
        figure.quantity === RATE.id ? `passes ${value}` : `keeps up with ${value} of CPU time per message`;
      return `With messages sent ${formName(cell.params)}, ${wayName(cell.subject, shape)} ${predicate}`;
    },
  };
}

function leaderOf(found: Findings): SummaryRow | undefined {
  const { cost, workloads } = rankingOf(found);
  return cheapest(found, workloads.at(-1)?.cases ?? [], cost);
}

/** A way that keeps up is unranked too if its trials were left out, as when the hypervisor moved the CPUs. */
function whyNoLeader(found: Findings): string {
  const cells = workloadsIn(found, AT_RATE).flatMap(({ cases }) => cases.map(({ cell }) => cell));
  if (!cells.every(isSaturated)) return 'This run has too few usable trials to recommend a way';
  return `No way keeps up with this rate; the fastest delivered ${shortRate(Math.max(...cells.map(deliveredPerSecond)))}`;
}

function comparisons(found: Findings, shape: MessageShape): { figure: Figure; clause: string }[] {
  const { cost, workloads } = rankingOf(found);
  const { name: workload = '', cases = [] } = workloads.at(-1) ?? {};
  return [...Map.groupBy(cases, ({ cell }) => formName(cell.params))].flatMap(([form, alike], at) => {
    const sides = Object.groupBy(alike, (row) => (isPosted(found.subject(row)) ? 'posted' : 'library'));
    const [ours, posted] = [sides.library, sides.posted].map((side = []) => cheapest(found, side, cost));
    if (ours === undefined || posted === undefined) return [];
    const nameOf = ({ cell }: SummaryRow): string => wayName(cell.subject, shape);
    const setting = `${at === 0 && workload ? `With ${workload} and` : 'With'} messages sent ${form}`;
    if (cost === COST)
      return found.figure(ours, posted).map((ratio) => {
        const outcome = outcomeOf(found.record, ratio);
        const compared = { setting, subject: nameOf(ours), than: nameOf(posted) };
        return { figure: outcome.figure, clause: outcomeClause(outcome, compared) };
      });
    const [low, high] = cheapest(found, [ours, posted], cost) === ours ? [ours, posted] : [posted, ours];
    return found.figure(high, low, {}, cost).map((figure) => {
      const subject = cost === TOTAL_CPU ? 'the total CPU time' : 'the sender’s time';
      const compared = { setting, subject, where: `with ${nameOf(high)}`, than: `with ${nameOf(low)}` };
      return { figure, clause: outcomeClause(outcomeOf(found.record, figure), compared) };
    });
  });
}
