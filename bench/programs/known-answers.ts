/** Checks that `lab ./file.js` finds the ratios 1, 2 and 10 between rows with so much work. A plain program's are shown beside them. */
import { join } from 'node:path';
import { duration } from '../../src/io/quantity.ts';
import { alternate, type CheckOptions } from './alternate.ts';

export const MAX_ERROR = 1.15;

/** The exports of bench/programs/plain/_known-scenarios.ts, and the work of the later ones as a multiple of the first's. */
const ROWS = ['once', 'same', 'twice', 'tenfold'];
const TRUE_RATIOS = [1, 2, 10];

/** The kinds of bench/programs/plain/_known-work.ts, with the steps of the first row. Calls then take from about 100 ns to 10 ms. */
const CASES: readonly (readonly [work: string, steps: number])[] = [
  ['multiply', 60],
  ['multiply', 1000],
  ['multiply', 30_000],
  ['multiply', 600_000],
  ['floats', 5000],
  ['hash', 300],
  ['hash', 100_000],
  ['allocate', 2000],
];

/** Returns a table, and the largest factor by which a ratio is off. */
export async function knownAnswers({
  isQuick,
  seed,
  ...installation
}: CheckOptions): Promise<{ rows: string[][]; error: number }> {
  const rows = [['lab (plain)', ...ROWS]];
  let error = 1;
  for (const [work, steps] of CASES) {
    // The lab and the program both inherit them.
    Object.assign(process.env, { WORK: work, STEPS: String(steps) });
    const words = [
      join(import.meta.dirname, 'plain', '_known-scenarios.ts'),
      '--seed',
      String(seed),
      ...(isQuick ? ['--quick'] : []),
    ];
    // On Node.js 24, even the plain program would stay in Maglev for seconds.
    const programs = [{ name: work, file: 'known-loop', nodeFlags: ['--no-maglev'] }];
    const { labNs, plainNs } = await alternate({ words, subjects: ROWS, threads: 1, programs, cpus: [] }, installation);
    const [lab, plain] = [labNs, plainNs].map(([first, ...others]) => others.map((ns) => ns / first));
    error = Math.max(error, ...lab.flatMap((ratio, at) => [ratio / TRUE_RATIOS[at], TRUE_RATIOS[at] / ratio]));
    const ratios = lab.map((ratio, at) => `${ratio.toFixed(2)} (${plain[at].toFixed(2)})`);
    rows.push([work, `${duration(labNs[0])} (${duration(plainNs[0])})`, ...ratios]);
  }
  return { rows, error };
}
