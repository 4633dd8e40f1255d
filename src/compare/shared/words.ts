/** What a comparison says, in sentences: for the terminal and the page. */

import { counted, listed } from '../../io/counted.ts';
import { day } from '../../io/moment.ts';
import { percent, shortDuration, times } from '../../io/quantity.ts';
import { MODEL_ERROR_SENTENCE } from '../../results/caveats/model-error.ts';
import { roundTripPhrase } from '../../results/text/distance-text.ts';
import { FEWEST_RUNS, MAX_PROCESS_SPREAD, type Obstacle, RECOMMENDED_RUNS } from '../../stats/judge-runs.ts';
import { MIN_RUNS_FOR_VARIANCE } from './cases/run-variation.ts';
import type { Against, ComparedSide, LabComparison, Row, SectionResults } from './schema.ts';

/** `Ring buffers: epyc vs. laptop` */
export function titleOf({ labs, sides }: LabComparison): string {
  const names = sides.length > 3 ? `${sides.length} sides compared` : sides.map(({ title }) => title).join(' vs. ');
  return labs.length === 1 ? `${labs[0].title}: ${names}` : names;
}

/** `AMD EPYC (core-to-core round trip 450 ns)` */
export function sideLabel({ title, roundTripsNs }: ComparedSide): string {
  return roundTripsNs.length > 0 ? `${title} (${roundTripPhrase(roundTripsNs)})` : title;
}

/** Returns what a CPU's name adds to that of its machine. */
function cpuBeside(title: string, cpuName: string): string {
  if (title.includes(cpuName)) return '';
  return cpuName.startsWith(`${title} `) ? cpuName.slice(title.length + 1) : cpuName;
}

/** `laptop (AMD EPYC, core-to-core round trip 450 ns) and server (Intel Xeon, 300 ns)` */
export function sidesText({ sides, isSameMachine }: LabComparison): string {
  const first = sides.find(({ roundTripsNs }) => roundTripsNs.length > 0);
  const names = sides.map((side) => {
    const { title, machine, roundTripsNs } = side;
    const cpu = isSameMachine ? '' : cpuBeside(title, machine.cpuName);
    const times = side === first ? roundTripPhrase(roundTripsNs) : listed(roundTripsNs.map((ns) => shortDuration(ns)));
    const details = [cpu, times].filter(Boolean);
    return details.length > 0 ? `${title} (${details.join(', ')})` : title;
  });
  return listed(names);
}

/** `Locks: AMD EPYC (core-to-core round trip 450 ns) and Intel Xeon (300 ns)` */
export function screenTitle(comparison: LabComparison): string {
  const { labs, isSameMachine } = comparison;
  const topic = labs.length > 1 ? counted(labs.length, 'lab') : (labs.at(0)?.title ?? 'Comparison');
  return `${topic}${isSameMachine ? ' on one machine' : ''}: ${sidesText(comparison)}`;
}

/** `5 runs of locks, 23 December 2026` */
export function runsText({ inputs }: ComparedSide): string {
  const labs = [...new Set(inputs.map(({ lab }) => lab))];
  const [first, last] = [inputs[0], inputs[inputs.length - 1]].map(({ startedAt }) => day(startedAt));
  const what = labs.length > 3 ? `${labs.length} labs` : labs.join(', ');
  const counts = new Set(labs.map((name) => inputs.filter(({ lab }) => lab === name).length));
  return `${counted(counts.size === 1 ? inputs.length / labs.length : inputs.length, 'run')} of ${what}, ${first === last ? first : `${first} to ${last}`}`;
}

export function costRows({ tables }: LabComparison): Row[] {
  return tables.flatMap(({ quantity, rows }) => (quantity === 'cost' ? rows : []));
}

/** Whether a side is faster or slower than the first. */
export function isApart({ against }: Row): boolean {
  return against.some(({ verdict }) => verdict === 'faster' || verdict === 'slower');
}

/** The verdict; with the ratio that it rests on, where the printed speed would suggest another one. */
export function verdictText({ verdict, ratio, tested }: Against, { noiseFloor }: LabComparison): string {
  if (!tested || verdict === 'inconclusive') return verdict;
  const reading = ({ estimate }: Against['ratio']) =>
    Math.abs(Math.log(estimate)) > Math.log1p(noiseFloor.ratio) ? Math.sign(estimate - 1) : 0;
  return reading(ratio) === reading(tested) ? verdict : `${verdict} (like for like: ${times(tested.estimate)})`;
}

