/**
 * `node scripts/earlier-hashes.ts` writes src/compare/earlier-hashes.json from the Git history. Result files before 0.9.0 hash
 * all that a subject or scenario imports; the table gives the hash of the code that it used. Run it after a change to how used
 * code is hashed.
 */
import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { EARLIER_HASHES_FILE, type EarlierHashes, earlierKey } from '../src/compare/code-identity.ts';
import { PROJECT } from '../src/io/paths.mjs';
import { codeHash } from '../src/lab/measure/code-hash.ts';

/** Releases 0.5.0 to 0.8.0, then other commits that runs in the gallery have named. */
const COMMITS = ['bf528608', 'd737559b', '1946eaa5', 'c0af1570', '4b00ffd8', 'e4584724', '04ce26e7', 'c6230c39'];

const SOURCES = ['bench/*/*.ts', 'src/{atomics,locks,ringbuf,registers,structures,delegation,dispatch}/**/*.ts'];

/** Every version of this file is `Atomics.pause` where that exists, and the table is used only for such runs. */
const PAUSE = 'src/atomics/pause.ts';

const table: EarlierHashes = { js: {}, wasm: {} };

async function addCommit(commit: string, checkout: string): Promise<void> {
  mkdirSync(checkout);
  const archive = execFileSync('git', ['archive', commit, 'src', 'bench', 'package.json'], {
    cwd: PROJECT,
    maxBuffer: 2 ** 28,
  });
  execFileSync('tar', ['-x'], { cwd: checkout, input: archive });
  const { codeHash: importsHash } = await import(pathToFileURL(join(checkout, 'src/lab/measure/code-hash.ts')).href);
  // The library's objects are left out: several of them share one hash of their imports.
  const files = globSync(SOURCES, { cwd: checkout, exclude: ['bench/objects/!(plain-loop).ts'] }).sort();
  const paths = files
    .map((file) => join(checkout, file))
    .filter((path) => /^export default/m.test(readFileSync(path, 'utf8')));
  const keys = paths.map((path) => earlierKey(importsHash(path)));

  copyFileSync(join(PROJECT, PAUSE), join(checkout, PAUSE));
  for (const [at, path] of paths.entries()) {
    for (const backend of ['js', 'wasm'] as const) {
      const used = codeHash(path, backend);
      table[backend][keys[at]] ??= used;
      if (table[backend][keys[at]] !== used) throw new Error(`${path} has the hash of other ${backend} code.`);
    }
  }
}

const folder = mkdtempSync(join(tmpdir(), 'crosscore-hashes-'));
try {
  symlinkSync(join(PROJECT, 'node_modules'), join(folder, 'node_modules'), 'junction');
  for (const commit of COMMITS) await addCommit(commit, join(folder, commit));
  writeFileSync(EARLIER_HASHES_FILE, `${JSON.stringify(table, null, 2)}\n`);
} finally {
  rmSync(folder, { recursive: true });
}
