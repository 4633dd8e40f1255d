/** The files that `compare` writes for a reader: a slide, the main table and the page that links them. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { mainCsv } from '../../compare/files/main-csv.ts';
import { curveSlide, mainSlide } from '../../compare/files/main-slide.ts';
import { mainTable } from '../../compare/files/main-table.ts';
import { renderComparison } from '../../compare/page/page.ts';
import type { SpeedTable } from '../../compare/shared/tables/speed-table.ts';
import type { Answer } from '../../compare/shown-answer.ts';
import { hasChecksumIn, originOf } from '../../io/earlier-file.ts';
import { checksumOf, PAGE, PICTURE } from '../../io/file-formats.ts';
import { rejectForeign, updateFile, writeMarked, writeWhole } from '../../io/write.ts';
import { writePage } from '../../io/write-page.ts';
import { drawCurveSlide } from '../../report/charts/curve-slide.ts';
import { hasPictures } from '../../report/charts/picture.ts';
import { drawSeriesSlide } from '../../report/charts/series-slide.ts';
import { hasCanvas } from '../../report/charts/slide.ts';
import { BYTE_ORDER_MARK } from '../../results/format/csv.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import type { TextOutput } from '../terminal/output-text.ts';

const FILES = { slide: 'comparison.png', table: 'comparison.csv', page: 'comparison.html' } as const;

/** @throws ForeignFile, WriteFailed. */
export function writeAnswer(output: TextOutput, folder: string, answer: Answer): void {
  const [slidePath, tablePath, pagePath] = [FILES.slide, FILES.table, FILES.page].map((name) => join(folder, name));
  rejectForeign(pagePath, PAGE);
  const main = mainTable(answer);
  const earlierSlide = originOf(slidePath, PICTURE);
  // The user's own picture of that name, such as a screenshot, must not fail the comparison.
  const picture = hasCanvas() && earlierSlide !== 'foreign' ? drawPicture(main, answer) : undefined;
  const csv = [BYTE_ORDER_MARK, ...mainCsv(main, answer)].join('');
  const downloads = { table: FILES.table, tableChecksum: checksumOf(csv), ...(picture && { slide: FILES.slide }) };
  const page = renderComparison(answer, downloads);

  if (picture) {
    writeMarked(slidePath, picture, PICTURE);
    output.line(`Slide:  ${toCaller(slidePath)}`);
  } else if (earlierSlide === 'unedited') {
    // It would pass for the slide of this comparison.
    rmSync(slidePath);
  }
  if (hasChecksumIn(tablePath, pagePath)) updateFile(tablePath, csv);
  else writeWhole(tablePath, csv);
  output.line(`Table:  ${toCaller(tablePath)}`);
  writeComparisonPage(output, folder, page);
}

function drawPicture(main: SpeedTable, answer: Answer): Buffer | undefined {
  const curves = hasPictures() ? curveSlide(answer) : undefined;
  if (curves !== undefined) return drawCurveSlide(curves);
  const bars = mainSlide(main, answer);
  return bars && drawSeriesSlide(bars);
}

export function writeComparisonPage(output: TextOutput, folder: string, page: string): void {
  const path = join(folder, FILES.page);
  writePage(path, page);
  output.line(`Page:   ${toCaller(path)}`);
}
