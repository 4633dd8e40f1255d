/** The generated blocks of README.md and docs/choosing.md. Every measured value in it comes from the gallery. */
import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { UsageError } from '../../src/cli/terminal/failure.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { ratioText, significant } from '../../src/io/quantity.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { resamplingOf } from '../../src/results/values/resampling.ts';
import { ratioTo, type SummaryRow, summarize } from '../../src/results/values/summary.ts';
import { hardware } from './record-origin.ts';

const OBJECT = 'ring()';
/** How the README names the third-party baselines. */
const PEERS: Readonly<Record<string, string>> = { 'post-message': '`postMessage`', 'ringbuf-js': 'ringbuf.js' };

export function renderLabs(labs: Iterable<Pick<LabSpec, 'name' | 'question'>>): string {
  const rows = Array.from(labs, ({ name, question }) => [`[\`lab:${name}\`](../labs/${name}/README.md)`, question]);
  return markdownTable(['lab', 'question'], rows);
}

/** `ring()` against what a program could use instead, from the gallery's run of the ring lab. @throws UsageError if that lacks a case. */
export function renderHeadlines(gallery: readonly GalleryRecord[]): string {
  const record = gallery.find(({ record }) => record.lab.name === 'ringbuf')?.record;
  if (record === undefined) throw new UsageError('The gallery has no run of ringbuf: record one.');
  const single = (subject: string): SummaryRow => fastestIn(record, 'one-at-a-time', subject);
  const batched = (subject: string): SummaryRow => fastestIn(record, 'batching', subject);
  const awaited = (subject: string): SummaryRow => fastestIn(record, 'event-loop', subject);
  const rows = [
    headlineRow(awaited(OBJECT), awaited('post-message'), record, ['`for await`', 'a listener']),
    ...Object.keys(PEERS).map((peer) => headlineRow(single(OBJECT), single(peer), record)),
    ...Object.keys(PEERS).map((peer) => headlineRow(batched(OBJECT), batched(peer), record)),
    headlineRow(single(OBJECT), batched('post-message'), record),
  ];
  return [
    `Integers from one thread to another, in JavaScript, from \`npm run lab:ringbuf\` on ${hardware(record.machine).join(', ')}. The first row is the form of the example above; in the others, both threads block or poll. Each library has its fastest measured batch size. Parentheses give 95 % confidence intervals; **below 1x, crosscore is slower**.`,
    markdownTable(['crosscore', 'M items/s', 'compared with', 'M items/s', 'speedup'], rows),
  ].join('\n\n');
}

function fastestIn(record: LabResult, id: string, subject: string): SummaryRow {
  const [row] = (summarize(record).find(({ section }) => section.id === id)?.rows ?? [])
    .filter(({ cell, median }) => cell.subject === subject && median !== null)
    .sort((a, b) => (b.median ?? 0) - (a.median ?? 0));
  if (row === undefined)
    throw new UsageError(
      `The README shows ${subject} in the section ${id}, which the gallery's run lacks. Record it again.`,
    );
  return row;
}

/** @param forms - how each side receives single items. */
function headlineRow(ours: SummaryRow, theirs: SummaryRow, record: LabResult, forms: readonly string[] = []): string[] {
  const texts = ({ cell, x, median }: SummaryRow, form: string = 'one at a time'): string[] => [
    `${PEERS[cell.subject] ?? `\`${cell.subject}\``}, ${x === null ? form : `batches of ${x.toLocaleString('en-GB')}`}`,
    significant((median ?? 0) / 1e6),
  ];
  const ratio = ratioTo(ours.cell, theirs.cell, resamplingOf(record));
  return [...texts(ours, forms[0]), ...texts(theirs, forms[1]), ratio ? ratioText(ratio) : '–'];
}
