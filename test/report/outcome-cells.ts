/** Cells that counted outcomes, a million in each trial. */
import type { Cell } from '../../src/results/format/schema.ts';
import { threadCell } from './thread-cells.ts';

const PLAN = { scenario: 'outcomes', value: 2e6, threads: 2, noise: 0 } as const;

/** `reordered`: how many of the outcomes only a reordering explains. */
export function outcomeCell(
  subject: string,
  grade: 'interesting' | 'forbidden',
  reordered: number,
  backend: Cell['backend'] = 'js',
): Cell {
  const figures = () => ({ '0,1': 900_000, '1,1': 100_000 - reordered, '0,0': reordered, overlapping: 0.5 });
  const outcomes = [
    { name: '0,1', grade: 'allowed', why: 'an interleaving' },
    { name: '1,1', grade: 'allowed', why: 'an interleaving' },
    { name: '0,0', grade, why: 'both loads ran first' },
  ] as const;
  return { ...threadCell({ ...PLAN, subject, backend, figures }), outcomes };
}
