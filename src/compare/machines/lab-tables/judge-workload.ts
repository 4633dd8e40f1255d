/** The verdict on one workload, by the rules of docs/reference/comparisons.md, “Best strategies”. */

import type { Placed } from '../../../lab/conclude/overview-select.ts';
import { isNoisy, speedOf } from '../../../lab/conclude/overview-values.ts';
import { isSimulated } from '../../../results/caveats/model-error.ts';
import type { Figure } from '../../../results/format/schema.ts';
import { statedValue } from '../../../results/text/figure-text.ts';
import { differenceIn } from '../../shared/cases/key-rows.ts';
import type { BestStrategy, Winner } from '../../shared/schema.ts';
import { worstFirst } from '../strategy-words.ts';
import { haveOtherWinners, type NamedEntrant, type Standing } from '../winners.ts';
import { threadsOf } from './joined-grid.ts';
import type { MachineScreen } from './machine-screen.ts';

type Row = Placed & NamedEntrant;

export interface MachineStanding extends Standing<Row> {
  readonly screen: MachineScreen;
}

export interface Workload {
  readonly workload: string;
  /** Of each machine that has measured it. */
  readonly standings: readonly MachineStanding[];
}

interface Verdict {
  readonly verdict: BestStrategy['verdict'];
  /** The machines that the verdict is about. */
  readonly judged: readonly MachineStanding[];
  /** The strategies that tie on all of them, the one with the smallest loss first. */
  readonly sharedTies: readonly string[];
}

/** @param sides - how many machines are compared. */
export function judgeWorkload({ workload, standings }: Workload, sides: number): BestStrategy {
  const { verdict, judged, sharedTies } = verdictOn(standings);
  const winners = Array.from({ length: sides }, (_, side) => {
    const own = judged.find(({ screen }) => screen.side === side);
    return own ? winnerOn(own, judged, sharedTies) : null;
  });
  const named = winners.flatMap((own) => (own ? [own.fastest, ...own.wrongChoices].map(({ name }) => name) : []));
  const casesOf = (name: string) => judged.flatMap(({ rows }) => rows.get(name)?.runs ?? []);
  const differs = [...named, ...sharedTies.slice(0, 1)].map((name) => differenceIn(casesOf(name))).find(Boolean);
  const [{ screen, rows, ties }] = judged;
  const { kind, backend } = (rows.get(ties[0]) as Row).row.cell;
  return {
    lab: screen.found.record.lab.name,
    workload,
    kind,
    backend,
    verdict,
    ...(differs && { differs }),
    sharedTies,
    canStarve: [...new Set(judged.flatMap(starvingTies))],
    sides: winners,
  };
}

function verdictOn(machines: readonly MachineStanding[]): Verdict {
  if (machines.length === 1) return { verdict: 'unmatched', judged: machines, sharedTies: machines[0].ties };

  const pairs = machines.flatMap((a, at) => machines.slice(at + 1).map((b) => [a, b]));
  const having = (name: string): MachineStanding[] => machines.filter(({ rows }) => rows.has(name));
  // A machine that lacks one of the winners might have had the same one.
  const withWinnersOf = (group: readonly MachineStanding[]): MachineStanding[] =>
    machines.filter(({ rows }) => group.every(({ ties: [fastest] }) => rows.has(fastest)));
  const differing = [machines, ...pairs].find(
    (group) => haveOtherWinners(group) && group.every((machine) => withWinnersOf(group).includes(machine)),
  );
  if (differing) return { verdict: 'differs', judged: withWinnersOf(differing), sharedTies: [] };

  const candidates = [...new Set(machines.flatMap(({ ties }) => ties))]
    .filter((name) => isCommonWinner(name, having(name), machines))
    .sort((a, b) => having(b).length - having(a).length || worstSlowdown(a, having(a)) - worstSlowdown(b, having(b)));
  if (candidates.length === 0) return { verdict: 'inconclusive', judged: machines, sharedTies: [] };

  const judged = having(candidates[0]);
  const sharedTies = candidates.filter((name) => judged.every(({ ties }) => ties.includes(name)));
  return { verdict: 'same', judged, sharedTies };
}

/** @param measured - the machines that have the strategy. Simulated ones cannot speak for a machine that lacks it. */
function isCommonWinner(name: string, measured: readonly MachineStanding[], all: readonly MachineStanding[]): boolean {
  const hasRealMachine = measured.some(({ screen }) => !isSimulated(screen.runs[0]));
  const areEnough = measured.length === all.length || (measured.length > 1 && hasRealMachine);
  return areEnough && measured.every(({ ties }) => ties.includes(name));
}

function worstSlowdown(name: string, machines: readonly MachineStanding[]): number {
  return Math.max(...machines.map((own) => Number(slowdownOf(own, name, own.ties[0]))));
}

function slowdownOf({ rows }: MachineStanding, name: string, than: string): number | null {
  return rows.has(name) ? speedOf(rows.get(than)) / speedOf(rows.get(name)) : null;
}

function winnerOn(own: MachineStanding, machines: readonly MachineStanding[], sharedTies: readonly string[]): Winner {
  const [fastest] = own.ties;
  const best = sharedTies.at(0) ?? fastest;
  // Beside a common winner, a strategy that ties on one machine may still lose on another.
  const wrongNames =
    sharedTies.length > 0
      ? machines.flatMap(({ ties }) => ties).filter((name) => own.losers.includes(name))
      : machines.map(({ ties }) => ties[0]).filter((name) => !own.ties.includes(name));
  const wrongChoices = [...new Set(wrongNames)]
    .map((name) => ({ name, slowdown: slowdownOf(own, name, best), isClear: own.losers.includes(name) }))
    .sort(worstFirst);
  return {
    best,
    ...valueOn(own, best),
    fastest: { name: fastest, ...valueOn(own, fastest) },
    threads: threadsOf(own.rows.get(best) as Row),
    strategies: own.rows.size,
    ties: own.ties.filter((name) => name !== best),
    wrongChoices,
  };
}

function valueOn({ rows, screen }: MachineStanding, name: string): Pick<Winner, 'value' | 'isNoisy'> {
  const row = rows.get(name) as Row;
  // The confidence interval of a short series is wide however well its runs agree.
  const mark = screen.ofRuns === undefined && isNoisy(row) && { isNoisy: true };
  return { value: statedValue(row.figure as Figure), ...mark };
}

function starvingTies({ rows, ties, screen: { overview, found } }: MachineStanding): string[] {
  // Nothing is known about the fairness of a user's strategy.
  const mine = found.record.request.choice.mine ?? [];
  const isBuiltIn = ({ row }: Row): boolean => !mine.includes(row.cell.subject);
  const tied = ties.map((name) => rows.get(name) as Row).filter(isBuiltIn);
  return tied.filter(({ row }) => overview?.canStarve?.(found.subject(row))).map(({ name }) => name);
}
