/** Fleets on a real Slurm and over a real ssh. */
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readResult } from '../../../src/results/format/read-result.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { ended, start } from '../../cli/lab-process.ts';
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
  expect(stderr).toBe('Expected sbatch on this machine, found none: install it, or start the script where it is.\n');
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
    writeFileSync(inFolder('hosts.txt'), '# the room\npc1\n\ngone\n');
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

  /** Resolves when the machine has measured something. */
  function measuring(out: string, machine: string): Promise<void> {
    const logs = () => (existsSync(out) ? readdirSync(out) : []).filter((name) => name.endsWith(`.${machine}.log`));
    return until(`${machine} to measure`, () =>
      logs().some((log) => /^\s*[1-9]\/.*fetch-add/m.test(readFileSync(join(out, log), 'utf8'))),
    );
  }

  function resultsIn(out: string): Map<string | null, LabResult> {
    const files = readdirSync(join(out, 'counters')).filter((name) => name.endsWith('.json'));
    const records = files.map((name) => readResult(readFileSync(join(out, 'counters', name), 'utf8')));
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
    expect(stderr).toContain('No connection to gone (Connection refused): try ssh gone.\n');
    expect(stdout).toContain('collection.html');
    expect(code).toBe(130);
    expect(resultsIn(out).get('pc1')).toMatchObject({ complete: false });
  });

  test.for([
    ['slurm', '--nodes', 'n2'],
    ['ssh', 'hosts.txt'],
  ])('%s: a folder that the machines do not see is an error that names it', async ([engine, ...where]) => {
    const words = where.map((word) => (word === 'hosts.txt' ? inFolder(word) : word));
    const out = inFolder('hidden/results');
    const { code, stderr } = await ended(start('fleet', engine, ...words, ...SHORT, '--submit', '--out', out));
    expect(stderr).toMatch(
      /^Expected (?:n2|pc1) to write to \S+, found nothing from it there: choose a folder for --out that all machines share\.$/m,
    );
    expect(code).toBe(4);
  });
});
