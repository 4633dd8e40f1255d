/**
 * The regression gate. It passes only if every case of the baseline was compared with every other side, and none is or
 * may be much slower. It starts from the baseline's files, not from the tables, so that nothing left out of those escapes.
 */
import { counted } from '../io/counted.ts';
import { percent, ratioText } from '../io/quantity.ts';
import type { Cell } from '../results/format/schema.ts';
import { whyNoScore } from '../results/trial-score.ts';
import { cpusOf } from '../results/usable-cpus.ts';
import { failureOf } from '../results/value.ts';
import { FINDINGS, type FindingKind } from './gate-words.ts';
import { type CellsOfSide, matchCells, type Occurrence } from './match-cells.ts';
import type { Side } from './read-sides.ts';
import type { Against, Gate, Row, Table } from './schema.ts';

interface NamedSide extends Side {
  readonly name: string;
}

export interface GateInput {
  /** The baseline first. */
  readonly sides: readonly NamedSide[];
  /** The compared times of a case, by its cell in the first run of the baseline that has it. */
  readonly rowOf: (cell: Cell) => Row | undefined;
  /** Tables of `--reference`, in which a slower row fails the gate as well. */
  readonly speedups: readonly Table[];
  /** The files that were left out, a sentence each. */
  readonly problems: readonly string[];
}

type Found = readonly [kind: FindingKind, item: string];

export function checkGate({ sides, rowOf, speedups, problems }: GateInput): Gate {
  const [baseline, ...candidates] = sides;
  const interrupted = sides.flatMap(({ runs }) => runs.filter(({ record }) => !record.complete));
  const found = [
    ...problems.map((problem): Found => ['skipped', problem]),
    ...interrupted.map(({ path }): Found => ['interrupted', path]),
    ...candidates.flatMap((side) =>
      [...checkSide(baseline, side, rowOf), ...slowerSpeedups(speedups, side)].map(
        ([kind, item]): Found => [kind, candidates.length > 1 ? `${side.name}: ${item}` : item],
      ),
    ),
  ];
  const findings = Object.entries(FINDINGS)
    .map(([kind, words]) => ({ ...words, items: found.filter(([one]) => one === kind).map(([, item]) => item) }))
    .filter(({ items }) => items.length > 0);
  return { outcome: findings[0]?.outcome ?? 'passed', findings };
}

function* checkSide(baseline: Side, side: NamedSide, rowOf: GateInput['rowOf']): Generator<Found> {
  const [before, after] = [baseline, side].map(({ runs }) => matchCells(runs, true));
  const labs = labsOf(baseline);
  const missingLabs = labs.difference(labsOf(side));
  for (const lab of missingLabs) yield ['missing', `the whole lab ${lab}`];
  const cases = casesOf(baseline, before).map((ours) => {
    const against = rowOf(ours[0].cell)?.against.find((one) => one.side === side.name);
    return { ours, against, speed: against?.ratio.estimate ?? 1 };
  });
  // The slowest first, as a long list is cut off.
  for (const { ours, against } of cases.sort((a, b) => a.speed - b.speed)) {
    const [{ cell, record }] = ours;
    if (missingLabs.has(record.lab.name)) continue;
    for (const [kind, detail] of checkCase(ours, after.alike(cell, record), against))
      yield [kind, detail === '' ? cell.id : `${cell.id}: ${detail}`];
  }
  for (const theirs of casesOf(side, after)) {
    const [{ cell, record }] = theirs;
    const isNew = !labs.has(record.lab.name) || before.alike(cell, record).length === 0;
    const [failure] = isNew ? failuresOf(theirs) : [];
    if (failure !== undefined) yield ['failed', `${cell.id}: ${failure}`];
  }
}

function labsOf({ runs }: Side): Set<string> {
  return new Set(runs.map(({ record }) => record.lab.name));
}

/** Each case once, with its cells in all runs of the side. */
function casesOf({ runs }: Side, cells: CellsOfSide): (readonly Occurrence[])[] {
  const all = runs.flatMap(({ record }) => record.cells.map((cell) => cells.alike(cell, record)));
  return [...new Map(all.map((same) => [same[0], same])).values()];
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
  if (against?.verdict === 'slower')
    return yield ['slower', `${speedText(against)}${against.isSameCode ? ', same code' : ''}`];
  if (before.length + after.length > 0) return;
  // A case that counts outcomes has no speed.
  if (ours[0].cell.outcomes !== undefined) return;
  if (against === undefined) return yield ['missing', ''];
  const [setupBefore, setupAfter] = [ours, theirs].map((cells) => [...new Set(cells.map(setupOf))].sort().join(' or '));
  if (setupBefore !== setupAfter) yield ['setup', `${setupBefore} before, now ${setupAfter}`];
  if (hasMixedCode(ours) || hasMixedCode(theirs)) yield ['mixed', ''];
  else if (differ([...ours, ...theirs], 'scenarioCodeHash')) yield ['scenario', ''];
  if (emptyTrials(theirs) > 0 && emptyTrials(ours) === 0) yield ['stalled', counted(emptyTrials(theirs), 'trial')];
  if (!against.excludesSlowdown) yield [against.obstacle ?? 'noise', speedText(against)];
}

/** One for each run without a result, wrong results first. */
function failuresOf(occurrences: readonly Occurrence[]): string[] {
  return occurrences
    .map(({ cell }) => cell)
    .sort((a, b) => Number(a.checks.invariantsHeld) - Number(b.checks.invariantsHeld))
    .flatMap((cell) => (cell.outcomes === undefined ? whyNoScore(cell) : failureOf(cell)) ?? []);
}

/** What changes a case's speed, but is not part of what cases are matched by. */
function setupOf({ cell, record }: Occurrence): string {
  const cpus = counted(cpusOf(cell, record), cell.simulated ? 'simulated CPU' : 'CPU');
  return `${cell.placement.pinned ? 'pinned to' : 'unpinned on'} ${cpus}`;
}

/** Runs of the old code among those of the new one would dilute a slowdown. */
function hasMixedCode(occurrences: readonly Occurrence[]): boolean {
  return differ(occurrences, 'subjectCodeHash') || differ(occurrences, 'scenarioCodeHash');
}

/** Older files have no such hashes. */
function differ(occurrences: readonly Occurrence[], hash: 'subjectCodeHash' | 'scenarioCodeHash'): boolean {
  return new Set(occurrences.flatMap(({ cell }) => cell[hash] ?? [])).size > 1;
}

function emptyTrials(occurrences: readonly Occurrence[]): number {
  return occurrences.flatMap(({ cell }) => cell.trials).filter(({ ops }) => ops === 0).length;
}

function* slowerSpeedups(tables: readonly Table[], { name }: NamedSide): Generator<Found> {
  for (const { quantity, rows } of tables)
    for (const { cell, against } of rows)
      for (const { side, verdict, ratio } of against)
        if (side === name && verdict === 'slower') yield ['slower', `${cell}: ${quantity} ${ratioText(ratio)}`];
}

/** `speed 0.107x (0.0996–0.116), round trips 12 % faster` */
function speedText({ ratio, drift }: Against): string {
  const speed = `speed ${ratioText(ratio)}`;
  if (drift == null) return speed;
  const change = Math.max(drift, 1 / drift) - 1;
  return change < 0.01 ? speed : `${speed}, round trips ${percent(change)} ${drift > 1 ? 'faster' : 'slower'}`;
}
