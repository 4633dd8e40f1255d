/** Means of speed ratios in words and as a table: for the terminal, the page and Markdown. */
import { counted } from '../io/counted.ts';
import { times } from '../io/quantity.ts';
import { MODEL_ERROR } from '../results/caveats/model-error.ts';
import type { LabComparison, LabOverview, Mean, Means, Workload, WorkloadMean } from './schema.ts';

type Context = Pick<LabComparison, 'sides' | 'isSameMachine' | 'noiseFloor'>;

type LabSpeed = Pick<LabOverview, 'lab' | 'speed'>;

/** Indexes of two sides. */
export type SidePair = readonly [one: number, other: number];

export const WORKLOAD_NAMES: Readonly<Record<Workload, string>> = {
  'one-thread': 'One thread',
  'equal-threads': 'Equal thread counts',
  independent: 'Whole machine, independent work',
  contended: 'Whole machine, contention',
  oversubscribed: 'Oversubscribed',
};

export const MEANS_NOTE =
  'Means are geometric, over the cases that every side measured, and each lab has the same weight. Independent work: the threads have data of their own. Contention: they share a lock, a counter, a barrier or a queue.';

/** The sides with the highest and the lowest value; `null` unless two have one. */
export function extremes(values: readonly (number | null)[]): SidePair | null {
  const ranked = values.flatMap((value, side) => (value === null ? [] : [{ value, side }]));
  ranked.sort((a, b) => b.value - a.value);
  return ranked.length < 2 ? null : [ranked[0].side, ranked[ranked.length - 1].side];
}

/** `geometric mean of 12 cases in 3 labs` */
export function basisText({ cases, labs }: Pick<Mean, 'cases' | 'labs'>): string {
  return cases === 1 ? '1 case' : `geometric mean of ${cases} cases${labs > 1 ? ` in ${labs} labs` : ''}`;
}

/**
 * Each side against the first: `epyc is 1.32x as fast as laptop (geometric mean of 12 cases).` Where the sides used
 * different thread counts, a sentence for each workload.
 */
export function meanSentences(means: Means, context: Context): string[] {
  const pairs = means.speed.flatMap((speed, side): SidePair[] => (side === 0 || speed === null ? [] : [[side, 0]]));
  if (!means.hasEqualThreads)
    return means.workloads.flatMap((mean) => pairs.map((pair) => workloadSentence(mean, pair, context)));
  const names = context.sides.map(({ title }) => title);
  return pairs.map((pair) => `${speedText(means, pair, names, context)} (${basisText(means)}).`);
}

/**
 * `Whole machine, independent work: server with 88 threads is 14.1x as fast as laptop with 4 threads (1 case).`
 *
 * @param labs - the means that this one is made of.
 */
export function workloadSentence(
  mean: WorkloadMean,
  pair: SidePair,
  context: Context,
  labs: readonly LabSpeed[] = [],
): string {
  const threads = mean.threads.map(threadsText);
  const areEqual = threads[pair[0]] === threads[pair[1]];
  const names = context.sides.map(({ title, machine }, side) =>
    areEqual ? title : `${title} with ${threads[side]}${idleText(mean, side, machine.cpus)}`,
  );
  const count = areEqual && mean.workload !== 'one-thread' ? ` (${threads[pair[0]]})` : '';
  const text = speedText(mean, pair, names, context, mean.workload === 'contended' && !areEqual);
  return `${WORKLOAD_NAMES[mean.workload]}${count}: ${text} (${basisText(mean)}${rangeText(mean, pair, context)})${spreadText(mean, labs, pair, context)}.`;
}

/** How many CPUs a side left idle, at most, in a workload of the whole machine. */
function idleCpus({ workload, threads }: WorkloadMean, side: number, cpus: number): number {
  const isWholeMachine = workload === 'independent' || workload === 'contended';
  return isWholeMachine ? Math.max(0, cpus - (threads[side]?.min ?? cpus)) : 0;
}

/** ` (24 of its 88 CPUs idle)` */
function idleText(mean: WorkloadMean, side: number, cpus: number): string {
  const idle = idleCpus(mean, side, cpus);
  const varies = mean.threads[side]?.min !== mean.threads[side]?.max;
  return idle === 0 ? '' : ` (${varies ? 'up to ' : ''}${idle} of its ${cpus} CPUs idle)`;
}

/** `; single cases 5.30x to 69.0x`, in the direction of the sentence. Ranges are known only against the first side. */
function rangeText({ speed, range }: WorkloadMean, pair: SidePair, context: Context): string {
  const [one, other] = inSentenceOrder(speed, pair, context);
  const own = pair.includes(0) ? range[Math.max(one, other)] : null;
  if (!own || own.max / own.min <= 1 + context.noiseFloor.ratio) return '';
  const [min, max] = other === 0 ? [own.min, own.max] : [1 / own.max, 1 / own.min];
  if (isAboutEqual(ratioOf(speed, [one, other]), context))
    return `; single cases up to ${times(Math.max(max, 1 / min))} apart`;
  return `; single cases ${times(min)} to ${times(max)}`;
}

function inSentenceOrder(speed: Mean['speed'], pair: SidePair, { isSameMachine }: Context): SidePair {
  return isSameMachine || ratioOf(speed, pair) >= 1 ? pair : [pair[1], pair[0]];
}

