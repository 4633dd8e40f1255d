/** Machines whose times are far from the others', and what their records have that the others' have not. */
import { roundTripPhrase } from '../../results/text/distance-text.ts';
import { isSameDistance } from '../../stats/distances.ts';
import { median } from '../../stats/median.ts';
import type { Machine } from './collection.ts';
import type { Column } from './columns.ts';
import { type Deviation, deviationsIn } from './deviations.ts';
import type { Summary } from './summary.ts';

/** A machine differs throughout if it has so many times, and each differs by this factor in the same direction. */
const THROUGHOUT = { minTimes: 3, minFactor: 1.2 } as const;
/** A machine that differs throughout by this factor is an outlier, however much the others are spread. */
const NOTABLE_FACTOR = 2;
const MOST_REASONS = 3;

export interface Outlier {
  readonly machine: Machine;
  readonly differsThroughout: boolean;
  /** All of them if it differs throughout, or else the unusual ones. The largest comes first. */
  readonly deviations: readonly Deviation[];
  /** If it differs throughout, the labs' times that are unusual even for this machine. */
  readonly exceptions: readonly Deviation[];
  /** The median of their ratios. */
  readonly ratio: number;
  /** What no normal machine shares: likely reasons, not proven ones. */
  readonly reasons: readonly string[];
}

type Unexplained = Omit<Outlier, 'reasons'>;

/** Machines that differ throughout come first, and then the larger differences. */
export function findOutliers({ groups, machines }: Summary): Outlier[] {
  // The work of all CPUs and the farthest handoff would only single out the large machines.
  const columns = groups
    .flatMap((group) => group.columns)
    .filter(({ kind, cost }) => kind !== 'all-cpus' && cost !== 'far-handoff');
  const byMachine = Map.groupBy(columns.flatMap(deviationsIn), ({ machine }) => machine);
  const outliers = [...byMachine].flatMap(([machine, deviations]) => outlierOf(machine, deviations) ?? []);
  const unusual = new Set(outliers.map(({ machine }) => machine));
  const normal = machines.filter((machine) => !unusual.has(machine));
  return outliers
    .map((outlier) => ({
      ...outlier,
      reasons: [
        ...distanceReason(outlier, normal),
        ...unsharedTraits(outlier, normal),
        ...codeReason(outlier, unusual, columns),
      ],
    }))
    .sort((a, b) => Number(b.differsThroughout) - Number(a.differsThroughout) || factorOf(b) - factorOf(a));
}

/** The basic costs describe a machine as a whole, and the labs add the times that these costs do not account for. */
function outlierOf(machine: Machine, all: readonly Deviation[]): Unexplained | undefined {
  const { basic = [], lab = [] } = Object.groupBy(all, ({ column }) => column.kind);
  const [ofCosts, ofLabs] = [judge(machine, basic), judge(machine, lab)];
  if (basic.length === 0 || ofLabs === undefined) return ofCosts ?? ofLabs;
  if (ofCosts?.differsThroughout) {
    const exceptions = ofLabs.deviations.filter(
      ({ ratio }) => factorOf({ ratio: ratio / ofCosts.ratio }) >= NOTABLE_FACTOR,
    );
    return { ...ofCosts, exceptions };
  }
  return withDeviations(machine, [...(ofCosts?.deviations ?? []), ...ofLabs.deviations], false);
}

function judge(machine: Machine, all: readonly Deviation[]): Unexplained | undefined {
  const extreme = all.filter(({ isExtreme }) => isExtreme);
  if (!haveOneDirection(all)) return extreme.length > 0 ? withDeviations(machine, extreme, false) : undefined;
  const outlier = withDeviations(machine, all, true);
  return extreme.length > 0 || factorOf(outlier) >= NOTABLE_FACTOR ? outlier : undefined;
}

function withDeviations(machine: Machine, deviations: readonly Deviation[], differsThroughout: boolean): Unexplained {
  return {
    machine,
    differsThroughout,
    deviations: deviations.toSorted((a, b) => factorOf(b) - factorOf(a)),
    exceptions: [],
    ratio: median(deviations.map(({ ratio }) => ratio)),
  };
}

function haveOneDirection(deviations: readonly Deviation[]): boolean {
  const { minTimes, minFactor } = THROUGHOUT;
  const ratios = deviations.map(({ ratio }) => ratio);
  return ratios.length >= minTimes && (Math.min(...ratios) >= minFactor || Math.max(...ratios) <= 1 / minFactor);
}

function factorOf({ ratio }: Pick<Deviation, 'ratio'>): number {
  return Math.max(ratio, 1 / ratio);
}

/** The distance between a virtual machine's CPUs is a reason if no usual machine had it. */
function distanceReason({ machine }: Unexplained, normal: readonly Machine[]): string[] {
  const usual = normal.flatMap(({ roundTripsNs }) => roundTripsNs);
  const ownNs = machine.roundTripsNs.find((ns) => !usual.some((other) => isSameDistance(ns, other)));
  return usual.length > 0 && ownNs !== undefined ? [roundTripPhrase([ownNs])] : [];
}

/**
 * Other code is a reason if the machine deviates only where it ran such code, and no usual machine ran any there. It also
 * takes a control: a second such machine, or a column in which this one ran the usual code.
 */
function codeReason(
  { machine, deviations }: Unexplained,
  unusual: ReadonlySet<Machine>,
  columns: readonly Column[],
): string[] {
  const followsCode = deviations.every(
    ({ column: { withOtherCode } }) =>
      withOtherCode.includes(machine) && withOtherCode.every((other) => unusual.has(other)),
  );
  const hasSecondMachine = deviations.every(({ column }) => column.withOtherCode.length > 1);
  const hasUsualColumn = columns.some(
    ({ times, withOtherCode }) => times.has(machine) && !withOtherCode.includes(machine),
  );
  return followsCode && (hasSecondMachine || hasUsualColumn) ? ['other code than on most machines'] : [];
}

/** Each lab was a run of its own, so a reason is taken from the runs in which the machine deviates. */
function unsharedTraits({ machine, deviations, exceptions }: Unexplained, normal: readonly Machine[]): string[] {
  if (normal.length === 0) return [];
  const labs = new Set([...deviations, ...exceptions].map(({ column }) => column.lab));
  const unshared = [...labs].flatMap((lab) =>
    [...(machine.traits.get(lab) ?? [])].filter(([key]) => !normal.some((other) => hasTrait(other, lab, key))),
  );
  return [...Map.groupBy(unshared, ([key]) => key).values()].slice(0, MOST_REASONS).map(([[, text]]) => text);
}

/** A machine that has not run the lab is judged by its other runs. */
function hasTrait({ traits }: Machine, lab: string, key: string): boolean {
  return traits.get(lab)?.has(key) ?? traits.values().some((ofRun) => ofRun.has(key));
}
