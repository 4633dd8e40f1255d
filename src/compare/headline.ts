/** The answer with which a comparison opens. */
import { counted, listed } from '../io/counted.ts';
import { singular, times } from '../io/quantity.ts';
import { basisText, extremes, factorText, hasSingleScore, meanSentences, workloadSentences } from './mean-words.ts';
import { outcomesText } from './outcomes.ts';
import type { LabComparison, Ranking } from './schema.ts';
import { speedsIn } from './summary.ts';

type Compared = Pick<
  LabComparison,
  'sides' | 'means' | 'labs' | 'tables' | 'outcomes' | 'isSameMachine' | 'noiseFloor'
>;

/** The sentence above the summary table. */
export function leadSentence(comparison: Compared): string {
  return `${comparison.sides.some(({ isBusy }) => isBusy) ? 'Provisional: ' : ''}${answerOf(comparison)}`;
}

/** For readers without that table. With several labs on several machines, a sentence for each workload follows. */
export function headlineOf(comparison: Compared): string[] {
  const { labs, means, isSameMachine } = comparison;
  const workloads = isSameMachine || labs.length < 2 ? [] : means.summary;
  return [leadSentence(comparison), ...workloads.flatMap((mean) => workloadSentences(mean, comparison))];
}

function answerOf(comparison: Compared): string {
  const { sides, labs, means, isSameMachine } = comparison;
  if (labs.length === 0) return outcomesText(comparison);
  if (isSameMachine) return changeText(comparison);
  if (labs.length === 1) return labText(comparison) ?? NOTHING_IN_COMMON;
  if (means.cases === 0) return NOTHING_IN_COMMON;
  return hasSingleScore(comparison)
    ? ofSeveral(sides.length) + meanSentences(means, comparison)[0]
    : sizesText(comparison);
}

const NOTHING_TIMED = 'No case has a result on two sides.';
const NOTHING_IN_COMMON = 'No case can be compared on all sides.';

/** The rows for a chart: the fastest on each side, in the order of the first side. */
export function leadersOf({ rows }: Ranking, count: number): Ranking['rows'] {
  const timeOf = ({ times }: Ranking['rows'][number]) => times[0]?.estimate ?? Number.MAX_VALUE;
  return rows.slice(0, count).sort((a, b) => timeOf(a) - timeOf(b));
}

/** `after against before, 20 cases: 3 slower, 17 same.`; with single runs, the mean ratio. */
function changeText({ sides, tables, means }: Compared): string {
  const costs = tables.flatMap(({ quantity, rows }) => (quantity === 'cost' ? rows : []));
  const sentences = sides.flatMap(({ name, title }, at) => {
    const against = costs.flatMap((row) => row.against.filter(({ side }) => side === name));
    if (against.length === 0) return [];
    const cases = counted(against.length, 'case');
    if (against.every(({ ratio }) => ratio.low === null)) {
      const speed = means.speed[at];
      if (speed === null) return NOTHING_IN_COMMON;
      return `${title} is ${times(speed)} as fast as ${sides[0].title} (${basisText(means)}; a verdict needs repeated runs).`;
    }
    const counts = (['slower', 'faster', 'same', 'inconclusive'] as const).flatMap((word) => {
      const found = against.filter(({ verdict }) => verdict === word).length;
      return found > 0 ? `${found} ${word}` : [];
    });
    return `${title} against ${sides[0].title}, ${cases}: ${counts.join(', ')}.`;
  });
  return [...new Set(sentences)].join(' ') || NOTHING_TIMED;
}

function sizesText({ sides }: Compared): string {
  const cpus = sides.map(({ machine }) => machine.cpus);
  const reason =
    new Set(cpus).size === 1
      ? 'The machines ran different numbers of threads'
      : `The machines have ${listed(cpus.map(String))} CPUs`;
  return `${reason}, so each workload has its own answer.`;
}

function ofSeveral(machines: number): string {
  return machines > 2 ? `Fastest against slowest of ${machines} machines: ` : '';
}

/**
 * Each machine with its fastest of the algorithms that all have:
 * `epyc completes 1.8x as many items per second as laptop (batching).`
 */
function labText(comparison: Compared): string | null {
  const { sides, labs } = comparison;
  const [main] = labs[0].rankings;
  const pair = extremes(speedsIn(main));
  if (pair === null) return null;
  const [fast, slow] = pair.map((side) => sides[side].title);
  const { unit, ops } = main.metric;
  const gain = factorText(speedsIn(main), comparison);
  const first =
    unit === 'ops/s'
      ? `${fast} completes ${gain} as many ${ops} per second as ${slow}`
      : `${fast} completes ${ops} ${gain} as fast as ${slow}`;
  const omitsFastest = pair.some((side) => 1 / (main.fastest[side]?.time.estimate ?? 0) !== speedsIn(main)[side]);
  const scope = omitsFastest ? ', among the algorithms that all sides measured' : '';
  return `${ofSeveral(sides.length)}${first}${contextOf(main, pair)}${scope}.`;
}

/** ` (contended, one thread per CPU: 4 against 88 threads)`; without a title that only repeats the operation. */
function contextOf({ title, situation, metric, threads }: Ranking, pair: readonly number[]): string {
  const name = title.toLowerCase().includes(singular(metric.ops))
    ? []
    : [title.replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase())];
  const [ours, theirs] = pair.map((side) => threads[side]);
  const parts = [[...name, ...situation].join(', '), ours === theirs ? '' : `${ours} against ${theirs} threads`];
  return parts.some(Boolean) ? ` (${parts.filter(Boolean).join(': ')})` : '';
}
