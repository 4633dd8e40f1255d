/** Which cells stand in which table, and what is computed from them. */

import { labelMarks } from '../../../results/caveats/placement-doubts.ts';
import type { Cell, LabResult, Section } from '../../../results/format/schema.ts';
import { paramText } from '../../../results/text/param-text.ts';
import { rowLabels, sweepValue, withBackend, withDetails } from '../../../results/text/row-label.ts';
import { worded, wordedSection } from '../../../results/text/thread-wording.ts';
import { threadsOf } from '../../../results/values/case-roles.ts';
import type { SectionResults } from '../schema.ts';
import { cpuUseOf, exclusionIn, isOversubscribed } from './cases.ts';
import { isShared, type Match, type Occurrence } from './match-cells.ts';
import { type Sample, speedupsOf } from './samples.ts';

/** A case with its name. */
export interface Candidate extends Match {
  /** Without backend and swept parameter. */
  readonly label: string;
  /** Value of the section's swept parameter on the first side that has the case. */
  readonly x: number | null;
}

export interface PlannedRow extends Candidate {
  readonly samples: readonly Sample[];
}

export interface PlannedTable extends Omit<SectionResults, 'rows'> {
  readonly rows: readonly PlannedRow[];
}

/** A section, and those of its cells that can be compared. */
export interface Place {
  readonly record: LabResult;
  readonly section: Section;
  readonly rows: readonly Candidate[];
  /** Cases that only one side has, such as the thread counts of the larger machine. */
  readonly unmatched: readonly Candidate[];
}

/** Times per operation. Each cell stands in the first of its sections. */
export function planCosts(places: readonly Place[], sample: (runs: readonly Occurrence[]) => Sample): PlannedTable[] {
  const isNew = firstTime();
  return places.flatMap((place) => {
    const rows = place.rows.filter((row) => isNew(row));
    return tableOf(place, 'cost', null, rows, (row, side) => sample(row.occurrences[side]));
  });
}

/**
 * Speedups over one subject, and how throughput grows with the threads.
 *
 * @param wanted - the subject that speedups refer to where a section has it; `null`: that of the lab's baseline.
 */
export function planRatios(places: readonly Place[], wanted: string | null): PlannedTable[] {
  const isNew = firstTime();
  return places.flatMap((place) => [...planSpeedups(place, wanted, isNew), ...planEfficiency(place, isNew)]);
}

type IsNew = (...rows: readonly Candidate[]) => boolean;

function planSpeedups(place: Place, wanted: string | null, isNew: IsNew): PlannedTable[] {
  const { reference, referenceFor, isSweepOfOne } = referencesOf(place, wanted);
  const others = place.rows.filter((row) => haveSpeedup(row, referenceFor(row)) && isNew(row, referenceFor(row)));
  const name = withBackend(isSweepOfOne ? sweptName(reference) : reference.label, reference.cell);
  return tableOf(place, 'speedup', name, others, (row, side) =>
    speedupsOf(row.occurrences[side], referenceFor(row).occurrences[side]),
  );
}

function haveSpeedup(row: Candidate, reference: Candidate): boolean {
  return row !== reference && !isExcluded(row) && !isExcluded(reference);
}

function isExcluded({ occurrences }: Candidate): boolean {
  return occurrences.some(exclusionIn);
}

interface References {
  readonly reference: Candidate;
  /** In a sweep of several subjects, the reference at the same point. */
  readonly referenceFor: (row: Candidate) => Candidate;
  readonly isSweepOfOne: boolean;
}

/** What speedups refer to: the wanted subject, else the lab's baseline, else the first case that all sides have. */
function referencesOf({ section, rows }: Place, wanted: string | null): References {
  const complete = rows.filter(({ occurrences }) => occurrences.every(({ length }) => length > 0));
  const chosen = complete.find(({ cell }) => cell.subject === wanted);
  const reference = chosen ?? complete.find(({ cell }) => cell.id === section.baseline) ?? complete[0] ?? rows[0];
  const isSweepOfOne = new Set(rows.map(({ cell }) => cell.subject)).size === 1;
  const line = rows.filter(
    ({ cell }) => cell.subject === reference.cell.subject && cell.backend === reference.cell.backend,
  );
  const atPoint = (row: Candidate) => line.find((one) => pointOf(one) === pointOf(row));
  return { reference, referenceFor: (row) => (isSweepOfOne ? reference : (atPoint(row) ?? reference)), isSweepOfOne };
}

/** For each subject the most threads that have a CPU each, against the fewest. */
function planEfficiency(place: Place, isNew: IsNew): PlannedTable[] {
  if (place.section.x !== 'threads') return [];
  const fitting = place.rows
    .filter((row) => !isExcluded(row))
    .filter(
      ({ cell, occurrences }) =>
        cell.metric.unit === 'ops/s' && !occurrences.flat().some((one) => isOversubscribed(one.cell, one.record)),
    );
  const total = ({ occurrences }: Candidate) => occurrences.flat().reduce((sum, { cell }) => sum + cell.threads, 0);
  const fewest = new Map<Candidate, Candidate>();
  for (const line of Map.groupBy(fitting, ({ cell, label }) => `${cell.backend} ${label}`).values()) {
    const [first, ...more] = line.sort((a, b) => total(a) - total(b));
    const last = more.at(-1);
    if (last && isNew(last)) fewest.set(last, first);
  }
  return tableOf(place, 'efficiency', null, [...fewest.keys()], (row, side) => {
    const [cells, bases] = [row, fewest.get(row) as Candidate].map(({ occurrences }) => occurrences[side]);
    return speedupsOf(cells, bases, (bases.at(0)?.cell.threads ?? 1) / (cells.at(0)?.cell.threads ?? 1));
  });
}

