/** The steps that comparisons of versions and of machines share. */

import { basename } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { counted } from '../../io/counted.ts';
import { publicPath, withoutFolders } from '../../io/public-text.ts';
import { percent } from '../../io/quantity.ts';
import { isBusy } from '../../results/caveats/disturbance.ts';
import { hasBuiltInCosts, isSimulated } from '../../results/caveats/model-error.ts';
import { ASSUMED_FLOOR } from '../../results/caveats/noise-floor.ts';
import { isFunctionLab } from '../../results/format/function-lab.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { reportedRoundTrips } from '../../results/values/trials-at-distance.ts';
import { usableCpus } from '../../results/values/usable-cpus.ts';
import { distinctCells, isShared, type Match } from './cases/match-cells.ts';
import { compareOutcomes } from './cases/outcomes.ts';
import { type Place, placesOf } from './cases/plan-tables.ts';
import type { ComparedSection } from './cases/sections.ts';
import { leftOutNotes, mixedHardware, setupNotes, setupWarnings } from './cases/setup-notes.ts';
import { otherDistanceNotes } from './runs/common-distance.ts';
import { distinctCpuNames, machineSummary } from './runs/machine-identity.ts';
import type { Side } from './runs/read-sides.ts';
import { isReference } from './runs/reference-runs.ts';
import { sideName } from './runs/side-names.ts';
import type { ComparedSide, LabComparison } from './schema.ts';

/** Sides that cannot be compared. The message is one sentence. */
export class Incomparable extends Error {
  override name = 'Incomparable';
}

export interface CompareOptions {
  /** The subject that speedups refer to, where a section has it. */
  readonly reference?: string | null;
  /** The smallest difference that counts, as a share, if it is above the noise floor. */
  readonly threshold?: number | undefined;
}

interface CommonCases {
  readonly places: readonly Place[];
  readonly outcomes: LabComparison['outcomes'];
  /** For each side, the runs that have a case in common with another side. */
  readonly runs: readonly (readonly LabResult[])[];
}

/** @throws Incomparable if there are none. */
export function commonCases(sides: readonly Side[], matches: readonly Match[]): CommonCases {
  requireDistinct(sides);
  const [places, outcomes] = [placesOf(matches), compareOutcomes(matches)];
  if (places.length + outcomes.length === 0) throw new Incomparable(whyIncomparable(sides));
  const shared = matches.filter(isShared);
  const runs = sides.map((_, at) => [
    ...new Set(shared.flatMap(({ occurrences }) => occurrences[at].map(({ record }) => record))),
  ]);
  return { places, outcomes, runs };
}

export function hasCommonCases(matches: readonly Match[]): boolean {
  return placesOf(matches).length + compareOutcomes(matches).length > 0;
}

function requireDistinct(sides: readonly Side[]): void {
  if (sides.length < 2)
    throw new Incomparable('Expected two sides to compare, found one: name another result file or folder.');
  const seen = new Map<string, string>();
  for (const { from, runs } of sides)
    for (const { record } of runs) {
      const other = seen.get(record.runId);
      if (other !== undefined)
        throw new Incomparable(`Expected different runs, but run ${record.runId} is in ${other} and in ${from}.`);
      seen.set(record.runId, from);
    }
}

function whyIncomparable(sides: readonly Side[]): string {
  const [one, other] = sides.map(({ runs }) => [...new Set(runs.map(({ record }) => record.lab.name))]);
  if ([...one, ...other].every(isFunctionLab) && !one.some((lab) => other.includes(lab)))
    return `The runs measured different functions, ${one.join(', ')} and ${other.join(', ')}: the module, its local imports or the number of items differ. Run the same module on both sides.`;
  return one.some((lab) => other.includes(lab))
    ? 'The two sides have no timed case in common: run both sides with the same --subjects and --backend, and the same --section, --threads and --param.'
    : `Expected runs of the same lab, found ${one.join(', ')} and ${other.join(', ')}: compare runs of one lab.`;
}

