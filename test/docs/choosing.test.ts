/** docs/choosing.md cites the recorded runs, so it must recommend their clear winners. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readGallery } from '../../src/cli/lab/gallery.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { cellsOf } from '../../src/results/text/words.ts';

/** Closer contests may have another winner in the next recording. */
const DECISIVE_GAIN = 2;

const rows = readFileSync(join(PROJECT, 'docs/choosing.md'), 'utf8')
  .split('\n')
  .map((line) => line.split(' | '));

const advice = (await readGallery()).flatMap(({ record }) =>
  (record.advice ?? [])
    .filter(({ gain }) => (gain?.low ?? 0) > DECISIVE_GAIN)
    .map(({ when = '', use }) => ({
      lab: record.lab.name,
      when,
      // `ring(mpmc-vyukov)` is the object with that algorithm.
      best: use.flatMap((id) => {
        const name = cellsOf(record).get(id)?.subject ?? id;
        return [name, ...(/\((.+)\)/.exec(name)?.slice(1) ?? [])];
      }),
    })),
);

test.each(advice)('the page recommends one of the fastest subjects of lab $lab $when', ({ lab, best }) => {
  const recommended = rows
    .filter((row) => row.at(-1) === `\`${lab}\` |`)
    .flatMap(([, use]) => Array.from(use.matchAll(/`([\w()-]+)`/g), ([, name]) => name));
  expect(
    recommended.filter((name) => best.includes(name)),
    `one of ${best}`,
  ).not.toEqual([]);
});
