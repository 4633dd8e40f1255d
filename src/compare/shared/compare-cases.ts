/** Compares the runs of several sides: their times and, between machines, their speedups and scaling too. */

import { basename } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { counted } from '../../io/counted.ts';
import { publicPath, withoutFolders } from '../../io/public-text.ts';
import { percent } from '../../io/quantity.ts';
import { distortionOf, isBusy } from '../../results/caveats/disturbance.ts';
import { hasBuiltInCosts, isSimulated } from '../../results/caveats/model-error.ts';
import { ASSUMED_FLOOR } from '../../results/caveats/noise-floor.ts';
import { isFunctionLab } from '../../results/format/function-lab.ts';
import { METHOD_FACT } from '../../results/format/method.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { quotientOf } from '../../results/values/case-value.ts';
import { reportedRoundTripNs, reportedRoundTrips } from '../../results/values/trials-at-distance.ts';
import { usableCpus } from '../../results/values/usable-cpus.ts';
import { compareRuns } from '../../stats/compare-runs.ts';
import { type CaseCompared, type Judged, judgeRuns } from '../../stats/judge-runs.ts';
import { median } from '../../stats/median.ts';
import { welch } from '../../stats/welch.ts';
import { mixedHardware } from '../ci/read-history.ts';
import { checkGate } from '../versions/gate.ts';
import { differInSettings, exclusionIn, setupOf } from './cases/cases.ts';
import { basicRows, labRows, leadOfCase } from './cases/key-rows.ts';
import { overviewOf } from './cases/lab-means.ts';
import { withVerdict } from './cases/leads.ts';
import { distinctCells, isShared, type Match, matchSides, type Occurrence } from './cases/match-cells.ts';
import { forMachines, meansOf } from './cases/means.ts';
import { differInCode, differInScenario, otherCodeWarning, withCodeMarks } from './cases/other-code.ts';
import { compareOutcomes } from './cases/outcomes.ts';
import { type PlannedRow, type PlannedTable, placesOf, planCosts, planRatios } from './cases/plan-tables.ts';
import { canMeasureDrift, p99Of, type Sample } from './cases/samples.ts';
import { type ComparedSection, ofSharedLabs, withResults } from './cases/sections.ts';
import { leftOutNotes, setupNotes, setupWarnings } from './cases/setup-notes.ts';
import { unsharedThreadsWarning } from './cases/thread-sweeps.ts';
import { findMovedLabs, leftOutRunsNote, movedLabWarnings, otherDistanceNotes } from './runs/common-distance.ts';
import { differingFacts } from './runs/machine-facts.ts';
import { distinctCpuNames, isOneHost, machineSummary } from './runs/machine-identity.ts';
import type { Side } from './runs/read-sides.ts';
import { isReference, ownSide } from './runs/reference-runs.ts';
import { sideTitles } from './runs/side-names.ts';
import {
  type Against,
  COMPARISON_SCHEMA,
  COMPARISON_VERSION,
  type ComparedSide,
  type Gate,
  type KeyRow,
  type LabComparison,
  type Measured,
} from './schema.ts';
import { referenceSideOf } from './tables/speed-table.ts';

/** Sides that cannot be compared. The message is one sentence. */
export class Incomparable extends Error {
  override name = 'Incomparable';
}

export interface CompareOptions {
  /** The subject that speedups refer to, where a section has it. Compares ratios on one machine, too. */
  readonly reference: string | null;
  /** For machines without an id: take the sides as runs of one machine. */
  readonly isSameMachine: boolean;
  /** The smallest difference that counts, as a share, if it is above the noise floor. */
  readonly threshold?: number | undefined;
}

