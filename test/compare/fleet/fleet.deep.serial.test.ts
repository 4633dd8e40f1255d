/** Fleets on a real Slurm and over a real ssh. */
import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { PROJECT } from '../../../src/io/paths.mjs';
import type { AnyRun } from '../../../src/results/format/schema.ts';
import { ended, start } from '../../cli/lab-process.ts';
import { storedRun } from '../../results/stored.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { Daemons, requirePrograms, until } from './daemons.ts';
import { SLURM_PROGRAMS, startSlurm } from './slurm-cluster.ts';
import { SSH_PROGRAMS, startSshd } from './ssh-server.ts';

/** One cell with one thread: several machines share these CPUs. */
const SHORT = '--lab counters --quick --budget 5 --backend js --threads 1 --subjects fetch-add'.split(' ');

test('without Slurm, the error names what is missing, and the script remains', async () => {
  vi.stubEnv('PATH', '');
  onTestFinished(() => void vi.unstubAllEnvs());
  const out = temporaryFolder();
  const { code, stdout, stderr } = await ended(start('fleet', 'slurm', ...SHORT, '--submit', '--out', out));
  expect(stderr).toMatch(/^.*sbatch.*Install.*\n$/);
  expect(code).toBe(2);
  const script = readFileSync(join(out, readdirSync(out).find((name) => name.endsWith('.sh'))!), 'utf8');
  expect(script).toContain('#SBATCH --nodes=1 --ntasks=1 --exclusive');
  expect(stdout).toContain('sbatch ');
});

