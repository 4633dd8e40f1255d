/**
 * The regression gate. It passes only if every case of the baseline was compared, and none is or may be much slower.
 * It starts from the baseline's files, not from the tables, so that nothing left out of those escapes.
 */

import { counted } from '../../io/counted.ts';
import { publicPath, withoutFolders } from '../../io/public-text.ts';
import { percent, ratioText } from '../../io/quantity.ts';
import { differInMethod } from '../../results/format/method.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { paramText } from '../../results/text/param-text.ts';
import { whyNoScore } from '../../results/values/trial-score.ts';
import { differInDistance } from '../../results/values/trials-at-distance.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import { failureOf } from '../../results/values/value.ts';
import { agreeInParams, exclusionIn, setupOf } from '../shared/cases/cases.ts';
import { distinctCells, type Match, matchVersions, type Occurrence } from '../shared/cases/match-cells.ts';
import { differInCode } from '../shared/cases/other-code.ts';
import { placesOf } from '../shared/cases/plan-tables.ts';
import { withResults } from '../shared/cases/sections.ts';
import { differingParams } from '../shared/cases/setup-notes.ts';
import { Incomparable } from '../shared/compare-cases.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import { sideName } from '../shared/runs/side-names.ts';
import type { Against, Gate, Row, SectionResults, VersionComparison } from '../shared/schema.ts';
import { FINDINGS, type FindingKind, WARNINGS } from './gate-words.ts';

interface NamedSide extends Side {
  /** Its letter in the tables. */
  readonly name: string;
  readonly title: string;
}

interface GateInput {
  /** The baseline first. */
  readonly sides: readonly NamedSide[];
  readonly matches: readonly Match[];
  /** The compared times of a case, by its cell in the first run of the baseline that has it. */
  readonly rowOf: (cell: Cell) => Row | undefined;
  /** Tables of `--reference`, in which a slower row fails the gate as well. */
  readonly speedups: readonly SectionResults[];
  /** The files that were left out, a sentence each. */
  readonly problems: readonly string[];
  /** Whether the gate is inconclusive instead of passing with warnings. */
  readonly isStrict: boolean;
}

type Found = readonly [kind: FindingKind, item: string];

/**
 * The regression gate. It always judges times: speedups would not show that their reference got slower.
 *
 * @param problems - the files that were left out, a sentence each.
 * @throws Incomparable if the sides have no times.
 */
export function gateOf(
  sides: readonly Side[],
  comparison: VersionComparison,
  problems: readonly string[],
  { isStrict = false }: { readonly isStrict?: boolean } = {},
): Gate {
  if (comparison.tables.length === 0)
    throw new Incomparable('Expected timed cases for --fail-on regression, found only counts of outcomes.');
  const matches = matchVersions(sides);
  const cases = withResults(placesOf(matches), comparison.tables).flatMap(({ rows }) => rows);
  // A row is known by the first of its cells in the baseline, and the first section of that counts.
  const rows = new Map(cases.toReversed().map(({ occurrences, result }) => [occurrences[0].at(0)?.cell, result]));
  const speedups = comparison.tables.filter(({ quantity }) => quantity !== 'cost');
  const named = sides.map((side, at) => ({ ...side, name: sideName(at), title: comparison.sides[at].title }));
  return checkGate({ sides: named, matches, rowOf: (cell) => rows.get(cell), speedups, problems, isStrict });
}

