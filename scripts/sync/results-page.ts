/** docs/results.md and the README's figures, from the records of the gallery: no figure is written by hand. */

import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import type { AnySubject } from '../../src/contract.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import type { NativeResult } from '../../src/results/format/native-result.ts';
import { adviceSentence, answerSentence, cellsOf, claimSentence, VERDICT_WORDS } from '../../src/results/words.ts';
import { renderNative } from './native-section.ts';
import { fastestFormNote, peerDifferences } from './peer-notes.ts';
import { recordOrigin } from './record-origin.ts';
import { renderSimulated } from './simulated-section.ts';

/** Of the README. */
const MOST_FIGURES = 3;

/** @param titles - of the labs, by name. @param subjects - their descriptors say how peers differ. */
export function renderResults(
  gallery: readonly GalleryRecord[],
  titles: ReadonlyMap<string, string>,
  native: GalleryRecord<NativeResult> | null,
  simulated: readonly GalleryRecord[] = [],
  subjects: readonly AnySubject[] = [],
): string {
  const sections = [
    ...gallery.map((one) => renderRecord(one, titles.get(one.record.lab.name) ?? one.record.lab.name, subjects)),
    ...(simulated.length > 0 ? [renderSimulated(simulated, gallery, titles)] : []),
    ...(native ? [renderNative(native)] : []),
  ];
  return `# Results

Written by \`npm run sync\` from the newest records in [reports/gallery](../reports/gallery); do not edit. One run of each lab: another machine,
and another hour of this one, give other figures. Ranges are 95 % intervals within the run. [How a figure comes about](guide/measuring.md).

${sections.join('\n\n')}
`;
}

function renderRecord(one: GalleryRecord, title: string, subjects: readonly AnySubject[]): string {
  const { record } = one;
  const { advice = [], answers, claims } = record;
  const cells = cellsOf(record);
  // Several gains over one peer have the same note: it follows the first.
  const notes = [...advice.map(({ gain }) => gain), ...answers.map(({ figures }) => figures?.[0])]
    .map((figure) => fastestFormNote(figure, record))
    .map((note, at, all) => (all.indexOf(note) === at ? note : ''));
  const sentences = [
    ...advice.map((one) => adviceSentence(one, cells)),
    ...answers.map((answer) => `${answer.question} ${answerSentence(answer, cells)}`),
  ];
  const rows = claims.map((claim) => [claim.title, VERDICT_WORDS[claim.verdict], claimSentence(claim, cells)]);
  return [
    `## ${title}`,
    '',
    recordOrigin(one),
    '',
    ...sentences.map((sentence, at) => `- ${sentence}${notes[at]}`),
    '',
    markdownTable(['claim', 'verdict', 'evidence'], rows),
    ...peerDifferences(record, subjects).flatMap((text) => ['', text]),
  ].join('\n');
}

/** The largest gains over what a program would use otherwise, one of a lab. `titles`: of the labs, by name. */
export function renderFigures(gallery: readonly GalleryRecord[], titles: ReadonlyMap<string, string>): string {
  const gains = gallery.flatMap(({ record }) => {
    const [best] = [...(record.advice ?? [])].sort((a, b) => (b.gain?.low ?? 0) - (a.gain?.low ?? 0));
    return best?.gain
      ? [
          {
            low: best.gain.low ?? 0,
            text: `**${titles.get(record.lab.name) ?? record.lab.name}.** ${adviceSentence(best, cellsOf(record))}${fastestFormNote(best.gain, record)}`,
          },
        ]
      : [];
  });
  const most = gains.sort((a, b) => b.low - a.low).slice(0, MOST_FIGURES);
  return most.map(({ text }) => `- ${text}`).join('\n');
}
