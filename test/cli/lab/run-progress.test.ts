import { expect, test } from 'vitest';
import { runProgress } from '../../../src/cli/lab/run-progress.ts';
import type { Output } from '../../../src/cli/terminal/output.ts';
import { Progress } from '../../../src/cli/terminal/progress.ts';
import { plannedFor } from '../../lab/invented-experiments.ts';

test('the log of a run has four lines of progress, and no case ids', async () => {
  const { cells } = (await plannedFor(['ringbuf'])).plan;
  const lines: string[] = [];
  const progress = new Progress({ write: (text: string) => lines.push(text) } as never);
  const { visit } = runProgress({ progress } as Output);
  for (const [done, cell] of cells.entries()) visit(done, cell, 'a ring', done / (cells.length - 1));
  progress.end();
  expect(cells.filter(({ id }) => lines.join().includes(id))).toEqual([]);
  expect(lines).toHaveLength(4);
});
