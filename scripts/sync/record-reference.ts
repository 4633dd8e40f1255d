/** Records every lab, the suite and `bench:native` on this machine, and makes it the reference machine. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { extraRunFile, GALLERY, REFERENCE_FILE } from '../../src/cli/lab/gallery.ts';
import { UsageError } from '../../src/cli/terminal/failure.ts';
import { updateFile } from '../../src/io/write.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import { HEADLINE_LAB, medianRun } from './median-run.ts';
import { runScript, storeRun } from './run-script.ts';

const SEED = ['--seed', '7'];
const HEADLINE_SEEDS = ['7', '8', '9', '10', '11'];
/** The command of docs/guide/messages.md, and its run in the machine's folder. */
const MESSAGE_FLAGS: readonly string[] = ['docs/examples/message.js', '--param', 'itemsPerSecond=50k', ...SEED];
export const MESSAGE_RUN: string = 'examples/message.json.gz';
/** The sections that the lab's handout shows besides those of a default run. */
const EXTRA_FLAGS: readonly string[] = ['--section', 'load,bursts', ...SEED];

/** Each file is stored when its run ends, so that a later failure keeps it. Returns their paths. */
export async function recordReference(machine: string): Promise<string[]> {
  if (!/^[a-z\d][a-z\d-]*$/.test(machine))
    throw new UsageError(`Expected a machine's name of small letters, digits and hyphens, found '${machine}'.`);
  const folder = `${GALLERY}/${machine}`;
  const labs = [...(await findLabs()).keys()].filter((lab) => lab !== HEADLINE_LAB);
  const paths = [
    // This comes first, because it fails at once without a compiler.
    storeRun(`${folder}/native.json.gz`, runScript('bench:native', SEED)),
    ...(await recordHeadlineLab(folder)),
    storeRun(`${folder}/${MESSAGE_RUN}`, runScript(`lab:${HEADLINE_LAB}`, MESSAGE_FLAGS)),
    storeRun(`${folder}/${extraRunFile(HEADLINE_LAB)}`, runScript(`lab:${HEADLINE_LAB}`, EXTRA_FLAGS)),
    ...labs.map((lab) => storeRun(`${folder}/${lab}.json.gz`, runScript(`lab:${lab}`, SEED))),
    storeRun(`${folder}/suite.json.gz`, runScript('suite', ['--label', machine, ...SEED])),
  ];
  updateFile(join(PROJECT, REFERENCE_FILE), `${machine}\n`);
  return [...paths, REFERENCE_FILE];
}

/** The median run gets the lab's name, so that the docs and the course show it. */
async function recordHeadlineLab(folder: string): Promise<string[]> {
  const further = `${folder}/${HEADLINE_LAB}`;
  const results = HEADLINE_SEEDS.map((seed) => runScript(`lab:${HEADLINE_LAB}`, ['--seed', seed]));
  const records = await Promise.all(results.map((result) => reconcluded(readResult(result))));
  const runs = records.map((record) => ({ path: `${further}/${record.runId}.json.gz`, record }));
  const median = medianRun(runs);
  rmSync(join(PROJECT, further), { recursive: true, force: true });
  return runs.map((run, at) => storeRun(run === median ? `${further}.json.gz` : run.path, results[at]));
}
