/** The key below the scoreboard, on the page and on the slide. */

import { counted, listed } from '../../io/counted.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { noisyNote } from '../../results/caveats/noisy-value.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { objectsNote, SUMMED_NOTE } from '../../results/text/caption.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import { whyUnranked } from '../../results/values/workloads.ts';
import { type Scoreboard, scoresIn } from './scoreboard.ts';
import { UNDECIDED_MARK } from './scores.ts';
import { SHADE_LABELS } from './shades.ts';

export const SHADES_TITLE = 'The shade shows the slowdown against the row’s fastest:';

/** Returns the label of each shade, up to the darkest that occurs. */
export function shadeLabels({ blocks }: Scoreboard): string[] {
  const darkest = Math.max(...scoresIn(blocks).map(({ shade }) => shade ?? 0));
  return SHADE_LABELS.slice(0, darkest + 1);
}

/** Returns the sentences that explain the values and their marks. */
export function boardNotes(record: LabResult, board: Scoreboard): string[] {
  const { blocks, omitted } = board;
  const scores = scoresIn(blocks);
  const unranked = scores
    .filter(({ standing }) => standing === 'unranked')
    .map(({ strategy, row }) => `${strategy} ${whyUnranked(row.cell, record)}`);
  const hasGaps = blocks.some(({ rows, strategies }) => rows.some((row) => row.scores.length < strategies.length));
  const doubt = isSimulated(record)
    ? 'is within the simulation’s error of the fastest'
    : 'is not clearly slower than the fastest';
  const notes = [
    ...valueNotes(record, board),
    scores.some(({ isNoisy }) => isNoisy) && noisyNote(record),
    scores.some(({ isUndecided }) => isUndecided) && `${UNDECIDED_MARK}\u00a0marks a value that ${doubt}.`,
    unranked.length > 0 && `A value in parentheses is not ranked, because ${listed([...new Set(unranked)])}.`,
    hasGaps && 'An empty cell was not measured.',
    omitted > 0 && `The sections below show ${counted(omitted, 'more workload')}.`,
  ];
  return notes.filter((note) => note !== false);
}

function valueNotes(record: LabResult, { blocks, table }: Scoreboard): string[] {
  const declared = table === undefined ? undefined : record.overview.tables[table];
  // The scoreboard has its own note on noisy values.
  if (declared) return [declared.caption ?? [], declared.notes].flat().filter((note) => note !== noisyNote(record));
  const cells = scoresIn(blocks).map(({ row }) => row.cell);
  const throughput = cells.some(sumsThreads) ? SUMMED_NOTE : undefined;
  return [throughput, objectsNote(record, cells)].filter((note) => note !== undefined);
}
