/** docs/choosing.md cites the recorded runs, so it must recommend their clear winners. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readGallery } from '../../src/cli/lab/gallery.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { Findings, rowWithId } from '../../src/lab/conclude/findings.ts';

/** Closer contests may have another winner in the next recording. */
const DECISIVE_GAIN = 2;

const rows = readFileSync(join(PROJECT, 'docs/choosing.md'), 'utf8')
  .split('\n')
  .map((line) => line.split(' | '));

const winners = (await readGallery()).flatMap(({ record }) => {
  const { choice } = record.overview;
  const found = new Findings(record, []);
  const [chosen, alternative] = [choice?.cell, choice?.alternative?.cell].map((id) => rowWithId(found, id));
  const isDecisive = (found.ratio(alternative, chosen)?.low ?? 0) > DECISIVE_GAIN;
  return [chosen, isDecisive ? alternative : undefined].flatMap((row) => {
    if (row === undefined) return [];
    const name = row.cell.subject;
    // `ring(mpmc-vyukov)` is the object with that algorithm.
    return { lab: record.lab.name, name, best: [name, ...(/\((.+)\)/.exec(name)?.slice(1) ?? [])] };
  });
});

test.each(winners)('the page recommends $name, as lab $lab does', ({ lab, best }) => {
  const recommended = rows
    .filter((row) => row.at(-1) === `\`${lab}\` |`)
    .flatMap(([, use]) => Array.from(use.matchAll(/`([\w()-]+)`/g), ([, name]) => name));
  expect(
    recommended.filter((name) => best.includes(name)),
    `one of ${best}`,
  ).not.toEqual([]);
});
