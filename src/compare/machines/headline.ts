/** The answer with which a comparison opens. */
import { counted, listed } from '../../io/counted.ts';
import { times } from '../../io/quantity.ts';
import { basisText } from '../shared/cases/leads.ts';
import { outcomesText } from '../shared/cases/outcomes.ts';
import type { LabComparison } from '../shared/schema.ts';
import { verdictSentences } from './key-row-verdict.ts';

/** Returns the sentences that say which machine or version is faster, by the key rows or the verdicts. */
export function speedVerdict(comparison: LabComparison): string[] {
  const { labs, means, keyRows, isSameMachine } = comparison;
  if (labs.length === 0) return [outcomesText(comparison)];
  // Suites are recorded to compare machines, so their reader may not expect this.
  const isOfSuites = labs.length > 1 && keyRows.some(({ kind }) => kind === 'basic');
  if (isSameMachine) return [(isOfSuites ? 'These runs are of one machine: ' : '') + changeText(comparison)];
  const [first, ...others] = verdictSentences(comparison);
  if (first === undefined) return [means.cases === 0 ? NOTHING_IN_COMMON : NO_EQUAL_WORK];
  return [differenceText(comparison) + first, ...others];
}

/** Empty unless the answer has to rest on rows in which more than the machines differ. */
function differenceText({ keyRows, means }: LabComparison): string {
  const isUnfair = keyRows.length > 0 && keyRows.every(({ differs }) => differs !== undefined);
  if (means.otherCode?.isLeftOut === false || (isUnfair && keyRows[0].differs === 'code'))
    return 'The code differs as well as the machines. ';
  return isUnfair ? 'The parameters differ as well as the machines. ' : '';
}

const NOTHING_TIMED = 'No benchmark has two results that could be compared.';
const OTHER_SCENARIO = 'The benchmark loop has changed, so these times do not show whether an algorithm has.';
const NO_EQUAL_WORK = 'These runs do not show which machine is faster, since they share no thread count.';
const NO_MEAN = 'No benchmark has a result with the same parameters in all runs, so there is no mean speed.';
const NOTHING_IN_COMMON = 'No benchmark can be compared across all machines.';

const VERDICT_WORDS = { slower: 'slower', faster: 'faster', same: 'unchanged', inconclusive: 'inconclusive' };

/** Counts the verdicts, or gives the mean ratio of single runs. */
function changeText({ sides, tables, means }: LabComparison): string {
  const costs = tables.flatMap(({ quantity, rows }) => (quantity === 'cost' ? rows : []));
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
