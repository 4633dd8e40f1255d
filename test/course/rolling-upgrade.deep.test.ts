/** The grader of exercise 16.4 accepts other designs and rejects subtle bugs, and its chart and tables show the laws. */
import { expect, test } from 'vitest';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { load } from '../../src/course/load.ts';
import { type Variant, verdictOf } from './variants.ts';

const changed = (...replace: [string, string][]): Variant => ({ replace });
const GATE = 'version === 2 && !node.disk!.isFinalized';
const INIT = 'context.state = new Map();';
const DISPATCH = 'const { type, version, client, msg_id } = message;';
const ACTIVATE = "if (type === 'activate') context.disk!.isFinalized = true;";
const ON_TIMER = 'onMessage(context, from, message) {';
const BEGIN = 'const { msg_id } = phase.request;';
const withTimer = (body: string): [string, string] => [ON_TIMER, `onTimer(context, name) { ${body} }, ${ON_TIMER}`];

/** The owner checks the gate, replies echo the version, and finalize asks one peer at a time, with retransmissions. */
const SEQUENTIAL: Variant = {
  holes: {
    init: `context.disk ??= { values: new Map() }; context.state = { job: null };`,
    onMessage: `
      const { disk, state } = context;
      if (![1, 2].includes(message.version) && message.type !== 'error')
        return context.send(from, { ...errorFor(message, 10), version: 2 });
      const apply = (request) => {
        const head = { type: request.type + '_ok', version: request.version, in_reply_to: request.msg_id };
        if ('ttlMs' in request && !disk.ends) return errorFor(request, 11);
        if (request.type === 'get') {
          if (disk.ends?.get(request.key) < context.now()) disk.values.delete(request.key);
          return { ...head, value: disk.values.get(request.key) ?? null };
        }
        disk.values.set(request.key, request.value);
        disk.ends?.set(request.key, context.now() + (request.ttlMs ?? Infinity));
        return head;
      };
      const next = () => {
        if (state.job.steps.length > 0) return context.resetTimer('ask', 0);
        disk.ends ??= new Map();
        context.send(state.job.from, { type: 'finalize_ok', version: 1, in_reply_to: state.job.request.msg_id });
        state.job = null;
      };
      const { job } = state;
      switch (message.type) {
        case 'get': case 'put':
          if (ownerOf(message.key) === context.self) return context.send(from, apply(message));
          if ('ttlMs' in message && !disk.ends) return context.send(from, errorFor(message, 11));
          return context.send(ownerOf(message.key), { type: 'forward', version: 1, client: from, request: message });
        case 'forward':
          return context.send(from, { type: 'result', version: 1, client: message.client, reply: apply(message.request) });
        case 'result': return context.send(message.client, message.reply);
        case 'finalize':
          state.job = { from, request: message, steps: ['hello', 'go'].flatMap((type) => context.peers.map((to) => [to, type])) };
          return next();
        case 'go': disk.ends ??= new Map();
        case 'hello': return context.send(from, { type: 'yes', version: 2, in_reply_to: message.msg_id });
      }
      if (!job || message.in_reply_to !== 100 * job.request.msg_id + job.steps.length) return;
      if (message.type === 'yes') { job.steps.shift(); return next(); }
      context.send(job.from, errorFor(job.request, 11));
      state.job = null;`,
  },
  replace: [
    withTimer(`
      const { job } = context.state;
      if (!job) return;
      const [to, type] = job.steps[0];
      context.send(to, { type, version: 2, msg_id: 100 * job.request.msg_id + job.steps.length });
      context.setTimer('ask', 150);`),
  ],
};

test.each<[string, Variant]>([
  ['a finalize that asks one node at a time', SEQUENTIAL],
  [
    'a refusal when the probes time out',
    changed(
      [BEGIN, '$& node.setTimer(String(msg_id), 300);'],
      withTimer(`if (context.state.get(Number(name))?.type === 'probe')
        onAnswer(context, context.self, { type: 'error', in_reply_to: Number(name) });`),
    ),
  ],
  [
    'new formats for the disk and the messages once finalized',
    changed(
      [ACTIVATE, `${ACTIVATE} if (type === 'activate') context.disk.entries ??= new Map(context.disk.values);`],
      [
        'const { values, expiriesMs } = node.disk!;',
        'const { expiriesMs, entries, values: old } = node.disk, values = entries ?? old;',
      ],
      ["'forward', version,", "'forward', version: node.disk.isFinalized ? 2 : 1,"],
    ),
  ],
  [
    'an owner that replies to the client itself, and a greeting at each start',
    changed(
      [
        "context.send(from, { type: 'result', version: 1, client, reply: serve(context, message.request!) });",
        'context.send(client, serve(context, message.request));',
      ],
      [INIT, `${INIT} for (const peer of context.peers) context.send(peer, { type: 'hello', version: 2 });`],
    ),
  ],
])('accepts %s', async (_, variant) => {
  expect(await verdictOf('16.4', variant)).toBe('pass');
});

