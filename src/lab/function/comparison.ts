/** Picks the best alternative to the loop. */

import type { Figure } from '../../results/format/schema.ts';
import { correctedRatio, speedupOf } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import { bestRow } from '../conclude/best-row.ts';
import type { Findings } from '../conclude/findings.ts';
import { NAMES } from './context.ts';
import { hasThreads, type Probe } from './protocol.ts';
import { type StartUp, startUpOf } from './single-use.ts';

export interface Comparison {
  readonly loop: SummaryRow;
  /** The best without threads: the loop, or Promise.all where that beats it. */
  readonly plain: SummaryRow;
  readonly chosen: SummaryRow;
  /** The best case of each other method, fastest first. */
  readonly rivals: readonly SummaryRow[];
  /** Of `chosen` over the loop, once it has started. */
  readonly gain: Figure;
  /** Whether that gain is clear even for the best of several cases. */
  readonly wins: boolean;
  /** Of `chosen`, against `plain`. */
  readonly startUp: StartUp | null;
}

/** The fastest once it has started, unless only another one also gains in a single map. */
export function comparisonOf(found: Findings, probe: Probe): Comparison | null {
  const rows = ['threads', 'chunks'].flatMap((section) => found.rows(section, 'js'));
  const loop = rows.find(({ cell }) => cell.subject === 'loop');
  // Piscina would return Uint8Arrays in place of Buffers.
  const others = rows.filter(
    (row) => row !== loop && !(row.cell.subject === 'piscina' && probe.alteredResult === 'Buffer'),
  );
  const candidates = candidatesOf(found, others);
  const fastest = bestRow(found, candidates);
  if (!loop || !fastest) return null;

  // A winner must allow for being the best of all cases that could beat the loop.
  const comparisons = Math.max(1, others.filter((row) => limitOf(row, probe) > 1).length);
  const winners = candidates.filter(
    (row) => (correctedRatio(found.record, row, loop, comparisons)?.low ?? 0) > 1 + found.floor,
  );
  const plain = winners.find(({ cell }) => !hasThreads(cell.subject)) ?? loop;
  const startUp = (row: SummaryRow): StartUp | null => startUpOf(found, probe, row, plain);
  const chosen = winners.find((row) => paysEarlier(startUp(row), startUp(fastest))) ?? fastest;
  const gain = speedupOf(found.record, chosen, loop);
  const rivals = fastestFirst(candidates.filter((row) => row !== chosen));
  return gain ? { loop, plain, chosen, rivals, gain, wins: winners.includes(chosen), startUp: startUp(chosen) } : null;
}

const BY_PAYOFF: readonly StartUp['singleMap'][] = ['loses', 'ties', 'gains'];

function paysEarlier(one: StartUp | null, other: StartUp | null): boolean {
  return one !== null && other !== null && BY_PAYOFF.indexOf(one.singleMap) > BY_PAYOFF.indexOf(other.singleMap);
}

/** The highest possible speedup. Calls of an async function also overlap on one thread. */
export function limitOf({ cell }: SummaryRow, { isAsync, measuredItems }: Probe): number {
  return isAsync ? Number.POSITIVE_INFINITY : Math.min(cell.threads, measuredItems);
}

function fastestFirst(rows: readonly SummaryRow[]): SummaryRow[] {
  return rows.toSorted((a, b) => (a.perOpNs ?? 0) - (b.perOpNs ?? 0));
}

/** The best case of each method, simplest method first. Automatic chunks win a tie. */
function candidatesOf(found: Findings, rows: readonly SummaryRow[]): SummaryRow[] {
  return [...NAMES.keys()].flatMap((method) => {
    const own = fastestFirst(rows.filter(({ cell }) => cell.subject === method));
    const simplestFirst = own.toSorted((a, b) => Math.sign(a.cell.params.chunk) - Math.sign(b.cell.params.chunk));
    return bestRow(found, simplestFirst) ?? [];
  });
}
