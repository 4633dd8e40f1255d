/** The form of the default screen of `compare`. */
import { describe, expect, test } from 'vitest';
import type { LabResult } from '../../src/results/format/schema.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { onMachines, shownComparison } from './lab-screens.ts';
import { sideOf } from './series.ts';

/** It includes the notices. */
const MAX_LINES = 60;

/** Returns the lines that follow the last row of each table. */
function notesOf(screen: string): string[][] {
  return screen.split('\n\n').flatMap((block) => {
    const lines = block.split('\n');
    const lastRow = lines.findLastIndex((line) => line.startsWith('  '));
    return lastRow < 0 ? [] : [lines.slice(lastRow + 1)];
  });
}

function labelled(run: LabResult, label: string): LabResult {
  return {
    ...run,
    runId: label,
    machine: { ...run.machine, id: label, label, profile: `${run.machine.profile}|${label}` },
  };
}

describe.each([
  ['ringbuf', 'spsc-cached', 'spsc-lamport'],
  ['locks', 'adaptive', 'ticket'],
])('the screen of %s', async (lab, first, second) => {
  const planned = await plannedFor([lab]);
  const runs = [first, second].map((winner) =>
    concludedFrom(planned, (name, { backend }) => (name === winner && backend === 'wasm' ? 10 : 100)),
  );

  test('is short, and has at most two lines below each table', async () => {
    const lines = (await onMachines(...runs)).screen();
    const notes = notesOf(lines.join('\n'));
    expect(notes.length).toBeGreaterThan(1);
    expect(notes.filter(({ length }) => length > 2)).toEqual([]);
    expect(lines.length).toBeLessThanOrEqual(MAX_LINES);
  });

  test('heads its columns with the machines’ names, however long these are', async () => {
    const sides = runs.map((run, at) => sideOf([labelled(run, `the workstation under desk ${at}`)]));
    const lines = (await shownComparison(sides)).screen();
    expect(lines.filter((line) => line.length > 80 || /\bA +B\b/.test(line))).toEqual([]);
  });

  test('gives the rule for ties, and so does the page', async () => {
    const { screen, page } = await onMachines(...runs);
    expect(screen(200).join('\n')).toContain('ties if it is within 1.25x of the fastest on every machine');
    expect(page()).toContain('ties if it is within 1.25x of the fastest on every machine');
  });
});