/** The regression test needs repeated runs on one machine. */
export function hasVerdicts(comparison: LabComparison): boolean {
  if (!comparison.isSameMachine) return false;
  return costRows(comparison).some(({ against }) => against.some(({ ratio }) => ratio.low !== null));
}

/** All compared times: those with a verdict of faster or slower first, then by the size of the change. */
export function largestChanges({ tables, isSameMachine }: LabComparison): { name: string; row: Row }[] {
  const size = ({ against }: Row) => Math.max(...against.map(({ ratio }) => Math.abs(Math.log(ratio.estimate))));
  const rank = (row: Row): number => Number(isSameMachine && isApart(row));
  return tables
    .flatMap(({ quantity, title, rows }) =>
      quantity === 'cost' ? rows.map((row) => ({ name: `${title}: ${row.label}, ${row.backend}`, row })) : [],
    )
    .filter(({ row }) => row.against.length > 0)
    .sort((a, b) => rank(b.row) - rank(a.row) || size(b.row) - size(a.row));
}

/** Broken or unfinished where the first side has a score. */
export function hasFailed({ sides: [first, ...others] }: Row): boolean {
  return first?.figure != null && others.some((other) => other?.figure === null && other.failure !== undefined);
}

/** What the figures of a table of ratios are. */
export function tableNote({ quantity, reference }: SectionResults): string {
  if (quantity === 'speedup') return `speedup over ${reference}`;
  return 'scaling efficiency: throughput per thread over that of the fewest threads';
}

/** The facts that change results, and that the name of a processor does not tell. Each has the start of its sentence. */
const CONDITIONS: ReadonlyMap<string, string> = new Map([
  ['Architecture', 'The architecture is'],
  ['Hardware threads per core', 'The number of hardware threads per core is'],
  ['Node.js', 'The version of Node.js is'],
  ['Pinning', 'Threads are'],
  ['Hypervisor', 'The hypervisor is'],
  ['System', 'The operating system is'],
  ['Governor', 'The CPU frequency governor is'],
  ['Turbo', 'Turbo mode is'],
]);

/** `The version of Node.js is 24.1.0 for laptop, but 26.0.0 for server.` */
function conditionSentences({ facts, sides }: LabComparison): string[] {
  return facts.flatMap(({ name, values }) => {
    const recorded = [...values.keys()].filter((side) => values[side] !== null);
    const clauses = [...Map.groupBy(recorded, (side) => values[side])].map(
      ([value, own]) => `${value} for ${listed(own.map((side) => sides[side].title))}`,
    );
    if (!CONDITIONS.has(name) || clauses.length < 2) return [];
    return `${CONDITIONS.get(name)} ${clauses.slice(0, -1).join(', ')}, but ${clauses.at(-1)}.`;
  });
}

/** docs/reference/simulated.md, "The model", has the details. */
const MODEL_LIMITS =
  'Costs between sockets are barely validated. With SMT, atomic operations and work of a fixed duration keep their full speed in the model, so in such cases each hardware thread counts as a full core.';

export const SHARED_COSTS =
  'The simulator assumes the same instruction times for all its built-in machines, so the comparison says nothing about the speed of their cores.';

/** Returns how to measure the confidence intervals of machines with few runs. */
function fewRunsCaveat({ keyRows, sides }: LabComparison): string[] {
  const withIntervals = keyRows.filter(({ speed }) => speed.some((own) => own?.low != null));
  const assumed = sides
    .map((own, side) => ({ ...own, counts: withIntervals.map(({ runs }) => runs[side]).filter((count) => count > 0) }))
    .filter(({ machine, counts }) => !machine.isSimulated && counts.some((count) => count < MIN_RUNS_FOR_VARIANCE));
  const which = assumed.length === sides.length ? 'each machine' : listed(assumed.map(({ title }) => title));
  const condition = assumed.every(({ counts }) => counts.every((count) => count === 1))
    ? `A single run of ${which}`
    : `Fewer than ${MIN_RUNS_FOR_VARIANCE} runs`;
  const own = assumed.filter(({ isReference }) => !isReference).map(({ title }) => title);
  const remedy = own.length > 0 ? ` Record ${listed(own)} with --runs ${RECOMMENDED_RUNS} to measure it.` : '';
  if (assumed.length === 0) return [];
  return [
    `${condition} cannot show how much runs vary, so the confidence intervals assume the variation of crosscore’s test machines.${remedy}`,
  ];
}

