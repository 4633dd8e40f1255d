/** Whether one side's lead over another is real, and the words for it. */
import { CI, formatInterval, IN_PROSE, shortTimes, withInterval } from '../../../io/quantity.ts';
import { directionBeyond } from '../../../results/values/contest.ts';
import type { FigureWithin, KeyRow, LabComparison } from '../schema.ts';
import { MIN_RUNS_FOR_VARIANCE } from './run-variation.ts';

export type Context = Pick<LabComparison, 'sides' | 'relativeTo' | 'noiseFloor'>;

/** Indexes of two sides. */
type SidePair = readonly [one: number, other: number];

/** Those of `duration`. */
const PRINTED_DIGITS = 3;

/** The words for a faster and a slower side. The user's own machine is named first. */
interface PairWords {
  readonly order: SidePair;
  /** `as long` */
  readonly measure: string;
  /** `laptop takes 1.3x as long as epyc` */
  clause(factor: string): string;
}

export function pairWords({ fast, slow }: Pick<Lead, 'fast' | 'slow'>, { sides }: Pick<Context, 'sides'>): PairWords {
  const [verb, measure, order] = sides[slow].isOwn
    ? ['takes', 'as long', [slow, fast] as const]
    : ['is', 'as fast', [fast, slow] as const];
  const subject = `${sides[order[0]].title} ${verb}`;
  return { order, measure, clause: (factor) => `${subject} ${factor} ${measure} as ${sides[order[1]].title}` };
}

/**
 * `epyc is 1.3x as fast as laptop (95 % CI 0.90–1.9, so either may be faster)`: the fastest side against the slowest.
 *
 * @param where - follows the names, such as ` at wake-ups`.
 */
export function speedClause(row: KeyRow, context: Context, where: string = ''): string {
  const { fast, slow, ...lead } = leadIn(row, context);
  const factor = lead.estimate <= 1 + context.noiseFloor.ratio ? 'about' : shortTimes(lead.estimate);
  const clause = pairWords({ fast, slow }, context).clause(factor) + where;
  const doubt = doubtOf(row, fast, context);
  const notation = { ...IN_PROSE, label: intervalLabel(row, fast) };
  if (doubt === null) return withInterval(clause, lead, notation);
  return lead.low === null ? `${clause}, ${doubt}` : `${clause} (${formatInterval(lead, notation)}, so ${doubt})`;
}

/** Returns the fastest and the slowest side. */
function extremesIn({ speed }: Pick<KeyRow, 'speed'>): SidePair {
  const ranked = speed.flatMap((own, side) => (own === null ? [] : { value: own.estimate, side }));
  ranked.sort((a, b) => b.value - a.value);
  return ranked.length < 2 ? [0, 0] : [ranked[0].side, ranked[ranked.length - 1].side];
}

/** Whether the ratio of two sides rests on a value that all built-in simulated machines share. */
export function isModelConstant(
  { kind, restsOnModelConstant = false }: KeyRow,
  pair: SidePair,
  { sides }: Pick<Context, 'sides'>,
): boolean {
  const builtIn = pair.filter((side) => sides[side].machine.hasBuiltInCosts).length;
  // Between two such machines the constant cancels, which leaves the effect of their CPUs, but nothing of a basic cost.
  return restsOnModelConstant && (kind === 'basic' ? builtIn > 0 : builtIn === 1);
}

/** Returns why a side's lead over the slowest one may not be real, or `null` if it is real or there is none. */
export function doubtOf(row: KeyRow, side: number, { sides, noiseFloor }: Context): string | null {
  const lead = row.speed[side];
  if (lead === null || (lead.high ?? lead.estimate) <= 1 + noiseFloor.ratio) return null;
  if (directionBeyond(lead, 1 + noiseFloor.ratio) === 'gain') return null;
  if (lead.low !== null) return lead.low <= 1 ? 'either may be faster' : 'the lead may be within the noise floor';
  const pair: SidePair = [side, extremesIn(row)[1]];
  if (isModelConstant(row, pair, { sides })) return 'rests on a constant of the simulation';
  const isSimulated = pair.some((at) => sides[at].machine.isSimulated);
  return isSimulated && lead.estimate < (row.modelMargin ?? 1) ? 'within the simulation’s error' : null;
}

/** The lead of a row's fastest side over its slowest one. */
export interface Lead extends FigureWithin {
  readonly row: KeyRow;
  readonly fast: number;
  readonly slow: number;
  readonly isClear: boolean;
}

export function leadIn(row: KeyRow, comparison: Context): Lead {
  const [fast, slow] = extremesIn(row);
  const speed = row.speed[fast] as FigureWithin;
  // Where a row shows times, its lead is the quotient of these times as they are printed.
  const printed = row.time?.ns.map((ns) => Number(ns?.toPrecision(PRINTED_DIGITS) ?? 0));
  const estimate = printed ? Math.max(...printed) / printed[fast] : speed.estimate;
  const isClear = estimate > 1 + comparison.noiseFloor.ratio && doubtOf(row, fast, comparison) === null;
  return { ...speed, estimate, row, fast, slow, isClear };
}

export function withVerdict(row: KeyRow, context: Context): KeyRow {
  const { fast, isClear } = leadIn(row, context);
  const isOpen = row.isInOtherPhase || doubtOf(row, fast, context) !== null;
  const decided = isClear ? 'faster' : 'same';
  return { ...row, verdict: isOpen ? 'inconclusive' : decided, fastest: context.sides[fast].name };
}

/** `1 thread`, `2–16 threads`, `16 vs. 64–88 threads` */
export function threadsText({ threads }: Pick<KeyRow, 'threads'>): string {
  const counts = threads.map((own) => (own === null ? '–' : [...new Set([own.min, own.max])].join('–')));
  const isShared = new Set(counts.filter((_, side) => threads[side] !== null)).size === 1;
  const text = isShared ? counts[threads.findIndex((own) => own !== null)] : counts.join(' vs. ');
  return `${text} ${threads.some((own) => own !== null && own.max > 1) ? 'threads' : 'thread'}`;
}

export function differInThreads({ threads }: Pick<KeyRow, 'threads'>): boolean {
  return new Set(threads.flatMap((own) => own?.max ?? [])).size > 1;
}

/** Returns what the interval of a side's lead over the slowest side is called. */
export function intervalLabel(row: Pick<KeyRow, 'speed' | 'runs'>, side: number): string {
  const [, slowest] = extremesIn(row);
  return Math.min(row.runs[side], row.runs[slowest]) < MIN_RUNS_FOR_VARIANCE ? `assumed ${CI}` : CI;
}

/** `3.3x to 7.1x` */
export function rangeText(leads: readonly Lead[]): string {
  const factors = leads.map(({ estimate }) => estimate);
  return [...new Set([Math.min(...factors), Math.max(...factors)].map(shortTimes))].join(' to ');
}
