/** Random choices shared by several kinds. */
import type { AnySubject, SubjectSpec, Words } from '../../contract.ts';
import { footprint, type Sizes, setUp } from '../../kernel/set-up.ts';
import type { Random } from '../../stats/random.ts';
import { oneOf } from '../caller.ts';

export { oneOf };

/**
 * The structure of a round: its size, how to initialize it, and what to report.
 *
 * @param step - free-running counters start at 0 or a few of these below 2³¹ or 2³².
 */
export function drawStructure(spec: AnySubject, random: Random, sizes: Sizes, step = 1) {
  const start = drawStart(spec, random, step);
  const tunables = drawTunables(spec, random);
  return {
    start,
    sizeWords: footprint(spec, sizes),
    setUp(words: Words): void {
      setUp(spec, words, sizes, start);
      for (const [name, { word }] of Object.entries(spec.tunables ?? {})) words[word] = tunables[name]; // plain: not shared yet
    },
    says: [
      ...(start === 0 ? [] : [`counters from ${start >>> 0}`]),
      ...Object.entries(tunables).map(([name, value]) => `${name} ${value}`),
    ],
  };
}

function drawStart({ freeRunning }: SubjectSpec, random: Random, step: number): number {
  if (freeRunning.length === 0) return 0;
  const short = step * (1 + random.below(8));
  return oneOf(random, [0, 2 ** 31 - short, -short]) | 0;
}

/** For each tunable its minimum, its default, or a value within its range from a logarithmic distribution. */
function drawTunables({ tunables = {} }: SubjectSpec, random: Random): Readonly<Record<string, number>> {
  const drawn = Object.entries(tunables).map(([name, { min, max, default: usual }]) => {
    const any = min + Math.floor((max - min + 1) ** random.next()) - 1;
    return [name, oneOf(random, [min, usual, Math.min(any, max)])];
  });
  return Object.fromEntries(drawn) as Record<string, number>;
}

/** The maximum number of pauses between operations: usually 0, otherwise 3, 15 or 255. */
export function drawLinger(random: Random): number {
  return oneOf(random, [0, 0, 0, 3, 15, 255]);
}
