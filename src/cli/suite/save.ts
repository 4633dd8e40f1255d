/** The end of a suite: its file, its pages and its exit code. */

import { dirname } from 'node:path';
import { writeIndex } from '../../compare/index-page/write-index.ts';
import { ForeignFile } from '../../io/write.ts';
import { writeReport } from '../../report/page/write-report.ts';
import type { AnyRun } from '../../results/format/schema.ts';
import type { SuiteResult } from '../../results/format/suite-result.ts';
import { exitCode } from '../lab/run.ts';
import { type Saved, withCheckpoint } from '../lab/save.ts';
import { EXIT } from '../terminal/failure.ts';
import type { SuiteFile } from './suite-file.ts';

/** Never rejects: the answers are still to be printed. */
export async function saveSuite(file: SuiteFile): Promise<Saved> {
  if (file.content.runs.length === 0) return {};
  const saved: { -readonly [key in keyof Saved]: Saved[key] } = {};
  const results = dirname(dirname(file.path));
  try {
    file.write();
    saved.result = file.path;
    saved.report = await writeReport(file.path, file.content, results);
    writeIndex(results);
  } catch (error) {
    if (error instanceof ForeignFile) saved.notice = error.message;
    else saved.error = error as Error;
  }
  return withCheckpoint(saved, file.path);
}

/** The most serious of the labs' exit codes. */
export function exitCodeOf({ runs, notMeasured }: Pick<SuiteResult<AnyRun>, 'runs' | 'notMeasured'>): number {
  const codes = [
    ...runs.map((record) => exitCode(record, { strict: false })),
    ...notMeasured.map(({ lacks, failed }) => (lacks ? EXIT.done : failed ? EXIT.incorrect : EXIT.interrupted)),
  ];
  return [EXIT.incorrect, EXIT.usage, EXIT.interrupted].find((code) => codes.includes(code)) ?? EXIT.done;
}
