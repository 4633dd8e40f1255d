/** The best way for a user's message, with its limits and its program. */
import { isBatched } from '../../../bench/messages/loops.ts';
import { beatsAll, bestRow } from '../../../src/lab/conclude/best-row.ts';
import { canAdvise } from '../../../src/lab/conclude/interrupted.ts';
import {
  COST,
  type Findings,
  listed,
  type MessageShape,
  type Quantity,
  type RingSpec,
  type SummaryRow,
} from '../../../src/lab.ts';
import type { Choice } from '../../../src/results/format/schema.ts';
import { caseName, collectsByTimer, isDelayed, SECTIONS } from './cases.ts';
import { rankingOf } from './comparison.ts';
import { limitsOf, programFor } from './program.ts';

const NO_BATCHES =
  'Batches are not considered, because your messages reuse an object, which could change while it waits in one.';

export function adviceOnOwnMessage(found: Findings, shape: MessageShape): Choice | undefined {
  const { cost, workloads: measured } = rankingOf(found, SECTIONS);
  const workloads = measured
    .map(({ name, cases }) => ({ name, cases: candidatesAmong(cases, shape) }))
    .filter(({ cases }) => cases.length > 0);
  const last = workloads.at(-1);
  const best = last && bestRow(found, last.cases, cost);
  if (measured.length === 0 || !canAdvise(found.record, [])) return undefined;
  if (last === undefined)
    return { sentence: `No way is advised. ${NO_BATCHES}`, cell: measured[0].cases[0].cell.id, code: '', table: 0 };
  if (best === undefined) return undefined;

  const nameOf = ({ cell }: SummaryRow): string => caseName(cell, shape);
  const wayOf = (row: SummaryRow): RingSpec => found.subject(row) as RingSpec;
  const winners = Map.groupBy(workloads, ({ cases }) => nameOf(bestRow(found, cases, cost) as SummaryRow));
  const elsewhere = [...winners]
    .filter(([way]) => way !== nameOf(best))
    .map(([way, alike]) => `With ${listed(alike.map(({ name }) => name))}, use ${way}.`);
  const lead = elsewhere.length > 0 ? `With ${last.name}, use` : 'Use';
  const reason = reasonFor(cost, beatsAll(found, best, last.cases, cost));
  const hasBatches = measured.some(({ cases }) => cases.some(({ cell }) => isBatched(cell.params)));
  const sentence = [
    `${lead} ${nameOf(best)}, because ${reason}.`,
    ...limitsOf(wayOf(best), shape, best.cell.params),
    ...(shape.reusesObject && hasBatches ? [NO_BATCHES] : []),
    ...elsewhere,
  ].join(' ');
  const choice = { sentence, cell: best.cell.id, code: programFor(wayOf(best), shape, best.cell.params), table: 0 };

  const waits = ({ cell }: SummaryRow): boolean => (cost === COST ? isBatched(cell.params) : isDelayed(cell.params));
  const immediate = last.cases.filter((row) => !waits(row));
  const other = waits(best) ? bestRow(found, immediate, cost) : undefined;
  if (other === undefined) return choice;
  const instead = `If a message cannot wait for others, use ${nameOf(other)}${isBatched(other.cell.params) ? '' : ' for each message'}.`;
  const alternative = {
    sentence: [instead, ...limitsOf(wayOf(other), shape, other.cell.params)].join(' '),
    cell: other.cell.id,
    code: programFor(wayOf(other), shape, other.cell.params),
  };
  return { ...choice, onScreen: `${sentence} ${instead}`, alternative };
}

/** Returns the cases that may be advised. The first of those that tie wins, so batches with a timer come last. */
function candidatesAmong(cases: readonly SummaryRow[], { reusesObject }: MessageShape): SummaryRow[] {
  const hasTimer = ({ cell }: SummaryRow): number => Number(collectsByTimer(cell.params));
  return cases
    .filter(({ cell }) => !(reusesObject && isBatched(cell.params)))
    .sort((a, b) => hasTimer(a) - hasTimer(b));
}

function reasonFor(cost: Quantity, isClearWinner: boolean): string {
  if (cost === COST) return isClearWinner ? 'it passed the most messages' : 'no other way is clearly faster';
  return isClearWinner ? 'it took the least CPU time' : 'no other way takes clearly less CPU time';
}