/** @throws Incomparable with the reason. */
export function compareSides(
  sides: readonly Side[],
  { reference, isSameMachine, threshold }: CompareOptions,
): LabComparison {
  requireDistinct(sides);
  const isOneMachine = isOfOneMachine(sides, { isSameMachine });
  const { matches, otherCode } = markedMatches(sides, isOneMachine);
  const places = placesOf(matches);
  const outcomes = compareOutcomes(matches);
  if (places.length + outcomes.length === 0) throw new Incomparable(whyIncomparable(sides));
  const noiseFloor = withThreshold(floorOf(sides), threshold);
  // A warning names the methods.
  const facts = differingFacts(sides, isOneMachine).filter(({ name }) => name !== METHOD_FACT);
  const hasControls = isOneMachine && sides.every(({ runs }) => canMeasureDrift(runs[0].record));
  const ratios = reference === null ? [] : planRatios(places, reference);
  const titles = sideTitles(sides, isOneMachine);
  const used = sides.map((_, at) => comparedRuns(matches, at));
  const cpus = distinctCpuNames(sides.map(({ runs }) => runs[0].record.machine));
  const own = isOneMachine ? undefined : ownSide(sides);
  const described = sides.map((side, at) => ({
    ...describeSide(side, at, titles[at], cpus[at]),
    isBusy: used[at].some(isBusy),
    ...(side === own && { isOwn: true }),
  }));
  // On one machine, each lab has the distance that the sides share, or the answer says that they have none.
  const movedLabs = isOneMachine ? [] : findMovedLabs(sides);
  const context = { sides: described, noiseFloor, isSameMachine: isOneMachine };
  const leadOf = ({ occurrences }: PlannedRow) => leadOfCase(occurrences, movedLabs, context);
  const tables = [ratios, planCosts(places, isOneMachine)].flatMap((planned) =>
    judgeTables(planned, noiseFloor.ratio, { isOneMachine, hasControls, leadOf }),
  );
  const sections = ofSharedLabs(withResults(places, tables));
  const summarized = (some: typeof sections): typeof sections => (isOneMachine ? some : forMachines(some));
  const byLab = [...Map.groupBy(sections, ({ record }) => record.lab.name).values()];
  const labs = overviewOf(byLab.flatMap(summarized), sides.length);
  const rows = summarized(sections).flatMap((section) => section.rows);
  const means = { ...meansOf(rows, sides.length), ...(otherCode && { otherCode }) };
  // On one machine each lab has a row with its mean, unless no case remains for that.
  const labsWithoutMean = isOneMachine ? labs.filter(({ cases }) => cases === 0) : labs;
  const averaged = isOneMachine ? [] : rows;
  const keyRows = [...basicRows(sides, movedLabs), ...labRows(matches, labsWithoutMean, averaged, movedLabs)];
  return {
    schema: COMPARISON_SCHEMA,
    schemaVersion: COMPARISON_VERSION,
    isSameMachine: isOneMachine,
    sides: described,
    relativeTo: sideName(isOneMachine ? 0 : referenceSideOf(keyRows, described)),
    means,
    labs,
    keyRows: keyRows.map((row) => withVerdict(row, context)),
    facts,
    noiseFloor,
    tables,
    outcomes,
    notCompared: [
      ...notCompared(sides, matches, titles),
      ...sides.flatMap(({ runsAtOtherDistance = [] }, at) =>
        leftOutRunsNote(
          runsAtOtherDistance.flatMap(({ record }) => reportedRoundTripNs(record) ?? []),
          titles[at],
        ),
      ),
    ],
    notes: [
      ...leftOutNotes(sections),
      ...sides.flatMap((side) => mixedHardware(side) ?? []),
      ...setupNotes(sides, places, isOneMachine),
    ],
    warnings: [
      ...setupWarnings(used, titles),
      ...used.flatMap((runs, at) => otherDistanceNotes(runs, titles[at])),
      ...movedLabWarnings(used, described, movedLabs),
      ...(isOneMachine ? [] : unsharedThreadsWarning(matches)),
      ...(otherCode ? [otherCodeWarning(otherCode, isOneMachine)] : []),
    ],
  };
}

function markedMatches(sides: readonly Side[], isOneMachine: boolean): ReturnType<typeof withCodeMarks> {
  return withCodeMarks(matchSides(sides, isOneMachine), isOneMachine);
}

/** The runs of a side that have a case in common with another side. */
function comparedRuns(matches: readonly Match[], side: number): LabResult[] {
  return [
    ...new Set(matches.filter(isShared).flatMap(({ occurrences }) => occurrences[side].map(({ record }) => record))),
  ];
}

