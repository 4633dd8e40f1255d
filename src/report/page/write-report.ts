import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { originOf } from '../../io/earlier-file.ts';
import { PICTURE } from '../../io/file-formats.ts';
import { writeMarked } from '../../io/write.ts';
import { writePage } from '../../io/write-page.ts';
import { readResults } from '../../results/format/read-result.ts';
import { InvalidResult, readResultFile } from '../../results/format/result-file.ts';
import type { AnyRun, LabResult } from '../../results/format/schema.ts';
import { SUITE_SCHEMA_NAME, type SuiteResult } from '../../results/format/suite-result.ts';
import { atOneDistance, labsAtOneDistance } from '../../results/values/trials-at-distance.ts';
import { cellValues } from '../../results/values/value.ts';
import { drawCurveSlide } from '../charts/curve-slide.ts';
import { hasPictures, renderPng } from '../charts/picture.ts';
import { drawTableSlide } from '../charts/table-slide.ts';
import { indexUrlFor, sourceRootFor } from './links.ts';
import { type PageSource, renderReport } from './page.ts';
import { shareableSuite } from './shareable.ts';
import { renderSummary } from './suite/summary.ts';
import { loadView } from './view-folder.ts';

/**
 * Render a result file to the HTML beside it, and to a PNG: a view's own slide, the headline's curves or table, or a chart. A suite's file gives
 * its summary, and a report for each lab.
 *
 * @param path - a `lab-result` or `suite-result` file.
 * @param content - what the file holds, if it is at hand: its summaries are then not computed again.
 * @param indexFolder - where the caller will write the index that lists the report.
 * @returns the path of the HTML file: the same name with `.html` for `.json` or `.json.gz`.
 * @throws InvalidResult also where the file is valid and asks for what cannot be shown; ForeignFile, WriteFailed.
 */
export async function writeReport(
  path: string,
  content?: AnyRun | SuiteResult<AnyRun>,
  indexFolder?: string,
): Promise<string> {
  const bytes = readResultFile(path);
  const sha256 = createHash('sha256').update(bytes).digest('hex');
  const source = {
    fileName: basename(path),
    sha256,
    sourceRoot: sourceRootFor(path),
    indexUrl: indexUrlFor(path, indexFolder),
  };
  const shown = content ?? contentOf(bytes);
  const target = reportPath(path);
  if (shown.schema === SUITE_SCHEMA_NAME)
    await writeSuite(path, shareableSuite({ ...shown, runs: labsAtOneDistance(shown.runs) }), source);
  else await writeRun(target, atOneDistance(shown), source);
  return target;
}

/** A lab whose report fails does not cost the other pages: its error is thrown last. */
async function writeSuite(path: string, suite: SuiteResult, source: PageSource): Promise<void> {
  const pageOf = ({ lab }: LabResult) => reportPath(path, lab.name);
  const errors: unknown[] = [];
  const ofLab = { ...source, summaryUrl: encodeURIComponent(basename(reportPath(path))) };
  for (const record of suite.runs) await writeRun(pageOf(record), record, ofLab).catch((error) => errors.push(error));
  writePage(
    reportPath(path),
    await orInvalid(
      suite.runs,
      renderSummary(suite, source, (record) => basename(pageOf(record))),
    ),
  );
  if (errors.length > 0) throw errors[0];
}

function contentOf(bytes: Buffer): LabResult | SuiteResult {
  const { runs, suite } = readResults(bytes);
  return suite ?? runs[0];
}

async function writeRun(target: string, record: LabResult, source: PageSource): Promise<void> {
  const { page, curves, chart, table } = await orInvalid([record], renderReport(record, source));
  writePage(target, page);
  const path = target.replace(/html$/, 'png');
  const slide = await slideOf(record);
  if (slide) writeMarked(path, slide, PICTURE);
  // The user's own picture of that name, such as a screenshot, must not fail the report.
  if (slide || !hasPictures() || originOf(path, PICTURE) === 'foreign') return;
  const picture = (curves && drawCurveSlide(curves)) ?? (table && drawTableSlide(table)) ?? (chart && renderPng(chart));
  if (picture) writeMarked(path, picture, PICTURE);
}

/** @param lab - for a lab of a suite. Its name comes from the file, and must not lead out of the folder. */
export function reportPath(path: string, lab?: string): string {
  return beside(path, lab === undefined ? '.html' : `.${lab.replaceAll(/[^\w-]/g, '_')}.html`);
}

/** Where the PNG of a result file is, if it has one. */
export function slidePath(path: string): string {
  return beside(path, '.png');
}

function beside(path: string, extension: string): string {
  return `${path.replace(/(\.json)?(\.gz)?$/i, '')}${extension}`;
}

/** The schema accepts a trial whose rate overflows, but no statistic does. Any other failure to render is our bug. */
async function orInvalid<Page>(records: readonly LabResult[], page: Promise<Page>): Promise<Page> {
  try {
    return await page;
  } catch (cause) {
    const cell = records.flatMap(({ cells }) => cells).find((one) => !cellValues(one).every(Number.isFinite));
    if (cell === undefined) throw cause;
    throw new InvalidResult(
      `Expected a finite rate in every trial, found an infinite one in ${cell.id}: restore the file, or run the lab again.`,
      { cause },
    );
  }
}

async function slideOf(record: LabResult): Promise<Buffer | null> {
  for (const name of new Set(record.sections.flatMap(({ views }) => views))) {
    const slide = (await loadView(name)).slide?.(record);
    if (slide) return slide;
  }
  return null;
}