function checkGate(input: GateInput): Gate {
  const { sides, speedups, problems, isStrict } = input;
  const candidates = sides.slice(1);
  const interrupted = sides.flatMap(({ runs }) => runs.filter(({ record }) => !record.complete));
  const found = [
    ...problems.map((problem): Found => ['skipped', problem]),
    ...interrupted.map(({ path }): Found => ['interrupted', publicPath(withoutFolders(path))]),
    ...candidates.flatMap((side) =>
      [...checkSide(side, input), ...slowerSpeedups(speedups, side)].map(
        ([kind, item]): Found => [kind, candidates.length > 1 ? `${side.title}: ${item}` : item],
      ),
    ),
  ];
  const findings = Object.entries(FINDINGS)
    .map(([kind, words]) => ({ ...words, items: found.filter(([one]) => one === kind).map(([, item]) => item) }))
    .filter(({ items }) => items.length > 0);
  const passes = found.every(([kind]) => !isStrict && WARNINGS.has(kind));
  if (!passes) return { outcome: findings[0].outcome, findings, warnings: [] };
  return { outcome: 'passed', findings: [], warnings: findings.map(({ outcome: _, ...warning }) => warning) };
}

interface Case {
  readonly ours: readonly Occurrence[];
  readonly theirs: readonly Occurrence[];
  readonly against: Against | undefined;
  readonly speed: number;
}

/** The cases of the baseline, each with its counterpart on this side. */
function casesOf(side: NamedSide, { sides, matches, rowOf }: GateInput): Case[] {
  // As in the tables, the first section of a cell counts.
  const counterparts = new Map(
    matches.toReversed().map(({ occurrences }) => [occurrences[0].at(0)?.cell, occurrences[sides.indexOf(side)]]),
  );
  return distinctCells(sides[0]).map((ours) => {
    const against = rowOf(ours[0].cell)?.against.find((one) => one.side === side.name);
    return { ours, theirs: counterparts.get(ours[0].cell) ?? [], against, speed: against?.ratio.estimate ?? 1 };
  });
}

function* checkSide(side: NamedSide, input: GateInput): Generator<Found> {
  const { sides } = input;
  const missingLabs = labsOf(sides[0]).difference(labsOf(side));
  for (const lab of missingLabs) yield ['missing', `the whole lab ${lab}`];
  const cases = casesOf(side, input);
  // The slowest first, as a long list is cut off.
  for (const { ours, theirs, against } of cases.sort((a, b) => a.speed - b.speed)) {
    const [{ cell, record }] = ours;
    // Another lab may have the same case as a missing one.
    const counts = ([kind]: Found): boolean => kind === 'slower' || !missingLabs.has(record.lab.name);
    for (const [kind, detail] of checkCase(ours, theirs, against).filter(counts))
      yield [kind, detail === '' ? cell.id : `${cell.id}: ${detail}`];
  }
  const checked = new Set(cases.map(({ theirs }) => theirs.at(0)?.cell));
  for (const theirs of distinctCells(side)) {
    const [{ cell, record }] = theirs;
    const [failure] = checked.has(cell) && labsOf(sides[0]).has(record.lab.name) ? [] : failuresOf(theirs);
    if (failure !== undefined) yield ['failed', `${cell.id}: ${failure}`];
  }
}

function labsOf({ runs }: Side): Set<string> {
  return new Set(runs.map(({ record }) => record.lab.name));
}

