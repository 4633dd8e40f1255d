import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROWS } from '../../bench/programs/native/rows.ts';
import { PROBES, renderCatalogue } from '../../scripts/sync/catalogue.ts';
import { replaceBlock, withLabScripts } from '../../scripts/sync/generated.ts';
import { renderRingExcerpt } from '../../scripts/sync/lab-screen.ts';
import { type RealRings, renderSpeedupRange } from '../../scripts/sync/lessons/real-rings.ts';
import { renderMachineComparison } from '../../scripts/sync/machine-comparison.ts';
import { headlineSpeedup, medianRun, readHeadlineRuns } from '../../scripts/sync/median-run.ts';
import { platformOf } from '../../scripts/sync/record-origin.ts';
import { renderResults } from '../../scripts/sync/results-page.ts';
import { readGallery, readNative, readSimulated } from '../../src/cli/lab/gallery.ts';
import { discover, PROJECT } from '../../src/kernel/registry.ts';
import { findingText, screenFindings } from '../../src/results/text/finding-text.ts';
import { median } from '../../src/stats/median.ts';

const gallery = await readGallery();
const simulations = await readSimulated();
const native = readNative();
const ringRuns = await readHeadlineRuns(gallery);
const results = renderResults(gallery, new Map(), native, simulations, ringRuns);

const { subjects } = await discover();

test('the catalogue has every algorithm under its kind, with all its limits and sources', () => {
  const catalogue = renderCatalogue(subjects);
  for (const { spec } of subjects.filter(({ spec }) => !PROBES.includes(spec.kind))) {
    const [opening, ...entries] = catalogue.split(`## Kind \`${spec.kind}\`\n`)[1].split('\n## ')[0].split('\n### ');
    const section = opening + (entries.find((entry) => entry.startsWith(`${spec.name}\n`)) ?? '');
    const limits = spec.restrictions.map((text) =>
      text === 'JavaScript only' ? `(#${spec.name}) (JavaScript)` : text,
    );
    const sources = spec.sources.filter(({ who }) => who !== 'this project');
    for (const text of [spec.title, ...limits, ...sources.map(({ who, year }) => `${who} (${year})`)])
      expect(section, spec.name).toContain(text);
    for (const { what } of sources) expect(catalogue, spec.name).toContain(what);
  }
});

test('what several subjects of a kind share stands once, below their table', () => {
  const locks = ['tas', 'ttas', 'ticket', 'futex', 'adaptive', 'exchange'];
  const catalogue = renderCatalogue(subjects.filter(({ spec }) => locks.includes(spec.name)));
  expect(catalogue).toContain('| name | use it when | waiting | detects |\n');
  expect(catalogue).toMatch(/^Common to all: .*\*\*progress\*\* blocking \(`exchange`: wait-free\)\.$/m);
  expect(catalogue.match(/^.*locking twice.*/gm)).toEqual([
    '- `ttas`, `tas`, `adaptive`, `futex`: not starvation-free; locking twice deadlocks',
  ]);
});

test('a bar in a descriptor does not break a table', () => {
  const [first] = subjects;
  const odd = { ...first, spec: { ...first.spec, useWhen: 'a | b' } };
  expect(renderCatalogue([odd])).toContain('a \\| b');
});

test('results link one run of each lab', () => {
  expect(new Set(gallery.map(({ record }) => record.lab.name)).size).toBe(gallery.length);
  for (const { record, path } of gallery) for (const text of [path, record.command]) expect(results).toContain(text);
});

test('the results have each headline once, with its other findings', () => {
  for (const { record } of gallery) expect(results.split(record.headline)).toHaveLength(2);
  const { headline, overview } = gallery.find(({ record }) => record.lab.name === 'counters')!.record;
  const others = screenFindings(overview)
    .slice(1)
    .map((finding) => `- ${findingText(finding)}\n`);
  expect(results).toContain(`${headline}.\n\n${others.join('')}`);
});

test('the results speak of no row that they lack', () => {
  expect(results).not.toMatch(/(?:fastest|closest|Its) row/);
});

test('every lab that the docs show ran on the same machine', () => {
  expect(new Set(gallery.map(({ record }) => platformOf(record.machine))).size).toBe(1);
});

test.each(['README.md', 'docs/results.md'])('%s shows the median run of the ring lab', (path) => {
  const speedup = median(ringRuns.map(headlineSpeedup)).toPrecision(2);
  const text = readFileSync(join(PROJECT, path), 'utf8');
  expect(text.replaceAll('\n', ' ')).toContain(`together make a ring ${speedup}x as fast`);
  expect(text).toMatch(new RegExp(`of ${ringRuns.length} runs`, 'i'));
});

