/** Checks that `lab ./file.js` gives everyday JavaScript the time of a warm plain program, or says why it cannot. */
import { join } from 'node:path';
import { duration } from '../src/io/quantity.ts';
import type { Warning } from '../src/results/format/schema.ts';
import { alternate, type CheckOptions } from './alternate.ts';
import idioms from './plain/_idioms.ts';

export const MAX_IDIOM_ERROR = 1.3;

/** A small run keeps each row's trials close in time to the samples of its plain program. */
const ROWS_PER_RUN = 4;

export interface IdiomResult {
  readonly name: string;
  readonly labNs: number;
  readonly plainNs: number;
  /** Those of the whole run. */
  readonly warnings: readonly Warning[];
}

/** @param cpus - the one that `--pin cores` gives a single thread, or none. */
export async function measureIdioms(
  { isQuick, seed, ...installation }: CheckOptions,
  cpus: readonly string[],
): Promise<IdiomResult[]> {
  const file = join(import.meta.dirname, 'plain', '_idioms.ts');
  const words = [
    file,
    '--pin',
    cpus.length > 0 ? 'cores' : 'none',
    '--seed',
    String(seed),
    ...(isQuick ? ['--quick'] : []),
  ];
  const names = Object.keys(idioms);
  const results: IdiomResult[] = [];
  for (let first = 0; first < names.length; first += ROWS_PER_RUN) {
    const subjects = names.slice(first, first + ROWS_PER_RUN);
    const programs = subjects.map((name) => ({ name, file: 'idiom-loop', env: { IDIOM: name } }));
    const comparison = { words, subjects, threads: 1, programs, cpus };
    const { labNs, plainNs, warnings } = await alternate(comparison, installation);
    results.push(...subjects.map((name, at) => ({ name, labNs: labNs[at], plainNs: plainNs[at], warnings })));
  }
  return results;
}

/** The warning about buffers says that a row looks too fast, so it excuses no other error. */
export function isAcceptable(result: IdiomResult): boolean {
  const ratio = result.labNs / result.plainNs;
  return ratio <= MAX_IDIOM_ERROR && (ratio >= 1 / MAX_IDIOM_ERROR || isSaidToLookFast(result));
}

function isSaidToLookFast({ name, warnings }: IdiomResult): boolean {
  return warnings.some(
    ({ code, evidence }) => code === 'scenario/background-work' && (evidence.subjects as string[]).includes(name),
  );
}

export function idiomTable(results: readonly IdiomResult[]): string[][] {
  const rows = results.map((result) => {
    const { name, labNs, plainNs } = result;
    const warning = isSaidToLookFast(result) ? 'looks too fast' : '';
    return [name, duration(labNs), duration(plainNs), (labNs / plainNs).toFixed(2), warning];
  });
  return [['', 'lab', 'plain', 'lab / plain', 'warning'], ...rows];
}
