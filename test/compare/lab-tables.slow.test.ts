/** Every lab's tables can be joined, whatever the machines. */

import { expect, test } from 'vitest';
import { findingSummary } from '../../src/compare/machines/findings.ts';
import { referenceSide } from '../../src/compare/shared/runs/reference-runs.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { BACKEND_NAMES } from '../../src/results/text/series-style.ts';
import { RECORDED_LABS, recordedRun } from '../results/recorded-runs.ts';
import { onMachines } from './lab-screens.ts';
import { withoutLibraries } from './page-text.ts';

test.each(RECORDED_LABS)('%s has the values and factors of its own screen, beside an older run', async (lab) => {
  const run = await reconcluded(referenceSide('xeon-kvm-2c', new Set([lab]))!.runs[0].record);
  const shown = await onMachines(run, recordedRun(lab));
  const [{ tables, findings }] = shown.labs;
  const estimates = (figures: readonly (Figure | null)[]) =>
    figures.flatMap((figure) => figure?.estimate.toPrecision(6) ?? []);
  const joined = tables.flatMap(({ rows }) => rows.map(({ figures }) => figures[0]));
  const own = run.overview!.tables[0].rows.flatMap(({ figures }) => figures);
  expect(estimates(joined)).toEqual(expect.arrayContaining(estimates(own)));
  const size = (ratio = Number.NaN) => Math.abs(Math.log(ratio)).toFixed(6);
  expect(findings.map(({ factors }) => size(factors[0]?.estimate))).toEqual(
    expect.arrayContaining(screenFindings(run.overview).map(({ figure }) => size(figure.estimate))),
  );
  expect(shown.screen().filter(({ length }) => length > 80)).toEqual([]);
  expect(withoutLibraries(shown.page())).not.toMatch(/NaN|Infinity|undefined/);
});

test.each([
  ['speedup', 'wasm', /as fast as sequential in WebAssembly \(/],
  ['pinning', 'js', /as fast as unpinned \(/],
])('the answer to the question of %s names its backend, %s, unless that is JavaScript', async (lab, backend, end) => {
  const run = await reconcluded(referenceSide('xeon-kvm-2c', new Set([lab]))!.runs[0].record);
  const shown = await onMachines(run, recordedRun(lab));
  const [answer] = shown.labs[0].findings;
  expect(answer.factors[0]?.backend).toBe(backend);
  expect(findingSummary(answer, ['m0', 'm1'])).toMatch(end);
  const { title, rows } = shown.conclusions;
  expect(`${title} ${rows[0].name}`).toContain(BACKEND_NAMES[answer.factors[0]!.backend]);
});
