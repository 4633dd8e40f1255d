/** Checks that `lab ./file.js` gives everyday JavaScript the time of a warm plain program. */
import { join } from 'node:path';
import { duration } from '../../src/io/quantity.ts';
import { alternate, type CheckOptions } from './alternate.ts';
import idioms from './plain/_idioms.ts';

export const MAX_IDIOM_ERROR = 1.3;

/** A small run keeps each row's trials close in time to the samples of its plain program. */
const ROWS_PER_RUN = 4;

export interface IdiomResult {
  readonly name: string;
  readonly labNs: number;
  readonly plainNs: number;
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
    const { labNs, plainNs } = await alternate(comparison, installation);
    results.push(...subjects.map((name, at) => ({ name, labNs: labNs[at], plainNs: plainNs[at] })));
  }
  return results;
}

export function isAcceptable({ labNs, plainNs }: IdiomResult): boolean {
  return Math.max(labNs / plainNs, plainNs / labNs) <= MAX_IDIOM_ERROR;
}

export function idiomTable(results: readonly IdiomResult[]): string[][] {
  const rows = results.map(({ name, labNs, plainNs }) => [
    name,
    duration(labNs),
    duration(plainNs),
    (labNs / plainNs).toFixed(2),
  ]);
  return [['', 'lab', 'plain', 'lab / plain'], ...rows];
}
