/** Whether machines have the same fastest strategy. docs/reference/comparisons.md lists these rules under “Best strategies”. */
import { type Entrant, type Rank, rankColumn } from '../../results/values/column-ranking.ts';

export interface NamedEntrant extends Entrant {
  readonly name: string;
}

/** The strategies of one workload on one machine. */
export interface Standing<Own extends NamedEntrant = NamedEntrant> {
  /** By name, the fastest first. */
  readonly rows: ReadonlyMap<string, Own & Rank>;
  /** The fastest, and then those that tie with it. */
  readonly ties: readonly string[];
  /** The others, as far as they are clearly slower. */
  readonly losers: readonly string[];
}

/** @param floor - a smaller difference, as a share, counts as none. */
export function standingOf<Own extends NamedEntrant>(entrants: readonly Own[], floor: number): Standing<Own> {
  const ranking = rankColumn(entrants, { floor });
  return {
    rows: new Map(ranking.map((row) => [row.name, row])),
    ties: ranking.filter(({ isTie }) => isTie).map(({ name }) => name),
    losers: ranking.filter(({ isTie, isBeaten }) => !isTie && isBeaten).map(({ name }) => name),
  };
}

/** Returns whether no strategy ties on all these machines, and the fastest one of each loses on another. */
export function haveOtherWinners(machines: readonly Pick<Standing, 'ties' | 'losers'>[]): boolean {
  const tiesEverywhere = (name: string): boolean => machines.every(({ ties }) => ties.includes(name));
  const losesSomewhere = (name: string): boolean => machines.some(({ losers }) => losers.includes(name));
  return !machines[0].ties.some(tiesEverywhere) && machines.every(({ ties: [fastest] }) => losesSomewhere(fastest));
}
