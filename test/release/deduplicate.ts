/** `npx node test/release/deduplicate.ts` deletes each file that an earlier release has stored, and lists it in `unchanged.json`. */
import { readdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { duplicateFiles, RELEASES, UNCHANGED_LIST, unchangedFiles } from './releases.ts';

for (const release of RELEASES) {
  const duplicates = duplicateFiles(release);
  if (Object.keys(duplicates).length === 0) continue;
  const folder = join(import.meta.dirname, release);
  const list = { ...unchangedFiles(release), ...duplicates };
  writeFileSync(join(folder, UNCHANGED_LIST), `${JSON.stringify(list, null, 2)}\n`);
  for (const name of Object.keys(duplicates)) {
    const path = join(folder, name);
    rmSync(path);
    if (readdirSync(dirname(path)).length === 0) rmdirSync(dirname(path));
  }
}