/** Whether `compareSides` finds something to compare in these sides. */
export function haveCommonCases(sides: readonly Side[]): boolean {
  const matches = matchSides(sides, isOfOneMachine(sides, { isSameMachine: false }));
  return placesOf(matches).length + compareOutcomes(matches).length > 0;
}

/** The sections behind a comparison of these sides. */
export function sectionsOf(sides: readonly Side[], comparison: LabComparison): ComparedSection[] {
  return withResults(placesOf(markedMatches(sides, isOfOneMachine(sides, comparison)).matches), comparison.tables);
}

/** Whatever their labels. */
export function isOfOneMachine(
  sides: readonly Side[],
  { isSameMachine }: Pick<CompareOptions, 'isSameMachine'>,
): boolean {
  return isSameMachine || isOneHost(sides.map(({ runs }) => runs[0].record.machine));
}

/**
 * The regression gate for a comparison of these sides. It always judges times: speedups would not show that their
 * reference got slower.
 *
 * @param problems - the files that were left out, a sentence each.
 * @throws Incomparable if the times of the sides cannot be compared.
 */
export function gateOf(
  sides: readonly Side[],
  comparison: LabComparison,
  problems: readonly string[],
  { isStrict = false } = {},
): Gate {
  if (!isOfOneMachine(sides, comparison))
    throw new Incomparable(
      'Expected runs of one machine for --fail-on regression, found several: if they are of one, add --same-machine.',
    );
  if (comparison.tables.length === 0)
    throw new Incomparable('Expected timed cases for --fail-on regression, found only counts of outcomes.');
  const matches = matchSides(sides, true);
  const cases = withResults(placesOf(matches), comparison.tables).flatMap(({ rows }) => rows);
  // A row is known by the first of its cells in the baseline, and the first section of that counts.
  const rows = new Map(cases.toReversed().map(({ occurrences, result }) => [occurrences[0].at(0)?.cell, result]));
  const speedups = comparison.tables.filter(({ quantity }) => quantity !== 'cost');
  const named = sides.map((side, at) => ({ ...side, name: sideName(at), title: comparison.sides[at].title }));
  return checkGate({ sides: named, matches, rowOf: (cell) => rows.get(cell), speedups, problems, isStrict });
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
    ? 'The two sides have no timed case in common: run both sides with the same --subjects and --backend, and the same --section and --threads.'
    : `Expected runs of the same lab, found ${one.join(', ')} and ${other.join(', ')}: compare runs of one lab.`;
}

