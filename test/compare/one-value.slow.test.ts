/** A case has one value in every command and file, although the host moved the CPUs during its run. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, test } from 'vitest';
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import type { RunFields } from '../../src/results/format/schema.ts';
import { labsAtOneDistance, withAllTrials } from '../../src/results/values/trials-at-distance.ts';
import { FAR, NEAR, registry, ringLab, runOnMovingHost } from '../lab/moving-host.ts';
import { suiteOf } from '../results/sample-suite.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const halves = (await runOnMovingHost((blocks) => (blocks < 3 ? NEAR : FAR))).record;

/** The other lab of a suite decides the distance. spsc-cached takes 5 ns when near, and 10 ns when far. */
test.for([
  [NEAR, 5, 12],
  [FAR, 10, 24],
])('a suite whose other lab had a round trip of %i ns shows %i ns everywhere', async ([roundTripNs, ns, gain]) => {
  const folder = temporaryFolder();
  const steady = (await runOnMovingHost(() => roundTripNs)).record;
  const subjects = registry.subjects.map(({ spec }) => spec);
  const [other, shown] = labsAtOneDistance([{ ...steady, lab: { ...steady.lab, name: 'other' } }, halves]);
  const runs = [other, concluded(ringLab, shown, subjects)].map((run): RunFields => withAllTrials(run));
  for (const name of ['anna', 'ben']) {
    const own = runs.map((run) => ({
      ...run,
      runId: name + run.runId,
      machine: { ...run.machine, id: name, label: name },
    }));
    mkdirSync(join(folder, 'class', name), { recursive: true });
    writeFileSync(join(folder, 'class', name, 'suite.json'), JSON.stringify(suiteOf(own)));
  }
  const crosscore = (...words: string[]) =>
    execFileSync(process.execPath, [LAUNCHER, ...words], {
      cwd: folder,
      encoding: 'utf8',
      env: { ...process.env, INIT_CWD: folder },
    });
  const textOf = (path: string) =>
    readFileSync(join(folder, path), 'utf8')
      .replaceAll(/<(script|style).*?<\/\1>|<[^>]*>/gs, ' ')
      .replaceAll(/\s+/g, ' ');
  const linesOf = (path: string): Record<string, string>[] =>
    parse(readFileSync(join(folder, path)), { columns: true, bom: true });
  const rate = new RegExp(`spsc-cached.{0,80}? ${1000 / ns} M/s`, 's');

  const [, record] = readResults(readFileSync(join(folder, 'class/anna/suite.json'))).runs;
  const lines: string[] = [];
  const output = { columns: 200, colour: false, line: (text = '') => void lines.push(text) } as unknown as Output;
  printResult(output, record, screenOf(ringLab, record, { verbose: false, registry }), {});
  expect(lines.join('\n')).toMatch(rate);

  crosscore('report', 'class/anna');
  expect(textOf('class/anna/suite.ringbuf.html')).toMatch(rate);
  const index = textOf('class/anna/index.html');
  expect(new Set(index.match(/(?<=round trip )\d+/g))).toEqual(new Set([`${roundTripNs}`]));
  expect(index.match(new RegExp(`\\b${gain}x`, 'g'))).toHaveLength(2);

  const time = `${ns.toPrecision(3)} ns`;
  expect(crosscore('compare', 'class/anna', 'class/ben', '--out', 'out')).toContain(time);
  expect(textOf('out/comparison.html')).toContain(time);
  expect(crosscore('collect', 'class', '--out', 'out')).toContain(time);
  expect(textOf('out/collection.html')).toContain(time);

  const isOfCase = ({ cell }: Record<string, string>) => cell.includes('spsc-cached');
  const values = [
    ...linesOf('out/comparison.csv')
      .filter(isOfCase)
      .map((line) => [Number(line.value), line.round_trip_ns]),
    ...['out/cells.csv', 'out/collection.csv'].flatMap((path) =>
      linesOf(path)
        .filter(isOfCase)
        .map((line) => [1e9 / Number(line.median), line.round_trip_ns]),
    ),
  ];
  expect(values.length).toBeGreaterThanOrEqual(10);
  for (const [value, roundTrip] of values)
    expect([value, Number(roundTrip)]).toEqual([expect.closeTo(ns, 1), roundTripNs]);
});
