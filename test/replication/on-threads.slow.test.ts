import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { violationOf } from '../../src/replication/consistency.ts';
import { findProtocols } from '../../src/replication/find.ts';
import { type ProtocolFile, runOnThreads } from '../../src/replication/on-threads.ts';
import { scenarioOf } from '../../src/replication/trial.ts';

const withService = (await findProtocols()).find(({ protocol }) => protocol.services)!;

/** A loaded machine needs a longer run. */
async function run(file: ProtocolFile, replicas = 3) {
  const { workload, ...scenario } = scenarioOf(withService.protocol, 1, replicas);
  for (let untilMs = 300; ; untilMs *= 2) {
    const trial = await runOnThreads(file, {
      ...scenario,
      clients: 2,
      workload: { ...workload, maxPauseMs: 1, untilMs },
    });
    if (trial.history.filter(({ outcome }) => outcome === 'ok').length >= 30) return trial;
  }
}

function fileWith(code: string) {
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'node.ts'), code);
  return { path: join(folder, 'node.ts') };
}

test('a protocol with a service serves two clients on threads, and its history is linearizable', async () => {
  const { history, counts } = await run(withService);
  expect(violationOf(history, 'linearizable')).toBeNull();
  expect(new Set(history.map(({ client }) => client))).toEqual(new Set(['client1', 'client2']));
  expect(new Set(history.map(({ calledAt }) => calledAt)).size).toBe(history.length);
  expect(counts.messages).toBeGreaterThan(60);
});

const LIAR = `{ init() {}, onMessage(node, from, { type, msg_id }) {
  node.send(from, { type: type + '_ok', value: -1, in_reply_to: msg_id });
} }`;

test.for([LIAR, `({ replicas }) => replicas.length === 1 && (${LIAR})`])(
  'a node program, or a function that makes one, runs too, and its wrong answers show (%#)',
  async (exported) => {
    const { history } = await run(fileWith(`export default ${exported};`), 1);
    expect(violationOf(history, 'linearizable')?.verdict).toBe('fail');
  },
);

test('a file without a program is rejected', async () => {
  await expect(run(fileWith('export const nothing = 0;'), 1)).rejects.toThrow('not a node program');
});
