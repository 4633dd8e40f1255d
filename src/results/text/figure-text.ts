/** One measured figure in words: its name, its value and its interval. */

import {
  CI,
  duration,
  formatInterval,
  OF_RATIO,
  percent,
  shortDuration,
  shortRate,
  shortTimes,
  times,
  twoDigits,
} from '../../io/quantity.ts';
import { modelMargin } from '../caveats/model-error.ts';
import { ASSUMED_FLOOR } from '../caveats/noise-floor.ts';
import type { Cell, Figure } from '../format/schema.ts';
import { inverseOf, isDifference, outcomeBeyond } from '../values/outcome.ts';
import { isLargeRatio, twoTimesClause } from './large-ratio.ts';
import { outcomeClause, type Rivals } from './outcome-clause.ts';
import { paramText } from './param-text.ts';
import { bracketed, labelOf } from './row-label.ts';
import { backendName } from './series-style.ts';
import { subjectName } from './subject-name.ts';

export type Cells = ReadonlyMap<string, Cell>;

const UNITS: Readonly<Record<string, (value: number) => string>> = {
  x: times,
  ns: duration,
  share: percent,
  '': plain,
};

function plain(value: number): string {
  return Number(value.toPrecision(3)).toLocaleString('en-GB');
}

function valueText(value: number, unit: string): string {
  return UNITS[unit]?.(value) ?? `${plain(value)} ${unit}`;
}

/** Jain's index has three decimals, as in the table of the view `fairness`. An exact count keeps all its digits. */
function measuredText(value: number, { quantity, unit, low, high }: Figure): string {
  if (quantity === 'jain' && unit === '') return value.toFixed(3);
  const isCount = unit === '' && low === value && high === value && Number.isInteger(value);
  return isCount ? value.toLocaleString('en-GB') : valueText(value, unit);
}

/** `14.3x`, `118 ns` */
export function figureValue(figure: Figure): string {
  return measuredText(figure.estimate, figure);
}

/** `13.1–15.9`, `690 ns to 5.30 µs`, or an empty string without an interval. */
function figureRange(figure: Figure): string {
  const { low, high, unit } = figure;
  if (low === null || high === null || low === high) return '';
  return formatInterval(
    figure,
    unit === 'x' ? OF_RATIO : { format: (end) => measuredText(end, figure), hasUnit: true },
  );
}

/** `95 % CI 1.72–2.33`; empty without an interval. A simulation has none: its error is the model's, not that of its trials. */
export function intervalText(figure: Figure, cells: Cells): string {
  const text = figureRange(figure);
  if (text === '' || (figure.range === undefined && cells.values().some(({ simulated }) => simulated))) return '';
  return `${figure.range ?? CI} ${text}`;
}

/** For prose, with two digits: `14x`, `120 ns`. */
export function statedValue(figure: Figure): string {
  const { estimate, unit } = figure;
  if (unit === 'x') return shortTimes(estimate);
  if (unit === 'ns') return shortDuration(estimate);
  if (unit === 'M/s') return shortRate(1e6 * estimate);
  return unit.endsWith('/s') ? `${twoDigits(estimate)} ${unit}` : figureValue(figure);
}

/**
 * `figureClause` for prose: two digits, and the two cases in the order that makes the factor of a clear difference exceed 1.
 *
 * @param floor - the run's noise floor.
 * @param margin - a simulation's margin for this ratio. Absent: the usual one for its first case.
 */
export function statedClause(figure: Figure, cells: Cells, floor: number = ASSUMED_FLOOR, margin?: number): string {
  const cases = figure.cells.flatMap((id) => cells.get(id) ?? []);
  if (figure.label !== undefined || cases.length !== 2) return figureClause(figure, cells, statedValue(figure));
  const ownMargin = cases[0].simulated ? (margin ?? modelMargin(cases[0])) : 1 + floor;
  const measured = outcomeBeyond(figure, cases, ownMargin);
  if (isDifference(measured) && isLargeRatio(figure) && figure.quantity in VERBS) return timesClause(figure, cells);
  const outcome = measured.kind === 'loss' ? outcomeBeyond(inverseOf(figure), cases.toReversed(), ownMargin) : measured;
  const rivals = rivalsOf(figure, outcome.cases);
  return outcomeClause(outcome, { ...rivals, than: rivals.than + inBackend(figure, cells) });
}

/** Names two cases by what tells them apart. */
export function rivalsOf(figure: Figure, [cell, than]: readonly Cell[]): Rivals {
  const [name, other] = namesOf(cell, than);
  const isSpeed = figure.quantity in VERBS;
  const subject = isSpeed ? asNoun(name, cell) : `the ${quantityName(figure)} of ${asNoun(name, cell)}`;
  if (name !== other) return { subject, than: `${isSpeed ? '' : 'that of '}${asNoun(other, than)}` };
  const [where, elsewhere] = differing(cell, than);
  return { subject, where, than: elsewhere };
}

function timesClause(figure: Figure, cells: Cells): string {
  const pair = figure.cells.map((id) => cells.get(id)) as [Cell, Cell];
  const names = namesOf(...pair);
  const settings = names[0] === names[1] ? differing(...pair) : [];
  const cases = pair.map((cell, at) => ({ cell, name: asNoun(names[at], cell), setting: settings[at] }));
  const backend = inBackend(figure, cells).trim();
  return backend === '' ? twoTimesClause(cases) : `${twoTimesClause(cases)} (${backend})`;
}

