/** Reads what `compare` is given: result files, folders and zip files of them. */

import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { counted } from '../../../io/counted.ts';
import { parseJson } from '../../../io/json.ts';
import { shareable } from '../../../report/page/shareable.ts';
import { NATIVE_SCHEMA_NAME } from '../../../results/format/native-result.ts';
import { readResults } from '../../../results/format/read-result.ts';
import { InvalidResult, readResultFile, resultText } from '../../../results/format/result-file.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { handedIn } from '../../collect/handed-in.ts';
import { readRun } from '../../collect/read-run.ts';
import { byStart } from './by-start.ts';
import { hostKey } from './machine-identity.ts';

export interface LoadedRun {
  readonly path: string;
  /** Of the file's bytes, in hexadecimal. */
  readonly sha256: string;
  readonly record: LabResult;
}

/** Runs of one machine that were named together. */
export interface Side {
  /** What the user typed. */
  readonly from: string;
  /** From `--names`. */
  readonly givenName?: string;
  /** `from` is the name of a reference machine that `--with` has added. */
  readonly isAdded?: boolean;
  /** Oldest first. */
  readonly runs: readonly LoadedRun[];
  /** A comparison leaves these out, because the distance between their CPUs is further from the other machines'. */
  readonly runsAtOtherDistance?: readonly LoadedRun[];
}

export interface SidesRead {
  readonly sides: readonly Side[];
  /** One sentence for each file in a folder that is or may be a result, but was left out. */
  readonly problems: readonly string[];
}

/**
 * @param named - what the user typed, and the absolute path of each. A folder with runs of several machines gives a side
 * for each machine.
 * @param identify - equal for the runs of one machine.
 * @throws InvalidResult for a file that was named itself, and for a folder without results.
 */
export async function readSides(
  named: readonly (readonly [typed: string, path: string])[],
  identify: (machine: LabResult['machine']) => string = hostKey,
): Promise<SidesRead> {
  const problems: string[] = [];
  const sides: Side[] = [];
  for (const [from, path] of named) {
    const all = await readRuns(path, from, problems);
    const runs = distinct(all, problems);
    runs.sort((a, b) => byStart(a.record, b.record));
    const machines = Map.groupBy(runs, ({ record }) => identify(record.machine));
    for (const own of machines.values()) sides.push({ from, runs: own });
  }
  return { sides, problems };
}

/** A side for each label: machines that were cloned from one image share an id. */
export function splitByLabel({ from, runs }: Side): Side[] {
  return [...Map.groupBy(runs, ({ record }) => record.machine.label).values()].map((own) => ({ from, runs: own }));
}

async function readRuns(path: string, typed: string, problems: string[]): Promise<LoadedRun[]> {
  const runs: LoadedRun[] = [];
  const skipped: string[] = [];
  for await (const file of handedIn(path)) {
    if (file.path === path) return readNamed(path, typed);
    const found = readRun(file);
    if (found.kind === 'runs') runs.push(...loaded(file.path, file.content as Buffer, found.runs));
    else if (found.kind === 'problem') skipped.push(`${file.path}: ${found.message}`);
    else if (found.kind === 'other' && file.content instanceof Buffer)
      skipped.push(...whySkipped(file.path, file.content));
  }
  if (runs.length === 0 && skipped.length > 0) {
    const others =
      skipped.length > 1
        ? ` There ${skipped.length > 2 ? 'are' : 'is'} ${counted(skipped.length - 1, 'more such file')}.`
        : '';
    throw new InvalidResult(`${typed}: no file here has a usable lab result. ${skipped[0]}${others}`);
  }
  if (runs.length === 0)
    throw new InvalidResult(`${typed}: there are no lab results here. Name the folder of its .json files.`);
  problems.push(...skipped);
  return runs;
}

/** Of a file that does not say that it is a lab's result. Other files may lie beside results, also in JSON. */
function whySkipped(path: string, content: Buffer): string[] {
  if (!/\.json(?:\.gz)?$/i.test(path)) return [];
  try {
    if ((parseJson(resultText(content)) as { schema?: unknown } | null)?.schema !== NATIVE_SCHEMA_NAME) return [];
    return [`${path}: This file is left out, because results of npm run bench:native cannot be compared.`];
  } catch (error) {
    return [`${path}: Expected JSON, found ${(error as Error).message}.`];
  }
}

/** Copies of a run count once. */
function distinct(all: readonly LoadedRun[], problems: string[]): LoadedRun[] {
  return [...Map.groupBy(all, ({ record }) => record.runId).values()].map((copies) => {
    const kept = copies[copies.length - 1];
    for (const { path, record } of copies)
      if (!isDeepStrictEqual(record, kept.record))
        problems.push(`${path}: Expected a run of its own, but ${kept.path} has the same id and other contents.`);
    return kept;
  });
}

/**
 * A file that the user named must be the result of a lab or of a suite.
 *
 * @throws InvalidResult that begins with what was typed.
 */
export function readNamed(path: string, typed: string): LoadedRun[] {
  try {
    const bytes = readResultFile(path);
    return loaded(path, bytes, readResults(bytes).runs);
  } catch (error) {
    if (!(error instanceof InvalidResult)) throw error;
    throw new InvalidResult(`${typed}: ${error.message}`, { cause: error });
  }
}

function loaded(path: string, bytes: Buffer, records: readonly LabResult[]): LoadedRun[] {
  const sha256 = createHash('sha256').update(bytes).digest('hex');
  return records.map((record) => ({ path, sha256, record: shareable(record) })); // older files have whole errors
}
