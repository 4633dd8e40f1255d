/** Validates a machine's folder in the gallery. Each message tells a contributor what to change. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isSimulated } from '../../src/results/caveats/model-error.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import { InvalidResult, readResultFile } from '../../src/results/format/result-file.ts';
import type { SuiteResult } from '../../src/results/format/suite-result.ts';

const FOLDER_NAME = /^[a-z\d][a-z\d-]*(\.simulated)?$/;
/** A path with a drive, a share or a root folder. Warnings may name the system's own files. */
const ABSOLUTE_PATH = /(?<=^|[\s'"(=])(?:[A-Za-z]:[\\/]|\\\\\w|file:\/|\/(?!(?:sys|proc|dev|etc|usr)\/)[\w.-]+\/)\S*/;
/** Earlier versions wrote these fields under Slurm. */
const JOB_FIELD = /\.scheduler\.(?:jobId|nodeName|partition)$/;

export function folderFaults(folder: string): string[] {
  const name = basename(folder);
  if (!FOLDER_NAME.test(name))
    return [`Rename the folder '${name}' with only small letters, digits and hyphens, such as ryzen-7950x.`];
  const files = ['suite.json', 'suite.json.gz'].filter((file) => existsSync(join(folder, file)));
  if (files.length === 0) return [`Save the result file of npm run suite as ${name}/suite.json.`];
  if (files.length > 1) return [`${name} has both suite.json and suite.json.gz. Delete one of them.`];
  return fileFaults(name, join(folder, files[0])).map((fault) => `${name}/${files[0]}: ${fault}`);
}

function fileFaults(name: string, path: string): string[] {
  try {
    const { suite } = readResults(readResultFile(path));
    if (suite === null) return ['This is the result of one lab. Replace it with that of npm run suite.'];
    return [...unfinishedLabs(suite), ...wrongSuffix(name, suite), ...privateTexts(suite, '')];
  } catch (error) {
    if (!(error instanceof InvalidResult)) throw error;
    return [error.message];
  }
}

/** A lab that the machine cannot run may be missing. */
function unfinishedLabs({ runs, notMeasured }: SuiteResult): string[] {
  const labs = new Set([
    ...runs.filter(({ complete }) => !complete).map(({ lab }) => lab.name),
    ...notMeasured.filter(({ lacks }) => !lacks).map(({ lab }) => lab),
  ]);
  if (labs.size === 0) return [];
  return [`The suite did not finish ${[...labs].join(', ')}. Run it again, and open an issue if a lab fails.`];
}

function wrongSuffix(name: string, { runs }: SuiteResult): string[] {
  const hasSuffix = name.endsWith('.simulated');
  if (runs.some(isSimulated) === hasSuffix) return [];
  return hasSuffix
    ? ['This suite was measured. Remove .simulated from the name of its folder.']
    : ['This suite was simulated. Run npm run suite without --machine, or add .simulated to the name of its folder.'];
}

/** Returns a message for each private text in a JSON value. @param field - where the value is in its file. */
function privateTexts(value: unknown, field: string): string[] {
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, entry]) => privateTexts(entry, field ? `${field}.${key}` : key));
  if (typeof value !== 'string') return [];
  if (JOB_FIELD.test(field)) return [`${field} identifies your job or host. Delete that field.`];
  const path = ABSOLUTE_PATH.exec(value);
  return path ? [`${field} contains the absolute path ${path[0]}. Remove it from that text.`] : [];
}
