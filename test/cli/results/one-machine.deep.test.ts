/** What `compare` does for someone with one machine: reference runs, and latency matrices of another tool. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { referenceNames, referenceSide } from '../../../src/compare/shared/runs/reference-runs.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { callAll } from '../calls.ts';

const reference = referenceNames().flatMap((name) => referenceSide(name, new Set(['latency'])) ?? [])[0];

/** A reference machine's latency run, as another machine's. */
function writeMine(folder: string): string {
  const [{ record }] = reference.runs;
  const mine = { ...record, runId: 'mine', machine: { ...record.machine, id: 'mine', label: 'laptop' } };
  writeFileSync(join(folder, 'mine.json'), JSON.stringify(mine));
  return join(folder, 'mine.json');
}

test('one file is offered the reference machines that ran its lab, and --with compares with one', () => {
  const folder = temporaryFolder();
  const mine = writeMine(folder);
  const [offer, chosen, unknown] = callAll([
    ['compare', mine],
    ['compare', mine, '--with', reference.from, '--json', '--out', folder],
    ['compare', mine, '--with', 'cray-1'],
  ]);
  expect(offer.stdout).toContain(`npm run compare -- ${mine} --with ${reference.from}\n`);
  expect(offer.stdout).toMatch(/of\s+36\s+published/);
  expect([offer.code, chosen.code, unknown.code]).toEqual([3, 0, 2]);
  expect(JSON.parse(chosen.stdout).sides.map(({ from }: { from: string }) => from)).toEqual([
    './mine.json',
    reference.from,
  ]);
  expect(unknown.stderr).toContain(reference.from);
});

test('CSV matrices are compared with each other and with a latency run', () => {
  const folder = temporaryFolder();
  const write = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const smt = write('smt.csv', ',,,\n8,,,\n40,40,,\n40,40,8,\n');
  const flat = write('flat.csv', ',,,\n100,,,\n100,100,,\n100,100,100,\n');
  const [two, mixed, gated, broken] = callAll([
    ['compare', smt, flat, '--json', '--out', folder],
    ['compare', writeMine(folder), smt, '--out', folder],
    ['compare', smt, flat, '--fail-on', 'regression'],
    ['compare', smt, write('broken.csv', ',\nfast,\n')],
  ]);
  expect([two.code, mixed.code, gated.code, broken.code]).toEqual([0, 0, 3, 2]);
  expect(JSON.parse(two.stdout)).toMatchObject({
    headline: 'The median core-to-core latency of flat is 2.50x that of smt: 100 ns against 40.0 ns.',
    machines: [
      { name: 'smt', cpus: 4, nearestNs: 8, medianNs: 40, farthestNs: 40, levels: [{ kind: 'smt' }] },
      { name: 'flat', levels: [] },
    ],
  });
  expect(mixed.stdout).toContain('smt: The latencies suggest 2 SMT pairs.');
  expect(readFileSync(join(folder, 'comparison.html'), 'utf8')).toContain('Core-to-core latency: laptop and smt');
  expect(broken.stderr).toMatch(/broken\.csv: .*"fast" instead of nanoseconds in field 1 of line 2/);
});
