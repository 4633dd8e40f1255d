/** `npx node test/release/add.ts`: record the files that this checkout stores, as the release that package.json names (README.md). */

import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cloneProject, PROJECT } from './checkout.ts';
import { predictionKeys } from './questions.ts';
import { recordCalibration, recordCoursePage, recordResults, recordWorkspace } from './record-files.ts';

const { version } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
const release = join(import.meta.dirname, version);
if (existsSync(release))
  throw new Error(`Expected a new version in package.json, found ${version}, which is recorded: raise the version.`);
mkdirSync(release);

// One line per lab, so that `diff` shows what two releases differ in.
const lines = Object.entries(await predictionKeys()).map(([lab, keys]) => `  "${lab}": ${JSON.stringify(keys)}`);
writeFileSync(join(release, 'questions.json'), `{\n${lines.join(',\n')}\n}\n`);

// In a clone, so that the files name a commit without local changes, and the maintainer's workspace is left alone.
const checkout = mkdtempSync(join(tmpdir(), 'crosscore-'));
try {
  cloneProject(checkout);
  recordCalibration(checkout, release);
  recordWorkspace(checkout, release);
  await recordCoursePage(checkout, release);
  recordResults(checkout, release);
} finally {
  rmSync(checkout, { recursive: true, force: true });
}
