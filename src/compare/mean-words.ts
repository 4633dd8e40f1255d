import { shortTimes, times } from '../io/quantity.ts';
import { MODEL_MARGIN } from '../results/caveats/model-error.ts';
import type { LabComparison, Mean, Means, Workload, WorkloadMean } from './schema.ts';
import { MAIN_WORKLOADS, type MainWorkload } from './schema.ts';
import { overSlowest, WORKLOAD_NAMES } from './workloads.ts';

type Context = Pick<LabComparison, 'sides' | 'isSameMachine' | 'noiseFloor'>;

/** Indexes of two sides. */
type SidePair = readonly [one: number, other: number];

export const MEANS_NOTE =
  'Means are geometric, over the cases that every side measured, and each lab has the same weight. Independent work: the threads have data of their own. Contending: they share a lock, a counter, a barrier or a queue, and the speed is their total throughput.';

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

/** `epyc is 1.3x as fast as laptop (geometric mean of 12 cases).` With different thread counts, one for each workload. */
export function meanSentences(means: Means, context: Context): string[] {
  if (!means.hasEqualThreads) return means.workloads.flatMap((mean) => workloadSentences(mean, context));
  return speedTexts(means.speed, context).map((text) => `${text} (${basisText(means)}).`);
}

/** `All CPUs, independent work: server is 14x as fast as laptop (1 case).` */
export function workloadSentences(mean: Mean & { workload: Workload | MainWorkload }, context: Context): string[] {
  return speedTexts(mean.speed, context).map(
    (text) => `${WORKLOAD_NAMES[mean.workload]}: ${text} (${basisText(mean)}).`,
  );
}

/** The fastest machine against the slowest; on one machine, each side against the first. */
function speedTexts(speed: Mean['speed'], context: Context): string[] {
  const names = context.sides.map(({ title }) => title);
  if (context.isSameMachine)
    return speed.flatMap((own, side) =>
      side === 0 || own === null ? [] : `${names[side]} is ${times(own)} as fast as ${names[0]}`,
    );
  const pair = extremes(speed);
  if (pair === null) return [];
  const doubt = marginText(speed, context) === WITHIN_MODEL_ERROR ? `, ${WITHIN_MODEL_ERROR}` : '';
  return [`${names[pair[0]]} is ${factorText(speed, context)} as fast as ${names[pair[1]]}${doubt}`];
}

/** Of the fastest side over the slowest. */
function leadOf(speed: Mean['speed']): number {
  return Math.max(...overSlowest(speed).map((one) => one ?? 1));
}

/** What precedes “as fast”: `1.4x`, or `about`. */
export function factorText(speed: Mean['speed'], { noiseFloor }: Context): string {
  return leadOf(speed) <= 1 + noiseFloor.ratio ? 'about' : shortTimes(leadOf(speed));
}

const WITHIN_MODEL_ERROR = 'within the simulation’s error';

/** Why the difference between these speeds does not count; empty if it does. */
export function marginText(speed: Mean['speed'], { sides, noiseFloor }: Context): string {
  if (leadOf(speed) <= 1 + noiseFloor.ratio) return 'about equal';
  const isSimulated = extremes(speed)?.some((side) => sides[side].machine.isSimulated);
  return isSimulated && leadOf(speed) < MODEL_MARGIN.usual ? WITHIN_MODEL_ERROR : '';
}

/** `2`, `16 vs. 64–88` */
export function threadCounts({ threads }: WorkloadMean): string {
  const counts = threads.map((own) => (own === null ? '–' : [...new Set([own.min, own.max])].join('–')));
  return new Set(counts).size === 1 ? counts[0] : counts.join(' vs. ');
}

/** Whether one number may stand for a whole side: not where the machines differ in size, or used different thread counts. */
export function hasSingleScore({
  sides,
  means,
  isSameMachine,
}: Pick<LabComparison, 'sides' | 'means' | 'isSameMachine'>): boolean {
  return isSameMachine || (means.hasEqualThreads && new Set(sides.map(({ machine }) => machine.cpus)).size === 1);
}

/** What each figure of the summary is made of: the mean of each lab, over the slowest machine. */
export function workloadTable({ labs, sides }: LabComparison): { head: string[]; rows: string[][] } {
  const all = labs.flatMap(({ lab, summary }) => summary.map((mean) => ({ lab, ...mean })));
  const rows = MAIN_WORKLOADS.flatMap((workload) => all.filter((mean) => mean.workload === workload)).map((mean) => [
    `${WORKLOAD_NAMES[mean.workload]}: ${mean.lab}`,
    ...overSlowest(mean.speed).map((speed) => (speed === null ? '–' : shortTimes(speed))),
    threadCounts(mean),
    String(mean.cases),
  ]);
  return { head: ['', ...sides.map(({ title }) => title), 'threads', 'cases'], rows };
}
