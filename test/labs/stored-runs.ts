import { globSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import type { AnyRun } from '../../src/results/format/schema.ts';

const PROJECT = join(import.meta.dirname, '../..');

/** The labs' runs in a folder of the project and its subfolders, those of suites included, each with a name. */
export function storedRuns(folder: string, subfolders = '**/'): [name: string, run: AnyRun][] {
  const root = resolve(PROJECT, folder);
  const paths = globSync(`${subfolders}*.json{,.gz}`, { cwd: root }).filter(
    (path) => !/native|profile/.test(basename(path)),
  );
  return paths.flatMap((path) =>
    readResults(readResultFile(join(root, path))).runs.map((run): [string, AnyRun] => [
      `${path} (${run.lab.name})`,
      run,
    ]),
  );
}
