/** The answer with which a comparison opens. */
import { counted, listed } from '../io/counted.ts';
import { singular, times } from '../io/quantity.ts';
import {
  basisText,
  extremes,
  hasSingleScore,
  mainWorkloads,
  ratioOf,
  spreadText,
  workloadSentence,
} from './mean-words.ts';
import { outcomesText } from './outcomes.ts';
import type { LabComparison, Ranking } from './schema.ts';

type Compared = Pick<
  LabComparison,
  'sides' | 'means' | 'labs' | 'tables' | 'outcomes' | 'isSameMachine' | 'noiseFloor'
>;

/** One sentence; for several labs on several machines, it is followed by one for each workload. */
export function headlineOf(comparison: Compared): string[] {
  const { labs, means, isSameMachine } = comparison;
  if (labs.length === 0) return [outcomesText(comparison)];
  if (isSameMachine) return [changeText(comparison)];
  if (labs.length === 1) return [labText(comparison) ?? NOTHING_IN_COMMON];
  if (means.cases === 0) return [NOTHING_IN_COMMON];
  const workloads = mainWorkloads(means).flatMap((mean) => {
    const pair = extremes(mean.speed);
    const byLab = labs.flatMap(({ lab, workloads }) =>
      workloads.flatMap(({ workload, speed }) => (workload === mean.workload ? { lab, speed } : [])),
    );
    return pair ? workloadSentence(mean, pair, comparison, byLab) : [];
  });
  return [hasSingleScore(comparison) ? labsText(comparison) : sizesText(comparison), ...workloads];
}

const NOTHING_TIMED = 'No case has a result on two sides.';
const NOTHING_IN_COMMON = 'No case can be compared on all sides.';

/** Each side's fastest among the algorithms that all sides with a result have. */
function fastestIn({ rows }: Ranking): ({ label: string; speed: number } | undefined)[] {
  const present = rows[0].times.map((_, side) => rows.some(({ times }) => times[side] !== null));
  const common = rows.filter(({ times }) => times.every((time, side) => time !== null || !present[side]));
  return present.map((_, side) =>
    common
      .flatMap(({ label, times }) => (times[side] ? { label, speed: 1 / times[side].estimate } : []))
      .sort((a, b) => b.speed - a.speed)
      .at(0),
  );
}

function speedsIn(ranking: Ranking): (number | null)[] {
  return fastestIn(ranking).map((fastest) => fastest?.speed ?? null);
}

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

/** `epyc is 1.32x as fast as laptop (geometric mean of 90 cases in 7 labs), from 0.70x in the latency lab to 2.10x in the barriers lab.` */
function labsText(comparison: Compared): string {
  const { sides, means, labs, noiseFloor } = comparison;
  const pair = extremes(means.speed) ?? [0, 0];
  const [fast, slow] = pair.map((side) => sides[side].title);
  const ratio = ratioOf(means.speed, pair);
  const factor = ratio <= 1 + noiseFloor.ratio ? 'about' : times(ratio);
  return `${ofSeveral(sides.length)}${fast} is ${factor} as fast as ${slow} (${basisText(means)})${spreadText(means, labs, pair, comparison)}.`;
}

function sizesText({ sides }: Compared): string {
  const cpus = sides.map(({ machine }) => machine.cpus);
  const reason =
    new Set(cpus).size === 1
      ? 'The machines ran different numbers of threads'
      : `The machines have ${listed(cpus.map(String))} CPUs`;
  return `${reason}, so each workload has its own answer${sides.length > 2 ? ': its fastest against its slowest machine' : ''}.`;
}

function ofSeveral(machines: number): string {
  return machines > 2 ? `Fastest against slowest of ${machines} machines: ` : '';
}

/**
 * Each machine with its fastest of the algorithms that all have:
 * `epyc completes 1.80x as many items per second as laptop (one item at a time); its round trips take 2.40x as long with spsc-cached.`
 */
function labText({ sides, labs: [{ rankings }], noiseFloor }: Compared): string | null {
  const [main, second] = rankings;
  const pair = extremes(speedsIn(main));
  if (pair === null) return null;
  const [fast, slow] = pair.map((side) => sides[side].title);
  const ratioIn = (ranking: Ranking) => {
    const [ours, theirs] = pair.map((side) => speedsIn(ranking)[side]);
    return ours === null || theirs === null ? null : ours / theirs;
  };
  const factor = (ratio: number) => (ratio <= 1 + noiseFloor.ratio ? 'about' : times(ratio));
  const { unit, ops } = main.metric;
  const gain = factor(ratioIn(main) ?? 1);
  const first =
    unit === 'ops/s'
      ? `${fast} completes ${gain} as many ${ops} per second as ${slow}`
      : `${fast} completes ${ops} ${gain} as fast as ${slow}`;
  const ratio = second && ratioIn(second);
  const change = ratio && (ratio > 1 ? `are ${factor(ratio)} as fast` : `take ${factor(1 / ratio)} as long`);
  const rest = change
    ? `; its ${second.metric.ops} ${change} with ${algorithmsOf(second, pair)}${contextOf(second, pair)}`
    : '';
  const omitsFastest = pair.some((side) => 1 / (main.fastest[side]?.time.estimate ?? 0) !== speedsIn(main)[side]);
  const scope = omitsFastest ? ', among the algorithms that all sides measured' : '';
  return `${ofSeveral(sides.length)}${first}${contextOf(main, pair)}${scope}${rest}.`;
}

/** `mcs`, or `mcs against futex`. Only the main section's fastest algorithms are listed below the headline. */
function algorithmsOf(ranking: Ranking, pair: readonly number[]): string {
  const fastest = fastestIn(ranking);
  return [...new Set(pair.map((side) => fastest[side]?.label))].join(' against ');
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
