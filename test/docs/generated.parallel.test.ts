import { expect, test } from 'vitest';
import { renderCatalogue } from '../../scripts/sync/catalogue.ts';
import { generateFiles, replaceBlock, withLabScripts } from '../../scripts/sync/generated.ts';
import { renderFigures, renderResults } from '../../scripts/sync/results-page.ts';
import { readGallery, readSimulated } from '../../src/cli/lab/gallery.ts';
import { discover } from '../../src/kernel/registry.ts';
import { sampleNative } from '../bench/native-sample.ts';

const { subjects } = await discover();

test('what npm run sync writes is current', async () => {
  const stale = (await generateFiles()).filter(({ text, found }) => text !== found).map(({ path }) => path);
  expect(stale, 'run npm run sync').toEqual([]);
});

test('the catalogue has a section for every subject, with all its limits and sources', () => {
  const catalogue = renderCatalogue(subjects);
  for (const { spec } of subjects) {
    const section = catalogue.split(`### ${spec.name}\n`)[1]?.split('\n### ')[0] ?? '';
    for (const text of [spec.title, ...spec.restrictions, ...spec.sources.map(({ what }) => what)])
      expect(section, spec.name).toContain(text);
  }
});

test('a bar in a descriptor does not break a table', () => {
  const [first] = subjects;
  const odd = { ...first, spec: { ...first.spec, useWhen: 'a | b' } };
  expect(renderCatalogue([odd])).toContain('a \\| b');
});

test('results come from the newest record of each lab, and the README has the largest gains', () => {
  const gallery = readGallery();
  expect(new Set(gallery.map(({ record }) => record.lab.name)).size).toBe(gallery.length);
  const results = renderResults(gallery, new Map(), null);
  for (const { record, path } of gallery) for (const text of [path, record.command]) expect(results).toContain(text);
  const figures = renderFigures(gallery, new Map([['ringbuf', 'Ring buffers']])).split('\n');
  expect(figures).toHaveLength(3);
  expect(figures.join()).toContain('**Ring buffers.** ');
  for (const figure of figures) expect(results).toContain(figure.replace(/\*\*.*\*\* /, ''));
  expect(results).not.toContain('C++');
});

test('a gain over a peer is followed by the comparison with its fastest form', () => {
  const gallery = readGallery();
  const results = renderResults(gallery, new Map(), null);
  const batched = (peer: string) =>
    new RegExp(
      `as fast as ${peer}.* Measured in "One item at a time"\\. Against the fastest form of ${peer} \\(batch 256 for both\\), spsc-cached is [\\d.]+x as fast as ${peer} in JavaScript \\(95 % CI`,
    );
  expect(renderFigures(gallery, new Map())).toMatch(batched('ringbuf-js'));
  expect(results).toMatch(batched('ringbuf-js'));
  expect(results).toMatch(batched('post-message'));
  expect(results).not.toMatch(/as fast as fetch-add.* Measured in/);
});

test('the section of a lab says how the peers that it measured differ', () => {
  const speedup = readGallery().filter(({ record }) => record.lab.name === 'speedup');
  const results = renderResults(
    speedup,
    new Map(),
    null,
    [],
    subjects.map(({ spec }) => spec),
  );
  expect(results).toContain('`port-per-worker` posts one message per unit');
  expect(results).not.toContain('ringbuf-js');
});

test('simulated results have a section of their own, and say so in each table', () => {
  const [measured, simulated] = [readGallery(), readSimulated()];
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
  const [before, section] = renderResults(measured, new Map(), null, simulated).split('\n## Simulated machines\n');
  expect(before).not.toMatch(/simulat/i);
  const lines = section.split('\n');
  const heads = lines.filter((_, at) => lines[at + 1]?.startsWith('| --- |'));
  expect(heads.length).toBeGreaterThan(simulated.length);
  for (const head of heads) expect(head).toContain('simulated');
  for (const { record } of simulated) expect(section).toContain(record.command);
  for (const id of ['queues-beat-ticket', 'numa-lock-wins', 'sharded-scales'])
    expect(
      simulated.flatMap(({ record }) => record.claims).find((claim) => claim.id === id && claim.verdict === 'held'),
      id,
    ).toBeDefined();
});

test('the comparison with C++ has a table for each phase that measured at least half of the rows', () => {
  const record = sampleNative();
  const [phase] = record.phases;
  const loud = { ...phase, roundTripNs: 900, share: 0.25 };
  const phases = [{ ...phase, share: 0.7 }, loud, { ...phase, roundTripNs: 5000, share: 0.05, rows: [] }];
  const page = renderResults([], new Map(), { path: 'reports/gallery/x/native.json', record: { ...record, phases } });
  expect(page).toContain('`npm run bench:native -- --seed 1` on 1 December 2026 (12 s): ');
  expect(page).toContain('g++ 12.2.0, Good Library 1.74, Slow Library. [Record](../reports/gallery/x/native.json).');
  expect(page.match(/^While .*$/gm)).toEqual([
    'While a native round trip took 163 ns (70 % of the run):',
    'While a native round trip took 900 ns (25 % of the run):',
  ]);
  expect(page).toMatch(
    /^\| Ring, one item at a time \| spsc-cached \| 30\.1 \| 2\.91 \(.*\) \| 5\.07 \| 0\.490 \(.*\) \| good peer 10\.3 \| {2}\|$/m,
  );
  expect(page).toMatch(/^\| {2}\| ringbuf-js \| 30\.7 \| 2\.97 \(.*\) \| – \| {2}\| {2}\| {2}\|$/m);
});

test('a block is replaced between its marks, and what is around it stays', () => {
  const text = 'before\n<!-- x -->\nold\n<!-- /x -->\nafter';
  expect(replaceBlock('F.md', text, 'x', 'new')).toBe('before\n<!-- x -->\nnew\n<!-- /x -->\nafter');
});

test('a missing mark is one sentence that names the file', () => {
  expect(() => replaceBlock('F.md', 'no marks', 'x', 'new')).toThrow(
    /^F\.md: expected a block .* restore these two lines\.$/,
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
