/** The rings of our real machines, for two discussions in the class of 90 minutes and for the README. */
import type { Backend } from '../../../src/contract.ts';
import { findingsIn } from '../../../src/course/browser/write/recorded-figures.ts';
import { judge } from '../../../src/course/predict/judge.ts';
import { markdownTable } from '../../../src/io/markdown-table.ts';
import { shortTimes } from '../../../src/io/quantity.ts';
import { named } from '../../../src/lab/subject-predicates.ts';
import { isSameDistance } from '../../../src/stats/distances.ts';
import { median } from '../../../src/stats/median.ts';
import { runsByDistance } from '../gallery-runs.ts';

/** The medians of a machine's runs at one distance. A value is `undefined` if none of them has measured it there. */
interface Times {
  readonly coreToCoreNs: number;
  /** Of the padded and cached ring over the textbook ring, in WebAssembly. */
  readonly speedup: number;
  /** Of the padded and cached ring in JavaScript, the only backend with round trips. */
  readonly streamNs: number | undefined;
  readonly roundTripNs: number | undefined;
}

export interface RealRings {
  readonly machine: string;
  readonly near: Times;
  /** `undefined` if its CPUs had one distance. */
  readonly far: Times | undefined;
}

const MISSING = 'not measured';

export async function realRings(): Promise<RealRings[]> {
  const byMachine = new Map<string, Times[]>();
  for (const { machine, roundTripNs: coreToCoreNs, record } of runsByDistance('ringbuf')) {
    const found = await findingsIn(record);
    const timeNs = (ring: string, section: string, backend: Backend): number | undefined =>
      judge(found, { rows: { section, backend, subjects: named(ring) } }, {}).figure?.estimate;
    const [textbookNs, cachedNs] = ['spsc-lamport', 'spsc-cached'].map((ring) => timeNs(ring, 'one-at-a-time', 'wasm'));
    if (!coreToCoreNs || !textbookNs || !cachedNs) continue;
    const [streamNs, roundTripNs] = ['one-at-a-time', 'round-trip'].map((id) => timeNs('spsc-cached', id, 'js'));
    const times = { coreToCoreNs, speedup: textbookNs / cachedNs, streamNs, roundTripNs };
    byMachine.set(machine, [...(byMachine.get(machine) ?? []), times]);
  }
  return Array.from(byMachine, ([machine, runs]) => {
    const nearestNs = Math.min(...runs.map(({ coreToCoreNs }) => coreToCoreNs));
    const near = runs.filter(({ coreToCoreNs }) => isSameDistance(coreToCoreNs, nearestNs));
    const far = runs.filter((run) => !near.includes(run));
    return { machine, near: medians(near), far: far.length > 0 ? medians(far) : undefined };
  });
}

export function renderSpeedups(machines: readonly RealRings[]): string {
  const text = (times: Times | undefined): string =>
    times ? `${shortTimes(times.speedup)} at ${Number(times.coreToCoreNs.toPrecision(2))} ns` : MISSING;
  const rows = machines.map(({ machine, near, far }) => [`\`${machine}\``, text(near), text(far)]);
  return markdownTable(['machine', 'speedup, nearest cores', 'speedup, distant cores'], rows);
}

/** Returns a sentence with the range and the median of the values of `renderSpeedups`. */
export function renderSpeedupRange(machines: readonly RealRings[]): string {
  const speedups = machines.flatMap(({ near, far }) => (far ? [near.speedup, far.speedup] : near.speedup));
  const [lowest, middle, highest] = [Math.min(...speedups), median(speedups), Math.max(...speedups)].map(shortTimes);
  return `In ${speedups.length} measurements on our ${machines.length} recorded machines, both changes together gain between ${lowest} and ${highest}, with a median of ${middle}.`;
}

export function renderSlowdowns(machines: readonly RealRings[]): string {
  const rows = machines
    .filter(({ far }) => far !== undefined)
    .map((rings) => {
      const ratios = (['streamNs', 'roundTripNs'] as const).map((time) => slowdown(rings, time));
      return [`\`${rings.machine}\``, ...ratios.map((ratio) => (ratio ? `${shortTimes(ratio)} as long` : MISSING))];
    });
  return markdownTable(['machine', 'item of a stream', 'round trip'], rows);
}

export function slowdown({ near, far }: RealRings, time: 'streamNs' | 'roundTripNs'): number | undefined {
  const [nearNs, farNs] = [near[time], far?.[time]];
  return nearNs && farNs ? farNs / nearNs : undefined;
}

function medians(runs: readonly Times[]): Times {
  const medianOf = (key: keyof Times): number | undefined => {
    const values = runs.flatMap((run) => run[key] ?? []);
    return values.length > 0 ? median(values) : undefined;
  };
  return {
    coreToCoreNs: median(runs.map(({ coreToCoreNs }) => coreToCoreNs)),
    speedup: median(runs.map(({ speedup }) => speedup)),
    streamNs: medianOf('streamNs'),
    roundTripNs: medianOf('roundTripNs'),
  };
}
