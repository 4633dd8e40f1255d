/** The generated part of docs/results.md, from the result files of the gallery: no value is written by hand. */

import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { shortTimes } from '../../src/io/quantity.ts';
import { storedTextNotice } from '../../src/results/caveats/stored-text.ts';
import type { NativeResult } from '../../src/results/format/native-result.ts';
import { findingText, screenFindings } from '../../src/results/text/finding-text.ts';
import { HEADLINE_LAB, headlineSpeedup } from './median-run.ts';
import { renderNative } from './native-section.ts';
import { platformOf, recordLink } from './record-origin.ts';
import { renderSimulated } from './simulated-section.ts';

/** @param titles - of the labs, by name. */
export function renderResults(
  gallery: readonly GalleryRecord[],
  titles: ReadonlyMap<string, string>,
  native: GalleryRecord<NativeResult>,
  simulated: readonly GalleryRecord[],
  ringRuns: readonly GalleryRecord[],
): string {
  const platform = platformOf(ringRuns[0].record.machine);
  const isHeadline = ({ record }: GalleryRecord): number => Number(record.lab.name === HEADLINE_LAB);
  return [
    `Unless another machine is named, measurements are from the *reference machine*: ${platform}. Each command links to its result file.`,
    ...gallery
      .toSorted((a, b) => isHeadline(b) - isHeadline(a))
      .map((one) => renderRecord(one, titles.get(one.record.lab.name) ?? one.record.lab.name, ringRuns)),
    renderSimulated(simulated, titles),
    renderNative(native),
  ].join('\n\n');
}

/** The lab's choice is left out, because it refers to the rows of its screen. */
function renderRecord(one: GalleryRecord, title: string, ringRuns: readonly GalleryRecord[]): string {
  const { record } = one;
  const origin = [recordLink(one, record.lab.version), storedTextNotice([record])];
  const others = screenFindings(record.overview)
    .slice(1)
    .map((finding) => `- ${findingText(finding)}`);
  return [
    `## ${title}`,
    `${record.headline}.`,
    others.join('\n'),
    record.lab.name === HEADLINE_LAB && renderSpread(ringRuns),
    `${origin.filter(Boolean).join('. ')}.`,
  ]
    .filter(Boolean)
    .join('\n\n');
}

function renderSpread(ringRuns: readonly GalleryRecord[]): string {
  const speedups = ringRuns.map(headlineSpeedup);
  const range = `${shortTimes(Math.min(...speedups))} to ${shortTimes(Math.max(...speedups))}`;
  return `This is the median of ${ringRuns.length} runs, in which the speedup over the textbook ring ranged from ${range}.`;
}