describe.concurrent('a fleet', () => {
  let folder: string;
  let daemons: Daemons;
  let obstacle: string | null = null;
  const inFolder = (name: string) => join(folder, name);

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'crosscore-fleet-'));
    chmodSync(folder, 0o755); // munged insists
    daemons = new Daemons(folder, inFolder('hidden'));
    writeFileSync(inFolder('hosts.txt'), '# the room\npc1  # by the door\n\ngone\n');
    writeFileSync(inFolder('one.txt'), 'pc2\n');
    vi.stubEnv('SLURM_CONF', inFolder('slurm.conf')); // before anything can fail: no command here may reach another cluster
    try {
      requirePrograms([...SLURM_PROGRAMS, ...SSH_PROGRAMS]);
      const [bin] = await Promise.all([startSshd(daemons, folder), startSlurm(daemons, folder, ['n0', 'n1', 'n2'])]);
      vi.stubEnv('PATH', `${bin}${delimiter}${process.env.PATH}`);
    } catch (error) {
      obstacle = (error as Error).message;
      console.log(`skipped: fleets. ${obstacle}`);
    }
  });

  beforeEach(({ skip }) => skip(obstacle !== null, obstacle ?? ''));

  afterAll(async () => {
    try {
      if (obstacle !== null) return;
      execFileSync('scancel', ['--user=root']);
      await until('no jobs', () => execFileSync('squeue', ['--noheader']).length === 0);
    } finally {
      vi.unstubAllEnvs();
      await daemons.stop();
      rmSync(folder, { recursive: true, force: true });
    }
  });

  /** Resolves when the machine has saved its first trials in this folder. */
  function measuring(out: string, machine: string): Promise<void> {
    return until(`${machine} to measure`, () => existsSync(join(out, 'counters')) && resultsIn(out).has(machine));
  }

  function resultsIn(out: string): Map<string | null, AnyRun> {
    const files = readdirSync(join(out, 'counters')).filter((name) => name.endsWith('.json'));
    const records = files.map((name) => storedRun(readFileSync(join(out, 'counters', name), 'utf8')));
    return new Map(records.map((record) => [record.machine.label, record]));
  }

  test('Slurm: each node measures; a job that is cancelled keeps its finished cells, and a node that does not exist holds up no other', async () => {
    const out = inFolder('slurm');
    const end = ended(start('fleet', 'slurm', ...SHORT, '--nodes', 'n[0-1],n7', '--submit', '--out', out));
    await measuring(out, 'n1');
    execFileSync('scancel', ['--nodelist=n1']);
    const { code, stdout, stderr } = await end;
    expect(stderr).toMatch(
      /^Slurm refused .*n7.*\(.*Invalid node name specified\)\.\nn1 did not finish \(CANCELLED\): see \S+\.n1\.log\.\n$/,
    );
    expect(stdout).toContain('n0 has finished.');
    expect(stdout).toContain('collection.html');
    expect(code).toBe(4);
    const results = resultsIn(out);
    expect(results.get('n0')).toMatchObject({ complete: true, environment: { scheduler: { kind: 'slurm' } } });
    expect(results.get('n1')).toMatchObject({ complete: false });
    expect(results.get('n1')?.cells.some(({ trials }) => trials.length > 0)).toBe(true);
  });

  test('ssh: Ctrl-C reaches the labs, which keep their finished cells; a host that does not answer holds up no other', async () => {
    const out = inFolder('ssh');
    const fleet = start('fleet', 'ssh', inFolder('hosts.txt'), ...SHORT, '--submit', '--out', out);
    const end = ended(fleet);
    await measuring(out, 'pc1');
    process.kill(-fleet.pid!, 'SIGINT');
    const { code, stdout, stderr } = await end;
    expect(stderr).toMatch(/Connection refused.*ssh gone/);
    expect(stdout).toContain('collection.html');
    expect(code).toBe(130);
    expect(resultsIn(out).get('pc1')).toMatchObject({ complete: false });
  });

  test('Slurm: a folder that the nodes do not see is an error that names it', async () => {
    const out = inFolder('hidden/slurm');
    const { code, stderr } = await ended(start('fleet', 'slurm', '--nodes', 'n2', ...SHORT, '--submit', '--out', out));
    expect(stderr).toMatch(/^n2 .*nothing.*--out/m);
    expect(code).toBe(4);
  });

  /** Runs a fleet of one host that does not see `--out`. */
  function withoutSharedFolder(name: string, checkout: string) {
    const out = inFolder(`hidden/${name}`);
    const flags = ['--submit', '--out', out, '--checkout', checkout];
    return { out, fleet: start('fleet', 'ssh', inFolder('one.txt'), ...SHORT, ...flags) };
  }

  function checkoutAt(name: string): string {
    mkdirSync(inFolder(name));
    for (const part of ['src', 'node_modules']) symlinkSync(join(PROJECT, part), join(inFolder(name), part));
    return inFolder(name);
  }

  test('ssh: the results come back without a shared folder, from a checkout at another path', async () => {
    const checkout = checkoutAt("Ann's checkout");
    const { out, fleet } = withoutSharedFolder('apart', checkout);
    const { code, stdout, stderr } = await ended(fleet);
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toContain('collection.html');
    expect(resultsIn(out).get('pc2')).toMatchObject({ complete: true });
    expect(resultsIn(join(checkout, 'reports/fleet'))).toEqual(resultsIn(out));
  });

  test('ssh: when the fleet is killed, the lab stops and keeps its finished cells on the host', async () => {
    const checkout = checkoutAt('left');
    const { fleet } = withoutSharedFolder('killed', checkout);
    const kept = join(checkout, 'reports/fleet');
    await measuring(kept, 'pc2');
    fleet.kill('SIGKILL');
    await until('the report', () => existsSync(join(kept, 'index.html')));
    expect(resultsIn(kept).get('pc2')).toMatchObject({ complete: false });
  });

  test('ssh: the error of the remote shell is shown', async () => {
    const { code, stderr } = await ended(withoutSharedFolder('error', inFolder('nowhere')).fleet);
    expect(stderr).toMatch(/^pc2 did not finish \(exit code \d\): see \S+\.pc2\.log\. It said: .*cd.*nowhere/);
    expect(code).toBe(4);
  });
});
