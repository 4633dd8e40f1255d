/** Advice in words: what to use, how large the difference is, and what ties with it. */
import { percent } from '../../io/quantity.ts';
import type { Advice, Figure } from '../format/schema.ts';
import { type Cells, figureValue, intervalText, statedValue } from './figure-text.ts';
import { backendName } from './series-style.ts';

/** A headline names this many ties at most. */
const MAX_NAMED_TIES = 2;

/** The columns of a table with a row for each situation. */
export interface AdviceParts {
  /** `for a stack`; empty: always. */
  readonly when: string;
  readonly use: string;
  readonly ties: readonly string[];
  /** Measured slower, but too noisily to rule them out. */
  readonly inconclusive: readonly string[];
  /** `1.42x as fast as spsc-cached`; empty where the baseline is recommended. */
  readonly gain: string;
  /** `the closest, ttas, is 0.92x as fast`, where the baseline is recommended; else empty. */
  readonly closest: string;
  /** The baseline is recommended, and even the closest is significantly slower. */
  readonly isFastest: boolean;
  /** `95 % CI 1.31–1.55`; empty without an interval, and in a simulation. */
  readonly interval: string;
  readonly backend: string;
  /** Why an interval above 1 names no winner; else empty. */
  readonly caveat: string;
}

export function adviceParts({ when = '', use, inconclusive = [], gain, closest }: Advice, cells: Cells): AdviceParts {
  const figure = gain ?? closest;
  const [first, ...others] = namesOf(use, cells);
  const unclear = namesOf(inconclusive, cells);
  return {
    when,
    use: first,
    ties: others.filter((name) => !unclear.includes(name)),
    inconclusive: others.filter((name) => unclear.includes(name)),
    gain: gain ? `${figureValue(gain)} as fast as ${rivalOf(gain, cells)}` : '',
    closest: closest
      ? `the ${rivalRole(closest)}, ${namesOf(closest.cells, cells)[0]}, is ${statedValue(closest)} as fast`
      : '',
    isFastest: closest !== undefined && outcomeOf(closest) === 'slower',
    interval: figure ? intervalText(figure, cells) : '',
    backend: backendName(cells.get(use[0]) ?? { backend: 'js' }),
    caveat: gain ? floorCaveat(gain) : '',
  };
}

/** Of the fastest alternative to a baseline that won. */
export function rivalRole({ comparisons = 1 }: Figure): string {
  return comparisons > 1 ? 'closest' : 'only other candidate';
}

/** Empty unless the interval is above 1, but not by the noise floor. */
export function floorCaveat({ low, required: { above = 1 } = {} }: Figure): string {
  return low !== null && low > 1 && low <= above ? `may be below the noise floor of ${percent(above - 1)}` : '';
}

/** Without a final full stop: `Use futex when oversubscribed: it is 3.10x as fast as tas in JavaScript. It ties with adaptive`. */
export function adviceHeadline(advice: Advice, cells: Cells): string {
  const { gain } = advice;
  const { ties, closest, isFastest, backend, caveat } = adviceParts(advice, cells);
  const tied = listed(ties, MAX_NAMED_TIES);
  const start = recommendation(advice, cells);
  if (closest !== '') return `${start}: ${standing(isFastest)} in ${backend}; ${closest}`;
  if (gain === null)
    return `${start}: ${ties.length > 0 ? `it ties with ${tied}` : 'no other was measurably faster'} in ${backend}`;
  const difference = `${subjectOf(advice, cells)} is ${statedValue(gain)} as fast as ${rivalOf(gain, cells)}`;
  const tie = ties.length > 0 && outcomeOf(gain) === 'faster' ? `. It ties with ${tied}` : '';
  return `${start}: ${difference} in ${backend}${tie}${caveat && `, but the gain ${caveat}`}`;
}

/** With the confidence interval, all ties and the note. */
export function adviceSentence(advice: Advice, cells: Cells): string {
  const { gain, note } = advice;
  const parts = adviceParts(advice, cells);
  const details = [gain?.low === null ? 'too few blocks for an interval' : parts.interval, parts.backend];
  const kept = parts.closest && `: ${standing(parts.isFastest)}; ${parts.closest}`;
  const difference = gain ? `: ${subjectOf(advice, cells)} is ${parts.gain}` : kept;
  const isKept = gain !== null && outcomeOf(gain) === 'slower';
  const remarks = [
    parts.caveat && `The gain ${parts.caveat}.`,
    parts.ties.length > 0 && `${parts.closest || parts.caveat ? parts.use : 'It'} ties with ${listed(parts.ties)}.`,
    parts.inconclusive.length > 0 && `The run was too noisy to rule out ${listed(parts.inconclusive)}.`,
    note,
  ];
  const first = `${recommendation(advice, cells)}${difference} (${details.filter(Boolean).join(', ')}).`;
  return [first, ...(isKept ? [] : remarks.filter(Boolean))].join(' ');
}

/** Of a recommended baseline. */
function standing(isFastest: boolean): string {
  return isFastest ? 'it is fastest' : 'no other is significantly faster';
}

/** Whether more or quieter trials could change what to use. */
export function isInconclusive({ gain, inconclusive = [] }: Advice): boolean {
  return inconclusive.length > 0 || (gain !== null && outcomeOf(gain) === 'inconclusive');
}

function recommendation({ gain, when, use }: Advice, cells: Cells): string {
  const where = when === undefined ? '' : ` ${when}`;
  if (gain === null || outcomeOf(gain) === 'faster') return `Use ${namesOf(use, cells)[0]}${where}`;
  return outcomeOf(gain) === 'slower' ? `Keep ${rivalOf(gain, cells)}${where}` : `No clear winner${where}`;
}

/** Of the clause that states the gain. */
function subjectOf({ gain, use }: Advice, cells: Cells): string {
  return gain && outcomeOf(gain) === 'faster' ? 'it' : namesOf(use, cells)[0];
}

export function outcomeOf({ low, high, required: { above = 1 } = {} }: Figure): 'faster' | 'slower' | 'inconclusive' {
  if (low !== null && low > above) return 'faster';
  return high !== null && high < 1 / above ? 'slower' : 'inconclusive';
}

function namesOf(ids: readonly string[], cells: Cells): string[] {
  return [...new Set(ids.map((id) => cells.get(id)?.subject ?? id))];
}

function rivalOf(gain: Figure, cells: Cells): string {
  return cells.get(gain.cells[1] ?? '')?.subject ?? 'the other';
}

/** `a`, `a and b`, `a, b and c`; `a and 4 others` where there are more than `max`. */
export function listed(names: readonly string[], max = Number.POSITIVE_INFINITY): string {
  if (names.length > max) return `${names[0]} and ${names.length - 1} others`;
  return new Intl.ListFormat('en-GB').format(names);
}