/** Sides without a case in common with the first one, and the cases that only one side has. */
export function notCompared(sides: readonly Side[], matches: readonly Match[], titles: readonly string[]): string[] {
  const shared = matches.filter(isShared);
  return sides.flatMap((side, at) => {
    if (at > 0 && !shared.some(({ occurrences }) => occurrences[0].length > 0 && occurrences[at].length > 0))
      return [`${titles[at]} is not compared with ${titles[0]}. ${whyIncomparable([sides[0], side])}`];
    const compared = new Set(shared.map(({ occurrences }) => occurrences[at].at(0)?.cell));
    const alone = distinctCells(side).filter(([{ cell }]) => !compared.has(cell)).length;
    return alone === 0
      ? []
      : [`${counted(alone, 'case')} of ${titles[at]} ${alone === 1 ? 'has' : 'have'} no counterpart.`];
  });
}

export function noiseFloorOf(sides: readonly Side[], threshold: number | undefined): LabComparison['noiseFloor'] {
  return withThreshold(floorOf(sides), threshold);
}

/** The highest floor that a side has measured between runs; without one at least what is assumed. */
function floorOf(sides: readonly Side[]): LabComparison['noiseFloor'] {
  const floors = sides.flatMap(({ runs }) => runs.flatMap(({ record }) => record.noiseFloor ?? []));
  const between = floors.flatMap(({ betweenRuns }) => betweenRuns ?? []);
  if (between.length > 0) return { ratio: Math.max(...between), from: `measured by ${commandLine('calibrate')}` };
  const within = Math.max(0, ...floors.map(({ ratio }) => ratio));
  return within > ASSUMED_FLOOR
    ? { ratio: within, from: `measured by ${commandLine('calibrate')} within one run` }
    : { ratio: ASSUMED_FLOOR, from: `assumed: ${commandLine('calibrate')} measures it` };
}

function withThreshold(floor: LabComparison['noiseFloor'], threshold?: number): LabComparison['noiseFloor'] {
  if (threshold === undefined) return floor;
  if (threshold >= floor.ratio) return { ratio: threshold, from: 'set by --threshold' };
  return { ...floor, from: `the noise floor, which is above the --threshold of ${percent(threshold)}; ${floor.from}` };
}

/** @param used - the compared runs of each side. */
export function describeSides(
  sides: readonly Side[],
  titles: readonly string[],
  used: CommonCases['runs'],
): ComparedSide[] {
  const cpus = distinctCpuNames(sides.map(({ runs }) => runs[0].record.machine));
  return sides.map((side, at) => ({ ...describeSide(side, at, titles[at], cpus[at]), isBusy: used[at].some(isBusy) }));
}

function describeSide({ from, runs }: Side, at: number, title: string, cpuName: string): Omit<ComparedSide, 'isBusy'> {
  const { machine } = runs[0].record;
  const { id, label, profile, cpu } = machine;
  return {
    name: sideName(at),
    title,
    from: publicPath(withoutFolders(from)),
    machine: {
      id,
      label,
      profile,
      model: cpu.model,
      cpuName,
      summary: machineSummary(machine, title, cpuName),
      cpus: Math.max(...runs.map(({ record }) => usableCpus(record))),
      isSimulated: runs.some(({ record }) => isSimulated(record)),
      hasBuiltInCosts: runs.every(({ record }) => hasBuiltInCosts(record)),
    },
    roundTripsNs: reportedRoundTrips(runs.map(({ record }) => record)),
    isReference: isReference({ from, runs }),
    inputs: runs.map(({ path, sha256, record }) => ({
      file: basename(path),
      sha256,
      runId: record.runId,
      lab: record.lab.name,
      startedAt: record.startedAt,
      command: record.command,
    })),
  };
}

/** Returns the sentences about how the sides were measured differently. */
export function measurementNotes(
  sides: readonly Side[],
  places: readonly Place[],
  sections: readonly ComparedSection[],
): string[] {
  return [
    ...leftOutNotes(sections),
    ...sides.flatMap((side) => mixedHardware(side) ?? []),
    ...setupNotes(sides, places),
  ];
}

/** Returns what may explain all differences. @param used - the compared runs of each side. */
export function runWarnings(used: CommonCases['runs'], titles: readonly string[]): string[] {
  return [...setupWarnings(used, titles), ...used.flatMap((runs, at) => otherDistanceNotes(runs, titles[at]))];
}
