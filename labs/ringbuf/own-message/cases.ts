/** The cases of a run with a user's message: their names, their order, and what they cost. */
import { isBatched } from '../../../bench/messages/loops.ts';
import { scheduleOf } from '../../../bench/messages/schedule.ts';
import { unpaired } from '../../../src/lab/conclude/quantities.ts';
import {
  type Cell,
  type Findings,
  type MessageShape,
  medianOf,
  type Params,
  paramText,
  paramValue,
  pickAll,
  type Quantity,
  type SummaryRow,
} from '../../../src/lab.ts';
import type { Trial } from '../../../src/results/format/schema.ts';
import { sectionsFor, wayName } from '../messages.ts';

/** The ids of the two sections, and the names of their loops. */
export const FULL_SPEED = 'full-speed';
export const AT_RATE = 'fixed-rate';
export const SECTIONS = { atRate: AT_RATE, fullSpeed: FULL_SPEED } as const;

/** The shortest delay of a timer. */
export const BATCH_NS = 1e6;

/** Simpler ways come first, and are advised if they tie. */
const WAY_ORDER: readonly string[] = ['post-message', 'post-message-transfer', 'channel()', 'channel(type)', 'ring()'];
const WORKLOAD_PARAMS: readonly string[] = ['itemsPerSecond', 'burstItems', 'producers'];

const senderNs = ({ figures }: Trial): number => figures?.senderCpuNs ?? Number.NaN;
const receiverNs = ({ perThread, ops }: Trial): number => (perThread.at(-1)?.cpuNs ?? Number.NaN) / ops;

export const SENDER_CPU: Quantity = cpuTime('sender-cpu-time', senderNs);
export const RECEIVER_CPU: Quantity = cpuTime('receiver-cpu-time', receiverNs);
export const TOTAL_CPU: Quantity = cpuTime('total-cpu-time', (trial) => senderNs(trial) + receiverNs(trial));

export function cpuTime(id: string, valueNs: (trial: Trial) => number): Quantity {
  const own = medianOf(id, 'ns', valueNs);
  return {
    ...own,
    ranks: true,
    measure(found, row, than) {
      const value = own.measure(found, row, undefined);
      return than === undefined ? value : unpaired(value, own.measure(found, than, undefined));
    },
  };
}

/** The cases that passed the same stream of messages. */
export interface Workload {
  /** What sets it apart from the run's other workloads; empty if there are none. */
  readonly name: string;
  /** Single messages come before batches, and then simpler ways first. */
  readonly cases: readonly SummaryRow[];
}

export function workloadsIn(found: Findings, id: string): Workload[] {
  const ranked = pickAll(found, { section: sectionsFor(id) });
  const valuesOf = (param: string): Set<number> => new Set(ranked.map(({ cell }) => cell.params[param]));
  const swept = WORKLOAD_PARAMS.filter((param) => valuesOf(param).size > 1);
  const rankOf = ({ cell: { params, subject } }: SummaryRow): number[] => [
    ...swept.map((param) => params[param]),
    params.batch ?? params.batchNs,
    WAY_ORDER.indexOf(subject),
  ];
  const ordered = ranked.toSorted((a, b) => {
    const others = rankOf(b);
    return rankOf(a).reduce((order, rank, at) => order || rank - others[at], 0);
  });
  const nameOf = ({ cell }: SummaryRow): string =>
    swept.map((param) => paramText(param, cell.params[param])).join(', ');
  return [...Map.groupBy(ordered, nameOf)].map(([name, cases]) => ({ name, cases }));
}

/** Returns `channel({ maxDelayMs: 1 })`, or `postMessage in batches of 1 ms`. */
export function caseName({ subject, params }: Pick<Cell, 'subject' | 'params'>, shape: MessageShape): string {
  const way = wayName(subject, shape, params);
  return isBatched(params) ? `${way} ${formName(params)}` : way;
}

/** Names the cases that are compared with each other, because their messages may wait equally long. */
export function conditionName(params: Params): string {
  return isDelayed(params) ? `with a delay of up to ${paramValue('batchNs', params.batchNs)}` : formName(params);
}

/** Returns the name of a case among the others of its condition. */
export function rowName({ subject, params }: Pick<Cell, 'subject' | 'params'>, shape: MessageShape): string {
  const way = wayName(subject, shape, params);
  return collectsByTimer(params) ? `${way} in batches` : way;
}

function formName(params: Params): string {
  if (!isBatched(params)) return 'one at a time';
  if ('batch' in params) return `in batches of ${params.batch}`;
  return collectsByTimer(params) ? `in batches of ${paramValue('batchNs', params.batchNs)}` : 'in one batch per burst';
}

/** Returns whether a message waits for later ones, in a batch or in a queue. */
export function isDelayed(params: Params): boolean {
  return params.maxDelayNs > 0 || collectsByTimer(params);
}

/** Returns whether a batch has messages that are due at different times. */
export function collectsByTimer(params: Params): boolean {
  return params.batchNs > 0 && scheduleOf(params).hasTimer;
}
