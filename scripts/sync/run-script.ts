/** Runs a command that measures or simulates, for the gallery. */
import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { EXIT, UsageError } from '../../src/cli/terminal/failure.ts';
import { updateFile } from '../../src/io/write.ts';
import { PROJECT } from '../../src/kernel/registry.ts';

/** Returns the result file of an npm script. No shell reads the flags, which may come from a stored file. */
export function runScript(script: string, flags: readonly string[]): Buffer {
  const out = mkdtempSync(join(tmpdir(), 'crosscore-'));
  try {
    const words = ['run', script, '--', ...flags];
    const { status } = spawnSync('npm', [...words, '--out', out], {
      cwd: PROJECT,
      stdio: ['ignore', process.stderr, 'inherit'],
    });
    if (status !== EXIT.done) throw new UsageError(`npm ${words.join(' ')} has failed (above).`);
    const [file] = globSync('*/*.json', { cwd: out });
    return readFileSync(join(out, file));
  } finally {
    rmSync(out, { recursive: true });
  }
}

/** @param path - relative to the project. It is returned. */
export function storeRun(path: string, result: Buffer): string {
  mkdirSync(join(PROJECT, dirname(path)), { recursive: true });
  updateFile(join(PROJECT, path), gzipSync(result, { level: 9 }));
  return path;
}