function tableOf(
  { record, section }: Place,
  quantity: SectionResults['quantity'],
  reference: string | null,
  rows: readonly Candidate[],
  sample: (row: Candidate, side: number) => Sample,
): PlannedTable[] {
  if (rows.length === 0) return [];
  const sampled = rows.map((row) => ({
    ...row,
    label: sweptName(row),
    samples: row.occurrences.map((_, side) => sample(row, side)),
  }));
  return [{ lab: record.lab.name, section: section.id, title: section.title, quantity, reference, rows: sampled }];
}

/** `mcs (8 threads)`, or `mcs (one thread per CPU)` where the sides had different numbers of threads. */
export function sweptName(row: Candidate): string {
  const point = pointOf(row);
  return point === null ? row.label : withDetails(row.label, [point]);
}

/** Where in the section's sweep a case is; `null` without a sweep. */
function pointOf({ section, x, role, occurrences }: Candidate): string | null {
  if (x === null || section.x === null) return null;
  const all = occurrences.flat();
  const isByRole = section.x === 'threads' && (differInThreads(occurrences) || !all.every((one) => isIn(section, one)));
  return isByRole ? worded(role, cpuUseOf(all)) : paramText(section.x, x);
}

/** False for a cell that its run keeps apart from the section's curve, because it ran on two CPUs only. */
function isIn(section: Section, { cell, record }: Occurrence): boolean {
  return !partOf(section, record)?.cells.includes(cell.id);
}

/** The section in which a run keeps the oversubscribed cells of another one. */
function partOf(section: Section, record: LabResult): Section | undefined {
  return record.sections.find((one) => one.plan.partOf === section.id);
}

/** A section for cells on two CPUs stays only if all sides have the case there. */
function placed(match: Match): Match {
  return match.occurrences.flat().some((one) => isIn(match.home, one)) ? { ...match, section: match.home } : match;
}

function differInThreads(occurrences: Match['occurrences']): boolean {
  return new Set(occurrences.flat().map(({ cell }) => threadsOf(cell))).size > 1;
}

/** The sections of all labs with their comparable cases. Cells that count outcomes, not time, are left out. */
export function placesOf(matches: readonly Match[]): Place[] {
  const timed = matches.filter(({ cell }) => cell.outcomes === undefined);
  return [...Map.groupBy(timed, ({ record }) => record.lab.name).values()].flatMap((ofLab) =>
    [...Map.groupBy(ofLab.map(placed), ({ section }) => section.id).values()].flatMap((cases) => {
      const { true: rows, false: unmatched = [] } = Object.groupBy(
        cases.map(candidateOf),
        (one) => `${isShared(one)}` as const,
      );
      if (rows === undefined) return [];
      const all = rows.flatMap(({ occurrences }) => occurrences.flat());
      const [{ record, section }] = rows;
      const wording = wordedSection(section.plan, cpuUseOf(all));
      return [{ record, section: { ...section, ...wording }, rows, unmatched }];
    }),
  );
}

export function candidateOf(match: Match): Candidate {
  const { cell, record, section, occurrences } = match;
  const { cells } = labelled(record, section);
  const marks = new Set(occurrences.flat().flatMap((one) => labelMarks(one.cell, cells, one.record)));
  const named = differInThreads(occurrences) ? occurrences.flatMap((side) => side.slice(0, 1)) : [match];
  const label = joinedLabels(named.map((one) => labelOf(one, section)));
  return { ...match, label: withDetails(label, [...marks]), x: sweepValue(cell, section.x) };
}

function labelOf({ cell, record }: Occurrence, section: Section): string {
  const own = isIn(section, { cell, record })
    ? record.sections.find(({ id }) => id === section.id)
    : partOf(section, record);
  return (own && labelled(record, own, section.x).labels.get(cell.id)) ?? cell.subject;
}

/** A lab's label may name the threads: `ms-queue 3P1C` and `ms-queue 7P1C` give `ms-queue 3P1C/7P1C`. */
function joinedLabels(labels: readonly string[]): string {
  const words = labels.map((label) => label.split(' '));
  if (words.some(({ length }) => length !== words[0].length)) return [...new Set(labels)].join(' / ');
  return words[0].map((_, at) => [...new Set(words.map((one) => one[at]))].join('/')).join(' ');
}

interface Labelled {
  readonly cells: readonly Cell[];
  readonly labels: ReadonlyMap<string, string>;
}

const labelledSections = new WeakMap<LabResult, Map<string, Labelled>>();

/** @param x - the swept parameter, which labels leave out. */
function labelled(record: LabResult, section: Section, x = section.x): Labelled {
  const sections = labelledSections.get(record) ?? new Map<string, Labelled>();
  const key = JSON.stringify([section.id, x]);
  const known = sections.get(key);
  if (known) return known;
  const ids = new Set(section.cells);
  const cells = record.cells.filter(({ id }) => ids.has(id));
  const found = { cells, labels: rowLabels(cells, { ...section, x }) };
  labelledSections.set(record, sections.set(key, found));
  return found;
}

/** Tells whether these rows compare cells that no earlier call was given: sections share cells. */
function firstTime(): IsNew {
  const seen = new Set<string>();
  return (...rows) => seen.size < seen.add(rows.map(cellsKey).join()).size;
}

/** Equal for rows that compare the same cells. */
export function cellsKey({ occurrences }: Match): string {
  return JSON.stringify(occurrences.map(([one]) => one && [one.record.runId, one.cell.id]));
}