/** Sides without a case in common with the first one, and the cases that only one side has. */
function notCompared(sides: readonly Side[], matches: readonly Match[], titles: readonly string[]): string[] {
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

/** `A` … `Z`, `A2` … */
function sideName(at: number): string {
  return `${String.fromCharCode(65 + (at % 26))}${at < 26 ? '' : Math.floor(at / 26) + 1}`;
}

interface Conditions {
  readonly isOneMachine: boolean;
  readonly hasControls: boolean;
  leadOf(row: PlannedRow): KeyRow | undefined;
}

/** Verdicts are controlled over all tables together. */
function judgeTables(planned: readonly PlannedTable[], floor: number, conditions: Conditions): LabComparison['tables'] {
  const pairs = planned.flatMap((table) => table.rows.flatMap((row) => pairsOf(table, row, conditions.isOneMachine)));
  const judged = judgeRuns(
    pairs.map(({ compared }) => compared),
    floor,
  );
  const byRow = Map.groupBy(
    pairs.map((pair, at) => ({ ...pair, ...judged[at] })),
    ({ row }) => row,
  );
  return planned.map((table) => ({
    ...table,
    rows: table.rows.map((row) => ({
      cell: row.cell.id,
      subject: row.cell.subject,
      label: row.label,
      role: row.role,
      backend: row.cell.backend,
      threads: row.cell.threads,
      params: row.cell.params,
      sides: row.samples.map((sample, at) => measuredOf(sample, row.occurrences[at], table.quantity === 'cost')),
      against: (byRow.get(row) ?? []).map((pair) => againstFirst(pair, table.quantity === 'cost', conditions)),
      ...(table.quantity === 'cost' && !conditions.isOneMachine && { lead: conditions.leadOf(row) }),
    })),
  }));
}

interface Pair {
  readonly row: PlannedRow;
  readonly at: number;
  readonly compared: CaseCompared;
}

/**
 * Each side that has a score against the first one, if that has one. An excluded case has a verdict only on one machine:
 * the gate must notice a queue that no longer keeps up.
 */
function pairsOf({ quantity }: PlannedTable, row: PlannedRow, isOneMachine: boolean): Pair[] {
  const [first, ...others] = row.samples;
  if (first.runs.length === 0) return [];
  return others.flatMap(({ runs }, nth) => {
    if (runs.length === 0) return [];
    if (!isOneMachine && [row.occurrences[0], row.occurrences[nth + 1]].some(exclusionIn)) return [];
    const compared = quantity === 'cost' ? compareRuns(first.runs, runs) : compareRuns(runs, first.runs);
    const distortion = Math.max(medianDistortion(row.occurrences[0]), medianDistortion(row.occurrences[nth + 1]));
    return [{ row, at: nth + 1, compared: { ...compared, distortion } }];
  });
}

function medianDistortion(runs: readonly Occurrence[]): number {
  return median(runs.map(({ cell }) => distortionOf(cell)));
}

function measuredOf(sample: Sample, occurrences: readonly Occurrence[], isCost: boolean): Measured | null {
  if (occurrences.length === 0) return null;
  const { runs, trials, failure, figure } = sample;
  const setup = setupOf(occurrences[0].cell, occurrences[0].record);
  const excluded = (figure !== null || failure === null) && exclusionIn(occurrences)?.word;
  const p99Ns = isCost && figure && !excluded && p99Of(occurrences, figure);
  return {
    runs: runs.length,
    trials,
    figure,
    setup,
    ...(failure !== null && { failure }),
    ...(excluded && { excluded }),
    ...(p99Ns && { p99Ns }),
  };
}

function againstFirst(
  { row, at, compared, ...judged }: Pair & Judged,
  isCost: boolean,
  { isOneMachine, hasControls }: Conditions,
): Against {
  const { test, drift } = judged.evidence;
  const [over, under] = isCost ? [row.samples[0], row.samples[at]] : [row.samples[at], row.samples[0]];
  // With a single run on a side nothing is tested.
  const interval =
    test && Math.min(over.values.length, under.values.length) > 1 ? welch(over.values, under.values).ratio : null;
  const runs = [...row.occurrences[0], ...row.occurrences[at]];
  const hasOtherScenario = differInScenario(runs);
  // On one machine a slowdown keeps its verdict, so that no change of the loop lets it pass the regression gate.
  const isGainInDoubt =
    hasOtherScenario && (judged.verdict === 'faster' || (judged.verdict === 'slower' && !isOneMachine));
  return {
    side: sideName(at),
    ratio: quotientOf(over.figure?.estimate ?? 1, under.figure?.estimate ?? 1, interval),
    tested: test?.ratio ?? null,
    verdict: isGainInDoubt ? 'inconclusive' : judged.verdict,
    obstacle: isGainInDoubt ? 'scenario' : judged.obstacle,
    moreRuns: judged.moreRuns,
    drift: isCost && hasControls ? (drift?.ratio.estimate ?? null) : null,
    excludesSlowdown: judged.excludesSlowdown,
    phase: isCost && hasControls && judged.evidence === compared ? compared.phase : null,
    isSameCode: isSameCode(row.occurrences[0], row.occurrences[at]),
    ...(hasOtherScenario && { hasOtherScenario }),
    ...(differInSettings(runs) && { hasOtherParameters: true }),
  };
}

/** Files before the code was hashed without its comments tell only that nothing at all has changed. */
function isSameCode(ours: readonly Occurrence[], theirs: readonly Occurrence[]): boolean | null {
  const cells = [...ours, ...theirs].map(({ cell }) => cell);
  if (cells.every((cell) => cell.subjectCodeHash && cell.scenarioCodeHash)) return !differInCode([...ours, ...theirs]);
  return new Set(cells.map(({ subjectHash }) => subjectHash)).size === 1 ? true : null;
}
