/** The grader of exercise 9.3 accepts other designs and rejects subtle bugs, and its measurements follow the theory. */
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { Curve, LawChart } from '../../src/course/exercise.ts';
import { exerciseIn } from '../../src/course/find.ts';
import { load } from '../../src/course/load.ts';
import { type Variant, verdictOf } from './variants.ts';

const changed = (...replace: [string, string][]): Variant => ({ replace });

/** Other message names, announcements in batches on a periodic timer, acks, and requests that cycle for ever. */
const BATCHED: Variant = {
  holes: {
    'set context.state': `
      context.state = { payloads: new Map(), eager: new Set(context.peers), queue: [], missing: new Map() };
      context.setTimer('tick', 1000);`,
    "spread a client's": `
      const { eager, queue, missing } = context.state;
      const { type, id, payload } = message.data ? { ...message, ...message.data } : message;
      if (type === 'stop') eager.delete(from);
      if (type === 'want') {
        eager.add(from);
        context.send(from, { type: 'data', data: { id, payload: payloads.get(id) } });
      }
      for (const one of type === 'digest' ? message.ids : []) {
        if (payloads.has(one)) continue;
        if (!missing.has(one)) missing.set(one, { dueMs: context.now() + 8000, from: [] });
        missing.get(one).from.push(from);
      }
      if (type === 'digest') context.send(from, { type: 'ack' });
      if (type !== 'data' && type !== 'broadcast') return;
      if (payloads.has(id)) {
        eager.delete(from);
        return context.send(from, { type: 'stop' });
      }
      payloads.set(id, payload);
      missing.delete(id);
      if (type === 'data') eager.add(from);
      for (const to of context.peers)
        if (!eager.has(to)) queue.push([to, id]);
        else if (to !== from) context.send(to, { type: 'data', data: { id, payload } });`,
    'repair the tree': `
      const { queue, missing } = context.state;
      for (const [to, pairs] of Map.groupBy(queue.splice(0), ([to]) => to))
        context.send(to, { type: 'digest', ids: pairs.map(([, id]) => id) });
      for (const [id, { dueMs, from }] of missing)
        if (context.now() >= dueMs) {
          context.send(from[0], { type: 'want', id });
          from.push(from.shift());
        }
      context.setTimer('tick', 1000);`,
  },
};

/** The paper's optimization: a node switches to a lazy link whose announcement has taken fewer hops. */
const OPTIMIZING: Variant = {
  holes: {
    'set context.state': 'context.state = { payloads: new Map(), lazy: new Set(), hops: new Map(), heard: [] };',
    "spread a client's": `
      const { lazy, hops, heard } = context.state;
      const { type, id, payload, round = 0 } = message;
      const prune = (to) => { lazy.add(to); context.send(to, { type: 'prune' }); };
      if (type === 'prune') lazy.add(from);
      else if (type === 'graft') {
        lazy.delete(from);
        if (payloads.has(id)) context.send(from, { type: 'gossip', id, payload: payloads.get(id), round: hops.get(id) + 1 });
      } else if (type === 'ihave') {
        if (payloads.has(id)) return;
        heard.push({ id, from, round });
        context.resetTimer(id, 2500);
      } else if (payloads.has(id)) prune(from);
      else {
        payloads.set(id, payload);
        hops.set(id, round);
        context.cancelTimer(id);
        lazy.delete(from);
        for (const to of context.peers)
          if (to !== from) context.send(to, { id, round: round + 1, ...(lazy.has(to) ? { type: 'ihave' } : { type: 'gossip', payload }) });
        const nearer = heard.find((one) => one.id === id && one.round + 3 <= round);
        if (!nearer) return;
        prune(from);
        lazy.delete(nearer.from);
        context.send(nearer.from, { type: 'graft' });
      }`,
    'repair the tree': `
      const { lazy, heard } = context.state;
      const at = heard.findIndex(({ id }) => id === name);
      if (at < 0) return;
      const [{ from }] = heard.splice(at, 1);
      lazy.delete(from);
      context.send(from, { type: 'graft', id: name });
      context.setTimer(name, 250);`,
  },
};

test.each<[string, Variant]>([
  ['tree optimization', OPTIMIZING],
  ['batched announcements', BATCHED],
  ['the longest timeouts', changed(['_MS = 2000', '_MS = 10_000'], ['_MS = 300', '_MS = 10_000'])],
  ['a second timeout below the round-trip time', changed(['_MS = 300', '_MS = 20'])],
  [
    'a reply to each broadcast',
    changed(["case 'broadcast':", "$& context.send(from, { type: 'broadcast_ok', in_reply_to: message.msg_id });"]),
  ],
  ['the latest announcer first', changed(['?.shift()', '?.pop()'])],
  ['pruning only at the far end', changed(['lazy.add(from);\n        return context.send', 'return context.send'])],
  ['a timer that restarts', changed(['if (!announcers.has(message.id)) context.setTimer', 'context.resetTimer'])],
])('%s passes', async (_, variant) => {
  expect(await verdictOf('9.3', variant)).toBe('pass');
});