/** For tables: `spsc-cached / ringbuf-js`, `futex: 8 threads / 2 threads`, with the backend where it is one. */
export function figureName(figure: Figure, cells: Cells): string {
  const { label, cells: ids } = figure;
  const [cell, than] = ids.map((id) => cells.get(id));
  if (label !== undefined || cell === undefined || than === undefined)
    return `${rowName(figure, cells)}${inBackend(figure, cells)}`;
  const [name, other] = namesOf(cell, than);
  if (name !== other) return `${name} / ${other}${inBackend(figure, cells)}`;
  const [one, two] = differing(cell, than);
  return `${name}: ${one} / ${two}${inBackend(figure, cells)}`;
}

function rowName({ label, cells: ids }: Figure, cells: Cells): string {
  const cell = cells.get(ids[0] ?? '');
  return label ?? (cell ? labelOf(cell) : ids.join(' / '));
}

/** For figures beside each other: subjects, where these tell them apart. */
export function rowNames(figures: readonly Figure[], cells: Cells): string[] {
  const subjects = figures.map(({ label, cells: [id = ''] }) => label ?? subjectName(cells.get(id)?.subject ?? id));
  return new Set(subjects).size === subjects.length ? subjects : figures.map((figure) => rowName(figure, cells));
}

const QUANTITIES: Readonly<Record<string, string>> = {
  p99: 'p99 latency',
  'cpu-time': 'CPU time',
  jain: 'Jain’s index',
  'mean-of-p99s': 'mean of the p99s / p99 of all requests',
};

function quantityName({ quantity }: Figure): string {
  return QUANTITIES[quantity] ?? quantity.replaceAll('-', ' ');
}

const VERBS: Readonly<Record<string, readonly [verb: string, link: string]>> = {
  speed: ['is', 'as fast'],
  cost: ['takes', 'as long'],
};

/** As a clause: `spsc-cached is 4.02x as fast as ringbuf-js in JavaScript`, `futex is 0.95x as fast with 8 threads as with 2 threads`. */
export function figureClause(figure: Figure, cells: Cells, value: string = figureValue(figure)): string {
  const [cell, than] = figure.cells.map((id) => cells.get(id));
  const where = inBackend(figure, cells);
  if (figure.label !== undefined || cell === undefined || than === undefined) {
    const what = figure.label !== undefined || figure.quantity in VERBS ? '' : `, ${quantityName(figure)}`;
    return `${figureName(figure, cells)}${what}: ${value}`;
  }
  const [verb, link] = VERBS[figure.quantity] ?? ['has', `the ${quantityName(figure)}`];
  const joints = { other: figure.quantity in VERBS ? 'as' : 'of', same: 'as' };
  return comparisonClause([cell, than], `${verb} ${value} ${link}`, joints) + where;
}

/** @param joints - the word before another algorithm, and before the same one in another case. */
function comparisonClause(
  [cell, than]: readonly [Cell, Cell],
  predicate: string,
  joints: { readonly other: string; readonly same: string },
): string {
  const [name, other] = namesOf(cell, than);
  if (name !== other) return `${asNoun(name, cell)} ${predicate} ${joints.other} ${asNoun(other, than)}`;
  const [one, two] = differing(cell, than);
  return `${asNoun(name, cell)} ${predicate} ${one} ${joints.same} ${two}`;
}

/** A label must read as one thing in a clause: `chase-lev (no thief)`, `“timed from when it was due”`. */
function asNoun(name: string, cell: Cell): string {
  if (name === subjectName(cell.subject) || !name.includes(' ')) return name;
  return bracketed(cell) === name ? `“${name}”` : bracketed(cell);
}

/** ` in JavaScript`; empty where a figure compares backends, or names none. */
function inBackend({ cells: ids }: Figure, cells: Cells): string {
  const names = new Set(ids.flatMap((id) => cells.get(id) ?? []).map(backendName));
  return names.size === 1 ? ` in ${[...names][0]}` : '';
}

/** Two cells of one subject have their labels, where these differ. */
function namesOf(...pair: readonly [Cell, Cell]): string[] {
  const names = pair.map(({ subject }) => subjectName(subject));
  return names[0] === names[1] ? pair.map(labelOf) : names;
}

/** What tells two cells of one name apart: `with 8 threads`, `with 2 threads`. */
function differing(...pair: readonly [Cell, Cell]): string[] {
  const [one, other] = pair.map(traitsOf);
  // Oversubscribed threads on the CPUs of the others have another policy, but no other place.
  const [cpus, otherCpus] = pair.map(({ placement }) => [...new Set(placement.cpus)].sort().join());
  if (pair[0].threads !== pair[1].threads && cpus === otherCpus) one.delete('placement');
  const names = [...one.keys()].filter((name) => one.get(name) !== other.get(name));
  const text = (traits: ReadonlyMap<string, string>) => names.flatMap((name) => traits.get(name) ?? []).join(', ');
  return [one, other].map((traits) => text(traits).replaceAll(', with ', ', '));
}

function traitsOf(cell: Cell): Map<string, string> {
  const { params, threads, placement } = cell;
  return new Map([
    ['threads', `with ${paramText('threads', threads)}`],
    ...Object.entries(params)
      .filter(([name]) => name !== 'threads')
      .map(([name, value]) => [name, `with ${paramText(name, value)}`] as const),
    ['placement', `on ${placement.policy}`],
    ['backend', `in ${backendName(cell)}`],
  ]);
}
