import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cellsOf, withPeers } from '../../bench/programs/native/entries.ts';
import { buildPeers, findCompiler } from '../../bench/programs/native/peers.ts';
import { measureRounds } from '../../bench/programs/native/rounds.ts';
import { ROWS } from '../../bench/programs/native/rows.ts';
import { discover, PROJECT } from '../../src/kernel/registry.ts';
import { objectsOf } from '../../src/lab/objects.ts';
import { place } from '../../src/machine/placement.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { readNativeResult } from '../../src/results/format/native-result.ts';
import { createRandom } from '../../src/stats/random.ts';
import { ALLOWED_CPUS } from '../allowed-cpus.ts';
import { commandOf } from '../cli/lab-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const lacking = !canCompile() ? 'no C++ compiler here' : ALLOWED_CPUS.length < 2 ? 'only one CPU' : null;
if (lacking !== null) console.warn(`Tests that run the native peers are skipped: ${lacking}.`);
test.skipIf(lacking !== null)(
  'every entry has a result',
  async () => {
    const onePerLoop = ROWS.filter(({ peers }, i) => ROWS.findIndex((other) => other.peers === peers) === i);
    const peers = buildPeers();
    const cpus = place(readTopology(), 'cores', 2).cpus.map((cpu) => cpu ?? 0);
    const cells = cellsOf(onePerLoop, await discover(), new Set(), (await objectsOf('barrier')).subjects);
    const all = await withPeers(cells, peers, { trialMs: 50, cpus }, () => {});
    const entries = all.flatMap((one) => one.entries);
    const { visits, failures } = await measureRounds(
      all,
      async () => 1,
      { mostRounds: 1, budgetMs: 1e6 },
      createRandom(1),
      () => {},
      new AbortController().signal,
    );
    expect(failures).toEqual([]);
    expect(visits).toHaveLength(entries.length);
    expect(visits.filter(({ ns }) => !(ns > 0))).toEqual([]);
    const isInstalled = (library: string) => peers.libraries.some(({ name }) => name === library);
    expect(peers.names.includes('barrier/ck_barrier_dissemination')).toBe(isInstalled('Concurrency Kit'));
    if (isInstalled('libomp')) expect(peers.names).toContain('barrier/OpenMP (libomp)');
    await expect(peers.measure('counter/none', {}, cpus)).rejects.toThrow(/^unknown peer counter\/none$/);
  },
  180_000,
);

test.skipIf(lacking !== null)(
  '--out has the record of a run, and --json prints the same',
  () => {
    const out = temporaryFolder({});
    const [program, ...args] = commandOf('bench:native');
    const flags = ['--quick', '--only', 'counter', '--seed', '7', '--json', '--out', out];
    const { status, stdout, stderr } = spawnSync(program, [...args, ...flags], { cwd: PROJECT, encoding: 'utf8' });
    expect(status, stderr).toBe(0);
    const [file, ...others] = readdirSync(join(out, 'native'));
    const record = readNativeResult(readFileSync(join(out, 'native', file)));
    expect(others).toEqual([]);
    expect(record).toMatchObject({
      command: 'npm run bench:native -- --quick --only counter --seed 7',
      complete: true,
    });
    expect(JSON.parse(stdout)).toEqual({ type: 'result', ...record });
  },
  60_000,
);

function canCompile(): boolean {
  try {
    return findCompiler() !== null;
  } catch {
    return false;
  }
}
