/** The generated part of docs/results.md, from the result files of the gallery: no value is written by hand. */

import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import type { AnySubject } from '../../src/contract.ts';
import { storedTextNotice } from '../../src/results/caveats/stored-text.ts';
import type { NativeResult } from '../../src/results/format/native-result.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { renderNative } from './native-section.ts';
import { recordOrigin } from './record-origin.ts';
import { renderSimulated } from './simulated-section.ts';

/** @param titles - of the labs, by name. @param subjects - their descriptors say how peers differ. */
export function renderResults(
  gallery: readonly GalleryRecord[],
  titles: ReadonlyMap<string, string>,
  native: GalleryRecord<NativeResult> | null,
  simulated: readonly GalleryRecord[] = [],
  subjects: readonly AnySubject[] = [],
): string {
  const titleOf = ({ record }: GalleryRecord): string => titles.get(record.lab.name) ?? record.lab.name;
  const sections = [
    ...gallery.map((one) => renderRecord(one, titleOf(one), subjects)),
    ...(simulated.length > 0 ? [renderSimulated(simulated, titles)] : []),
    ...(native ? [renderNative(native)] : []),
  ];
  return sections.join('\n\n');
}

function renderRecord(one: GalleryRecord, title: string, subjects: readonly AnySubject[]): string {
  const { record } = one;
  const stored = storedTextNotice([record]);
  const exceptions = record.answers.find(({ answer }) => answer.startsWith(record.headline))?.note;
  return [
    `## ${title}`,
    `${record.headline}.`,
    exceptions?.replaceAll(/^/gm, '- '),
    ...peerDifferences(record, subjects),
    `${recordOrigin(one)}${stored === null ? '' : ` ${stored}.`}`,
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** For each peer of a run whose descriptor says so, how it is used differently from our subjects. */
function peerDifferences(record: LabResult, subjects: readonly AnySubject[]): string[] {
  return subjects
    .filter(({ name }) => record.cells.some(({ subject }) => subject === name))
    .flatMap(({ name, peer }) => (peer?.differs ? `\`${name}\` ${peer.differs}.` : []));
}
