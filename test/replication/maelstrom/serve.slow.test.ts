/** Our protocols as Maelstrom nodes, connected within this process and on fake timers. */
import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { findProtocols } from '../../../src/replication/find.ts';
import { type Served, serve } from '../../../src/replication/maelstrom/serve.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

function cluster(served: Served, node_ids = ['n0', 'n1', 'n2']) {
  const inputs = new Map(node_ids.map((node) => [node, new PassThrough()]));
  const replies: Record<string, unknown>[] = [];
  const logs: string[] = [];
  const write = (line: string) => {
    const { dest, body } = JSON.parse(line);
    if (dest === 'c1') replies.push(body);
    else setTimeout(() => inputs.get(dest)!.write(`${line}\n`), 1);
  };
  const serving = Promise.all(
    inputs.values().map((input) => serve(served, { input, write, log: (line) => logs.push(line) })),
  );
  let msg_id = 0;
  async function ask(dest: string, body: object) {
    write(JSON.stringify({ src: 'c1', dest, body: { ...body, msg_id: ++msg_id } }));
    await vi.advanceTimersByTimeAsync(500);
    const { in_reply_to, ...reply } = replies.find(({ in_reply_to }) => in_reply_to === msg_id) ?? {};
    return reply;
  }
  async function init() {
    for (const node_id of node_ids)
      expect(await ask(node_id, { type: 'init', node_id, node_ids })).toEqual({ type: 'init_ok' });
    await vi.advanceTimersByTimeAsync(2000);
  }
  onTestFinished(async () => {
    for (const input of inputs.values()) input.end();
    await serving.catch(() => {});
  });
  return { ask, init, inputs, logs, replies, serving };
}

test.for(await findProtocols())(
  '$protocol.name stores any JSON, at any node, and replies with no other field',
  async ({ protocol }) => {
    const { ask, init } = cluster({ protocol, roundTripMs: 20 });
    await init();
    const [key, sameKey] = [
      { a: 1, b: [2] },
      { b: [2], a: 1 },
    ];
    expect(await ask('n0', { type: 'read', key })).toEqual({ type: 'error', code: 20 });
    for (const [nth, value] of [null, '1', 1, { list: [true] }].entries()) {
      expect(await ask(`n${nth % 3}`, { type: 'write', key, value })).toEqual({ type: 'write_ok' });
      expect(await ask(`n${(nth + 1) % 3}`, { type: 'read', key: sameKey })).toEqual({ type: 'read_ok', value });
    }
    const cas = { type: 'cas', key, from: { list: [true] }, to: 2 };
    const answers = [await ask('n1', cas), await ask('n2', cas), await ask('n0', { ...cas, key: 'other' })];
    const hasCas = protocol.workload?.operations?.includes('cas') ?? true;
    expect(answers.map(({ type, code }) => code ?? type)).toEqual(hasCas ? ['cas_ok', 22, 20] : [10, 10, 10]);
    expect(await ask('n0', { type: 'echo' })).toMatchObject({ type: 'error', code: 10 });
    expect(await ask('n0', { type: 'write', key })).toMatchObject({ type: 'error', code: 12 });
  },
);

test('a node program gets what came before init, but neither topology nor garbage, and its error ends the node', async () => {
  const { ask, init, inputs, logs, replies, serving } = cluster(
    {
      program: {
        init() {},
        onMessage(node, from, { type, msg_id }) {
          if (type !== 'echo') throw new Error(`no ${type}`);
          node.send(from, { type: 'echo_ok', in_reply_to: msg_id });
        },
      },
    },
    ['n0'],
  );
  const failure = serving.catch((error) => error.message);
  expect(await ask('n0', { type: 'echo' })).toEqual({});
  expect(await ask('n0', { type: 'init', node_id: 'n0' })).toMatchObject({ code: 12 });
  await init();
  expect(replies).toContainEqual({ type: 'echo_ok', in_reply_to: 1 });
  inputs.get('n0')!.write('garbage\n');
  expect(await ask('n0', { type: 'topology', topology: { n0: [] } })).toEqual({ type: 'topology_ok' });
  expect(logs).toEqual(['Ignored a line that is not JSON: garbage']);
  await ask('n0', { type: 'luck' });
  expect(await failure).toBe('no luck');
});
