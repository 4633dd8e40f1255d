/** Repeats the simulated runs and suites of the gallery, each by the command in its record. */
import { spawnSync } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { gzipSync } from 'node:zlib';
import { simulatedPaths } from '../../src/cli/lab/gallery.ts';
import { EXIT, UsageError } from '../../src/cli/terminal/failure.ts';
import { updateFile } from '../../src/io/write.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { type ResultFile, readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import { SUITE_FOLDER } from '../../src/results/format/suite-result.ts';

/** What a seed repeats, unless the model, an algorithm or a workload has changed. Wording is no part of it. */
function repeated({ runs }: ResultFile): unknown {
  return runs.map(({ request, sections, cells }) => ({
    workloads: request?.workloadHashes,
    sections: new Map(sections.map(({ id, cells }) => [id, new Set(cells)])),
    cells: cells.map(({ id, trials, pairs, latency, lines }) => ({ id, trials, pairs, latency, lines })),
  }));
}

/** Files with the same figures stay as they are. Returns the paths of the others. */
export function repeatSimulated(): string[] {
  return simulatedPaths().flatMap((path) => {
    const stored = readResults(readResultFile(join(PROJECT, path)));
    const [{ lab }] = stored.runs;
    const { command } = stored.suite ?? stored.runs[0];
    const [script, results] = stored.suite ? ['suite', SUITE_FOLDER] : [`lab:${lab.name}`, lab.name];
    const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));
    try {
      // Only the flags, and no shell: a record is data.
      const words = ['run', script, ...command.split(' ').slice(3), '--out', folder];
      const { status } = spawnSync('npm', words, { cwd: PROJECT, stdio: ['ignore', process.stderr, 'inherit'] });
      if (status !== EXIT.done)
        throw new UsageError(`Expected the run of ${path} to succeed, but it failed (above): repeat ${command}.`);
      const [file] = globSync(join(folder, results, '*.json'));
      const text = readFileSync(file);
      if (isDeepStrictEqual(repeated(readResults(text)), repeated(stored))) return [];
      updateFile(join(PROJECT, path), gzipSync(text, { level: 9 }));
      return [path];
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
}
