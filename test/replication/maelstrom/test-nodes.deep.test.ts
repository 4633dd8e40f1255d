/** Real processes on all workloads. A short timeout stands only where the node never answers, however long one waits. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { withReplacements } from '../../../src/check/seeded-bug.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { findProtocols } from '../../../src/replication/find.ts';
import { ProcessNetwork } from '../../../src/replication/maelstrom/process-network.ts';
import { type NodeTest, testNodes, WORKLOADS } from '../../../src/replication/maelstrom/test-nodes.ts';
import { readEverywhere, runPhases } from '../../../src/replication/maelstrom/workload.ts';
import { commandOf, ended, start } from '../../cli/lab-process.ts';
import { TIMEOUT_MS } from '../../timeout.ts';

const NEVER = new AbortController().signal;
const HAS_PYTHON = spawnSync('python3', ['--version']).status === 0;
const python = (...args: string[]) => ['python3', join(import.meta.dirname, 'fixtures/node.py'), ...args];
const TIMING = { durationMs: 500, hasPartitions: true, timeoutMs: TIMEOUT_MS, recoveryMs: TIMEOUT_MS };

function tested(workload: string, command: string[], changes: Partial<NodeTest> = {}) {
  return testNodes({ workload: WORKLOADS[workload], command, cwd: PROJECT, nodes: 3, ...TIMING, ...changes }, NEVER);
}

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-maelstrom-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

test.for([
  ['lin-kv', 'raft'],
  ['broadcast', 'labs/gossip/exercises/9.2-topology-budget/solution.ts'],
])('our nodes pass %s as processes: %s', async ([workload, served]) => {
  const command = [...commandOf('maelstrom'), 'node', served, '--round-trip', '100'];
  const { verdict, sentence, messages } = await tested(workload, command);
  expect(verdict, sentence).toBe('pass');
  expect(messages).toBeGreaterThan(0);
});

test('a partition outlasts a slow election, and so catches a leader that reads locally', async () => {
  const { path, bugs } = (await findProtocols()).find(({ protocol }) => protocol.name === 'raft')!;
  const { name, replace } = bugs.find((bug) => bug.name === 'leader-reads-locally')!;
  const file = join(newFolder(), 'stale.ts');
  writeFileSync(
    file,
    withReplacements(path, readFileSync(path, 'utf8'), name, [
      ...replace,
      ['else stepDown(node, node.disk.term);', ''],
    ]),
  );
  // Election timeouts of 1.5 to 3 s: with short ones, a busy machine can depose the leader before the partition begins.
  const command = [...commandOf('maelstrom'), 'node', file, '--round-trip', '500'];
  const { verdict, sentence } = await tested('lin-kv', command);
  expect([verdict, sentence]).toEqual(['fail', expect.stringContaining('not linearizable')]);
});

test('a command that cannot be started is a usage error', async () => {
  await expect(tested('lin-kv', ['./absent'])).rejects.toThrow('Cannot start ./absent: it was not found.');
  const { code, stderr } = await ended(start('maelstrom', 'broadcast', '--out', newFolder(), '--', './LICENSE'));
  expect([code, stderr]).toEqual([2, expect.stringMatching(/^Cannot start .\/LICENSE: it is not executable/)]);
});

describe('nodes in Python', { timeout: 2 * TIMEOUT_MS }, () => {
  beforeEach(({ skip }) => skip(!HAS_PYTHON, 'python3 is not installed'));

  test.for([
    ['echo', 'echoes', {}, 'pass', /^The nodes echoed all \d+ requests/],
    ['echo', 'invents', {}, 'fail', /^Expected n\d to echo "Please echo \d+", found/],
    ['broadcast', 'sloppy', { nodes: 1 }, 'pass', /^Every node has all/],
    ['lin-kv', 'sloppy', { nodes: 1 }, 'pass', /^The history is linearizable/],
    ['lin-kv', 'prints {"src":"n0","dest":"seq-kv","body":{}}', { nodes: 1 }, 'unsupported', /service seq-kv/],
    ['broadcast', 'gossips', {}, 'pass', /^Every node has all \d+ acknowledged values/],
    ['broadcast', 'sends-once', { hasPartitions: false }, 'pass', /^Every node has all/],
    ['broadcast', 'sends-once', { recoveryMs: 1 }, 'fail', /did not reach every node: .* n\d still lacks \d+/],
    ['broadcast', 'invents', {}, 'fail', /returned -7, which no client broadcast/],
    ['broadcast', 'rejects', {}, 'fail', /^No node acknowledged a broadcast/],
    ['lin-kv', 'unreplicated', { nodes: 1 }, 'pass', /^The history is linearizable/],
    ['lin-kv', 'unreplicated', {}, 'fail', /^The history is not linearizable: c\d+'s/],
    ['lin-kv', 'rejects', { recoveryMs: 1 }, 'fail', /the clients still cannot write and read/],
  ] as const)('%s: %s with %o: %s', async ([workload, mode, changes, verdict, sentence]) => {
    expect(await tested(workload, python(mode), changes)).toMatchObject({
      verdict,
      sentence: expect.stringMatching(sentence),
    });
  });

  test('a partition isolates the leader even if its followers send more than it does', async () => {
    const network = new ProcessNetwork(3, NEVER);
    onTestFinished(async () => void (await network.close()));
    await network.start(python('reports-to-n1'), PROJECT, TIMEOUT_MS);
    let rounds = 0;
    async function echoUntilClosed() {
      for (; ; rounds++) await network.tellAll(() => ({ type: 'echo', echo: 'hello' }), TIMEOUT_MS);
    }
    echoUntilClosed().catch(network.fail);
    const isolated: (readonly string[])[] = [];
    function recordPhase() {
      isolated.push(network.isolated);
      return true;
    }
    await runPhases(network, TIMING, () => rounds, recordPhase);
    expect(isolated).toEqual([[], ['n1'], [], ['n1']]);
  });

  const line = (dest: string, body: object, src = 'n0') => `prints ${JSON.stringify({ src, dest, body })}`;
  test.for([
    ['prints hello', /^n0 printed a line that is not JSON\..*\nThe line: hello$/],
    ['prints null', /lacks the strings 'src' and 'dest'/],
    [line('n0', []), /lacks the object 'body'/],
    [line('n0', {}, 'n9'), /'src' is not its node_id/],
    [line('n7', {}), /neither a node nor a client/],
    [line('c1', { type: 'ok', in_reply_to: 1 }), /type must be 'init_ok' or 'error'/],
    ['adds-field', /no field 'id'/],
    [line('c1', { type: 'error', in_reply_to: 1, code: 13 }), /^n0 rejected 'init'/],
    ['floods', /^n0 floods the network/],
    ['never-ends-line', /^n0 printed 16 MiB without a newline/],
    ['exits', /^n0 exited with code 1/],
  ] as const)('a node that %s is named', async ([mode, sentence]) => {
    expect(await tested('lin-kv', python(mode), { nodes: 1 })).toMatchObject({
      ...{ verdict: 'fail', node: 'n0' },
      sentence: expect.stringMatching(sentence),
    });
  });

  test('a node that stalls at the start, or answers no client, is named', async () => {
    const { sentence } = await tested('lin-kv', python('stalls'), { nodes: 1, timeoutMs: 100 });
    expect(sentence).toMatch(/^n0 did not answer 'init' within 0.1 s/);
    const network = new ProcessNetwork(1, NEVER);
    onTestFinished(async () => void (await network.close()));
    await network.start(python('ignores-clients'), PROJECT, TIMEOUT_MS);
    await expect(readEverywhere(network, { type: 'read' }, 100)).rejects.toThrow("n0 did not answer 'read'");
    const advice = (): string => network.silent('n0', { type: 'read' }, 100).message;
    await expect.poll(advice, { timeout: TIMEOUT_MS }).toContain("'in_reply_to', which this line lacks");
  });

  /** A zombie has ended, and only waits for a parent. */
  const isRunning = (pid: string) =>
    /^\s*[^Z\s]/.test(spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout);

  test.for([
    ['stalls', 130, /interrupted/],
    ['exits', 4, /exited with code 1[\s\S]*ends with:\n {2}out of luck/],
  ] as const)(
    'no process is left when a node %s, and the command ends with %i',
    async ([mode, exitCode, text], { skip }) => {
      skip(spawnSync('ps', ['-p', `${process.pid}`]).status !== 0, 'ps is not installed');
      const [pids, out] = [newFolder(), newFolder()];
      const flags = ['--nodes', '1', '--timeout', '3600', '--json', '--out', out];
      const command = start('maelstrom', 'lin-kv', ...flags, '--', ...python(mode, pids));
      const ending = ended(command);
      await expect.poll(() => readdirSync(pids), { timeout: TIMEOUT_MS }).toHaveLength(2);
      if (mode === 'stalls') {
        expect(readdirSync(pids).filter(isRunning)).toHaveLength(2);
        command.kill('SIGINT');
      }
      const { code, stdout, stderr } = await ending;
      expect([code, stderr]).toEqual([exitCode, expect.stringMatching(text)]);
      expect(JSON.parse(stdout)).toMatchObject({ type: 'result', workload: 'lin-kv' });
      expect(readdirSync(out)).toEqual(['n0.log']);
      await expect.poll(() => readdirSync(pids).filter(isRunning), { timeout: TIMEOUT_MS }).toEqual([]);
    },
  );
});
