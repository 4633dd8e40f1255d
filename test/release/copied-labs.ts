/** A user's copies of a release's labs still load, conclude and run. */

import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../temporary-folder.ts';
import { copyProject, npmRun } from './checkout.ts';
import { labsPath, restoreLabs } from './labs.ts';
import { pathOf, RELEASES } from './releases.ts';
import { inTier, type Tier } from './tiers.ts';

/** These import functions that 0.5.0 has removed, which no table of paths can restore. */
const NOT_LOADED: Record<string, string[]> = {
  '0.4.0': ['delegation', 'pinning', 'replication', 'speedup', 'structures', 'tail', 'waiting'],
};

/** Loads each lab with its predictions, and draws its conclusions from the release's run. Prints those that fail. */
const CONCLUDE = `
  import { readFileSync } from 'node:fs';
  import { gunzipSync } from 'node:zlib';
  import { discover } from './src/kernel/registry.ts';
  import { concluded, hasFailedAnalysis } from './src/lab/conclude/concluded.ts';
  import { findLab, importLabFile } from './src/lab/find.ts';
  import { readResult } from './src/results/format/read-result.ts';
  const [results, ...names] = process.argv.slice(1);
  const subjects = (await discover()).subjects.map(({ spec }) => spec);
  for (const name of names) {
    const lab = await findLab('my-' + name).catch(() => console.log(name));
    if (!lab) continue;
    await importLabFile('labs/my-' + name + '/predictions.ts');
    const record = readResult(String(gunzipSync(readFileSync(results + '/' + name + '.json.gz'))));
    if (hasFailedAnalysis(concluded(lab, record, subjects))) console.log(name + ': no conclusions');
  }`;

export function newCheckout(): string {
  const checkout = temporaryFolder();
  copyProject(checkout);
  return checkout;
}

export function testCopiedLabs(tier: Tier): void {
  const releases = RELEASES.filter((release) => existsSync(labsPath(release)));
  test.each(inTier(tier, releases))('labs written for %s work', (release) => {
    const cwd = newCheckout();
    const args = ['--input-type=module', '-e', CONCLUDE, pathOf(release, 'results'), ...restoreLabs(cwd, release)];
    const failed = execFileSync(process.execPath, args, { cwd, encoding: 'utf8' });
    expect(failed.split('\n').filter(Boolean)).toEqual(NOT_LOADED[release] ?? []);
    expect(npmRun(cwd, 'lab my-barriers --quick --subjects parking --threads 2 --backend js')).toContain('parking');
  });
}
