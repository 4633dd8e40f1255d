/** Writes what a run leaves on disk. */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { writeIndex } from '../../compare/index-page/write-index.ts';
import { ForeignFile, updateFile, writeBeforeAnalysis } from '../../io/write.ts';
import { shareable } from '../../report/page/shareable.ts';
import { slidePath, writeReport } from '../../report/page/write-report.ts';
import type { AnyRun } from '../../results/format/schema.ts';

export interface Saved {
  readonly result?: string;
  /** The last save during the run, if the final one failed. It may lack trials, so it is not the result. */
  readonly checkpoint?: string;
  readonly report?: string;
  /** A PNG, where one could be drawn. */
  readonly slide?: string;
  /** Why there is no new index, where the one that stands there is not ours. */
  readonly notice?: string;
  /** Why the rest is missing. */
  readonly error?: Error;
}

/** Writes the result file of a run that has no conclusions yet. `saveRun` replaces it. */
export function saveTrials(out: string, record: AnyRun): void {
  writeBeforeAnalysis(resultPath(out, record), textOf(record));
}

function textOf(record: AnyRun): string {
  return `${JSON.stringify(shareable(record))}\n`;
}

function resultPath(out: string, { runId }: AnyRun): string {
  return join(out, `${runId}.json`);
}

/** Never rejects: the figures are still to be printed. @param out - the folder of the lab's results. */
export async function saveRun(out: string, record: AnyRun): Promise<Saved> {
  const saved: { -readonly [key in keyof Saved]: Saved[key] } = {};
  const result = resultPath(out, record);
  try {
    updateFile(result, textOf(record));
    saved.result = result;
    saved.report = await writeReport(result, record, dirname(out));
    if (existsSync(slidePath(result))) saved.slide = slidePath(result);
    writeIndex(dirname(out));
  } catch (error) {
    if (error instanceof ForeignFile) saved.notice = error.message;
    else saved.error = error as Error;
  }
  return withCheckpoint(saved, result);
}

/** Names the file of an earlier save, if the final one has failed. */
export function withCheckpoint(saved: Saved, path: string): Saved {
  return saved.result === undefined && existsSync(path) ? { ...saved, checkpoint: path } : saved;
}
