/** The grader of exercise 4.2 accepts other algorithms, and rejects subtle bugs even with --quick. */
import { expect, test } from 'vitest';
import { type Variant, verdictOf } from './variants.ts';

const CLOCK = /times|total/;
const LOCK = /client|contention|caus/;
const IDS = /IDs|NTP|restarts|crash/;

/** Lamport's own algorithm: a queue of requests at every node, and a release message. */
const LAMPORT = {
  'initial state': 'return { now: 0, queue: {}, heard: {}, asker: null };',
  acquire: `
    const s = context.state;
    const { self, peers } = context;
    s.now = clock.next(s.now, message.at);
    if (message.at !== undefined) s.heard[from] = message.at;
    const all = (type) => peers.forEach((peer) => context.send(peer, { type, at: s.now }));
    if (message.type === 'acquire') { s.queue[self] = s.now; s.asker = [from, message.msg_id]; all('want'); }
    if (message.type === 'release') { delete s.queue[self]; all('done'); }
    if (message.type === 'notify') context.send(message.to, { type: 'app', at: s.now });
    if (message.type === 'want') { s.queue[from] = message.at; context.send(from, { type: 'seen', at: s.now }); }
    if (message.type === 'done') delete s.queue[from];
    const isLater = (node, time) => clock.compare({ time: s.queue[self], node: self }, { time, node }) < 0;
    if (s.asker && peers.every((peer) => isLater(peer, s.heard[peer] ?? 0) && isLater(peer, s.queue[peer] ?? 1e15))) {
      context.send(s.asker[0], { type: 'granted', in_reply_to: s.asker[1] });
      s.asker = null;
    }`,
};

/** Waits for the next millisecond when a millisecond is full, and reserves timestamps on disk in advance. */
const WAITING = {
  prepare: 'context.state = { last: context.disk ?? -1, used: 16, waiting: [] };',
  generate: `
    context.state.waiting.push([from, message.msg_id]);
    ids.onTimer(context);
    },
    onTimer(context) {
    const s = context.state;
    while (s.waiting.length > 0) {
      const wall = context.wallClock();
      if (s.used === 16 && wall === s.last) return context.setTimer('next', 1);
      if (wall > s.last || s.used === 16) [s.last, s.used] = [Math.max(wall, s.last + 1), 0];
      if (s.last > (context.disk ?? -1)) context.disk = s.last + 20;
      const [client, in_reply_to] = s.waiting.shift();
      context.send(client, { type: 'id', in_reply_to, id: idOf(s.last, context.self, s.used++) });
    }`,
};

/** Runs on the monotonic clock, with the largest offset that it has seen. */
const MONOTONIC = {
  prepare: 'context.disk ??= { offset: -1e9, count: 0 };',
  generate: `
    const { disk } = context;
    disk.offset = Math.max(disk.offset, context.wallClock() - context.now());
    disk.count = Math.max(disk.count + 1, (context.now() + disk.offset) * 16);
    const id = idOf(Math.floor(disk.count / 16), context.self, disk.count % 16);
    context.send(from, { type: 'id', in_reply_to: message.msg_id, id });`,
};

const changed = (text: string, by: string, holes = {}): Variant => ({ holes, replace: [[text, by]] });

test.each<[string, RegExp, Variant]>([
  ['higher node numbers first', /./, changed('a.node.localeCompare(b.node)', '+b.node.slice(1) - +a.node.slice(1)')],
  ["Lamport's algorithm", LOCK, { holes: LAMPORT }],
  ['IDs that wait and reserve', IDS, { holes: WAITING }],
  ['IDs from the monotonic clock', IDS, { holes: MONOTONIC }],
])('passes: %s', async (_, stages, variant) => {
  expect(await verdictOf('4.2', variant, stages)).toBe('pass');
});

test.each<[string, RegExp, Variant, string]>([
  ['adds the times', CLOCK, changed('Math.max(previous, received ?? 0)', 'previous + (received ?? 0)'), 'smallest'],
  ['32-bit times', CLOCK, changed('?? 0) + 1', '$& | 0'), 'clock condition'],
  ['waits too long in a large burst', IDS, changed("'next', 1", "'next', 3", WAITING), 'did not reply'],
  ['compares times as text', CLOCK, changed('a.time - b.time', '(a.time + "").localeCompare(b.time)'), 'smaller time'],
  ['reads one digit of a name', CLOCK, changed('a.node.localeCompare(b.node)', 'a.node[1] - b.node[1]'), 'no ties'],
  ['acks without a time', LOCK, changed("from, { type: 'ack', time }", "from, { type: 'ack' }"), 'ahead of'],
  ['late acks without a time', LOCK, changed("waiter, { type: 'ack', time }", "waiter, { type: 'ack' }"), 'ahead of'],
  [
    'ignores the time of acks',
    LOCK,
    changed('time, message.time)', "time, message.type === 'ack' ? 0 : message.time)"),
    'ahead of',
  ],
  [
    'the wall clock as the time',
    LOCK,
    changed('clock.next(state.time, message.time)', 'context.wallClock() + 1e4'),
    'contention',
  ],
  [
    'no tie-breaker in the lock',
    LOCK,
    changed('clock.compare(own.stamp, theirs) < 0', 'own.stamp.time < theirs.time'),
    'Two nodes',
  ],
  ['keeps its deferred peers', LOCK, changed('.splice(0)', ''), 'contention'],
  ['a majority of acks', LOCK, changed('=== peers.length', '=== Math.ceil(peers.length / 2)'), 'contention'],
  ['skips notifications', LOCK, changed("=== 'notify'", "=== 'never'"), 'did not send'],
  [
    'does not wait to hear from all',
    LOCK,
    changed('isLater(peer, s.heard[peer] ?? 0)', 's.heard[peer]', LAMPORT),
    'contention',
  ],
  [
    'releases without a time',
    LOCK,
    changed('{ type, at: s.now }', "{ type, at: type === 'done' ? undefined : s.now }", LAMPORT),
    'ahead of',
  ],
  ['acks twice', LOCK, changed("context.send(from, { type: 'seen', at: s.now });", '$& $&', LAMPORT), 'the limit is'],
  ['a new timestamp for each ID', IDS, changed('sequence === SEQUENCES', 'true'), 'in the future'],
  [
    'ignores steps forward',
    IDS,
    changed('Math.max(disk.offset, context.wallClock() - context.now())', 'disk.count ? disk.offset : $&', MONOTONIC),
    'behind its wall clock',
  ],
  ['waits out a step back', IDS, changed('wall === s.last', 'wall <= s.last', WAITING), 'NTP steps'],
  [
    'reuses the reserved timestamp',
    IDS,
    changed('used: 16', 'used: 0', { ...WAITING, generate: WAITING.generate.replace('+ 20', '') }),
    'restarts',
  ],
  [
    'does not store borrowed timestamps',
    IDS,
    changed(
      's.last > (context.disk ?? -1)) context.disk = s.last + 20',
      'wall > (context.disk ?? -1)) context.disk = wall',
      WAITING,
    ),
    'restarts',
  ],
  [
    'skips too many timestamps at each start',
    IDS,
    changed('context.disk ??= { timestampMs: -1, sequence: 0 };', '$& context.disk.timestampMs += 28;'),
    'in the future',
  ],
  ['reserves too far ahead', IDS, changed('s.last + 20', 's.last + 1000', WAITING), 'in the future'],
])('fails: %s', async (_, stages, variant, says) => {
  expect(await verdictOf('4.2', variant, stages)).toContain(says);
});
