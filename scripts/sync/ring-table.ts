/** The table in docs/results.md that compares the library's queues with their baselines in the ring lab. */
import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { UsageError } from '../../src/cli/terminal/failure.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { shortTimes, significant } from '../../src/io/quantity.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { headlineSpeedup, medianRun } from './median-run.ts';

/** How the table names the third-party baselines. */
const PEERS: Readonly<Record<string, string>> = { 'post-message': '`postMessage`', 'ringbuf-js': 'ringbuf.js' };

type Side = readonly [subject: string, section: string];
type Headline = readonly [ours: Side, theirs: Side];
type Run = ReturnType<typeof summarize>;

const HEADLINES: readonly Headline[] = [
  ...['one-at-a-time', 'batching'].flatMap((section) =>
    Object.keys(PEERS).map(
      (peer) =>
        [
          ['ring()', section],
          [peer, section],
        ] as const,
    ),
  ),
  [
    ['ring()', 'one-at-a-time'],
    ['post-message', 'batching'],
  ],
];

/** Rates and speedups are those of one run, so a speedup is the quotient of its rates. @throws UsageError if a run lacks a case. */
export function renderRingTable(records: readonly GalleryRecord[]): string {
  const shown = medianRun(records);
  const runs = [shown, ...records.filter((other) => other !== shown)].map(({ record }) => summarize(record));
  const rows = HEADLINES.map((headline) => {
    const { sides, speedups } = compare(runs, headline);
    const texts = sides.flatMap(({ label, rates }) => [label, significant(rates[0] / 1e6)]);
    return [...texts, shortTimes(speedups[0]), rangeOf(speedups)];
  });
  return [
    `This is the median of ${runs.length} runs, in which the speedup over the textbook ring ranged from ${rangeOf(records.map(headlineSpeedup))}. In the table, one thread sends integers to another, in JavaScript.`,
    markdownTable(['crosscore', 'M/s', 'compared with', 'M/s', 'speedup', `in all ${runs.length} runs`], rows),
  ].join('\n\n');
}

function rangeOf(speedups: readonly number[]): string {
  return `${shortTimes(Math.min(...speedups))} to ${shortTimes(Math.max(...speedups))}`;
}

interface Measured {
  readonly label: string;
  /** Items per second in each run. The shown run is the first. */
  readonly rates: readonly number[];
}

function compare(runs: readonly Run[], headline: Headline): { sides: Measured[]; speedups: number[] } {
  const [ours, theirs] = headline.map((side) => fastestOf(runs, side));
  return { sides: [ours, theirs], speedups: ours.rates.map((rate, run) => rate / theirs.rates[run]) };
}

/** A side with its fastest batch size in the shown run. */
function fastestOf(runs: readonly Run[], [subject, id]: Side): Measured {
  const rows = runs
    .flatMap((sections) => sections.find(({ section }) => section.id === id)?.rows ?? [])
    .filter((row) => row.cell.subject === subject && row.median !== null);
  const complete = [...Map.groupBy(rows, ({ x }) => x)].filter(([, { length }]) => length === runs.length);
  if (complete.length === 0)
    throw new UsageError(
      `docs/results.md shows ${subject} in the section ${id}, which a run of the gallery lacks. Record it again.`,
    );
  const measured = complete.map(([batch, cases]): Measured => {
    const how = batch === null ? 'one at a time' : `batches of ${batch.toLocaleString('en-GB')}`;
    return { label: `${PEERS[subject] ?? `\`${subject}\``}, ${how}`, rates: cases.map((row) => row.median ?? 0) };
  });
  return measured.sort((a, b) => b.rates[0] - a.rates[0])[0];
}
