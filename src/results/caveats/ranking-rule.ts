/**
 * Which cases may be ranked or averaged, and against which others. Labs, `compare`, `collect` and `trend` all ask here.
 * The cases of a busy machine may be, but the result is provisional (disturbance.ts).
 */
import type { Cell, LabResult } from '../format/schema.ts';
import { whyNoScore } from '../values/trial-score.ts';
import { BELOW_LIMIT, whyBelowLimit } from './limits.ts';
import { requestedNode } from './placement-doubts.ts';
import { isSaturated } from './saturation.ts';
import { unmodelledMechanism } from './unmodelled-algorithms.ts';

export const CPUS_MOVED = 'CPUs moved';

export interface Exclusion {
  /** What a table shows in place of the value. */
  readonly word: 'failed' | 'saturated' | 'not modelled' | typeof BELOW_LIMIT | typeof CPUS_MOVED;
  /** The beginning of a sentence. */
  readonly reason: string;
}

/** A comparison marks the cases that their lab declares as not modelled. The mark is never stored. */
export type UnmodelledCell = Cell & { readonly notModelled?: string | undefined };

/** Why the value of a case enters no ranking, ratio or mean; `null`: it may. */
export function exclusionOf(cell: UnmodelledCell, record: LabResult): Exclusion | null {
  if (whyNoScore(cell) !== null) return { word: 'failed', reason: 'A run has no result' };
  if (whyBelowLimit(cell, record) !== null) return { word: BELOW_LIMIT, reason: 'A time is below its physical limit' };
  if (isSaturated(cell)) return { word: 'saturated', reason: 'A saturated queue has a backlog instead of a latency' };
  if (cell.selection && cell.selection.blocks !== 'enough')
    return { word: CPUS_MOVED, reason: 'Too few trials had the reported distance between the CPUs' };
  const effect = unmodelledMechanism(cell, record) ?? unmodelledEffect(cell, record);
  return effect === undefined ? null : { word: 'not modelled', reason: `The simulation does not model ${effect}` };
}

export function isRankable(cell: Cell, record: LabResult): boolean {
  return exclusionOf(cell, record) === null;
}

/** A case that also stands in a modelled section does not depend on the effect. */
function unmodelledEffect(cell: UnmodelledCell, record: LabResult): string | undefined {
  const { id, simulated, placement } = cell;
  if (!simulated) return undefined;
  if (cell.notModelled !== undefined) return cell.notModelled;
  const effects = record.sections
    .filter(({ cells }) => cells.includes(id))
    .map((section) => {
      const { notModelled, comparesPlacements } = section.plan;
      return notModelled ?? (comparesPlacements && placement.policy === 'none' ? 'thread migration' : undefined);
    });
  return effects.includes(undefined) ? undefined : effects[0];
}

/** A control, such as a bare atomic exchange among locks, cannot be used instead of an algorithm, so it beats none. */
export function isControl({ subject }: Cell, { subjects }: Pick<LabResult, 'subjects'>): boolean {
  return subjects.some(({ name, facts }) => name === subject && Object.hasOwn(facts, 'control'));
}

export function withholdsItems({ subject }: Cell, { subjects }: Pick<LabResult, 'subjects'>): boolean {
  return subjects.some(({ name, facts }) => name === subject && facts.publishes === 'several');
}

/**
 * Tells whether two cases did the same work. A setting belongs to the workload if some algorithm was measured with
 * several values of it; any other, such as a lock's spin count, belongs to its algorithm. Labels do not matter.
 *
 * @param cells - those of one section on one machine.
 */
export function sameWorkIn(cells: readonly Cell[]): (one: Cell, other: Cell) => boolean {
  const byAlgorithm = Map.groupBy(cells, ({ subject, backend }) => `${subject} ${backend}`);
  const varied = new Set(
    byAlgorithm.values().flatMap(([first, ...others]) => others.flatMap((other) => differingSettings(first, other))),
  );
  return (one, other) =>
    one.backend === other.backend && !differingSettings(one, other).some((name) => varied.has(name));
}

/** Of those that both have. */
function differingSettings(one: Cell, other: Cell): string[] {
  const [ours, theirs] = [one, other].map(settingsOf);
  return Object.keys(ours).filter((name) => name in theirs && ours[name] !== theirs[name]);
}

function settingsOf(cell: Cell): Record<string, string | number> {
  const { policy, split = false } = cell.placement;
  return {
    scenario: cell.scenario,
    threads: cell.threads,
    ...cell.params,
    placement: `${policy} ${split} ${requestedNode(cell)}`,
  };
}