function isAboutEqual(ratio: number, { isSameMachine, noiseFloor }: Context): boolean {
  return !isSameMachine && ratio <= 1 + noiseFloor.ratio;
}

/** `, from 0.70x in the latency lab to 2.10x in the barriers lab`: how far the labs are from their mean. @param pair - the faster side first. */
export function spreadText(mean: Mean, labs: readonly LabSpeed[], pair: SidePair, { noiseFloor }: Context): string {
  const ratios = labs
    .filter(({ speed }) => speed.every((own, side) => own !== null || mean.speed[side] === null))
    .map(({ lab, speed }) => ({ lab, ratio: ratioOf(speed, pair) }))
    .sort((a, b) => a.ratio - b.ratio);
  if (ratios.length < 2) return '';
  const [least, most] = [ratios[0], ratios[ratios.length - 1]];
  if (ratioOf(mean.speed, pair) > 1 + noiseFloor.ratio)
    return `, from ${times(least.ratio)} in the ${least.lab} lab to ${times(most.ratio)} in the ${most.lab} lab`;
  const apart = 1 / least.ratio > most.ratio ? { lab: least.lab, ratio: 1 / least.ratio } : most;
  return apart.ratio > 1 + noiseFloor.ratio ? `, but ${times(apart.ratio)} apart in the ${apart.lab} lab` : '';
}

export function ratioOf(speed: Mean['speed'], [one, other]: SidePair): number {
  return (speed[one] ?? 1) / (speed[other] ?? 1);
}

/**
 * Of two machines, the faster one is named first.
 *
 * @param isContended - speak of the throughput of all threads instead: more threads in contention do not make a machine slow.
 */
function speedText(
  { speed }: Mean,
  pair: SidePair,
  names: readonly string[],
  context: Context,
  isContended: boolean = false,
): string {
  const { sides, isSameMachine } = context;
  const [one, other] = inSentenceOrder(speed, pair, context);
  const ratio = ratioOf(speed, [one, other]);
  if (isAboutEqual(ratio, context)) {
    const [first, second] = pair.toSorted((a, b) => a - b);
    return `${names[first]} and ${names[second]} are about equally fast`;
  }
  const isUncertain =
    !isSameMachine && ratio < MODEL_ERROR.high && pair.some((side) => sides[side].machine.isSimulated);
  const text = isContended
    ? `total throughput is ${times(ratio)} as high on ${names[one]} as on ${names[other]}`
    : `${names[one]} is ${times(ratio)} as fast as ${names[other]}`;
  return isUncertain ? `${text}, which is within the simulation’s error` : text;
}

function threadsText(range: WorkloadMean['threads'][number]): string {
  return range === null ? '–' : `${range.min < range.max ? `${range.min} to ` : ''}${counted(range.max, 'thread')}`;
}

/** Whether one number may stand for a whole side: not where the machines differ in size, or used different thread counts. */
export function hasSingleScore({
  sides,
  means,
  isSameMachine,
}: Pick<LabComparison, 'sides' | 'means' | 'isSameMachine'>): boolean {
  return isSameMachine || (means.hasEqualThreads && new Set(sides.map(({ machine }) => machine.cpus)).size === 1);
}

/** Oversubscription tests the scheduler, often on a few of the CPUs, so it says little about a machine. */
export function mainWorkloads({ workloads }: Means): WorkloadMean[] {
  return workloads.filter(({ workload }) => workload !== 'oversubscribed');
}

/** The mean of each lab in each workload, relative to the first side. */
export function workloadTable(
  { labs, sides }: LabComparison,
  { withRanges = false } = {},
): { head: string[]; rows: string[][] } {
  const all = labs.flatMap(({ lab, workloads }) => workloads.map((mean) => ({ lab, ...mean })));
  const rows = Object.keys(WORKLOAD_NAMES)
    .flatMap((workload) => all.filter((mean) => mean.workload === workload))
    .map((mean) => {
      const { workload, lab, threads, cases, speed, range } = mean;
      const counts = sides.map(({ machine: { cpus } }, side) => {
        const count = threadsText(threads[side]).replace(/ threads?$/, '');
        return idleCpus(mean, side, cpus) > 0 ? `${count} (${cpus} CPUs)` : count;
      });
      const ranges = range.map((own) => (own && cases > 1 ? `${times(own.min)} to ${times(own.max)}` : '–'));
      return [
        `${WORKLOAD_NAMES[workload]}: ${lab}`,
        ...speed.slice(1).map((ratio) => (ratio === null ? '–' : times(ratio))),
        new Set(counts).size === 1 ? counts[0] : counts.join(' vs. '),
        String(cases),
        ...(withRanges ? ranges.slice(1) : []),
      ];
    });
  const speeds = sides.slice(1).map(({ title }) => (sides.length > 2 ? title : 'speed'));
  const ranges = sides.slice(1).map(({ title }) => (sides.length > 2 ? `range of ${title}` : 'range of the cases'));
  return { head: ['', ...speeds, 'threads', 'cases', ...(withRanges ? ranges : [])], rows };
}

/** Says what `workloadTable` shows. */
export function workloadTableTitle({ sides: [first, ...others] }: LabComparison): string {
  return `Speed${others.length === 1 ? ` of ${others[0].title}` : ''} relative to ${first.title}, higher is faster`;
}
