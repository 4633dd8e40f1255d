/** The best way for a user's requests, under the condition that was measured last, and its program. */
import { printedProgram } from '../../../bench/requests/program.ts';
import { beatsAll } from '../../../src/lab/conclude/best-row.ts';
import { canAdvise } from '../../../src/lab/conclude/interrupted.ts';
import { bestRow, COST, type Findings, listed, type RequestFile, type RequestWay } from '../../../src/lab.ts';
import type { Choice } from '../../../src/results/format/schema.ts';
import { AT_RATE, NO_PAUSE } from './cases.ts';
import { type Ranking, rankingsIn, wayOf } from './ranking.ts';

export function adviceOnRequests(found: Findings, { name, reply }: RequestFile): Choice | undefined {
  const atRate = rankingsIn(found, AT_RATE);
  const winners = (atRate.length > 0 ? atRate : rankingsIn(found, NO_PAUSE)).flatMap((ranking) => {
    const best = bestRow(found, ranking.rivals, ranking.cost);
    return best ? { ...ranking, best } : [];
  });
  const last = winners.at(-1);
  if (last === undefined || !canAdvise(found.record, [])) return undefined;

  const { best } = last;
  const way = found.subject(best) as RequestWay;
  const elsewhere = [...Map.groupBy(winners, (winner) => wayOf(winner.best))]
    .filter(([other]) => other !== wayOf(best))
    .map(([other, alike]) => `With ${listed(alike.map(({ condition }) => condition))}, use ${other}.`);
  const reason = reasonFor(last, beatsAll(found, best, last.rivals, last.cost));
  const advice = `With ${last.condition}, use ${wayOf(best)}, because ${reason}.`;
  return {
    sentence: [advice, ...way.limits(reply), ...elsewhere].join(' '),
    cell: best.cell.id,
    code: printedProgram(way, name, best.cell.params.workers),
    table: 0,
  };
}

function reasonFor({ cases, rivals, cost }: Ranking, isClearWinner: boolean): string {
  if (cases.length === 1) return 'no other way was measured';
  if (rivals.length === 1) return 'no other way kept up or had enough usable trials';
  if (cost === COST) return isClearWinner ? 'it was the fastest' : 'no other way is clearly faster';
  return isClearWinner ? 'it took the least CPU time' : 'no other way takes clearly less CPU time';
}
