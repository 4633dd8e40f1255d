/** The generated blocks of README.md. Every measured value in it comes from the gallery. */
import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { UsageError } from '../../src/cli/terminal/failure.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { significant } from '../../src/io/quantity.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { costTexts } from '../../src/report/terminal/native-text.ts';
import { figureRange, figureValue } from '../../src/results/figure-text.ts';
import type { NativeResult } from '../../src/results/format/native-result.ts';
import type { Figure, LabResult } from '../../src/results/format/schema.ts';
import { backendName } from '../../src/results/series-style.ts';
import { cellsOf } from '../../src/results/words.ts';
import { fastestFormNote, isPeer } from './peer-notes.ts';
import { hardware } from './record-origin.ts';

/** The labs on the most familiar structures. The choice does not depend on how large the speedups are. */
const HEADLINE_LABS = ['ringbuf', 'locks', 'counters', 'barriers'];

/** Rows of `npm run bench:native`, each with the default algorithm of its object, or the one that C++ uses too. */
const NATIVE_ROWS = [
  { title: 'Ring, one item at a time', subject: 'spsc-cached' },
  { title: 'Ring, 256 items per call', subject: 'spsc-cached' },
  { title: 'Mutex, two threads, empty section', task: 'Mutex, empty critical section', subject: 'futex' },
  { title: 'Mutex, 100 ns inside', task: 'Mutex, critical section of 100 ns', subject: 'futex' },
  { title: 'Counter', subject: 'fetch-add' },
];

export function renderLabs(labs: Iterable<Pick<LabSpec, 'name' | 'question'>>): string {
  const rows = Array.from(labs, ({ name, question }) => [`[\`lab:${name}\`](labs/${name}/README.md)`, question]);
  return markdownTable(['lab', 'question'], rows);
}

export function renderHeadlines(gallery: readonly GalleryRecord[], titles: ReadonlyMap<string, string>): string {
  const records = HEADLINE_LABS.flatMap((lab) => gallery.find(({ record }) => record.lab.name === lab)?.record ?? []);
  const headlines = records.flatMap((record) =>
    gainsOf(record).map(({ gain, when }) => {
      const task = [titles.get(record.lab.name) ?? record.lab.name, when].filter(Boolean).join(', ');
      return { row: [task, ...gainTexts(gain, record)], note: fastestFormNote(gain, record) };
    }),
  );
  const machines = new Set(records.map(({ machine }) => hardware(machine).join(', ')));
  return [
    `Measured on ${[...machines].join(' and on ')}. Parentheses give 95 % confidence intervals.`,
    markdownTable(
      ['task', 'algorithm', 'compared with', 'speedup'],
      headlines.map(({ row }) => row),
    ),
    ...headlines.flatMap(({ note }) => note.trim() || []),
  ].join('\n\n');
}

/** The lab's answers that compare with a third-party baseline, then its first recommendation with a significant speedup. */
function gainsOf(record: LabResult): { gain: Figure; when?: string | undefined }[] {
  const cells = cellsOf(record);
  const overPeers = record.answers.flatMap(({ figures: [gain] = [] }) => {
    const baseline = cells.get(gain?.cells[1] ?? '');
    return baseline && isPeer(baseline, record) ? [{ gain }] : [];
  });
  const { gain, when } = record.advice?.find(({ gain }) => (gain?.low ?? 0) > 1) ?? {};
  return [...overPeers, ...(gain ? [{ gain, when }] : [])];
}

function gainTexts(gain: Figure, record: LabResult): string[] {
  const cells = gain.cells.flatMap((id) => cellsOf(record).get(id) ?? []);
  const names = cells.map(({ subject }) => {
    const title = record.subjects.find(({ name }) => name === subject)?.title.split(': ')[0] ?? subject;
    return `[${title}](docs/catalogue.md#${subject}) (\`${subject}\`)`;
  });
  return [...names, `${figureValue(gain)} (${figureRange(gain)}) in ${backendName(cells[0])}`];
}

/** Each row is from the longest phase that measured it. @throws UsageError if none did. */
export function renderNativeHeadlines({ path, record }: GalleryRecord<NativeResult>): string {
  const rows = record.phases.toSorted((a, b) => b.share - a.share).flatMap((phase) => phase.rows);
  const body = NATIVE_ROWS.map(({ title, task = title, subject }) => {
    const row = rows.find(
      (one) => one.title === title && one.peers.length > 0 && one.subjects.some(({ name }) => name === subject),
    );
    const costs = row?.subjects.find(({ name }) => name === subject)?.costs;
    const best = row?.peers[0];
    if (!costs || !best)
      throw new UsageError(`The README shows ${subject} in the row "${title}", which ${path} lacks. Measure it again.`);
    const ratios = [costs.wasm, costs.js].map((cost) => costTexts(cost, best)[1] || '–');
    return [`${task} (\`${subject}\`)`, `${best.name}, ${significant(best.ns)} ns`, ...ratios];
  });
  return markdownTable(['task', 'fastest in C++', 'WebAssembly ÷ C++', 'JavaScript ÷ C++'], body);
}
