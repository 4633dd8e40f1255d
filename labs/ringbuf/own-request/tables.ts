import { COST, type Findings, type Part, RATE, type RequestFile, type TableSpec } from '../../../src/lab.ts';
import { subjectName } from '../../../src/results/text/subject-name.ts';
import { sectionsFor } from '../messages.ts';
import { MEDIAN_LATENCY, P99_LATENCY, unlessSaturated } from '../own-message/tables.ts';
import {
  AT_RATE,
  CALLER_CPU,
  commonValue,
  inFlightText,
  MANY_IN_FLIGHT,
  NO_PAUSE,
  settingText,
  TOTAL_CPU,
  WORKER_CPU,
  type Workload,
  workloadsIn,
} from './cases.ts';

const COMMON = {
  namesBackend: true,
  namedParams: ['inFlight', 'workers', 'itemsPerSecond', 'burstItems'],
  bars: 'none',
} as const;

export function tablesFor(file: RequestFile): TableSpec[] {
  return [atRateTable(file), noPauseTable(file)];
}

function atRateTable(file: RequestFile): TableSpec {
  return {
    ...COMMON,
    name: file.name,
    valuesAre: (found) => [...settingsIn(found), 'time per request'].join(', '),
    section: sectionsFor(AT_RATE),
    rows: (found) => workloadsIn(found, AT_RATE).flatMap((workload) => rowsOf(workload, workload.name)),
    columns: [
      { name: 'caller CPU', quantity: CALLER_CPU },
      { name: 'worker CPU', quantity: WORKER_CPU },
      { name: 'total CPU', quantity: TOTAL_CPU, isMain: true },
      { name: 'median round trip', quantity: MEDIAN_LATENCY, text: unlessSaturated },
      { name: 'p99 round trip', quantity: P99_LATENCY, text: unlessSaturated },
    ],
    note: (found) => [...notesOn(found, file), ...spacingNote(found)].join(' ') || undefined,
    reportNote: () =>
      'The caller’s CPU time includes waking up when requests arrive, as in a server, but not creating them. ' +
      'The workers’ includes `reply` and V8’s helper threads. A round trip counts from the request’s arrival.',
  };
}

function noPauseTable(file: RequestFile): TableSpec {
  const isSingle: Part['where'] = ({ cell }) => cell.params.inFlight === 1;
  return {
    ...COMMON,
    name: file.name,
    valuesAre: (found) => [...settingsIn(found), 'requests without a pause'].join(', '),
    section: sectionsFor(NO_PAUSE),
    rows: noPauseRows,
    columns: [
      { name: 'round trip, one after the other', quantity: COST, where: isSingle },
      { name: 'rate with many in flight', quantity: RATE, where: (row, found) => !isSingle(row, found) },
    ],
    note: (found) =>
      [
        ...notesOn(found, file),
        'With pauses between the requests, the threads sleep and the order may change. For the CPU time at your rate, add --param itemsPerSecond=1k.',
      ].join(' '),
    reportNote: () =>
      `Many are up to ${MANY_IN_FLIGHT} requests, or as many as --param inFlight says, and fewer if they would wait for over 50 ms. ` +
      'Creating the messages is not counted.',
  };
}

/** A row has its round trip and its rate side by side, unless several numbers of requests in flight compete for that column. */
function noPauseRows(found: Findings): Part[] {
  const workloads = workloadsIn(found, NO_PAUSE);
  if (found.record.request.workload?.values.inFlight !== undefined)
    return workloads.flatMap((workload) => {
      const group = [workload.name, inFlightText(workload.inFlight ?? 1)].filter(Boolean).join(', ');
      return rowsOf(workload, group);
    });
  return [...Map.groupBy(workloads, ({ name }) => name)].flatMap(([group, alike]) => {
    const bySubject = new Map(
      alike.flatMap(({ cases }) => cases).map(({ cell }) => [cell.subject, cell.params.workers]),
    );
    return [...bySubject].map(([subject, workers]) => ({ subject, params: { workers }, ...(group && { group }) }));
  });
}

function rowsOf({ cases }: Workload, group: string): Part[] {
  return cases.map(({ cell: { subject, params } }) => ({
    name: subjectName(subject),
    subject,
    params,
    ...(group && { group }),
  }));
}

/** In a sweep, each group of rows gives its own value of the swept parameter. */
function settingsIn(found: Findings): string[] {
  return ['itemsPerSecond', 'burstItems', 'workers'].flatMap((param) => {
    const value = commonValue(found, param);
    return value === undefined || (param === 'burstItems' && value === 1) ? [] : settingText(param, value);
  });
}

function notesOn({ record }: Findings, { shape, reply }: RequestFile): string[] {
  const notes: string[] = [];
  if (record.cells.some(({ trials }) => trials.some(({ figures }) => figures?.repliesVary)))
    notes.push(
      '`reply` does not always give the same answer to a message, so the replies were counted but not compared.',
    );
  if (reply.isAsync) notes.push('A worker of pool() awaits each reply before it starts the next. The others do not.');
  if (shape.hasBuffer) notes.push('Every way copies the buffers. A transfer was not measured.');
  return notes;
}

function spacingNote({ record }: Findings): string[] {
  if (record.request.workload?.values.burstItems !== undefined) return [];
  return ['The requests are evenly spaced. If yours come N at a time, add --param burstItems=N.'];
}
