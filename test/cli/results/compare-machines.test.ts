/** `compare`, from two result files to its screen, JSON and page. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import compare from '../../../src/cli/results/compare.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { concludedFrom, plannedFor } from '../../lab/invented-experiments.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { outputOf } from '../in-process.ts';

const planned = await plannedFor(['locks', '--section', 'contended', '--backend', 'wasm'], { coresPerL3: 2 });

/** Both machines have one id, as clones of an image do. The file's conclusions are outdated, so `compare` must draw them again. */
function runOn(model: string, nth: number, times: Record<string, number>, controlNs: number): string {
  const { overview, ...run } = concludedFrom(planned, (name) => times[name] ?? 900);
  const findings = overview.findings.map((finding) => ({ ...finding, sentence: 'It is outdated.' }));
  const record: LabResult = {
    ...run,
    headline: 'It is outdated',
    overview: { ...overview, findings },
    runId: run.runId.slice(0, -1) + nth,
    machine: {
      ...run.machine,
      id: 'abcdef012345',
      topology: { ...run.machine.topology, source: 'sysfs' },
      cpu: { ...run.machine.cpu, model },
    },
    cells: run.cells.map((cell) => ({ ...cell, trials: cell.trials.map((trial) => ({ ...trial, controlNs })) })),
  };
  return JSON.stringify(record);
}

const FILES = {
  'a.json': runOn('Alpha', 1, { tas: 100, ticket: 200 }, 170),
  'b.json': runOn('Beta', 2, { tas: 600, ticket: 200 }, 430),
  'report.html': '<!doctype html>\n<p>1, 2</p>\n<p>3, 4</p>',
};

async function compared(names: string[], ...flags: string[]) {
  const folder = temporaryFolder(FILES);
  const out = join(folder, 'out');
  const text = await outputOf(compare, ...names.map((name) => join(folder, name)), '--out', out, ...flags);
  return { text, page: readFileSync(join(out, globSync('**/*.html', { cwd: out })[0]), 'utf8') };
}

test('another processor is another machine, and the JSON has the best strategy of each', async () => {
  const { text } = await compared(['a.json', 'b.json'], '--json');
  expect(text.includes('outdated')).toBe(false);
  expect(JSON.parse(text)).toMatchObject({
    isSameMachine: false,
    bestStrategies: [{ verdict: 'differs', sides: [{ best: 'tas' }, { best: 'ticket' }] }],
  });
});

test('screen and page have the price of the wrong choice, and the machines’ round trips', async () => {
  const { text, page } = await compared(['a.json', 'b.json']);
  for (const shown of [text, page.replaceAll(/<(script|style).*?<\/\1>|<[^>]*>/gs, ' ')]) {
    const words = shown.replaceAll(/\s+/g, ' ');
    expect(words).toMatch(/\btas\D*3\.0x/);
    expect(words).toMatch(/Alpha\W+core-to-core round trip 170 ns.*Beta\W+(core-to-core round trip )?430 ns/);
  }
});

test('Markdown opens with the answer', async () => {
  const { text } = await compared(['a.json', 'b.json'], '--markdown');
  expect(text.slice(0, text.indexOf('|'))).toMatch(/\btas\b.*\bticket\b/s);
});

test('given a report, it asks for the result file', async () => {
  await expect(compared(['a.json', 'report.html'])).rejects.toThrow(/HTML.*\.json/);
});

test('a comparison that fails writes no table', async () => {
  const folder = temporaryFolder(FILES);
  const words = [join(folder, 'a.json'), join(folder, 'b.json'), '--out', join(folder, 'out')];
  await expect(outputOf(compare, ...words, '--fail-on', 'regression')).rejects.toThrow('runs of one machine');
  expect(globSync('out/*', { cwd: folder })).toEqual([]);
});

test('of a folder whose results are all invalid, it says what is wrong', async () => {
  const folder = temporaryFolder({ 'cut.json': FILES['a.json'].slice(0, 5000) });
  await expect(outputOf(compare, folder, folder)).rejects.toThrow(/cut\.json: .*cut off/);
});