test.each<[string, Variant, RegExp]>([
  ['sends only IDs', changed(['lazy.has(to) ?', 'true ?']), /^every node: .*shortest path/],
  ['echoes to the sender', changed(['if (to !== from)', '']), /^(every node|one tree): /],
  ['times out just too early', changed(['_MS = 2000', '_MS = 1500']), /^one tree: .*timeout too short/],
  ['grafts although the payload came', changed(['announcers.delete(id);', '']), /^one tree: .*redundant/],
  ['grafts for an ID that it has', changed(['if (payloads.has(message.id)) return;', '']), /^one tree: .*redundant/],
  [
    'announces too often',
    changed([
      'if (to !== from)',
      "for (let i = 0; i < 3; i++) context.send(to, { type: 'x' });\nfor (const to of context.peers) $&",
    ]),
    /^one tree: .*per link/,
  ],
  [
    'never makes its own end eager',
    changed(
      ['lazy.delete(announcer);', ''],
      ['announcers.delete(id);\n  lazy.delete(from);', 'announcers.delete(id);'],
    ),
    /^links fail: /,
  ],
  ['keeps only the last announcer', changed(['...(announcers.get(message.id) ?? []), ', '']), /has not reached/],
  ['keeps only two announcers', changed(['?? []), from]', '?? []), from].slice(0, 2)']), /has not reached/],
  ['keeps only five announcers', changed(['?? []), from]', '?? []), from].slice(0, 5)']), /^the last link: /],
  [
    'announces to only four neighbours',
    changed(['if (to !== from)', 'if (to !== from && [...lazy].indexOf(to) < 4)']),
    /has not reached/,
  ],
  [
    'awaits at most eight payloads',
    changed(['if (payloads.has(message.id))', 'if (payloads.has(message.id) || announcers.size >= 8)']),
    /^a backlog: .*has not reached/,
  ],
  [
    'cuts an ID at a colon',
    changed(['const announcer =', "name = name.split(':')[0];\n$&"]),
    /ID 'a b,c:d.*has not reached/,
  ],
  [
    'leaves the link of a new payload lazy',
    changed(['announcers.delete(id);\n  lazy.delete(from);', 'announcers.delete(id);']),
    /Is a link lazy that should be eager/,
  ],
  ['asks one announcer for ever', changed(['?.shift()', '?.[0]']), /^failures during repair: /],
  ['ignores announcers after the list ran out', changed(['announcers.delete(name);', '']), /has not reached/],
  [
    'has one timer for all IDs',
    changed([
      'context.setTimer(message.id',
      'for (const id of announcers.keys()) context.cancelTimer(id);\nif (!announcers.has(message.id)) $&',
    ]),
    /has not reached/,
  ],
  [
    'answers with its latest payload',
    changed(['payloads.get(message.id) as string', '[...payloads.values()].at(-1)']),
    /^overlapping broadcasts: .*returns/,
  ],
  [
    'takes an empty payload for none',
    changed(['!payloads.has(message.id)', '!payloads.get(message.id)']),
    /^overlapping broadcasts: /,
  ],
  ['never sends prune', changed(["context.send(from, { type: 'prune' })", '']), /^overlapping broadcasts: .*redundant/],
  [
    'answers a read with IDs only',
    changed(['payloads: [...payloads]', 'payloads: [...payloads.keys()]']),
    /^every node: .*pairs of ID and payload/,
  ],
  [
    'takes the client for a neighbour',
    changed(['of context.peers)\n    if (to !== from)', 'of [...context.peers, from])']),
    /^every node: On 'broadcast .* sent 'gossip .* to the client c1, which is not a neighbour/,
  ],
  [
    'sends a graft to the ID instead of its announcer',
    changed(['context.send(announcer,', 'context.send(name,']),
    /^links fail: .*sent 'graft .* not in its context.peers/,
  ],
])('a node that %s fails', async (_, variant, verdict) => {
  expect(await verdictOf('9.3', variant)).toMatch(verdict);
});

const found = await exerciseIn(resolve(import.meta.dirname, '../../labs/gossip/exercises/9.3-plumtree'));
const solution = await load(found, found.solution);
const chart = found.exercise.chart as LawChart;
const heightsAt = (x: number) =>
  Promise.all([chart, ...(chart.beside as Curve<unknown>[])].map(({ measure }) => measure(solution, x)));
const rowsOf = async (table: number) => (await found.exercise.tables?.[table].rows(solution)) ?? [];

test.each([16, 128])('with %d nodes, the rounds are near their laws', async (size) => {
  const [tree, push, pushPull] = await heightsAt(size);
  expect(Math.abs(tree - Math.log2(size))).toBeLessThan(2);
  expect(Math.abs(push - Math.log2(size) - Math.log(size))).toBeLessThan(2);
  expect(Math.abs(pushPull - Math.log(size) / Math.log(3) - Math.log2(Math.log(size)))).toBeLessThan(1);
});

test('only the first broadcast, and the first after a failure, may have redundant payloads', async () => {
  const redundant = (await rowsOf(0)).map(([, count]) => Number(count));
  // Both directions of each link that is not in the tree.
  expect(redundant).toEqual([2 * (46 - 19), 0, 0, expect.any(Number), 0, expect.any(Number), 0]);
  const [tree, push, pushPull] = (await rowsOf(1)).map(([, , count]) => Number(count));
  expect(tree).toBe(0);
  expect(pushPull).toBeGreaterThan(128);
  expect(push).toBeGreaterThan(2 * pushPull);
});
