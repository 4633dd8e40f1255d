/** Hashes of what was measured, and how long. */
import { createHash } from 'node:crypto';
import type { Cell } from '../../results/format/schema.ts';
import type { Plan } from '../plan/plan.ts';
import type { Settings } from '../plan/settings.ts';

/** Of all cells and settings of a run. */
export function planHash(plan: Plan, settings: Settings): string {
  return hashOf([plan.cells.map((cell) => [cell.id, cell.params]), settings]);
}

/** Of what must be equal to compare a cell across files: not the code, the machine, or the other cells. */
export function cellHash(cell: Cell, { trialMs }: Pick<Settings, 'trialMs'>): string {
  const { kind, scenario, subject, backend, threads, placement, params } = cell;
  const [node = ''] = /@(?:node\d+|interleave)/.exec(cell.id) ?? []; // as asked for; `placement` has what the kernel reported
  const sorted = Object.entries(params).sort(([a], [b]) => (a < b ? -1 : 1));
  return hashOf([kind, scenario, subject, backend, threads, placement.policy, node, sorted, trialMs]);
}

export function hashOf(content: unknown): string {
  return `sha256:${createHash('sha256').update(JSON.stringify(content)).digest('hex')}`;
}
