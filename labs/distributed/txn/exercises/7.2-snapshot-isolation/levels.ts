/** The isolation levels that run beside the learner's. */
import { openHighlyAvailable, type Replicated } from './highly-available.ts';
import { type Durations, openLocking } from './locking.ts';
import type { Database } from './solution.ts';
import type { Program } from './specification.ts';

export interface Level {
  readonly name: string;
  open(): Database & Partial<Replicated>;
}

function locking(name: string, durations: Durations): Level {
  return { name, open: () => openLocking(durations) };
}

/** By abbreviation. */
export const LEVELS = {
  none: locking('no isolation', { write: 'short', read: 'none', range: 'none' }),
  RU: locking('read uncommitted', { write: 'long', read: 'none', range: 'none' }),
  RC: locking('read committed', { write: 'long', read: 'short', range: 'short' }),
  CS: locking('cursor stability', { write: 'long', read: 'cursor', range: 'short' }),
  RR: locking('repeatable read', { write: 'long', read: 'long', range: 'short' }),
  SER: locking('serializable', { write: 'long', read: 'long', range: 'long' }),
  HAT: { name: 'highly available', open: openHighlyAvailable },
} satisfies Record<string, Level>;

export function levelsWith(program: Program): Record<string, Level> {
  return { ...LEVELS, yours: { name: 'snapshot isolation', open: () => program.open() } };
}