test('the README shows four rings with their backoff, and without simulated columns', () => {
  const [table] = renderRingExcerpt(medianRun(ringRuns).record).split('\n\n');
  const lines = table.split('\n');
  expect(lines.filter((line) => line.startsWith('  spsc-'))).toHaveLength(4);
  expect(lines.at(-1)).toContain('backs off');
  expect(table).not.toContain('*');
});

test('the README compares machines by the ring, the lock, the counter and the barrier, and explains its marks', async () => {
  const text = await renderMachineComparison();
  const rows = [...text.matchAll(/^ {2}([a-z]+)[ *]+(?: +~?[\d.]+ [nµm]s){3}$/gm)];
  expect(rows.map(([, name]) => name)).toEqual(['ring', 'lock', 'counter', 'barrier']);
  expect(text).toMatch(/The\sring\sis\sring\(\)\sin\sJavaScript/);
  for (const mark of ['*', '~'])
    expect(text.includes(`${mark} ${mark === '*' ? 'The' : 'marks'}`)).toBe(rows.some(([row]) => row.includes(mark)));
});

test('the range of the ring’s gain covers every machine at each of its distances', () => {
  const machines = [
    { near: { speedup: 15 }, far: { speedup: 2.4 } },
    { near: { speedup: 4.6 }, far: undefined },
  ];
  expect(renderSpeedupRange(machines as RealRings[])).toMatch(
    /3 measurements .* 2 recorded machines.* 2\.4x and 15x, .* median of 4\.6x/,
  );
});

test('of two middle runs, the one with the lower speedup is shown', () => {
  const [higher, lower] = ringRuns.toSorted((a, b) => headlineSpeedup(b) - headlineSpeedup(a));
  expect(medianRun([higher, lower]).path).toBe(lower.path);
});

test.each([
  ['README.md', 'docs/examples/message.js'],
  ['docs/guide/messages.md', 'docs/examples/request.js'],
  ['docs/guide/experiments.md', 'docs/examples/increments.js'],
])('%s shows the code of %s, which its command runs', (...paths) => {
  const [page, example] = paths.map((path) => readFileSync(join(PROJECT, path), 'utf8').replaceAll('\r', ''));
  expect(page).toContain(example);
});

test('the catalogue says how a peer is used differently', () => {
  expect(renderCatalogue(subjects)).toContain('It posts one message per unit');
});

test('simulated results have a section of their own, and say so in each table', () => {
  const [measured, simulated] = [gallery, simulations];
  for (const { record, path } of measured)
    expect(
      record.cells.some((cell) => cell.simulated),
      path,
    ).toBe(false);
  for (const { record, path } of simulated)
    expect(
      record.cells.every((cell) => cell.simulated),
      path,
    ).toBe(true);
  const [before, section] = results.split('\n## Simulated machines\n');
  // A simulated network is part of a measured run, and is named as such.
  expect(before.slice(before.indexOf('\n## '))).not.toMatch(/simulat(?!ed continents)/i);
  const lines = section.split('\n## ')[0].split('\n');
  const heads = lines.filter((_, at) => lines[at + 1]?.startsWith('| --- |'));
  expect(heads.length).toBeGreaterThan(0);
  for (const head of heads) expect(head).toContain('simulated');
  for (const { record } of simulated) expect(section).toContain(record.command);
});

test('the simulated NUMA lab compares two nodes with one, and the page counts the simulated CPUs', () => {
  const [opening, table] = results.split('\n## Simulated machines\n')[1].split('```');
  expect(opening).toContain('192 CPUs');
  expect(table).toMatch(/near +other socket +ratio/);
  expect(results).not.toContain('row “');
});

test('a block is replaced between its marks, and what is around it stays', () => {
  const text = 'before\n<!-- x -->\nold\n<!-- /x -->\nafter';
  expect(replaceBlock('F.md', text, 'x', 'new')).toBe('before\n<!-- x -->\nnew\n<!-- /x -->\nafter');
});

test('a missing mark is one sentence that names the file', () => {
  expect(() => replaceBlock('F.md', 'no marks', 'x', 'new')).toThrow(
    /^F\.md: the block .* is missing\. Restore these two lines\.$/,
  );
});

test('lab scripts follow the labs: new ones come after lab, those of missing labs go', () => {
  const manifest = JSON.stringify({ scripts: { lab: 'run', 'lab:gone': 'run gone', test: 'vitest' } });
  const written = JSON.parse(withLabScripts(manifest, ['locks', 'ringbuf'])) as { scripts: Record<string, string> };
  expect(Object.entries(written.scripts)).toEqual([
    ['lab', 'run'],
    ['lab:locks', 'run locks'],
    ['lab:ringbuf', 'run ringbuf'],
    ['test', 'vitest'],
  ]);
});

test('the notes on C++ have today’s words, although the run has stored its own', () => {
  const notes = ROWS.flatMap((row) => row.notes ?? []).filter(({ about }) => about === 'adaptive');
  expect(results).toContain(notes[0].text);
});
