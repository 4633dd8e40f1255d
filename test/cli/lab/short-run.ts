/** A short run of a lab, and what it leaves on disk. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { AnyRun } from '../../../src/results/format/schema.ts';
import { storedRun } from '../../results/stored.ts';

/** The shortest run there is: one cell, visited three times. */
export const SHORT = ['ringbuf', '--quick', '--backend', 'js', '--pin', 'none', '--subjects', 'spsc-lamport'];

/** The one result that a run left: a page, a valid record, a picture if it has a chart, and no temporary file. */
export function resultIn(out: string): AnyRun {
  const files = readdirSync(join(out, 'ringbuf')).filter((name) => !/^\w{26}\.png$/.test(name));
  expect(files.map((name) => name.replace(/^\w{26}/, 'ID')).sort()).toEqual(['ID.html', 'ID.json']);
  return storedRun(readFileSync(join(out, 'ringbuf', files.find((name) => name.endsWith('.json'))!), 'utf8'));
}
