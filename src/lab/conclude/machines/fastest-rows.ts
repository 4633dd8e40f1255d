/** Says whether the same strategy is the fastest on all machines. */

import { everyMachine } from '../../../compare/findings.ts';
import { differenceIn } from '../../../compare/key-rows.ts';
import { counted, listed } from '../../../io/counted.ts';
import { isControl, withholdsItems } from '../../../results/caveats/ranking-rule.ts';
import { paramName } from '../../../results/text/param-text.ts';
import { isClearGain } from '../../../results/values/contest.ts';
import { type Ranking, rankingsOf, speedup } from '../experiment/rankings.ts';
import type { Placed } from '../overview-select.ts';
import { speedOf } from '../overview-tables.ts';
import { isPlainSpeed, type JoinedColumn, type JoinedGrid, sweptParam } from './joined-grid.ts';
import { type Context, mainColumn, runsOf } from './joined-table.ts';
import { competes, type MachineScreen } from './machine-screen.ts';

interface Ranked {
  readonly column: JoinedColumn;
  readonly screen: MachineScreen;
  readonly ranking: Ranking;
}

/** The winner of a sweep may change along it, so each point is judged, and the points with one outcome share a sentence. */
export function fastestSentence(grid: JoinedGrid, context: Context): string | undefined {
  const swept = sweptParam(grid, context.screens[0]);
  if (swept === undefined) return sentenceFor(grid, context);
  const byOutcome = Map.groupBy(grid.columns, (column) => sentenceFor({ ...grid, columns: [column] }, context));
  const sentences = [...byOutcome].flatMap(([outcome, columns]) =>
    outcome ? `With ${paramName(swept)} ${listed(columns.map(({ key }) => key))}: ${outcome}` : [],
  );
  return sentences.join(' ') || undefined;
}

/** Returns nothing unless one row clearly wins everywhere, or two machines' winners each clearly beat the other. */
function sentenceFor(grid: JoinedGrid, { comparison, screens }: Context): string | undefined {
  const machines = screens.toSorted((a, b) => a.side - b.side).flatMap((screen) => rankOn(screen, grid) ?? []);
  if (machines.length < 2) return undefined;

  const [first] = machines;
  const threadsOn = ({ ranking }: Ranked): string => counted(ranking[0].row.cell.threads, 'thread');
  const hasOneCount = new Set(machines.map(threadsOn)).size === 1;
  const scope = hasOneCount && grid.columns.length > 1 ? ` (${first.column.part.name ?? threadsOn(first)})` : '';
  const winsAlone = (machine: Ranked): boolean =>
    machine.ranking[0].line === first.ranking[0].line &&
    machine.ranking.slice(1).every((rival) => beats(machine, rival));
  if (machines.length === comparison.sides.length && machines.every(winsAlone))
    return `${winnerName(first)} is the fastest on ${everyMachine(comparison)}${scope}.`;

  if (!machines.some((a) => machines.some((b) => disagree(a, b)))) return undefined;
  const winners = machines.map((machine) => {
    const { title } = comparison.sides[machine.screen.side];
    return `${winnerName(machine)} on ${title}${hasOneCount ? '' : ` with ${threadsOn(machine)}`}`;
  });
  return `The fastest strategy differs${scope}: ${listed(winners)}.`;
}

/** Ranks the main column, unless the machine has measured more rows with its own thread count. */
function rankOn(screen: MachineScreen, grid: JoinedGrid): Ranked | undefined {
  const { record } = screen.found;
  const speedsIn = ({ entries }: JoinedColumn): Placed[] =>
    (entries.get(screen) ?? [])
      .flatMap((entry, line) => (entry ? { ...entry, name: grid.rows[line], table: 0, column: 0, line } : []))
      .filter(({ part, row }) => isPlainSpeed(part) && !isControl(row.cell, record))
      .filter((entry) => competes(screen, entry))
      .sort((a, b) => speedOf(b) - speedOf(a));
  const candidates = [mainColumn(grid), ...grid.columns.filter(({ hasBars, threads }) => hasBars && threads)];
  const [column] = candidates.sort((a, b) => speedsIn(b).length - speedsIn(a).length);
  const ranking = rankingsOf(screen.found, speedsIn(column)).at(0);
  // Rows that did different work have no common winner.
  return ranking?.length === speedsIn(column).length ? { screen, column, ranking } : undefined;
}

/** Other code or parameters could explain another winner as well as the machine does. */
function disagree(a: Ranked, b: Ranked): boolean {
  const isSameWork = ({ line }: Placed): boolean => {
    const runs = [a, b].flatMap(({ screen, column }) => runsOf(screen, column.entries.get(screen)?.[line]));
    return differenceIn(runs) === undefined;
  };
  return beats(a, b.ranking[0]) && beats(b, a.ranking[0]) && [a.ranking[0], b.ranking[0]].every(isSameWork);
}

/** Returns whether the machine's winner is clearly faster than its own value in the rival's row. */
function beats({ screen: { found }, ranking: [winner, ...others] }: Ranked, rival: Placed): boolean {
  const own = others.find(({ line }) => line === rival.line);
  return own !== undefined && isClearGain(found.record, speedup(found, winner, own));
}

function winnerName({ screen, ranking: [{ name, row }] }: Ranked): string {
  return withholdsItems(row.cell, screen.found.record) ? `${name} (withholds items)` : name;
}
