/**
 * The runs of a series as one record, to be summarized like a single run: each run stands where a block stood. The process
 * is then the independent unit, so that intervals hold for any run and not only within one.
 */

import * as hdr from 'hdr-histogram-js';
import { isMisplaced } from '../../results/caveats/placement-doubts.ts';
import type { AnyRun, Cell, LabResult } from '../../results/format/schema.ts';
import type { SeriesTrial } from '../../results/format/series-trial.ts';
import { countingRuns } from '../../results/values/case-value.ts';
import { atCommonDistance, reportedRoundTrips, sharesOf } from '../../results/values/trials-at-distance.ts';

/** @param stored - at least one. Cells that an interrupted run has not reached are merged from the others. */
export function mergeRuns(stored: readonly AnyRun[]): LabResult {
  const [runs] = atCommonDistance([stored]);
  const [roundTripNs] = reportedRoundTrips(runs);
  const distance = runs.some((run) => run.distance) && {
    roundTripNs,
    shares: runs.flatMap(sharesOf).map(({ ns, share }) => ({ ns, share: share / runs.length })),
  };
  const fullest = runs.reduce((most, run) => (run.cells.length > most.cells.length ? run : most));
  const cells = fullest.cells.map(({ id }) =>
    mergeAtDistance(runs.map((run) => run.cells.find((cell) => cell.id === id) ?? null)),
  );
  const loadOf = ({ environment }: LabResult): number => environment.otherLoadPct ?? 0;
  const { environment } = runs.reduce((busiest, run) => (loadOf(run) > loadOf(busiest) ? run : busiest), fullest);
  const warnings = [...fullest.warnings];
  for (const warning of runs.flatMap((run) => run.warnings))
    if (warning.code.startsWith('placement/') && !warnings.some(({ code }) => code === warning.code))
      warnings.push(warning);
  return {
    ...fullest,
    complete: runs.every(({ complete }) => complete),
    environment,
    cells,
    warnings,
    ...(distance && { distance }),
  };
}

/** Leaves out the runs that have too few trials of the case at the common distance. A failure counts in any run. */
function mergeAtDistance(ofRuns: readonly (Cell | null)[]): Cell {
  const cells = ofRuns.filter((cell) => cell !== null);
  const counting = new Set(countingRuns(cells.map((cell) => ({ cell }))).map(({ cell }) => cell));
  const merged = mergeCell(ofRuns.map((cell) => (cell && (counting.has(cell) || hasFailed(cell)) ? cell : null)));
  if (cells.every(({ selection }) => selection?.roundTripsNs === undefined)) return merged;
  const { enough, few } = Object.groupBy(cells, ({ selection }) => selection?.blocks ?? 'enough');
  const stored = mergeCell(ofRuns);
  if (!enough && !few) return { ...stored, selection: { stored, blocks: 'none' } };
  return { ...merged, selection: { stored, blocks: enough ? 'enough' : 'few' } };
}

function hasFailed({ error, checks }: Cell): boolean {
  return error !== undefined || !checks.invariantsHeld;
}

function mergeCell(ofRuns: readonly (Cell | null)[]): Cell {
  const cells = ofRuns.filter((cell) => cell !== null);
  const details = [...new Set(cells.flatMap(({ checks }) => checks.details))];
  const { error, publicError } = cells.find((cell) => cell.error !== undefined) ?? {};
  const latency = mergeLatency(cells);
  const pairs = Map.groupBy(
    cells.flatMap((cell) => cell.pairs ?? []),
    ({ cpus }) => cpus.join(),
  );
  const outcomes = new Map(cells.flatMap((cell) => cell.outcomes ?? []).map((outcome) => [outcome.name, outcome]));
  const lostShares = cells.flatMap(({ lostShare }) => lostShare ?? []);
  return {
    ...cells[0],
    ...(lostShares.length > 0 && { lostShare: lostShares.reduce((sum, share) => sum + share) / lostShares.length }),
    placement: worstPlacement(cells),
    trials: ofRuns
      .flatMap((cell, block) =>
        (cell?.trials ?? []).map((trial): SeriesTrial => ({ ...trial, block, blockInRun: trial.block })),
      )
      .map((trial, i) => ({ ...trial, i })),
    warmup: { ...cells[0].warmup, steady: cells.every(({ warmup }) => warmup.steady) },
    ...(pairs.size > 0 && {
      pairs: [...pairs.values()].map((same) => ({ cpus: same[0].cpus, ns: same.flatMap(({ ns }) => ns) })),
    }),
    ...(latency && { latency }),
    ...(outcomes.size > 0 && { outcomes: [...outcomes.values()] }),
    checks: { invariantsHeld: cells.every(({ checks }) => checks.invariantsHeld), details },
    ...(error !== undefined && { error }),
    ...(publicError !== undefined && { publicError }),
  };
}

/** Pinning and memory are verified only if they were in every run. */
function worstPlacement(cells: readonly Cell[]): Cell['placement'] {
  const unpinned = cells.find(({ placement }) => !placement.verified) ?? cells[0];
  const elsewhere = cells.find(isMisplaced) ?? cells.find(({ placement }) => !placement.memVerified) ?? cells[0];
  const { pinned, verified, reason } = unpinned.placement;
  return { ...elsewhere.placement, pinned, verified, reason };
}

function mergeLatency(cells: readonly Cell[]): Cell['latency'] {
  const [first, ...others] = cells.flatMap(({ latency }) => latency ?? []);
  if (first === undefined) return undefined;
  const sum = hdr.decodeFromCompressedBase64(first.hdr) as hdr.Histogram;
  for (const { hdr: text } of others) sum.add(hdr.decodeFromCompressedBase64(text) as hdr.Histogram);
  return { ...first, hdr: hdr.encodeIntoCompressedBase64(sum) };
}
