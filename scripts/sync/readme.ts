/** The measured values in README.md, and their table in docs/results.md. All come from the gallery's runs of the ring lab. */
import { isDeepStrictEqual } from 'node:util';
import { type GalleryRecord, readRepeats } from '../../src/cli/lab/gallery.ts';
import { UsageError } from '../../src/cli/terminal/failure.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { shortTimes, twoDigits, withInterval } from '../../src/io/quantity.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { median } from '../../src/stats/median.ts';

/** The lab whose run gives the README its screen, its diagram and its table. */
export const HEADLINE_LAB = 'ringbuf';

/** The cases that the lab's headline compares. */
const CACHING_CASES: readonly string[] = [
  'ringbuf/ring.throughput/spsc-cached/wasm/2/cores',
  'ringbuf/ring.throughput/spsc-padded/wasm/2/cores',
];

/** How the README names the third-party baselines. */
const PEERS: Readonly<Record<string, string>> = { 'post-message': '`postMessage`', 'ringbuf-js': 'ringbuf.js' };

/** @param form - how it receives items, if not in batches. */
type Side = readonly [subject: string, section: string, form?: string];
type Headline = readonly [item: string, ours: Side, theirs: Side];
type Run = ReturnType<typeof summarize>;

const awaited = (subject: string, section: string): [Side, Side] => [
  [subject, section, '`for await`'],
  ['post-message', section, 'a listener'],
];

const CHANNELS: readonly Headline[] = [
  ['small object', ...awaited('channel()', 'objects')],
  ['1 KiB', ...awaited('channel()', 'bytes')],
];
const INTO_EVENT_LOOP: Headline = ['integer', ...awaited('ring()', 'event-loop')];
const AGAINST_BATCHES: Headline = ['integer', ['ring()', 'one-at-a-time'], ['post-message', 'batching']];
/** The run that the README shows has the median of this speedup. */
const SINGLE_ITEMS: Headline = ['integer', ['ring()', 'one-at-a-time'], ['post-message', 'one-at-a-time']];

const HEADLINES: readonly Headline[] = [
  ...['one-at-a-time', 'batching'].flatMap((section) =>
    Object.keys(PEERS).map((peer) => ['integer', ['ring()', section], [peer, section]] as const),
  ),
  INTO_EVENT_LOOP,
  AGAINST_BATCHES,
  ...CHANNELS,
];

export const README_HEADLINES: readonly Headline[] = [SINGLE_ITEMS, INTO_EVENT_LOOP, AGAINST_BATCHES];

/** Compares the library with what a program could use instead. @throws UsageError if a run lacks a case, or the shown one is not the median. */
export function renderHeadlines(gallery: readonly GalleryRecord[], headlines: readonly Headline[] = HEADLINES): string {
  const shown = headlineRun(gallery);
  const records = readRepeats(shown);
  const runs = records.map((record) => summarize(record));
  const singleItems = compare(runs, SINGLE_ITEMS).speedups;
  if (singleItems[0] !== median(singleItems))
    throw new UsageError(
      `${shown.path} must have the median speedup of an odd number of runs: ${singleItems.join(', ')}.`,
    );
  const rows = headlines.map((headline) => {
    const { sides, speedups } = compare(runs, headline);
    const texts = sides.flatMap(({ label, rates }) => [label, twoDigits(median(rates) / 1e6)]);
    return [headline[0], ...texts, medianWithRange(speedups)];
  });
  return [
    `Medians of ${runs.length} runs of \`npm run lab:ringbuf\`, with their range in brackets. Caching the index gives ${medianWithRange(records.map(cachingSpeedup))}.`,
    'From one thread to another, in JavaScript. **Below 1x, crosscore is slower.**',
    markdownTable(['item', 'crosscore', 'M/s', 'compared with', 'M/s', 'speedup'], rows),
  ].join('\n\n');
}

function medianWithRange(speedups: readonly number[]): string {
  const range = { low: Math.min(...speedups), high: Math.max(...speedups) };
  return withInterval(shortTimes(median(speedups)), range, { format: twoDigits });
}

/** @throws UsageError if the run does not state that speedup. */
function cachingSpeedup({ overview, runId }: LabResult): number {
  const figures = overview?.findings.map(({ figure }) => figure) ?? [];
  const caching = figures.find((figure) => isDeepStrictEqual(figure?.cells, CACHING_CASES));
  if (!caching) throw new UsageError(`Run ${runId} of the gallery has no finding on caching. Record it again.`);
  return caching.estimate;
}

interface Measured {
  readonly label: string;
  /** Items per second in each run. The shown run is the first. */
  readonly rates: readonly number[];
}

function compare(runs: readonly Run[], [, ...named]: Headline): { sides: Measured[]; speedups: number[] } {
  const [ours, theirs] = named.map((side) => fastestOf(runs, side));
  return { sides: [ours, theirs], speedups: ours.rates.map((rate, run) => rate / theirs.rates[run]) };
}

/** A side with its fastest batch size in the shown run. */
function fastestOf(runs: readonly Run[], [subject, id, form = 'one at a time']: Side): Measured {
  const rows = runs
    .flatMap((sections) => sections.find(({ section }) => section.id === id)?.rows ?? [])
    .filter((row) => row.cell.subject === subject && row.median !== null);
  const complete = [...Map.groupBy(rows, ({ x }) => x)].filter(([, { length }]) => length === runs.length);
  if (complete.length === 0)
    throw new UsageError(
      `The README shows ${subject} in the section ${id}, which a run of the gallery lacks. Record it again.`,
    );
  const measured = complete.map(([batch, cases]): Measured => {
    const how = batch === null ? form : `batches of ${batch.toLocaleString('en-GB')}`;
    return { label: `${PEERS[subject] ?? `\`${subject}\``}, ${how}`, rates: cases.map((row) => row.median ?? 0) };
  });
  return measured.sort((a, b) => b.rates[0] - a.rates[0])[0];
}

/** @throws UsageError if the gallery has no run of the README's lab. */
export function headlineRun(gallery: readonly GalleryRecord[]): GalleryRecord {
  const found = gallery.find(({ record }) => record.lab.name === HEADLINE_LAB);
  if (found === undefined) throw new UsageError(`The gallery has no run of ${HEADLINE_LAB}: record one.`);
  return found;
}
