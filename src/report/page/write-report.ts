import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { SLIDE_MARK, writePage } from '../../io/write-page.ts';
import { readResult } from '../../results/format/read-result.ts';
import { InvalidResult, readResultFile } from '../../results/format/result-file.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { type PageSource, renderPage } from './page.ts';
import { loadView } from './view-folder.ts';

/**
 * Render a result file to the HTML beside it, and to a PNG for slides where a view of it has one.
 *
 * @param path - a `lab-result` file.
 * @param record - what the file holds, if it is at hand: its summaries are then not computed again.
 * @returns the path of the HTML file: the same name with `.html` for `.json` or `.json.gz`.
 * @throws InvalidResult also where the file is valid and asks for what cannot be shown; ForeignPage, WriteFailed.
 */
export async function writeReport(path: string, record?: LabResult): Promise<string> {
  const bytes = readResultFile(path);
  const sha256 = createHash('sha256').update(bytes).digest('hex');
  const target = beside(path, '.html');
  const shown = record ?? readResult(bytes);
  writePage(target, await render(shown, { fileName: basename(path), sha256 }));
  const slide = await slideOf(shown);
  if (slide) writePage(slidePath(path), slide, SLIDE_MARK);
  return target;
}

/** Where the PNG of a result file is, if it has one. */
export function slidePath(path: string): string {
  return beside(path, '.png');
}

function beside(path: string, extension: string): string {
  return `${path.replace(/(\.json)?(\.gz)?$/i, '')}${extension}`;
}

/** A value that no statistic takes or a view that does not exist: the schema cannot know them, and the file is at fault. */
async function render(record: LabResult, source: PageSource): Promise<string> {
  try {
    return await renderPage(record, source);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new InvalidResult(`Expected a result that can be shown, but this one cannot (${error.message}).`, {
      cause: error,
    });
  }
}

async function slideOf(record: LabResult): Promise<Buffer | null> {
  for (const name of new Set(record.sections.flatMap(({ views }) => views))) {
    const slide = (await loadView(name)).slide?.(record);
    if (slide) return slide;
  }
  return null;
}
