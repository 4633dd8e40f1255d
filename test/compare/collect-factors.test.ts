/** A class sees each student's factor in the lab's main finding, and not only the range. */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { printCollection } from '../../src/cli/results/collect-print.ts';
import { collect } from '../../src/compare/collect/collect.ts';
import { renderCollection } from '../../src/compare/collect/page.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import { temporaryFolder } from '../temporary-folder.ts';

test('the screen and the page have each student’s gain from padding and caching', async () => {
  const folder = temporaryFolder();
  for (const [student, machine] of Object.entries({ ada: 'xeon-kvm-2c', bob: 'zen1-kvm-2c' }))
    copyFileSync(join(PROJECT, 'reports/gallery', machine, 'ringbuf.json.gz'), join(folder, `${student}.json.gz`));
  const collected = await collect([folder], new AbortController().signal, () => {});
  const { title, rows } = collected.findings.get('ringbuf')!.factors!;
  expect(title).toMatch(/padding and caching/i);
  // The textbook ring takes about 140 and 43 ns per item there, and the cached one 31 and 18 ns.
  expect(rows.map(({ values }) => Number.parseFloat(values[0]!))).toEqual([
    expect.closeTo(4.6, 0),
    expect.closeTo(2.4, 0),
  ]);

  const lines: string[] = [];
  printCollection({ line: (text = '') => lines.push(text), columns: 100, colour: false }, collected);
  for (const { name, values } of rows) {
    expect(lines.join('\n').replaceAll(/ +/g, ' ')).toContain(`${name} ${values[0]}`);
    expect(String(renderCollection(collected))).toContain(`>${values[0]}<`);
  }
});
