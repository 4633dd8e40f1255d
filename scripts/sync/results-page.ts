/** The generated part of docs/results.md, from the result files of the gallery: no value is written by hand. */

import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import type { AnySubject } from '../../src/contract.ts';
import { anchor, markdownTable } from '../../src/io/markdown-table.ts';
import { storedTextNotice } from '../../src/results/caveats/stored-text.ts';
import type { NativeResult } from '../../src/results/format/native-result.ts';
import { adviceSentence, answerSentence, cellsOf } from '../../src/results/text/words.ts';
import { renderNative } from './native-section.ts';
import { fastestFormNote, peerDifferences } from './peer-notes.ts';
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
  const summary = gallery.map((one) => [`[${titleOf(one)}](#${anchor(titleOf(one))})`, one.record.headline]);
  const sections = [
    ...gallery.map((one) => renderRecord(one, titleOf(one), subjects)),
    ...(simulated.length > 0 ? [renderSimulated(simulated, titles)] : []),
    ...(native ? [renderNative(native)] : []),
  ];
  return [markdownTable(['lab', 'main result'], summary), ...sections].join('\n\n');
}

function renderRecord(one: GalleryRecord, title: string, subjects: readonly AnySubject[]): string {
  const { record } = one;
  const { advice = [], answers } = record;
  const cells = cellsOf(record);
  // Several gains over one peer have the same note: it follows the first.
  const notes = [...advice.map(({ gain }) => gain), ...answers.map(({ figures }) => figures?.[0])]
    .map((figure) => fastestFormNote(figure, record))
    .map((note, at, all) => (all.indexOf(note) === at ? note : ''));
  const stored = storedTextNotice([record]);
  const sentences = [
    ...advice.map((one) => adviceSentence(one, cells)),
    ...answers.map((answer) => `${answer.question} ${answerSentence(answer, cells, Infinity)}`),
  ];
  // The summary has the headline, so only its exceptions stand here.
  const exceptions = answers.find(({ answer }) => answer.startsWith(record.headline))?.note?.split('\n') ?? [];
  const others = sentences.flatMap((sentence, at) => (sentence.includes(record.headline) ? [] : sentence + notes[at]));
  return [
    `## ${title}`,
    '',
    `${recordOrigin(one)}${stored === null ? '' : ` ${stored}.`}`,
    '',
    ...[...new Set([...exceptions, ...others])].map((sentence) => `- ${sentence}`),
    ...peerDifferences(record, subjects).flatMap((text) => ['', text]),
  ].join('\n');
}
