/** The runs of all sides as tables for pandas and R. */

import { placementMarks } from '../../results/caveats/placement-doubts.ts';
import { CELL_HEADER, type CsvValue, cellLine, csvLine, paramsText } from '../../results/format/csv.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { resamplingOf } from '../../results/values/resampling.ts';
import { sourceOf } from '../../results/values/shown-figure.ts';
import { reportedRoundTripNs, withAllTrials } from '../../results/values/trials-at-distance.ts';
import { failureOf, trialValue } from '../../results/values/value.ts';
import { figuresOf } from '../collect/figures.ts';
import type { Side } from '../shared/runs/read-sides.ts';

/** Returns each run with the name of its side. */
function namedRuns(sides: readonly Side[], names: readonly string[]): { record: LabResult; name: string }[] {
  return sides.flatMap(({ runs, runsAtOtherDistance = [] }, at) =>
    [...runs, ...runsAtOtherDistance].map(({ record }) => ({ record, name: names[at] })),
  );
}

/** A line for each cell and section of each run. */
export function* cellTable(sides: readonly Side[], names: readonly string[]): Generator<string> {
  yield withValues(CELL_HEADER, ['name', 'round_trip_ns', 'source']);
  for (const { record, name } of namedRuns(sides, names)) {
    const origin = [name, reportedRoundTripNs(record)];
    const cells = new Map(record.cells.map((cell) => [cell.id, cell]));
    for (const section of record.sections) {
      const baseline = cells.get(section.baseline ?? '') ?? null;
      for (const cell of section.cells.flatMap((id) => cells.get(id) ?? [])) {
        const line = cellLine(figuresOf(cell, baseline, resamplingOf(record)), { section }, record);
        yield withValues(line, [...origin, sourceOf([cell])]);
      }
    }
  }
}

/** Appends values to a CSV line. */
export function withValues(line: string, values: readonly CsvValue[]): string {
  return `${line.slice(0, -1)},${csvLine(values)}`;
}

const TRIAL_COLUMNS = [
  ...['run', 'series', 'machine', 'profile', 'lab', 'cell', 'scenario', 'subject', 'backend', 'threads', 'placement'],
  ...['params', 'block', 'trial', 'value', 'unit', 'ops', 'duration_ns', 'overlap', 'control_ns', 'placement_warnings'],
  'name',
  'source',
];

/** A line for each trial of each run, in measured order. */
export function* trialTable(sides: readonly Side[], names: readonly string[]): Generator<string> {
  yield csvLine(TRIAL_COLUMNS);
  for (const { record, name } of namedRuns(sides, names))
    for (const cell of withAllTrials(record).cells) {
      const { runId, seriesId, machine, lab } = record;
      const { id, scenario, subject, backend, threads, placement, metric } = cell;
      const origin = [runId, seriesId, machine.id, machine.profile, lab.name];
      const about = [id, scenario, subject, backend, threads, placement.policy, paramsText(cell)];
      const marks = placementMarks(cell, record).join(', ');
      const hasFailed = failureOf(cell) !== null;
      for (const trial of cell.trials) {
        const { block, i, ops, durationNs, overlap, controlNs } = trial;
        const value = hasFailed ? null : trialValue(cell, trial);
        const measured = [block, i, value, metric.unit, ops, durationNs, overlap, controlNs];
        yield csvLine([...origin, ...about, ...measured, marks, name, sourceOf([cell])]);
      }
    }
}