/** What limits the answer so much that it stands beside it. */
export function caveats(comparison: LabComparison): string[] {
  const { sides } = comparison;
  const isSimulated = sides.some(({ machine }) => machine.isSimulated);
  const failed = costRows(comparison).filter(hasFailed).length;
  const conditions = conditionSentences(comparison);
  return [
    ...comparison.warnings,
    failed > 0 &&
      `${counted(failed, 'benchmark')} worked for ${sides[0].title}, but failed ${sides.length > 2 ? 'elsewhere' : `for ${sides[1].title}`}.`,
    ...(hasVerdicts(comparison) ? inconclusiveReasons(comparison) : []),
    ...(comparison.isSameMachine ? [] : fewRunsCaveat(comparison)),
    isSimulated && MODEL_ERROR_SENTENCE,
    sides.some(({ machine }) => machine.hasBuiltInCosts) && !comparison.isSameMachine && SHARED_COSTS,
    conditions.length > 0 && conditions.join(' '),
  ].filter((text) => text !== false);
}

/** How the sides were measured, what cannot be concluded, and what to do about it. */
export function remarks(comparison: LabComparison): string[] {
  const { noiseFloor, notes, notCompared, isSameMachine } = comparison;
  const rows = costRows(comparison);
  if (rows.length === 0) return [...notes, ...notCompared];
  const against = isSameMachine ? rows.flatMap((row) => row.against) : [];
  const isSimulated = comparison.sides.some(({ machine }) => machine.isSimulated);
  return [
    ...(isSameMachine ? sameCodeText(rows) : []),
    ...notes,
    ...notCompared,
    ...(isSimulated ? [MODEL_LIMITS] : []),
    ...(isSameMachine && !hasVerdicts(comparison) ? inconclusiveReasons(comparison) : []),
    ...(against.some((one) => verdictText(one, comparison) !== one.verdict) ? [LIKE_FOR_LIKE] : []),
    `Differences below ${percent(noiseFloor.ratio)} count as none (${noiseFloor.from}).`,
  ];
}

const LIKE_FOR_LIKE =
  'A verdict rests on the “like for like” ratio: that of the runs’ medians, in the trials whose core-to-core round trips are alike.';

function sameCodeText(rows: readonly Row[]): string[] {
  const found = rows.flatMap(({ against }) =>
    against.filter(({ verdict }) => verdict === 'faster' || verdict === 'slower'),
  );
  const same = found.filter(({ isSameCode }) => isSameCode).length;
  return same === 0
    ? []
    : [
        `${same} of the ${found.length} that differ run the same code: the reason is the machine, Node.js or a setting.`,
      ];
}

/** Why there is no verdict, and what would give one. */
const REASONS: Readonly<Record<Obstacle | 'scenario', string>> = {
  scenario: 'the benchmark loop has changed.',
  runs: `a verdict needs ${FEWEST_RUNS} runs of each version (2 for a difference well beyond ${MAX_PROCESS_SPREAD}x), since two processes with the same code also differ. Record them with --runs ${RECOMMENDED_RUNS}.`,
  disturbance:
    'other programs or the hypervisor took CPU time, which widens the threshold. Record the runs again on an idle machine.',
  control:
    'no core-to-core round trips were recorded, so only very large differences count. crosscore now records them on Linux with two cores or more.',
  phase: `fewer than ${FEWEST_RUNS} runs of one version had a core-to-core round trip like the other version’s, so only large differences count. To find smaller ones, record more runs of both, alternating them.`,
  machine:
    'the machine changed its speed between the recordings, which widens the threshold. To find smaller differences, record both versions again, alternating their runs.',
};

function inconclusiveReasons(comparison: LabComparison): string[] {
  const all = costRows(comparison).flatMap(({ against }) => against);
  const open = Map.groupBy(
    all.filter(({ verdict }) => verdict === 'inconclusive'),
    ({ obstacle }) => obstacle,
  );
  return [...open].map(([obstacle, those]) => {
    const count = `${counted(those.length, 'result')} ${those.length > 1 ? 'are' : 'is'} inconclusive`;
    if (obstacle !== null) return `${count} because ${REASONS[obstacle]}`;
    return `${count} because the runs scatter too much.${cureText(those)}`;
  });
}

/** How many more runs would decide at least half of those for which that can be said. */
function cureText(open: readonly Against[]): string {
  const needed = open.flatMap(({ moreRuns }) => moreRuns ?? []).sort((a, b) => a - b);
  if (needed.length === 0) return '';
  const runs = needed[needed.length >> 1];
  const decided = needed.filter((one) => one <= runs).length;
  const which = decided < open.length ? `${decided} of them` : open.length === 1 ? 'it' : 'them';
  return ` About ${counted(runs, 'more run')} of each version would decide ${which}.`;
}
