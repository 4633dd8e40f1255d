/** Compares the runs of several sides: on one machine their costs, between machines only ratios and shapes. */

import { basename } from 'node:path';
import { commandLine } from '../io/command-line.ts';
import { counted } from '../io/counted.ts';
import { machineKey } from '../results/machine-key.ts';
import { ASSUMED_FLOOR } from '../results/noise-floor.ts';
import { compareRuns, type RunsCompared } from '../stats/compare-runs.ts';
import { type Judged, judgeRuns } from '../stats/judge-runs.ts';
import { differingConclusions } from './conclusions.ts';
import { checkGate } from './gate.ts';
import { differingFacts, factsThatSplit } from './machine-facts.ts';
import { matchCells, type Occurrence } from './match-cells.ts';
import { type PlannedRow, type PlannedTable, placesOf, planCosts, planRatios } from './plan-tables.ts';
import { differingRanks } from './ranks.ts';
import type { Side } from './read-sides.ts';
import { figureOf, type Sample } from './samples.ts';
import {
  type Against,
  COMPARISON_SCHEMA,
  COMPARISON_VERSION,
  type ComparedSide,
  type Gate,
  type LabComparison,
  type Measured,
} from './schema.ts';
import { whyNothing } from './why-nothing.ts';

/** Sides that cannot be compared. The message is one sentence. */
export class Incomparable extends Error {
  override name = 'Incomparable';
}

export interface CompareOptions {
  /** The subject that speedups refer to, where a section has it. Compares ratios on one machine, too. */
  readonly reference: string | null;
  /** For machines without an id: take the sides as runs of one machine. */
  readonly isSameMachine: boolean;
}

/** @throws Incomparable with the reason. */
export function compareSides(sides: readonly Side[], { reference, isSameMachine }: CompareOptions): LabComparison {
  requireDistinct(sides);
  const keys = new Set(sides.map(({ runs }) => machineKey(runs[0].record.machine)));
  const isSame = isSameMachine || (keys.size === 1 && !keys.has(null));
  const isAbsolute = isSame && reference === null;
  const places = placesOf(sides, isAbsolute);
  const planned = isAbsolute ? planCosts(places) : planRatios(places, reference);
  if (planned.length === 0) throw new Incomparable(whyIncomparable(sides, isAbsolute));
  const noiseFloor = floorOf(sides);
  const facts = differingFacts(sides, isSame);
  const tables = judgeTables(planned, noiseFloor.ratio);
  const ranks = places.flatMap((place) => differingRanks(place, noiseFloor.ratio));
  // Several runs may describe one section.
  const ranksOnce = [...Map.groupBy(ranks, ({ lab, question }) => `${lab} ${question}`).values()].map(([one]) => one);
  const conclusions = [...differingConclusions(sides), ...ranksOnce];
  return {
    schema: COMPARISON_SCHEMA,
    schemaVersion: COMPARISON_VERSION,
    isSameMachine: isSame,
    sides: sides.map(describeSide),
    facts,
    noiseFloor,
    conclusions: conclusions.map((one) => ({ ...one, goesWith: factsThatSplit(facts, one.answers) })),
    tables,
    notCompared: notCompared(sides, tables, isAbsolute),
  };
}

/**
 * The regression gate for a comparison of these sides. It always judges times: speedups would not show that their
 * reference got slower.
 *
 * @param problems - the files that were left out, a sentence each.
 * @throws Incomparable if the times of the sides cannot be compared.
 */
