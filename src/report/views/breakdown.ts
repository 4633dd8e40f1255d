/**
 * Where the time of the threads goes: work, the lock's own code and spinning, waiting for a CPU, sleep. Bars show shares,
 * as costs span decades and parts add up on a linear axis only; the whole stands beside each bar.
 */

import { duration, percent, significant } from '../../io/quantity.ts';
import type { Cell } from '../../results/format/schema.ts';
import { cellName, sharedTraits } from '../../results/text/cell-name.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { paramText } from '../../results/text/param-text.ts';
import { backendName } from '../../results/text/series-style.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { perOperation, type ThreadTime, threadTime } from '../../results/values/thread-time.ts';
import { greatest } from '../charts/extremes.ts';
import { stackedBars } from '../charts/stacked-bars.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Entry {
  readonly name: string;
  readonly cell: Cell;
  readonly time: ThreadTime;
}

const PARTS = [
  { colour: 'var(--series-3)', ns: (time: ThreadTime) => time.workNs },
  { colour: 'var(--series-2)', ns: (time: ThreadTime) => time.overheadNs },
  { colour: 'var(--series-4)', ns: (time: ThreadTime) => time.runDelayNs },
  { colour: 'var(--series-1)', ns: (time: ThreadTime) => time.asleepNs },
  { colour: 'var(--muted)', ns: (time: ThreadTime) => time.unknownNs },
] as const;

/** Only means add up to a whole, so a thread time can differ from threads × the robust time per operation. */
const MEANS = 'These are means over all operations, so they can differ from the times in other tables.';

const REMAINDER =
  'Times on and waiting for a CPU are estimates, capped at what the trial’s length allows. Time asleep is the remainder, so it includes a thread’s late start or early end.';

/** The kind `ring` includes linked queues. */
const NOUNS: Readonly<Record<string, string>> = { ring: 'queue' };

function labelsOf([{ cell }]: readonly Entry[]): string[] {
  return ['work', `spinning and ${NOUNS[cell.kind] ?? cell.kind} code`, 'waiting for a CPU', 'asleep', 'unknown'];
}

export default {
  name: 'breakdown',
  title: 'Where the threads’ time goes',
  build(record, _section, summary) {
    const entries = entriesOf(summary);
    if (entries.length === 0) return noChart('no case has a result');
    const hasSteal = record.warnings.some(({ code }) => code === 'noise/steal');
    const asleep = entries.some(({ time }) => time.asleepNs !== null)
      ? ` ${REMAINDER}${hasSteal ? ' Steal time counts as asleep.' : ''}`
      : '';
    return {
      sentence: `${sentenceOfPeers(summary, entries)} ${MEANS}${asleep}`,
      chart: chart(entries, sharedTraits(summary)),
      table: table(entries),
      tableNote: MEANS + asleep,
    };
  },
} satisfies View;

/** The cheapest first. */
function entriesOf(summary: SectionSummary): Entry[] {
  return summary.rows
    .filter((row) => row.failure === null)
    .flatMap((row): Entry[] => {
      const time = threadTime(row.cell);
      return time === null ? [] : [{ name: cellName(row, summary), cell: row.cell, time }];
    })
    .sort((a, b) => a.time.totalNs - b.time.totalNs);
}

/** Parts of the whole; what is unknown or below zero is none. */
function sharesOf(time: ThreadTime): number[] {
  const parts = PARTS.map(({ ns }) => Math.max(0, ns(time) ?? 0));
  const sum = parts.reduce((total, part) => total + part, 0);
  return parts.map((part) => part / sum);
}

/** Extremes of one backend and one swept value, the largest: across them, the algorithm would not be the only change. */
function sentenceOfPeers(summary: SectionSummary, entries: readonly Entry[]): string {
  const rows = summary.rows.filter((row) => entries.some(({ cell }) => cell === row.cell));
  const order = (a: SummaryRow, b: SummaryRow): number =>
    (b.x ?? 0) - (a.x ?? 0) || a.cell.backend.localeCompare(b.cell.backend);
  const groups = Map.groupBy(rows.toSorted(order), ({ cell, x }) => `${cell.backend} ${x}`);
  const peers = groups.values().find(({ length }) => length > 1) ?? rows;
  if (peers.length === rows.length) return sentence(entries);
  const [{ cell, x }] = peers;
  const { x: axis } = summary.section;
  const backend = rows.some((row) => row.cell.backend !== cell.backend) ? `In ${backendName(cell)}` : '';
  const value = axis !== null && x !== null && rows.some((row) => row.x !== x) ? paramText(axis, x) : '';
  const scope = backend === '' ? `With ${value}` : `${backend}${value && ` with ${value}`}`;
  return `${scope}, ${sentence(entriesOf({ ...summary, rows: peers }))}`;
}

function sentence(entries: readonly Entry[]): string {
  const [cheapest] = entries;
  const dearest = entries[entries.length - 1];
  const labels = labelsOf(entries);
  const account = ({ time }: Entry) => {
    const largest = greatest(
      sharesOf(time).map((share, part) => ({ share, label: labels[part] })),
      ({ share }) => share,
    );
    return `${duration(time.totalNs)}, ${percent(largest.share)} of it ${largest.label}`;
  };
  const least = `${cheapest.name} takes the least thread time per ${operationName(cheapest.cell.metric)}: ${account(cheapest)}.`;
  return dearest === cheapest ? least : `${least} ${dearest.name} takes the most: ${account(dearest)}.`;
}

function chart(entries: readonly Entry[], notes: readonly string[]): ChartSpec {
  const labels = labelsOf(entries);
  const parts = PARTS.map(({ colour }, part) => ({ label: labels[part], colour }));
  const bars = entries.map(({ name, time }) => ({
    name,
    figure: duration(time.totalNs),
    value: { quantity: 'thread time', unit: 'ns', value: time.totalNs },
    shares: sharesOf(time),
  }));
  const figures = `right: per ${operationName(entries[0].cell.metric)}`;
  return stackedBars(parts, bars, ['% of thread time', figures, ...notes]);
}

function table(entries: readonly Entry[]): TextTwin {
  const time = (ns: number | null) => (ns === null ? '–' : duration(Math.max(0, ns)));
  const count = (value: number | null, per = 1) => (value === null ? '–' : significant(value * per));
  const known = PARTS.slice(0, -1);
  const head = [
    `mean per ${operationName(entries[0].cell.metric)}`,
    'thread time',
    ...labelsOf(entries).slice(0, -1),
    'CPU time',
    'voluntary switches per 1,000',
    'involuntary switches per 1,000',
    'failed attempts',
  ];
  const rows = entries.map(({ name, cell, time: all }) => [
    name,
    time(all.totalNs),
    ...known.map(({ ns }) => time(ns(all))),
    time(all.cpuNs),
    count(
      perOperation(cell, (thread) => thread.voluntarySwitches),
      1000,
    ),
    count(
      perOperation(cell, (thread) => thread.involuntarySwitches),
      1000,
    ),
    count(perOperation(cell, (thread) => thread.failedTries)),
  ]);
  return { head, rows };
}
