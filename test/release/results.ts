/** The releases' result files, and the test that renders them. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { npmRun, PROJECT } from './checkout.ts';
import { filesOf, RELEASES, readRecorded } from './releases.ts';
import type { Tier } from './tiers.ts';

/** The default tier renders every eighth file, which gives each release two or three, and varies their labs. */
const SAMPLE_STRIDE = 8;

interface StoredResult {
  readonly name: string;
  readonly text: string;
  readonly tier: Tier;
}

export const RESULTS: readonly StoredResult[] = RELEASES.flatMap((release) => filesOf(release, 'results')).map(
  (path, at) => ({
    name: relative(import.meta.dirname, path),
    text: readRecorded(path),
    tier: at % SAMPLE_STRIDE === 0 ? 'default' : 'deep',
  }),
);

export function testReports(tier: Tier): void {
  const results = RESULTS.filter((result) => result.tier === tier);
  test(
    `npm run report renders ${results.length} files with their headline, findings and recommendation`,
    async () => {
      const folder = temporaryFolder();
      const copies = results.map(({ name, text }, i) => ({ name, text, path: join(folder, `${i}.json`) }));
      for (const { text, path } of copies) writeFileSync(path, text);
      npmRun(PROJECT, ['report', ...copies.map(({ path }) => path)]);
      // Since 1.4, a report draws the conclusions again from the stored request.
      const records = await Promise.all(copies.map(({ text }) => reconcluded(readResult(text))));
      const missing = copies.flatMap(({ name, path }, i) => {
        const shown = textOf(readFileSync(path.replace('.json', '.html'), 'utf8'));
        const sentences = sentencesOf(records[i]);
        expect(sentences.length, name).toBeGreaterThan(0);
        return sentences.filter((sentence) => !shown.includes(sentence)).map((sentence) => `${name}: ${sentence}`);
      });
      expect(missing).toEqual([]);
    },
    60_000 + results.length * 10_000,
  );
}

function sentencesOf({ headline, overview: { findings, choice } }: LabResult): string[] {
  const statements = [...findings, choice, choice?.alternative];
  return [
    headline,
    ...statements.flatMap((statement) => [statement?.sentence, statement?.code]),
    ...findings.flatMap(({ remarks = [], cause, note }) => [...remarks, cause, note]),
  ].flatMap((text) => (text === undefined ? [] : withSingleSpaces(text).split(/(?<=[.?]) /))); // a page has each sentence once
}

const CHARACTERS: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" };

/** The page without its markup. */
function textOf(page: string): string {
  const text = page.replace(/<(script|style)\b.*?<\/\1>|<[^>]*>/gs, '');
  return withSingleSpaces(text.replace(/&([\w#]+);/g, (entity, name) => CHARACTERS[name] ?? entity));
}

function withSingleSpaces(text: string): string {
  return text.replace(/\s+/g, ' ');
}
