/** The main table of a comparison as CSV: a line for each of its rows and sides, with the runs merged. */

import { CPUS_BUSY } from '../../lab/conclude/counts.ts';
import { Findings, rowWithId } from '../../lab/conclude/findings.ts';
import { LONGEST_WAIT } from '../../lab/conclude/longest-wait.ts';
import { mergeRuns } from '../../lab/conclude/merge-runs.ts';
import { type CsvValue, csvLine } from '../../results/format/csv.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { countingRuns } from '../../results/values/case-value.ts';
import { typicalCpuNs } from '../../results/values/cpu-per-operation.ts';
import { reportedRoundTrips } from '../../results/values/trials-at-distance.ts';
import type { Occurrence } from '../shared/cases/cases.ts';
import type { SpeedTable } from '../shared/tables/speed-table.ts';
import type { Answer } from '../shown-answer.ts';

export const MAIN_COLUMNS = [
  'table',
  'workload',
  'case',
  'name',
  'cpu',
  'round_trip_ns',
  'cell',
  'backend',
  'threads',
  'runs',
  'unit',
  'value',
  'low',
  'high',
  'relative_to',
  'speedup',
  'speedup_low',
  'speedup_high',
  'longest_wait_ns',
  'cpu_ns_per_op',
  'cpus_busy',
  'differs',
  'source',
  'marks',
] as const;

type Line = Partial<Record<(typeof MAIN_COLUMNS)[number], CsvValue>>;

/** A lab measures waits in cases of their own, because reading the clock costs time. These follow the main table. */
export function* mainCsv(main: SpeedTable, { comparison, opening }: Answer): Generator<string> {
  const series = new Map<string, Findings>();
  const others = opening.labs.flatMap(({ tables }) => tables).filter((table) => table !== main);
  yield csvLine(MAIN_COLUMNS);
  for (const table of [main, ...others])
    for (const row of table.rows.filter((own) => table === main || hasTimedWaits(own)))
      for (const [side, { title, machine }] of comparison.sides.entries()) {
        const { unit, estimate, low, high, source, marks = [] } = row.bySide[side]?.figure ?? {};
        const speedupMarks = row.styles?.[side].factor?.figure?.marks ?? [];
        const hasSpeedups = row.speedups.some(Boolean);
        const speedup = row.speedups[side];
        const line: Line = {
          table: table.plainTitle,
          workload: row.group,
          case: row.label,
          name: title,
          cpu: machine.cpuName,
          unit,
          value: estimate,
          low,
          high,
          relative_to: hasSpeedups ? comparison.sides[table.reference].title : undefined,
          speedup: hasSpeedups && side === table.reference ? 1 : speedup?.estimate,
          speedup_low: speedup?.low,
          speedup_high: speedup?.high,
          differs: row.differs,
          source,
          marks: [...new Set([...marks, ...speedupMarks])].join('; '),
          ...(estimate !== undefined && measurementsOf(row.runs[side], series)),
        };
        yield csvLine(MAIN_COLUMNS.map((column) => line[column]));
      }
}

function hasTimedWaits({ lead, runs }: SpeedTable['rows'][number]): boolean {
  return (
    lead !== undefined && runs.flat().some(({ cell }) => cell.trials.some(({ figures }) => figures?.longestWaitNs))
  );
}

/** @param series - the runs that were merged so far, by their ids. */
function measurementsOf(runs: readonly Occurrence[], series: Map<string, Findings>): Line {
  if (runs.length === 0) return {};
  const [{ cell }] = runs;
  const records = [...new Set(runs.map(({ record }) => record))];
  const found = merged(records, series);
  const row = rowWithId(found, cell.id);
  const [wait, cpusBusy] = [LONGEST_WAIT, CPUS_BUSY.quantity].map((quantity) =>
    found.figure(row, undefined, {}, quantity).at(0),
  );
  const counting = countingRuns(runs);
  return {
    round_trip_ns: reportedRoundTrips(counting.map(({ record }) => record)).at(0),
    cell: cell.id,
    backend: cell.backend,
    threads: cell.threads,
    runs: counting.length,
    longest_wait_ns: wait?.estimate,
    // Without the first, threads that the run could not count would be missing from the CPU time.
    cpus_busy: cpusBusy?.estimate,
    cpu_ns_per_op: cpusBusy && row && typicalCpuNs(row.cell),
  };
}

function merged(records: readonly LabResult[], series: Map<string, Findings>): Findings {
  const key = records.map(({ runId }) => runId).join();
  const found = series.get(key) ?? new Findings(records.length > 1 ? mergeRuns(records) : records[0], []);
  series.set(key, found);
  return found;
}