test.each<[string, Variant, RegExp]>([
  ['0 as a missing value', changed(['values.get(key!) ?? null', 'values.get(key!) || null']), /returned null/],
  ['replies in version 2', changed(['_ok`, version: 1,', '_ok`, version: 2,']), /its client cannot read/],
  ['results in version 2', changed(["'result', version: 1", "'result', version: 2"]), /could not read 'result/],
  [
    'a forward of its own',
    changed(
      ['version, client, request }', 'version, client, body: request }'],
      ['message.request!', 'message.request ?? message.body'],
    ),
    /crashed on 'forward/,
  ],
  [
    'a broadcast of every request',
    changed([
      'else node.send(owner,',
      'else for (const to of node.peers) node.send(to, to !== owner ? { type: "noise", version: 1 } :',
    ]),
    /the limit is 500/,
  ],
  ['only later versions as unknown', changed(['version !== 1 && version !== 2', 'version > 2']), /unknown version/],
  [
    'unknown versions of nodes unchecked',
    changed(
      ['version !== 1 && version !== 2', 'version !== 1 && version !== 2 && !context.peers.includes(from)'],
      ["else if (type === 'forward')", "else if (type === 'forward' && version <= 2)"],
    ),
    /did not answer 'forward/,
  ],
  [
    'a gateway that remembers its requests',
    changed(
      ['else node.send(owner,', 'else node.state.set(-request.msg_id, client), node.send(owner,'],
      ["type === 'result')", "type === 'result' && context.state.delete(-message.reply.in_reply_to))"],
    ),
    /^rolling upgrade: .*no reply/,
  ],
  ['a TTL of 0 as none', changed(['request.ttlMs === undefined ?', '!request.ttlMs ?']), /ttlMs 0.*expected error 11/],
  ['a TTL of 0 that never expires', changed(['if (ttlMs === undefined)', 'if (!ttlMs)']), /had expired/],
  [
    'values in a new format',
    changed(
      ['values.set(key!, value!)', 'values.set(key, { value })'],
      ['values.get(key!) ?? null', 'values.get(key)?.value ?? values.get(key) ?? null'],
    ),
    /^rollback: .*returned \{ value/,
  ],
  ['a gate that never opens', changed([GATE, 'version === 2']), /because the upgrade is finalized/],
  [
    'a majority as enough',
    changed(['phase.waiting.size > 0', "phase.waiting.size > (phase.type === 'probe' ? node.peers.length >> 1 : 0)"]),
    /^finalize: /,
  ],
  [
    'versions remembered from an earlier attempt',
    changed(
      [
        'waiting: new Set(nodes)',
        "waiting: new Set(nodes.filter((one) => one === node.self || phase.type !== 'probe' || !node.state.has(one)))",
      ],
      ['if (!phase) return;', "if (type === 'probe_ok') node.state.set(from, true); if (!phase) return;"],
    ),
    /^finalize: /,
  ],
  [
    'answers of an earlier attempt',
    changed([
      'const phase = node.state.get(in_reply_to);',
      '[in_reply_to] = node.state.keys(); const phase = node.state.get(in_reply_to);',
    ]),
    /^(finalize|late answer): /,
  ],
  [
    'attempts numbered in memory',
    changed(
      [BEGIN, 'const msg_id = node.state.last = (node.state.last ?? 0) + 1;'],
      ['version: 2, in_reply_to });', 'version: 2, in_reply_to: phase.request.msg_id });'],
    ),
    /^late answer: /,
  ],
  [
    'a reply before the activation',
    changed([
      'node.state.set(msg_id, {',
      "if (phase.type === 'activate') node.send(phase.client, { type: 'finalize_ok', version: 2, in_reply_to: msg_id }); node.state.set(msg_id, {",
    ]),
    /is finalized/,
  ],
  [
    'a duplicate of one phase counted in the next',
    changed(["if (type !== 'error' && phase", "phase.waiting.delete(from); if (type !== 'error' && phase"]),
    /^interrupted finalize: /,
  ],
  [
    'a repeated finalize answered locally',
    changed([
      DISPATCH,
      `${DISPATCH} if (type === 'finalize' && context.disk.isFinalized) return context.send(from, { type: 'finalize_ok', version, in_reply_to: msg_id });`,
    ]),
    /^interrupted finalize: /,
  ],
  [
    'silence as consent',
    changed(
      [BEGIN, '$& node.setTimer(String(msg_id), 300);'],
      withTimer(`const id = Number(name), phase = context.state.get(id);
        if (phase?.type === 'probe') begin(context, { ...phase, type: 'activate' });`),
    ),
    /^interrupted finalize: /,
  ],
  [
    'expiry times lost in a crash',
    changed(['...context.disk }', '...context.disk, expiriesMs: new Map() }']),
    /^expiry: .*had expired/,
  ],
  [
    'a refused finalize that keeps asking',
    changed(
      [BEGIN, '$& node.setTimer(String(msg_id), 300);'],
      ['node.state.delete(in_reply_to);', "if (type !== 'error') node.state.delete(in_reply_to);"],
      withTimer('const phase = context.state.get(Number(name)); if (phase) begin(context, phase);'),
    ),
    /^finalize: .*not finalized/,
  ],
  [
    'a gateway that migrates its disk before the others have answered',
    changed(
      [
        DISPATCH,
        `${DISPATCH} const { disk } = context;
        if (type === 'finalize' && !disk.entries) [disk.entries, disk.values] = [disk.values, new Map()];`,
      ],
      [
        'const { values, expiriesMs } = node.disk!;',
        'const { expiriesMs } = node.disk, values = node.disk.entries ?? node.disk.values;',
      ],
    ),
    /^finalize: .*runs version 1/,
  ],
  [
    'versions as a range',
    changed(['version !== 1 && version !== 2', '!(version >= 1 && version <= 2)']),
    /version 1.5/,
  ],
  [
    'a finalize of any version',
    changed(['version !== 1 && version !== 2', "$& && type !== 'finalize'"]),
    /^unknown versions: The finalize/,
  ],
  [
    'a timeout below the longest round trip',
    changed(
      [BEGIN, '$& node.setTimer(String(msg_id), 90);'],
      withTimer(`if (context.state.get(Number(name))?.type === 'probe')
        onAnswer(context, context.self, { type: 'error', in_reply_to: Number(name) });`),
    ),
    /although all nodes run version 2/,
  ],
  [
    'a timeout of one attempt that ends a later one',
    changed(
      [BEGIN, "$& if (phase.type === 'probe') node.setTimer('timeout', 1500);"],
      withTimer(`for (const [in_reply_to, { type }] of context.state)
        if (type === 'probe') onAnswer(context, context.self, { type: 'error', in_reply_to });`),
    ),
    /^repeated finalize: .*although all nodes run version 2/,
  ],
  [
    'a finalize that goes on after its timeout has refused it',
    changed(
      [BEGIN, '$& node.setTimer(String(msg_id), 1000);'],
      withTimer(`const phase = context.state.get(Number(name));
        if (phase?.type !== 'probe') return;
        context.send(phase.client, errorFor(phase.request, 11));
        begin(context, phase);`),
    ),
    /^interrupted finalize: .*a refused finalize must have no effect/,
  ],
  [
    'a gateway that remembers its requests once finalized',
    changed(
      ['else node.send(owner,', 'else node.state.set(-request.msg_id, client), node.send(owner,'],
      [
        "type === 'result')",
        "type === 'result' && (context.state.delete(-message.reply.in_reply_to) || !context.disk.isFinalized))",
      ],
    ),
    /^expiry: .*no reply/,
  ],
  [
    'an attempt that is kept after its refusal',
    changed(['node.state.delete(in_reply_to);', '']),
    /^late copy: .*a refused finalize must have no effect/,
  ],
  [
    'endless messages',
    changed([
      DISPATCH,
      `${DISPATCH} for (const peer of context.peers) context.send(peer, { type: 'hi', version: 2 });`,
    ]),
    /more than 10,000 messages/,
  ],
  ['an export that is no function', changed(['export default version2', 'export default {}']), /must be a function/],
])('rejects %s', async (_, variant, diagnosis) => {
  expect(await verdictOf('16.4', variant)).toMatch(diagnosis);
});

const found = await exerciseIn(exerciseFolders().find((path) => path.endsWith('16.4-rolling-upgrade'))!);
const { exercise } = found;
const submission = await load(found, found.solution);

test('no get fails with the solution; 2k(N - k) / N² fail without versions, and half as many with an eager release', async () => {
  const { x, law, measure, beside } = exercise.chart!;
  const [withoutVersions, tooEarly] = [beside!].flat();
  for (const upgraded of x.values) {
    expect(await measure(submission, upgraded)).toBe(0);
    expect(await withoutVersions.measure(submission, upgraded)).toBe(law.at(upgraded, []));
    expect(await tooEarly.measure(submission, upgraded)).toBe(law.at(upgraded, []) / 2);
  }
  expect(law.at(4, [])).toBe(50);
});

test('the tables show a hard dependency, the blast radius of a node, a bug in rare input, and the slow part', async () => {
  const [chaos, shadow, traces] = await Promise.all(exercise.tables!.map(({ rows }) => rows(submission)));
  // A request needs its gateway and its owner: (4/5)² = 64 %.
  expect(chaos).toEqual([
    ['per request', 'nothing', '100 %', '100 %', '0 %'],
    ['per request', 'flags', '0 %', '0 %', '0 %'],
    ['per request', 'n1', '64 %', '64 %', '0 %'],
    ['fail-safe', 'nothing', '100 %', '100 %', '0 %'],
    ['fail-safe', 'flags', '100 %', '0 %', '100 %'],
    ['fail-safe', 'n1', '64 %', '64 %', '0 %'],
  ]);
  const [yours, loadTest, realTraffic] = shadow.map((row) => Number(row[2]));
  expect([yours, loadTest]).toEqual([0, 0]);
  // One in 20 of about 500 gets reads a zero.
  expect(realTraffic).toBeGreaterThan(10);
  expect(realTraffic).toBeLessThan(45);
  expect(traces.map((row) => row[3])).toEqual(['nothing', 'n1', 'n0, n1 and n2', 'network']);
});
