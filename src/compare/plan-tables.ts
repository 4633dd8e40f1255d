/** Which cells stand in which table, and what is computed from them. */
import { sweptLabel } from '../results/cell-name.ts';
import type { Cell, LabResult, Section } from '../results/format/schema.ts';
import { labelMarks } from '../results/placement-doubts.ts';
import { rowLabels, sweepValue, withBackend, withDetails } from '../results/row-label.ts';
import { usableCpus } from '../results/usable-cpus.ts';
import { type CellsOfSide, keyOf, matchCells, type Occurrence } from './match-cells.ts';
import type { Side } from './read-sides.ts';
import { costsOf, type Sample, speedupsOf } from './samples.ts';
import type { Table } from './schema.ts';

/** A cell that at least two sides have. */
export interface Candidate {
  readonly cell: Cell;
  readonly label: string;
  /** Value of the section's swept parameter. */
  readonly x: number | null;
  /** Of each side. */
  readonly occurrences: readonly (readonly Occurrence[])[];
}

export interface PlannedRow extends Candidate {
  readonly samples: readonly Sample[];
}

export interface PlannedTable extends Omit<Table, 'rows'> {
  readonly rows: readonly PlannedRow[];
}

/** A section, and those of its cells that can be compared. */
export interface Place {
  readonly record: LabResult;
  readonly section: Section;
  readonly rows: readonly Candidate[];
}

/** Costs, for sides of one machine. Each cell stands in the first of its sections. */
export function planCosts(places: readonly Place[]): PlannedTable[] {
  const isNew = once<Occurrence>();
  return places.flatMap((place) => {
    const rows = place.rows.filter(({ occurrences }) => isNew(occurrences.flat()[0]));
    return tableOf(place, 'cost', null, rows, costsOf);
  });
}

/**
 * Speedups over one subject, and how throughput grows with the threads: what may be compared between machines.
 *
 * @param wanted - the subject that speedups refer to where a section has it; `null`: that of the lab's baseline.
 */
export function planRatios(places: readonly Place[], wanted: string | null): PlannedTable[] {
  const isNew = once<string>();
  return places.flatMap((place) => [...planSpeedups(place, wanted, isNew), ...planEfficiency(place, isNew)]);
}

function planSpeedups(place: Place, wanted: string | null, isNew: (key: string) => boolean): PlannedTable[] {
  const { rows } = place;
  const reference = referenceOf(place, wanted);
  const isSweepOfOne = new Set(rows.map(({ cell }) => cell.subject)).size === 1;
  const isReference = ({ cell }: Candidate) =>
    cell.subject === reference.cell.subject && cell.backend === reference.cell.backend;
  const referenceFor = ({ x }: Candidate) =>
    isSweepOfOne ? reference : (rows.find((row) => isReference(row) && row.x === x) ?? reference);
  const others = rows.filter((row) => {
    const { cell } = referenceFor(row);
    return row.cell !== cell && isNew(`${keyOf(row.cell)} ${keyOf(cell)}`);
  });
  const name = withBackend(isSweepOfOne ? sweptName(place, reference) : reference.label, reference.cell);
  return tableOf(place, 'speedup', name, others, (cells, row) => speedupsOf(cells, referenceFor(row).cell));
}

/** For each subject the most threads that have a CPU each on all sides, against the fewest. */
function planEfficiency(place: Place, isNew: (key: string) => boolean): PlannedTable[] {
  if (place.section.x !== 'threads') return [];
  const fitting = place.rows.filter(
    ({ cell, occurrences }) =>
      cell.metric.unit === 'ops/s' && occurrences.flat().every(({ record }) => cell.threads <= usableCpus(record)),
  );
  const lines = Map.groupBy(fitting, ({ cell, label }) => `${cell.backend} ${label}`);
  const fewest = new Map<Candidate, Cell>();
  for (const line of lines.values()) {
    const [first, ...more] = line.sort((a, b) => a.cell.threads - b.cell.threads);
    const last = more.at(-1);
    if (last && isNew(`${keyOf(last.cell)} per thread`)) fewest.set(last, first.cell);
  }
  return tableOf(place, 'efficiency', null, [...fewest.keys()], (cells, row) => {
    const base = fewest.get(row) as Cell;
    return speedupsOf(cells, base, base.threads / row.cell.threads);
  });
}

function tableOf(
  place: Place,
  quantity: Table['quantity'],
  reference: string | null,
  rows: readonly Candidate[],
  sample: (occurrences: readonly Occurrence[], row: Candidate) => Sample,
): PlannedTable[] {
  if (rows.length === 0) return [];
  const { record, section } = place;
  const sampled = rows.map((row) => ({
    ...row,
    label: sweptName(place, row),
    samples: row.occurrences.map((cells) => sample(cells, row)),
  }));
  return [{ lab: record.lab.name, section: section.id, title: section.title, quantity, reference, rows: sampled }];
}

function sweptName({ section }: Place, row: Candidate): string {
  return sweptLabel(row, section);
}

/**
 * The sections of all labs, as the fullest run of the first side that has the lab describes them: a run may have been
 * interrupted. Another run describes its sections too if it has further cells to compare.
 *
 * @param withLength - leave out cells whose trials had another length: their absolute figures would differ.
 */
export function placesOf(sides: readonly Side[], withLength: boolean): Place[] {
  const cells = sides.map(({ runs }) => matchCells(runs, withLength));
  const records = sides.flatMap(({ runs }) =>
    runs.map(({ record }) => record).sort((a, b) => b.cells.length - a.cells.length),
  );
  return [...Map.groupBy(records, ({ lab }) => lab.name).values()].flatMap((ofLab) => {
    const isNew = once<string>();
    const adds = (record: LabResult) =>
      record.cells
        .filter((cell) => isNew(`${keyOf(cell)} ${withLength && record.config.trialMs}`))
        .some((cell) => cells.filter((side) => side.alike(cell, record).length > 0).length > 1);
    return ofLab
      .filter(adds)
      .flatMap((record) =>
        record.sections.map((section): Place => ({ record, section, rows: candidates(record, section, cells) })),
      )
      .filter(({ rows }) => rows.length > 0);
  });
}

/** Cells that count what happened, instead of how fast, are left to the claims. */
function candidates(record: LabResult, section: Section, sides: readonly CellsOfSide[]): Candidate[] {
  const ids = new Set(section.cells);
  const cells = record.cells.filter(({ id, outcomes }) => ids.has(id) && outcomes === undefined);
  const labels = rowLabels(cells, section);
  return cells
    .map((cell) => {
      const occurrences = sides.map((side) => side.alike(cell, record));
      const marks = new Set(occurrences.flat().flatMap((one) => labelMarks(one.cell, cells, one.record)));
      const label = withDetails(labels.get(cell.id) ?? cell.subject, [...marks]);
      return { cell, label, x: sweepValue(cell, section.x), occurrences };
    })
    .filter(({ occurrences }) => occurrences.filter(({ length }) => length > 0).length > 1);
}

function referenceOf({ section, rows }: Place, wanted: string | null): Candidate {
  const complete = rows.filter(({ occurrences }) => occurrences.every(({ length }) => length > 0));
  const chosen = complete.find(({ cell }) => cell.subject === wanted);
  return chosen ?? complete.find(({ cell }) => cell.id === section.baseline) ?? complete[0] ?? rows[0];
}

/** Tells the first time that a key is asked for from the others. */
function once<Key>(): (key: Key) => boolean {
  const seen = new Set<Key>();
  return (key) => seen.size < seen.add(key).size;
}
