/** `npm run compare` on files: exit codes, and one sentence for what cannot be read. */

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labComparison } from '../../../src/compare/shared/schema.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { SCHEMA_VERSION } from '../../../src/results/format/schema.ts';
import { type SeriesPlan, seriesRun } from '../../compare/series.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { callAll } from '../calls.ts';

const HOSTILE = '\u001b]0;title\u0007\r<img src=x>\u202e=1+1';

function writeSeries(folder: string, plan: SeriesPlan): string {
  const path = join(folder, plan.name);
  mkdirSync(path);
  for (let nth = 0; nth < plan.runs; nth++)
    writeFileSync(join(path, `${nth}.json`), JSON.stringify(seriesRun(plan, nth)));
  return path;
}

test('a strict gate exits with 0 only if everything was read and compared, and says why not', () => {
  const folder = temporaryFolder();
  const write = (name: string, files: Record<string, unknown> = {}, plan: Partial<SeriesPlan> = {}) => {
    const path = writeSeries(folder, { name, runs: 5, isIntact: true, ...plan });
    for (const [file, content] of Object.entries(files))
      writeFileSync(join(path, file), typeof content === 'string' ? content : JSON.stringify(content));
    return path;
  };
  const old = write('old');
  const same = write('same', {
    'package.json': {},
    'copy.json': seriesRun({ name: 'same', runs: 5, isIntact: true }, 0),
  });
  const slow = write('slow', {}, { factor: () => 10, controlNs: 170 });
  const last = seriesRun({ name: 'wrong', runs: 6 }, 5);
  const cells = last.cells.map((cell) => ({ ...cell, error: 'A thread hung.' }));
  const elsewhere = seriesRun({ name: 'elsewhere', runs: 1, machine: { id: 'other' } }, 0);
  const out = join(folder, 'out');
  const calls: [args: string[], code: number, text: RegExp][] = [
    [[old, same], 0, /Gate passed/],
    [
      [old, slow, '--json', '--out', out],
      1,
      /Gate failed: a case is slower.* speed 0\.\d+x .* round trips 13 % slower/,
    ],
    [[old, slow, '--reference', 'spsc-cached'], 1, /Slower than the baseline/],
    [[old, write('wrong', { '5.json': { ...last, schemaVersion: SCHEMA_VERSION, cells } })], 4, /A thread hung/],
    [[old, write('cut', { '5.json': '{"sch' })], 5, /Files were left out: .*5\.json/],
    [[write('native', { 'n.json': { schema: 'native-result' } }), same], 5, /bench:native/],
    [[old, write('twice', { '!.json': seriesRun({ name: 'twice', runs: 1, factor: () => 9 }, 0) })], 5, /the same id/],
    [[old, '--out', join(folder, 'alone')], 3, /Expected two sides/],
    [[write('two', { 'other.json': elsewhere }), same], 3, /Expected runs of one machine/],
  ];
  const ends = callAll(calls.map(([args]) => ['compare', ...args, '--fail-on', 'regression', '--strict']));
  expect(ends.map(({ code }) => code)).toEqual(calls.map(([, code]) => code));
  for (const [at, { code, stdout, stderr }] of ends.entries())
    expect((code === 0 ? stdout : stderr).replaceAll(/\s+/g, ' ')).toMatch(calls[at][2]);
  expect(labComparison.parse(JSON.parse(ends[1].stdout)).gate?.outcome).toBe('slower');
  expect(readFileSync(join(out, 'comparison.html'), 'utf8')).toContain('Slower than the baseline');
});