/** @returns findings with a detail, which may be empty, instead of an item. */
function* checkCase(ours: readonly Occurrence[], theirs: readonly Occurrence[], against?: Against): Generator<Found> {
  if (theirs.length === 0) return yield ['missing', ''];
  const [before, after] = [ours, theirs].map(failuresOf);
  if (after.length > 0) {
    const isWrong = (cells: readonly Occurrence[]) => cells.some(({ cell }) => !cell.checks.invariantsHeld);
    const isTotal = (failures: readonly string[], { length }: readonly Occurrence[]) => failures.length === length;
    const isWorse = !isWrong(ours) && (isWrong(theirs) || (isTotal(after, theirs) && !isTotal(before, ours)));
    yield before.length === 0 || isWorse ? ['failed', after[0]] : ['failedBefore', before[0]];
  } else if (before.length > 0) yield ['failedBefore', before[0]];
  const [setupBefore, setupAfter] = [ours, theirs].map((cells) => setupsOf(cells, [...ours, ...theirs]));
  const runs = [...ours, ...theirs].map(({ record }) => record);
  const isOtherMethod = differInMethod(runs, [ours[0].cell]);
  const cause = `${against?.isSameCode ? ', same code' : ''}${isOtherMethod ? ', by another measuring method' : ''}`;
  if (against?.verdict === 'slower' && isSameWorkload(ours[0].cell, theirs[0].cell))
    return yield ['slower', (exclusionIn(theirs)?.word ?? speedText(against, runs)) + cause];
  if (before.length + after.length > 0) return;
  // A case that counts outcomes has no speed.
  if (ours[0].cell.outcomes !== undefined) return;
  if (against === undefined) return yield ['missing', exclusionIn([...ours, ...theirs])?.word ?? ''];
  if (setupBefore !== setupAfter)
    return yield ['setup', `${setupBefore} before, now ${setupAfter}; ${speedText(against, runs)}`];
  // Runs of the old code among those of the new one would dilute a slowdown.
  if (differInCode(ours) || differInCode(theirs)) yield ['mixed', ''];
  else if (isOtherMethod) yield ['method', ''];
  else if (against.hasOtherScenario) yield ['scenario', ''];
  if (emptyTrials(theirs) > 0 && emptyTrials(ours) === 0) yield ['stalled', counted(emptyTrials(theirs), 'trial')];
  if (!against.excludesSlowdown) yield [against.obstacle ?? 'noise', speedText(against, runs)];
}

/** Another workload may be slower without a regression. */
function isSameWorkload(one: Cell, other: Cell): boolean {
  return one.threads === other.threads && one.placement.policy === other.placement.policy && agreeInParams(one, other);
}

/** One for each run without a result, wrong results first. */
function failuresOf(occurrences: readonly Occurrence[]): string[] {
  return occurrences
    .map(({ cell }) => cell)
    .sort((a, b) => Number(a.checks.invariantsHeld) - Number(b.checks.invariantsHeld))
    .flatMap((cell) => (cell.outcomes === undefined ? whyNoScore(cell) : failureOf(cell)) ?? []);
}

/** What changes a case's speed, but is not what cases are matched by. Of the parameters, those that `all` have, with different values. */
function setupsOf(occurrences: readonly Occurrence[], all: readonly Occurrence[]): string {
  const shared = differingParams(all).filter((name) => all.every(({ cell }) => name in cell.params));
  const setups = occurrences.map(({ cell, record }) => {
    const cpus = cell.placement.pinned ? [] : [`${counted(cpusOf(cell, record), 'CPU')} allowed`];
    const params = shared.map((name) => paramText(name, cell.params[name]));
    return [setupOf(cell, record), ...(cell.simulated ? ['simulated'] : []), ...cpus, ...params].join(', ');
  });
  return [...new Set(setups)].sort().join(' or ');
}

function emptyTrials(occurrences: readonly Occurrence[]): number {
  return occurrences.flatMap(({ cell }) => (cell.selection?.stored ?? cell).trials).filter(({ ops }) => ops === 0)
    .length;
}

function* slowerSpeedups(tables: readonly SectionResults[], { name }: NamedSide): Generator<Found> {
  for (const { quantity, rows } of tables)
    for (const { cell, against } of rows)
      for (const { side, verdict, ratio } of against)
        if (side === name && verdict === 'slower') yield ['slower', `${cell}: ${quantity} ${ratioText(ratio)}`];
}

/** `speed 0.107x (0.0996–0.116), round trips 12 % faster` */
function speedText({ ratio, drift }: Against, runs: readonly LabResult[]): string {
  const speed = `speed ${ratioText(ratio)}`;
  // The drift is that of the tested trials, whereas the speed is at each side's own distance.
  if (differInDistance(runs)) return `${speed}, with the CPUs at another distance`;
  if (drift == null) return speed;
  const change = Math.max(drift, 1 / drift) - 1;
  return change < 0.01 ? speed : `${speed}, round trips ${percent(change)} ${drift > 1 ? 'faster' : 'slower'}`;
}
