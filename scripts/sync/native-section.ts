/** The section of docs/results.md about `npm run bench:native`. */

import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { markdownRow } from '../../src/io/markdown-table.ts';
import { percent, significant } from '../../src/io/quantity.ts';
import { builtWith, costTexts } from '../../src/report/terminal/native-text.ts';
import type { NativeResult, Phase, RowResult } from '../../src/results/format/native-result.ts';
import { platformOf, recordLink } from './record-origin.ts';

const MEANING = `crosscore and the C++ libraries run on the same two CPUs. Times are per operation, and speedups are over the fastest C++ library.
A speedup has a 95 % confidence interval in brackets if at least six rounds contribute to it.

"The same ring in C++" is a translation of \`spsc-cached\`. With JavaScript's sequentially consistent stores, the difference is the overhead of the backend. With
release stores, it also includes the cost of that stronger memory order.

The core-to-core round trip [varies on virtual machines](reference/method.md#noise-on-virtual-machines), so the table has only the trials during which it was near its most common value.`;

export function renderNative(native: GalleryRecord<NativeResult>): string {
  const { record } = native;
  const [longest] = record.phases.toSorted((a, b) => b.share - a.share);
  const origin = `${recordLink(native)}: ${builtWith(record).join(', ')}. Measured on ${platformOf(record.machine)}.`;
  return ['## Against C++', MEANING, origin, renderPhase(longest), renderNotes(longest)].filter(Boolean).join('\n\n');
}

/** What differs from the C++ programs. */
function renderNotes({ rows }: Phase): string {
  return rows
    .flatMap(({ title, notes = [] }) => (notes.length > 0 ? `- **${title}:** ${notes.join(' ')}` : []))
    .join('\n');
}

function renderPhase({ roundTripNs, share, rows }: Phase): string {
  const part = share < 1 ? ` (${percent(share)} of the run)` : '';
  return [
    `While the core-to-core round trip took ${significant(roundTripNs)} ns${part}:`,
    '',
    '| task | algorithm | JavaScript, ns | speedup | WebAssembly, ns | speedup | fastest in C++, ns |',
    '| --- | --- | ---: | ---: | ---: | ---: | --- |',
    ...rows.flatMap(renderRow),
  ].join('\n');
}

/** The title and the peer stand in the first line only. */
function renderRow({ title, subjects, peers: [best] }: RowResult): string[] {
  const peer = best ? `${best.name} ${significant(best.ns)}` : '–';
  return subjects.map(({ name, costs }, i) => {
    const [first, last] = [title, peer].map((text) => (i === 0 ? text : ''));
    return markdownRow([first, name, ...costTexts(costs.js, best), ...costTexts(costs.wasm, best), last]);
  });
}