test('exit codes tell regressions, missing verdicts and files that cannot be compared apart', () => {
  const folder = temporaryFolder({
    'cut.json': '{"schema":"lab-result"',
    'new.json': '{"schema":"lab-result","schemaVersion":"3.0"}',
  });
  symlinkSync(folder, join(folder, 'loop'));
  const label = { label: HOSTILE, cpu: { ...seriesRun({ name: 'x', runs: 1 }, 0).machine.cpu, model: HOSTILE } };
  const old = writeSeries(folder, { name: 'old', runs: 5 });
  const slow = writeSeries(folder, { name: 'slow', runs: 5, factor: () => 1.5 });
  const single = writeSeries(folder, { name: 'single', runs: 1 });
  const other = writeSeries(folder, { name: 'other', runs: 1, machine: { id: 'other', ...label } });
  const [cut, newer, missing] = ['cut.json', 'new.json', 'none.json'].map((name) => join(folder, name));
  writeFileSync(join(old, 'broken.json'), '{"schema":"lab-result"');
  const failOn = ['--fail-on', 'regression'];
  const ends = callAll([
    ['compare', old, slow, ...failOn],
    ['compare', slow, old, ...failOn],
    ['compare', old, single, ...failOn],
    ['compare', old, other, ...failOn],
    ['compare', old, other],
    ['compare', old, old],
    ['compare', old, cut],
    ['compare', old, newer],
    ['compare', old, missing],
    ['compare', old, '--json', slow],
    ['compare'],
    ['compare', single, '--out', join(folder, 'one-side')],
    ['compare', old, other, '--out', join(folder, 'out')],
  ]);
  expect(ends.map(({ code }) => code)).toEqual([1, 5, 5, 3, 0, 3, 2, 2, 2, 0, 2, 0, 0]);
  expect(readdirSync(join(folder, 'out'))).toEqual([
    'cells.csv',
    'comparison.csv',
    'comparison.html',
    'comparison.png',
    'trials.csv',
  ]);
  const trials = readFileSync(join(folder, 'out', 'trials.csv'), 'utf8')
    .trimEnd()
    .split('\n');
  expect(trials).toHaveLength(
    1 + 6 * seriesRun({ name: 'old', runs: 1 }, 0).cells.flatMap((cell) => cell.trials).length,
  );
  const [regression, , noVerdict, machines, hostile, same, ...refused] = ends;
  expect(regression.stdout).toMatch(/Of \d+ benchmarks in slow, compared with old, \d+ are slower\./);
  expect(regression.stderr).toMatch(/broken\.json: Expected JSON/);
  expect(noVerdict.stderr).toContain('No regression can be confirmed or excluded');
  expect(machines.stderr).toContain('Expected runs of one machine');
  expect(hostile.stdout).toContain('\ufffd');
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they must not reach the terminal
  expect(hostile.stdout).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u202e]/);
  expect(hostile.stdout).toMatch(/Page: .*reports.comparison\.html/);
  expect(same.stderr).toContain('Expected different runs');
  const sentences = refused.map(({ stderr }) => stderr.trim().split('\n').at(-1));
  expect(sentences[0]).toMatch(/cut\.json: Expected JSON, .*cut off/);
  expect(sentences[1]).toMatch(/new\.json: Expected schemaVersion .*, found "3\.0"/);
  expect(sentences[2]).toMatch(/none\.json: Expected a result file, found none/);
  expect(JSON.parse(refused[3].stdout)).toMatchObject({ schema: 'lab-comparison', schemaVersion: '3.0' });
  for (const line of ends[0].stdout.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
});

test('labels on one host change neither isSameMachine, nor the summary of a gate, nor how a folder is pooled', () => {
  const folder = temporaryFolder();
  const write = (name: string, labelOf: (nth: number) => string, factor = 1) => {
    mkdirSync(join(folder, name));
    for (let nth = 0; nth < 5; nth++) {
      const plan = { name, runs: 5, isIntact: true, factor: () => factor, machine: { label: labelOf(nth) } };
      writeFileSync(join(folder, name, `${nth}.json`), JSON.stringify(seriesRun(plan, nth)));
    }
    return join(folder, name);
  };
  const [before, after] = [write('before', () => 'abc123'), write('after', () => 'def456', 10)];
  const mixed = write('mixed', (nth) => `node-${nth % 2}`);
  const [gate, ...others] = callAll([
    ['compare', before, after, '--fail-on', 'regression', '--markdown'],
    ['compare', before, after, '--json'],
    ['compare', before, mixed, '--json'],
    ['compare', mixed, '--json'],
  ]);
  expect(gate.code).toBe(1);
  expect(gate.stdout).toMatch(/Of \d+ benchmarks in def456, compared with abc123, \d+ are slower\./);
  const compared = others.map(({ stdout }) => labComparison.parse(JSON.parse(stdout)));
  expect(compared.map(({ isSameMachine }) => isSameMachine)).toEqual([true, true, true]);
  expect(compared.map(({ sides }) => sides.map(({ title, inputs }) => `${title}: ${inputs.length}`))).toEqual([
    ['abc123: 5', 'def456: 5'],
    ['before: 5', 'mixed: 5'],
    ['node-0: 3', 'node-1: 2'],
  ]);
});

test('the JSON’s headline is the answer of the other formats', () => {
  const sides = ['epyc-kvm-2c/ladder.json', 'xeon-kvm-2c/ladder.json.gz'].map((file) =>
    join(PROJECT, 'reports/gallery', file),
  );
  const [json, markdown] = callAll(
    ['--json', '--markdown'].map((flag) => ['compare', ...sides, flag, '--out', temporaryFolder()]),
  );
  expect(markdown.stdout.replaceAll('\n\n', ' ')).toContain(JSON.parse(json.stdout).headline);
});
