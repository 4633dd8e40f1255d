/** What the docs say beside a gain over a third-party baseline, so that its slowest form does not stand for the library. */
import type { AnySubject } from '../../src/contract.ts';
import type { Cell, Figure, LabResult } from '../../src/results/format/schema.ts';
import { figureClause, figureRange } from '../../src/results/text/figure-text.ts';
import { paramText } from '../../src/results/text/param-text.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import { ratioTo } from '../../src/results/values/compare-cells.ts';
import { resamplingOf } from '../../src/results/values/resampling.ts';
import { summarize } from '../../src/results/values/summary.ts';

function isPeer({ subject }: Cell, record: LabResult): boolean {
  return record.subjects.some(({ name, facts }) => name === subject && 'peer' in facts);
}

/**
 * If `figure` is a gain over a peer that was faster in another section of the run: the comparison in that section, where
 * both sides have the same parameters. Otherwise nothing. The text starts with a space.
 */
export function fastestFormNote(figure: Figure | null | undefined, record: LabResult): string {
  const cells = cellsOf(record);
  const peer = cells.get(figure?.cells[1] ?? '');
  if (!figure || !peer || !isPeer(peer, record)) return '';
  const rows = summarize(record)
    .flatMap(({ section, rows }) => rows.map(({ cell, perOpNs }) => ({ section, cell, ns: perOpNs ?? Infinity })))
    .filter(({ cell }) => cell.backend === peer.backend && cell.metric.ops === peer.metric.ops)
    .sort((a, b) => a.ns - b.ns);
  const [best, quoted] = [
    rows.find(({ cell }) => cell.subject === peer.subject),
    rows.find(({ cell }) => cell === peer),
  ];
  if (!best || !quoted || best.section === quoted.section) return '';
  const { section, cell: fastest } = best;
  const { x } = section;
  const ours = rows.find(
    (row) =>
      row.section === section && !isPeer(row.cell, record) && (x === null || row.cell.params[x] === fastest.params[x]),
  );
  const ratio = ours && ratioTo(ours.cell, fastest, resamplingOf(record));
  if (!ratio) return '';
  const gain: Figure = { cells: [ours.cell.id, fastest.id], unit: 'x', quantity: 'speed', ...ratio };
  const form = x === null ? `"${section.title}"` : `${paramText(x, fastest.params[x])} for both`;
  const range = figureRange(gain);
  return (
    ` The speedup over ${peer.subject} is for the workload "${quoted.section.title}". In the workload where ${peer.subject} is fastest (${form}), ` +
    `${figureClause(gain, cells)}${range && ` (95 % CI ${range})`}.`
  );
}

/** For each peer of a run whose descriptor says so, how it is used differently from our subjects. */
export function peerDifferences(record: LabResult, subjects: readonly AnySubject[]): string[] {
  return subjects
    .filter(({ name }) => record.cells.some(({ subject }) => subject === name))
    .flatMap(({ name, peer }) => (peer?.differs ? `\`${name}\` ${peer.differs}.` : []));
}