export function gateOf(sides: readonly Side[], comparison: LabComparison, problems: readonly string[]): Gate {
  if (!comparison.isSameMachine)
    throw new Incomparable(
      'Expected runs of one machine for --fail-on regression, found several: absolute figures are never compared between machines.',
    );
  const planned = planCosts(placesOf(sides, true));
  if (planned.length === 0) throw new Incomparable(whyIncomparable(sides, true));
  const speedups = comparison.tables.filter(({ quantity }) => quantity !== 'cost');
  const costs = speedups.length === 0 ? comparison.tables : judgeTables(planned, comparison.noiseFloor.ratio);
  // A row is known by the first of its cells in the baseline.
  const cells = planned.flatMap(({ rows }) => rows.map(({ occurrences }) => occurrences[0].at(0)?.cell));
  const rows = new Map(costs.flatMap(({ rows }) => rows).map((row, at) => [cells[at], row]));
  const named = sides.map((side, at) => ({ ...side, name: sideName(at) }));
  return checkGate({ sides: named, rowOf: (cell) => rows.get(cell), speedups, problems });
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

function whyIncomparable(sides: readonly Side[], isAbsolute: boolean): string {
  const [one, other] = sides.map(({ runs }) => [...new Set(runs.map(({ record }) => record.lab.name))]);
  return one.some((lab) => other.includes(lab))
    ? whyNothing(lengthsOf(sides), isAbsolute)
    : `Expected runs of the same lab, found ${one.join(', ')} and ${other.join(', ')}: compare runs of one lab.`;
}

function lengthsOf(sides: readonly Side[]): Set<number> {
  return new Set(sides.flatMap(({ runs }) => runs.map(({ record }) => record.config.trialMs)));
}

/** Sides without a row in common with the first one, and the cells that only one of the others has. */
function notCompared(sides: readonly Side[], tables: LabComparison['tables'], isAbsolute: boolean): string[] {
  const rows = tables.flatMap(({ rows }) => rows);
  const cells = sides.map(({ runs }) => matchCells(runs, isAbsolute).keys);
  const lengths = lengthsOf(sides);
  const why =
    isAbsolute && lengths.size > 1 ? `, or one with trials of another length (${[...lengths].join(', ')} ms)` : '';
  return cells.flatMap((own, at) => {
    const isCompared = rows.some(({ sides }) => sides[0] !== null && sides[at] !== null);
    if (at > 0 && !isCompared)
      return [`${sideName(at)} is not compared with A. ${whyIncomparable([sides[0], sides[at]], isAbsolute)}`];
    const alone = [...own].filter((key) => !cells.some((other) => other !== own && other.has(key))).length;
    const have = alone === 1 ? 'has' : 'have';
    return alone === 0
      ? []
      : [`${counted(alone, 'cell')} of ${sideName(at)} ${have} no counterpart on another side${why}.`];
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

function describeSide({ from, runs }: Side, at: number): ComparedSide {
  const { id, label, profile, cpu } = runs[0].record.machine;
  return {
    name: sideName(at),
    from,
    machine: { id, label, profile, model: cpu.model },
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

/** Verdicts are controlled over all tables together. */
function judgeTables(planned: readonly PlannedTable[], floor: number): LabComparison['tables'] {
  const pairs = planned.flatMap((table) => table.rows.flatMap((row) => pairsOf(table, row)));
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
      backend: row.cell.backend,
      threads: row.cell.threads,
      params: row.cell.params,
      sides: row.samples.map((sample, at) => measuredOf(sample, row.occurrences[at])),
      against: (byRow.get(row) ?? []).map((pair) => againstFirst(pair, table.quantity === 'cost')),
    })),
  }));
}

interface Pair {
  readonly row: PlannedRow;
  readonly at: number;
  readonly compared: RunsCompared;
}

/** Each side that has a score against the first one, if that has one. */
function pairsOf({ quantity }: PlannedTable, row: PlannedRow): Pair[] {
  const [first, ...others] = row.samples;
  if (first.runs.length === 0) return [];
  return others.flatMap(({ runs }, nth) => {
    if (runs.length === 0) return [];
    const compared = quantity === 'cost' ? compareRuns(first.runs, runs) : compareRuns(runs, first.runs);
    return [{ row, at: nth + 1, compared }];
  });
}

function measuredOf(sample: Sample, occurrences: readonly Occurrence[]): Measured | null {
  if (occurrences.length === 0) return null;
  const { runs, trials, failure } = sample;
  return { runs: runs.length, trials, figure: figureOf(sample), ...(failure !== null && { failure }) };
}

/** @param inPhase - speedups were compared whatever the phase. */
function againstFirst({ row, at, compared, ...judged }: Pair & Judged, inPhase: boolean): Against {
  const { estimate, test, drift } = judged.evidence;
  return {
    side: sideName(at),
    ratio: { estimate, low: test?.ratio.low ?? null, high: test?.ratio.high ?? null },
    verdict: judged.verdict,
    obstacle: judged.obstacle,
    moreRuns: judged.moreRuns,
    drift: inPhase ? (drift?.ratio.estimate ?? null) : null,
    excludesSlowdown: judged.excludesSlowdown,
    phase: inPhase && judged.evidence === compared ? compared.phase : null,
    isSameCode: isSameCode(row.occurrences[0], row.occurrences[at]),
  };
}

/** Files before the code was hashed without its comments tell only that nothing at all has changed. */
function isSameCode(ours: readonly Occurrence[], theirs: readonly Occurrence[]): boolean | null {
  const cells = [...ours, ...theirs].map(({ cell }) => cell);
  const codes = new Set(cells.map(({ subjectCodeHash, scenarioCodeHash }) => `${subjectCodeHash} ${scenarioCodeHash}`));
  const isRecorded = cells.every(({ subjectCodeHash, scenarioCodeHash }) => subjectCodeHash && scenarioCodeHash);
  if (isRecorded) return codes.size === 1;
  return new Set(cells.map(({ subjectHash }) => subjectHash)).size === 1 ? true : null;
}
