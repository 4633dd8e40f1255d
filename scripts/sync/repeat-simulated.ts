/** Repeats the simulated runs and suites of the gallery, each by the command in its record. */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { simulatedPaths } from '../../src/cli/lab/gallery.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { type ResultFile, readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import { runScript, storeRun } from './run-script.ts';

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
    const result = runScript(stored.suite ? 'suite' : `lab:${lab.name}`, command.split(' ').slice(4));
    return isDeepStrictEqual(repeated(readResults(result)), repeated(stored)) ? [] : storeRun(path, result);
  });
}
