/** What any comparison says about its sides and their runs. */

import { counted, listed, listedUpTo } from '../../io/counted.ts';
import { day } from '../../io/moment.ts';
import { percent, shortDuration } from '../../io/quantity.ts';
import { MODEL_ERROR_SENTENCE } from '../../results/caveats/model-error.ts';
import { roundTripPhrase } from '../../results/text/distance-text.ts';
import type { ComparedSide, LabComparison, Row, SectionResults } from './schema.ts';

const MAX_NAMES_IN_TITLE = 6;

/** `Ring buffers: epyc vs. laptop` */
export function titleOf({ labs, sides }: LabComparison): string {
  const titles = sides.map(({ title }) => title);
  const names = titles.length > MAX_NAMES_IN_TITLE ? listedUpTo(titles, MAX_NAMES_IN_TITLE) : titles.join(' vs. ');
  return labs.length === 1 ? `${labs[0].title}: ${names}` : names;
}

/** `AMD EPYC (core-to-core round trip 450 ns)` */
export function sideLabel({ title, roundTripsNs }: ComparedSide): string {
  return roundTripsNs.length > 0 ? `${title} (${roundTripPhrase(roundTripsNs)})` : title;
}

/** `laptop (AMD EPYC, core-to-core round trip 450 ns) and server (Intel Xeon, 300 ns)` */
export function sidesText({ sides }: LabComparison, detailOf: (side: ComparedSide) => string = () => ''): string {
  const first = sides.find(({ roundTripsNs }) => roundTripsNs.length > 0);
  const names = sides.map((side) => {
    const { title, roundTripsNs } = side;
    const times = side === first ? roundTripPhrase(roundTripsNs) : listed(roundTripsNs.map((ns) => shortDuration(ns)));
    const details = [detailOf(side), times].filter(Boolean);
    return details.length > 0 ? `${title} (${details.join(', ')})` : title;
  });
  return listed(names);
}

/** `Locks`, `7 labs` */
export function topicOf({ labs }: LabComparison): string {
  return labs.length > 1 ? counted(labs.length, 'lab') : (labs.at(0)?.title ?? 'Comparison');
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

/** Returns the largest ratio of a side to the first one, as a logarithm. */
export function sizeOfChange({ against }: Row): number {
  return Math.max(0, ...against.map(({ ratio }) => Math.abs(Math.log(ratio.estimate))));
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

/** What limits the answer so much that it stands beside it. @param ofQuestion - the limits that only this question has. */
export function caveats(comparison: LabComparison, ofQuestion: readonly string[]): string[] {
  const { sides } = comparison;
  const failed = costRows(comparison).filter(hasFailed).length;
  const conditions = conditionSentences(comparison);
  return [
    ...comparison.warnings,
    failed > 0 &&
      `${counted(failed, 'benchmark')} worked for ${sides[0].title}, but failed ${sides.length > 2 ? 'elsewhere' : `for ${sides[1].title}`}.`,
    sides.some(({ machine }) => machine.isSimulated) && MODEL_ERROR_SENTENCE,
    ...ofQuestion,
    conditions.length > 0 && conditions.join(' '),
  ].filter((text) => text !== false);
}

/** How the sides were measured, what cannot be concluded, and what to do about it. */
export function remarks(comparison: LabComparison, ofQuestion: readonly string[] = []): string[] {
  const { sides, noiseFloor, notes, notCompared } = comparison;
  if (costRows(comparison).length === 0) return [...notes, ...notCompared];
  return [
    ...notes,
    ...notCompared,
    ...(sides.some(({ machine }) => machine.isSimulated) ? [MODEL_LIMITS] : []),
    ...ofQuestion,
    `Differences below ${percent(noiseFloor.ratio)} count as none (${noiseFloor.from}).`,
  ];
}

/** A busy machine makes the whole answer provisional. */
export function withBusyMark(sentences: readonly string[], { sides }: LabComparison): string[] {
  return sides.some(({ isBusy }) => isBusy) ? sentences.with(0, `Provisional: ${sentences[0]}`) : [...sentences];
}
