/** What the engines make of the output of ssh and Slurm, with scripts in their place. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Arrivals } from '../../../src/compare/fleet/arrivals.ts';
import { readHosts } from '../../../src/compare/fleet/hosts.ts';
import type { MachineEnd } from '../../../src/compare/fleet/machine-end.ts';
import { machineScript, scriptPath } from '../../../src/compare/fleet/machine-script.ts';
import { hasMemoryVariable, submitJobs, waitForJobs } from '../../../src/compare/fleet/slurm.ts';
import { runOnHosts } from '../../../src/compare/fleet/ssh.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import { runOf } from '../class.ts';

const hasShell = process.platform !== 'win32';
if (!hasShell) console.log('skipped: the stand-ins for ssh and Slurm are shell scripts');

/** Programs that are not given fail, so that the real ones never run. `$OUT` is the results folder. */
function fleetWith(programs: Readonly<Record<string, string>>) {
  const [bin, out] = [temporaryFolder(), temporaryFolder()];
  for (const name of ['ssh', 'sbatch', 'squeue', 'scontrol'])
    writeFileSync(join(bin, name), `#!/bin/sh\n${programs[name] ?? 'exit 1'}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', `${bin}${delimiter}${process.env.PATH}`);
  vi.stubEnv('OUT', out);
  onTestFinished(() => void vi.unstubAllEnvs());
  const [said, problems]: (string | null)[][] = [[], []];
  const listener = { say: (text: string) => said.push(text), onEnd: (end: MachineEnd) => problems.push(end.problem) };
  const measurement = { lab: 'ringbuf', runs: 1, command: 'lab', checkout: '.', out, id: 'x' };
  return { measurement, listener, said, problems, out };
}

/** `$OUT/result` is a result of n1, and the folder already has an earlier one. */
async function onSlurm(programs: Readonly<Record<string, string>>, maxDelayMs = 0) {
  const fleet = fleetWith({ sbatch: 'echo "no kernel" > "$OUT/x.n1.log"; echo 7', ...programs });
  const { signal } = new AbortController();
  mkdirSync(join(fleet.out, 'ringbuf'));
  for (const name of ['result', 'ringbuf/earlier.json'])
    writeFileSync(join(fleet.out, name), JSON.stringify(runOf('n1')));
  writeFileSync(scriptPath(fleet.measurement), machineScript(fleet.measurement, !hasMemoryVariable()));
  const arrivals = new Arrivals(fleet.measurement, maxDelayMs);
  const jobs = await submitJobs(fleet.measurement, null, fleet.listener, signal);
  await waitForJobs(fleet.measurement, jobs, arrivals, fleet.listener, signal, 0);
  return { ...fleet, jobs };
}

/** A script that runs the next of `steps` on each call. */
const inTurn = (...steps: string[]) =>
  `echo >> "$OUT/calls"; case $(($(wc -l < "$OUT/calls"))) in ${steps.map((step, at) => `${at + 1}) ${step};;`).join(' ')} esac`;

describe.skipIf(!hasShell)('Slurm', () => {
  test("a site's greeting is no job, and a job on another cluster is looked for there", async () => {
    vi.stubEnv('SQUEUE_PARTITION', 'other');
    const { jobs, problems } = await onSlurm({
      sbatch: 'cp "$OUT/result" "$OUT/ringbuf/new.json"; printf "Quota: 80 %%\\n7;far\\n2 days left\\n"',
      squeue: `[ -z "$SQUEUE_PARTITION" ] && case "$*" in *--clusters=far*) printf 'CLUSTER: far\\n7 COMPLETED n1 None\\n';; esac`,
    });
    expect(jobs).toEqual([{ id: '7', cluster: 'far' }]);
    expect(problems).toEqual([null]);
  });

  test.for([
    ['echo "sbatch: error: QOSMaxJobs" >&2; echo "sbatch: error: Refused" >&2; exit 1', '(QOSMaxJobs; Refused).'],
    ['exit 3', '(exit code 3).'],
    ['echo Maintenance', '(it printed no job id, but: Maintenance).'],
  ])('a failure of sbatch is reported: %s', async ([sbatch, reason]) => {
    const { jobs, problems } = await onSlurm({ sbatch });
    expect([jobs, problems]).toEqual([[], [expect.stringContaining(reason)]]);
  });

  test('an outage of squeue and the reason for waiting are said once, and a failed job shows its error', async () => {
    const [down, waiting] = ['echo "No controller" >&2; exit 1', 'echo "7 PENDING  Nodes are DOWN"'];
    const { said, problems } = await onSlurm({ squeue: inTurn(down, down, waiting, waiting, 'echo "7 FAILED n1 x"') });
    expect(said).toEqual(['squeue failed (No controller); retrying.', 'Job 7 is waiting (Nodes are DOWN).']);
    expect(problems).toEqual([expect.stringMatching(/^n1 did not finish \(FAILED\): see .* It said: no kernel$/)]);
  });

  test('a result that appears after its job has ended is waited for', async () => {
    const late = '(sleep 0.3; cp "$OUT/result" "$OUT/ringbuf/new.json") >/dev/null 2>&1 &';
    const { problems, out } = await onSlurm(
      { sbatch: 'echo 7', squeue: `${late}\necho "7 COMPLETED n1 None"` },
      TIMEOUT_MS,
    );
    expect(problems).toEqual([null]);
    expect(readdirSync(join(out, 'ringbuf'))).toContain('new.json');
  });

  test('a result that never appears is a problem, whatever earlier runs left', async () => {
    const { problems } = await onSlurm({ squeue: 'echo "7 COMPLETED n1 None"' });
    expect(problems).toEqual([expect.stringMatching(/^The results of n1 did not appear/)]);
  });

  test.for([
    ['', 1],
    ['500', 0],
  ] as const)(
    'a site that refuses --mem=0 gets a job without it; SBATCH_MEM_PER_CPU=%s',
    async ([memory, refusals]) => {
      vi.stubEnv('SBATCH_MEM_PER_CPU', memory);
      const sbatch = 'if grep -q -- --mem= "$OUT/x.sh"; then echo "Use --mem-per-cpu" >&2; exit 1; fi; echo 7';
      const { jobs, said } = await onSlurm({ sbatch, squeue: 'echo "7 CANCELLED  None"' });
      expect(jobs).toEqual([{ id: '7', cluster: null }]);
      expect(said.filter((text) => text?.includes('without --mem=0'))).toHaveLength(refusals);
    },
  );

  test('the waiting ends when squeue keeps failing', async () => {
    const { problems } = await onSlurm({ squeue: 'echo "squeue: error: Invalid job id: x" >&2; exit 1' });
    expect(problems).toEqual([expect.stringMatching(/20 times in a row \(Invalid job id: x\).* may still run: 7\./)]);
  });

  test.for([
    ['echo "slurm_load_jobs error: Invalid job id specified" >&2; exit 1', 'no longer lists job 7'],
    ['echo "7 NODE_FAIL n2 NodeDown"', 'n2 did not finish (NODE_FAIL).'],
    ['echo "7 CANCELLED  None"', 'Job 7 never began (CANCELLED).'],
  ])('a job that left no log is not blamed on the folder: %s', async ([squeue, problem]) => {
    expect((await onSlurm({ squeue })).problems).toEqual([expect.stringContaining(problem)]);
  });
});

describe.skipIf(!hasShell)('ssh', () => {
  async function overSsh(ssh: string, hosts = ['n1'], parallel = 1) {
    const fleet = fleetWith({ ssh });
    writeFileSync(join(fleet.out, 'event'), `${JSON.stringify({ type: 'result', record: runOf('n1') })}\n`);
    await runOnHosts(fleet.measurement, hosts, parallel, fleet.listener.onEnd, new AbortController().signal);
    return fleet;
  }

  test('a result is saved, and a greeting goes to the log', async () => {
    const { out, problems } = await overSsh('echo Welcome; cat "$OUT/event"');
    expect(problems).toEqual([null]);
    expect(JSON.parse(readFileSync(join(out, 'ringbuf/run-n1.json'), 'utf8'))).toEqual(runOf('n1'));
    expect(readFileSync(join(out, 'x.n1.log'), 'utf8')).toBe('Welcome\n');
  });

  test.for([
    ['printf "Error: no module\\n  at x\\n\\nNode.js v26\\n" >&2; exit 1', /exit code 1.* It said: Error: no module$/],
    ['exit 0', /^n1 did not finish \(no result\)\.$/],
    [`echo '{"type":"start"}'; echo "Timeout" >&2; exit 255`, /^Lost the connection to n1 \(Timeout\)/],
    [`echo '{"type":"result","record":{}}'`, /could not be saved: Expected a result file/],
  ] as const)('a failure is reported: %s', async ([ssh, problem]) => {
    expect((await overSsh(ssh)).problems).toEqual([expect.stringMatching(problem)]);
  });

  test("a RemoteCommand in the user's configuration is overridden", async () => {
    const { problems } = await overSsh('case "$*" in *"-o RemoteCommand=none"*) cat "$OUT/event";; *) exit 255;; esac');
    expect(problems).toEqual([null]);
  });

  test('a suite is saved as one file', async () => {
    const { measurement, listener, problems, out } = fleetWith({ ssh: 'cat "$OUT/events"' });
    const record = runOf('n1');
    const suite = {
      schema: 'suite-result',
      schemaVersion: '1.0',
      suiteId: 's',
      command: '',
      notMeasured: [],
      runs: [record],
    };
    const events = [
      { type: 'result', record },
      { type: 'suite', file: 's.json', suite },
    ];
    writeFileSync(join(out, 'events'), events.map((event) => `${JSON.stringify(event)}\n`).join(''));
    await runOnHosts({ ...measurement, lab: 'suite' }, ['n1'], 1, listener.onEnd, new AbortController().signal);
    expect(problems).toEqual([null]);
    expect(readdirSync(join(out, 'suite'))).toEqual(['s.json']);
  });

  test('no more connections are open than allowed, and every host has its turn', async () => {
    const hosts = Array.from({ length: 7 }, (_, at) => `n${at}`);
    const ssh = 'mkdir -p "$OUT/open/$$"; ls "$OUT/open" | wc -l; sleep 0.05; rmdir "$OUT/open/$$"';
    const { out } = await overSsh(ssh, hosts, 2);
    const logs = readdirSync(out).filter((name) => name.endsWith('.log'));
    expect(logs).toHaveLength(7);
    expect(Math.max(...logs.map((log) => Number(readFileSync(join(out, log), 'utf8'))))).toBeLessThanOrEqual(2);
  });
});

test('a hosts file may have comments and the options of mpirun, but one host per line', () => {
  const path = join(temporaryFolder(), 'hosts.txt');
  writeFileSync(path, '\ufeff# room 1\r\nn1  # rack 2\r\n\r\n me@n2#old\nn3 slots=4\nn1\n');
  expect(readHosts(path)).toEqual(['n1', 'me@n2', 'n3']);
  writeFileSync(path, 'n1\nn2 n3\n');
  expect(() => readHosts(path)).toThrow('"n3" after n2 on line 2');
});
