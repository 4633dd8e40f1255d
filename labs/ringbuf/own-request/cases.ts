/** The cases of a run with a user's requests: their workloads, their order, and what they cost. */
import { type Findings, paramText, pickAll, type Quantity, type SummaryRow } from '../../../src/lab.ts';
import type { Trial } from '../../../src/results/format/schema.ts';
import { sectionsFor } from '../messages.ts';
import { cpuTime } from '../own-message/cases.ts';

/** The ids of the two sections, and the names of their loops. */
export const NO_PAUSE = 'requests';
export const AT_RATE = 'requests-at-rate';

/** Enough to keep the workers busy while the caller handles replies. */
export const MANY_IN_FLIGHT = 256;

/** The first is the baseline. Of two ways that tie, the one that needs fewer packages is advised. */
const WAY_ORDER: readonly string[] = ['post-message', 'pool()', 'Piscina'];
const WORKLOAD_PARAMS: readonly string[] = ['workers', 'itemsPerSecond', 'burstItems'];

const callerNs = ({ figures }: Trial): number => figures?.callerCpuNs ?? Number.NaN;
const workerNs = ({ figures }: Trial): number => figures?.workerCpuNs ?? Number.NaN;

export const CALLER_CPU: Quantity = cpuTime('caller-cpu-time', callerNs);
export const WORKER_CPU: Quantity = cpuTime('worker-cpu-time', workerNs);
export const TOTAL_CPU: Quantity = cpuTime('total-cpu-time', (trial) => callerNs(trial) + workerNs(trial));

/** The cases that got the same requests. */
export interface Workload {
  /** What sets it apart from the section's other workloads, apart from the requests in flight. It may be empty. */
  readonly name: string;
  /** Absent: the requests come at a fixed rate. */
  readonly inFlight: number | undefined;
  /** In the order of the ways. */
  readonly cases: readonly SummaryRow[];
}

/** Returns them in ascending order of their parameters. */
export function workloadsIn(found: Findings, id: string): Workload[] {
  const rows = pickAll(found, { section: sectionsFor(id) });
  const swept = WORKLOAD_PARAMS.filter((param) => new Set(rows.map(({ cell }) => cell.params[param])).size > 1);
  const rankOf = ({ cell }: SummaryRow): number[] => [
    ...swept.map((param) => cell.params[param]),
    cell.params.inFlight ?? 0,
    WAY_ORDER.indexOf(cell.subject),
  ];
  const ordered = rows.toSorted((a, b) => {
    const others = rankOf(b);
    return rankOf(a).reduce((order, rank, at) => order || rank - others[at], 0);
  });
  return [...Map.groupBy(ordered, (row) => rankOf(row).slice(0, -1).join()).values()].map((cases) => {
    const { params } = cases[0].cell;
    return {
      name: swept.map((param) => settingText(param, params[param])).join(', '),
      inFlight: params.inFlight,
      cases,
    };
  });
}

export function settingText(param: string, value: number): string {
  if (param === 'itemsPerSecond') return `${value.toLocaleString('en-US')} requests per second`;
  return param === 'burstItems' ? `bursts of ${value}` : paramText(param, value);
}

/** Returns the value that all cases of the run have, if there is one. */
export function commonValue({ record }: Findings, param: string): number | undefined {
  const [value, ...others] = new Set(record.cells.flatMap(({ params }) => params[param] ?? []));
  return others.length === 0 ? value : undefined;
}

export function inFlightText(inFlight: number): string {
  return inFlight === 1 ? 'one request after the other' : `up to ${inFlight} requests in flight`;
}
