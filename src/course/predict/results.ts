import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readResult } from '../../results/format/read-result.ts';
import { InvalidResult, readResultFile } from '../../results/format/result-file.ts';
import type { LabResult } from '../../results/format/schema.ts';

/** Runs have ids that sort by time. */
const RUN = /^[0-9A-Z]{26}\.json$/;

/** The results in a lab's folder whose runs began after a moment, the newest first; without those that cannot be read. */
export function* resultsAfter(folder: string, moment: string): Generator<LabResult> {
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => RUN.test(name)) : [];
  for (const name of names.sort().reverse()) {
    const record = readable(join(folder, name));
    if (record && record.startedAt <= moment) return;
    if (record) yield record;
  }
}

function readable(path: string): LabResult | null {
  try {
    return readResult(readResultFile(path));
  } catch (error) {
    if (error instanceof InvalidResult) return null;
    throw error;
  }
}
