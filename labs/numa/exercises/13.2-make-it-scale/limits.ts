/** What a plan must achieve on the simulated machine. Each check returns a diagnosis, or the measurements. */
import { listed, pass, type Verdict } from 'crosscore/exercise';
import { variablesOf } from './plans.ts';
import { type Plan, wordsOf } from './program.ts';
import { type Line, type Simulation, simulate } from './simulation.ts';
import type { Machine } from './solution.ts';

/** The layout is judged with this unit size, since larger units would hide false sharing with `next`. */
const LAYOUT_UNIT_SIZE = 4;
const MAX_TRANSFERS_PER_THREAD = 150;
const MAX_IMBALANCE = 0.15;
const MAX_CROSSINGS_PER_THREAD = 4;
const MAX_NAMES = 5;

/** The same limits, for the table of measurements. */
export const UNITS_BUDGET = { 'transfers per thread': MAX_TRANSFERS_PER_THREAD, 'imbalance (%)': 100 * MAX_IMBALANCE };
export const LOCALITY_BUDGET = { 'crossings per thread': MAX_CROSSINGS_PER_THREAD };

const whole = (count: number): string => count.toLocaleString('en');

export function checkSharing(given: Plan, machine: Machine): Verdict {
  const plan = { ...given, unitSize: LAYOUT_UNIT_SIZE };
  const run = simulate(plan, machine);
  const extra = [...run.lines].filter(([number]) => !isOnlyNext(plan, machine, number));
  // Reading the few input words on the line of a written variable moves that line a few times.
  const max = run.claims + 4 * machine.lineWords;
  if (run.transfers <= max) return pass({ 'transfers per claim': run.transfers / run.claims });
  const busiest = busiestOf(extra, 'transfers');
  return `The ${whole(run.claims)} claims came with ${whole(run.transfers)} transfers, and the limit is ${whole(max)}. ${lineText(plan, machine, busiest[0])} moved ${whole(busiest[1].transfers)} times.`;
}

export function checkUnits(plan: Plan, machine: Machine): Verdict {
  const { transfers, claims, endsNs } = simulate(plan, machine);
  const { teamOf } = plan.job;
  const max = MAX_TRANSFERS_PER_THREAD * teamOf.length;
  const units = `A unit size of ${whole(plan.unitSize)}`;
  if (transfers > max)
    return `${units} takes ${whole(claims)} claims and ${whole(transfers)} transfers, and the limit is ${whole(max)} transfers.`;
  const imbalances = [0, 1].map((team) => {
    const ends = endsNs.filter((_, thread) => teamOf[thread] === team);
    return Math.max(...ends) / (ends.reduce((sum, end) => sum + end) / ends.length) - 1;
  });
  const worst = Math.max(...imbalances);
  if (worst > MAX_IMBALANCE)
    return `${units} leaves threads idle: the last thread of team ${imbalances.indexOf(worst)} ends ${(100 * worst).toFixed(1)} % later than the team's mean, and the limit is ${100 * MAX_IMBALANCE} %.`;
  return pass({ 'transfers per thread': transfers / teamOf.length, 'imbalance (%)': 100 * worst });
}

export function checkLocality(plan: Plan, machine: Machine): Verdict {
  const run = simulate(plan, machine);
  const { teamOf } = plan.job;
  const max = MAX_CROSSINGS_PER_THREAD * teamOf.length;
  if (run.crossings <= max) return pass({ 'crossings per thread': run.crossings / teamOf.length });
  const found = `There were ${whole(run.crossings)} crossings between the sockets, and the limit is ${max}.`;
  const nodes = plan.placement.cpus.map((cpu) => machine.cpus[cpu].node);
  for (const [thread, team] of teamOf.entries()) {
    const first = teamOf.indexOf(team);
    if (nodes[first] !== nodes[thread])
      return `${found} Threads ${first} and ${thread} share next[${team}], but their CPUs ${plan.placement.cpus[first]} and ${plan.placement.cpus[thread]} are on different nodes.`;
  }
  const [number, { crossings }] = busiestOf([...run.lines], 'crossings');
  if (crossings > teamOf.length)
    return `${found} ${lineText(plan, machine, number)} crossed ${whole(crossings)} times.`;
  return `${found} ${remotePageText(plan, machine, run)}`;
}

function busiestOf(lines: readonly [number, Line][], what: 'transfers' | 'crossings'): [number, Line] {
  return lines.reduce((most, one) => (one[1][what] > most[1][what] ? one : most));
}

function namesIn({ layout, job }: Plan, first: number, words: number): string[] {
  const variables = variablesOf(layout, job).filter(
    (one) => one.first < first + words && first < one.first + one.words,
  );
  return variables.map(({ name }) => name);
}

function isOnlyNext(plan: Plan, { lineWords }: Machine, line: number): boolean {
  if (!plan.layout.next.some((word) => Math.floor(word / lineWords) === line)) return false;
  return namesIn(plan, line * lineWords, lineWords).every((name) => name.startsWith('next'));
}

function contentText(names: readonly string[], first: number, words: number): string {
  const shown =
    names.length > MAX_NAMES + 1 ? [...names.slice(0, MAX_NAMES), `${names.length - MAX_NAMES} more`] : names;
  return `(words ${first} to ${first + words - 1}), which holds ${listed(shown)},`;
}

function lineText(plan: Plan, { lineWords }: Machine, line: number): string {
  const first = line * lineWords;
  return `Cache line ${line} ${contentText(namesIn(plan, first, lineWords), first, lineWords)}`;
}

function remotePageText(plan: Plan, { lineWords, pageWords }: Machine, { lines }: Simulation): string {
  const crossings: number[] = Array(Math.ceil(wordsOf(plan) / pageWords)).fill(0);
  for (const [number, line] of lines) crossings[Math.floor((number * lineWords) / pageWords)] += line.crossings;
  const page = crossings.indexOf(Math.max(...crossings));
  const node = plan.placement.pages[page] ?? 0;
  const first = page * pageWords;
  // The inputs cause most fetches, so a shortened list must still name them.
  const rank = (name: string): number => (name.startsWith('input') ? 0 : 1);
  const names = namesIn(plan, first, pageWords).sort((one, other) => rank(one) - rank(other));
  return `Page ${page} ${contentText(names, first, pageWords)} is on node ${node}, and had ${crossings[page]} of them.`;
}
