import {
  type Figure,
  type Findings,
  type MessageShape,
  medianOf,
  type Part,
  paramValue,
  type Quantity,
  RATE,
  type SummaryRow,
  statedValue,
  TAIL,
  type TableSpec,
} from '../../../src/lab.ts';
import { isSaturated } from '../../../src/results/caveats/saturation.ts';
import { typicalP99 } from '../../../src/results/caveats/tail.ts';
import { sectionsFor } from '../messages.ts';
import {
  AT_RATE,
  conditionName,
  FULL_SPEED,
  RECEIVER_CPU,
  rowName,
  SENDER_CPU,
  TOTAL_CPU,
  workloadsIn,
} from './cases.ts';

/** Both are those of the median trial, as in the report's chart. */
export const MEDIAN_LATENCY: Quantity = medianOf('median-latency', 'ns', ({ value }) => value ?? Number.NaN);
const TYPICAL_P99: Quantity = medianOf('p99', 'ns', ({ p99Ns }) => p99Ns ?? Number.NaN);
/** At a low rate, only all trials together have enough messages for a p99. */
export const P99_LATENCY: Quantity = {
  ...TAIL,
  measure: (found, row, than) => (typicalP99(row.cell) === null ? TAIL : TYPICAL_P99).measure(found, row, than),
};

/** @param notes - sentences about the message, such as which ways cannot carry it. */
export function tablesFor(file: string, shape: MessageShape, notes: readonly string[]): TableSpec[] {
  const common = {
    namesBackend: true,
    namedParams: ['batch', 'batchNs', 'maxDelayNs', 'itemsPerSecond', 'burstItems'],
  } as const;
  return [
    {
      ...common,
      name: file,
      valuesAre: (found) => [...loadText(found), 'time per message, into an event loop'].join(', '),
      section: sectionsFor(AT_RATE),
      rows: (found) => rowsOf(found, AT_RATE, shape),
      columns: [
        { name: 'sender CPU', quantity: SENDER_CPU },
        { name: 'receiver CPU', quantity: RECEIVER_CPU },
        { name: 'total CPU', quantity: TOTAL_CPU, isMain: true },
        { name: 'median latency', quantity: MEDIAN_LATENCY, text: unlessSaturated },
        { name: 'p99 latency', quantity: P99_LATENCY, text: unlessSaturated },
      ],
      bars: 'none',
      note: (found) => [...notes, ...spacingNote(found)].join(' ') || undefined,
      reportNote: () =>
        'The sender’s CPU time is that of its calls to send and of a batch’s timer, without creating the messages. The receiver’s includes waking up. ' +
        'Latency counts from when a message was due.',
    },
    {
      ...common,
      name: `${file} at full speed`,
      valuesAre: 'messages per second, into an event loop',
      section: sectionsFor(FULL_SPEED),
      quantity: RATE,
      rows: (found) => rowsOf(found, FULL_SPEED, shape),
      note: () => [...notes, 'For the CPU time at your rate, add --param itemsPerSecond=50k.'].join(' '),
      reportNote: () => 'Creating the messages is not counted.',
    },
  ];
}

/** In a sweep, each group of rows gives its own value of the swept parameter. */
function loadText(found: Findings): string[] {
  const cases = workloadsIn(found, AT_RATE).flatMap((workload) => workload.cases);
  const [rate, burst] = ['itemsPerSecond', 'burstItems'].map((param) => {
    const [value, ...others] = new Set(cases.map(({ cell }) => cell.params[param]));
    return others.length === 0 ? value : undefined;
  });
  return [
    ...(rate === undefined ? [] : [paramValue('itemsPerSecond', rate)]),
    ...(burst === undefined || burst === 1 ? [] : [`in bursts of ${burst}`]),
  ];
}

/** A program's messages often come from a timer or a socket, several at a time, and then share a wake-up. */
function spacingNote({ record }: Findings): string[] {
  if (record.request.workload?.values.burstItems !== undefined) return [];
  return ['The messages are evenly spaced. If yours come N at a time, add --param burstItems=N.'];
}

function rowsOf(found: Findings, section: string, shape: MessageShape): Part[] {
  return workloadsIn(found, section).flatMap(({ name, cases }) =>
    cases.map(({ cell }) => ({
      name: rowName(cell, shape),
      group: [name, conditionName(cell.params)].filter(Boolean).join(', '),
      where: (row: SummaryRow) => row.cell.id === cell.id,
    })),
  );
}

/** A way that does not keep up has a backlog instead of a latency. */
export function unlessSaturated({ cell }: SummaryRow, figure: Figure): string {
  return isSaturated(cell) ? 'saturated' : statedValue(figure);
}
