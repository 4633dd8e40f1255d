/** Which version is faster, in sentences. */

import { counted, listed } from '../../io/counted.ts';
import { times } from '../../io/quantity.ts';
import type { Against, LabComparison, Means, VersionComparison } from '../shared/schema.ts';
import { costRows } from '../shared/words.ts';

const NOTHING_TIMED = 'No benchmark has two results that could be compared.';
const OTHER_SCENARIO = 'The benchmark loop has changed, so these times do not show whether an algorithm has.';
const NO_MEAN = 'No benchmark has a result with the same parameters in all runs, so there is no mean speed.';
const VERDICT_WORDS = { slower: 'slower', faster: 'faster', same: 'unchanged', inconclusive: 'inconclusive' };

/** Counts the verdicts, or gives the mean ratio of single runs. */
export function changeText(comparison: VersionComparison): string {
  const { sides, means } = comparison;
  const costs = costRows(comparison);
  const sentences = sides.flatMap(({ name, title }, at) => {
    const against = costs.flatMap((row) => row.against.filter(({ side }) => side === name));
    if (against.length === 0) return [];
    if (against.every(({ ratio }) => ratio.low === null)) {
      const speed = means.speed[at];
      if (speed === null) return NO_MEAN;
      if (means.otherCode?.isLeftOut === false) return OTHER_SCENARIO;
      return `On average, ${title} is ${times(speed)} as fast as ${sides[0].title} (${basisText(means)}). Only repeated runs can show whether that is more than noise.`;
    }
    const counts = (['slower', 'faster', 'same', 'inconclusive'] as const).flatMap((word) => {
      const found = against.filter(({ verdict }) => verdict === word).length;
      return found > 0 ? `${found} ${found > 1 ? 'are' : 'is'} ${VERDICT_WORDS[word]}` : [];
    });
    return `Of ${counted(against.length, 'benchmark')} in ${title}, compared with ${sides[0].title}, ${listed(counts)}.`;
  });
  return [...new Set(sentences)].join(' ') || NOTHING_TIMED;
}

/** The regression test needs repeated runs. */
export function hasVerdicts(comparison: VersionComparison): boolean {
  return costRows(comparison).some(({ against }) => against.some(({ ratio }) => ratio.low !== null));
}

/** The verdict; with the ratio that it rests on, where the printed speed would suggest another one. */
export function verdictText({ verdict, ratio, tested }: Against, { noiseFloor }: LabComparison): string {
  if (!tested || verdict === 'inconclusive') return verdict;
  const reading = ({ estimate }: Against['ratio']) =>
    Math.abs(Math.log(estimate)) > Math.log1p(noiseFloor.ratio) ? Math.sign(estimate - 1) : 0;
  return reading(ratio) === reading(tested) ? verdict : `${verdict} (like for like: ${times(tested.estimate)})`;
}

/** `after is 1.3x as fast as before (geometric mean of 12 benchmarks).` */
export function meanSentences(means: Means, { sides }: VersionComparison): string[] {
  if (!means.hasEqualThreads) return [];
  return means.speed.flatMap((own, side) =>
    side > 0 && own ? `${sides[side].title} is ${times(own)} as fast as ${sides[0].title} (${basisText(means)}).` : [],
  );
}

/** `geometric mean of 12 benchmarks in 3 labs` */
function basisText({ cases, labs }: Pick<Means, 'cases' | 'labs'>): string {
  return cases === 1 ? '1 benchmark' : `geometric mean of ${cases} benchmarks${labs > 1 ? ` in ${labs} labs` : ''}`;
}
