/** The graders of exercises 12.1 and 12.3 accept other designs, and find the published bugs in each of them. */
import { expect, test } from 'vitest';
import { type Variant, verdictOf } from './variants.ts';

/**
 * Unlike the solution: a class with one periodic timer and deadlines, a log without a placeholder that is copied to disk, a
 * no-op in each term, pipelined batches of 2, followers that drop a conflicting entry at
 * once, and ReadIndex.
 */
const CLASS = `
  class Server {
    role = 'follower'; commit = 0; applied = 0; data = {}; seen = {}; reads = []; round = 0;
    constructor(c) {
      Object.assign(this, structuredClone(c.disk) ?? { term: 0, voted: null, log: [] });
      this.wait(c);
      c.setTimer('tick', 10);
    }
    save(c) { c.disk = { term: this.term, voted: this.voted, log: [...this.log] }; }
    wait(c) { this.deadline = c.now() + 400 + c.choose(400); }
    termAt(i) { return i === 0 ? 0 : this.log[i - 1]?.term; }
    most(c, has) { return c.peers.filter(has).length + 1 > (c.peers.length + 1) / 2; }
    tick(c) {
      c.setTimer('tick', 10);
      if (c.now() < this.deadline) return;
      if (this.role === 'leader') return this.beat(c);
      Object.assign(this, { role: 'candidate', term: this.term + 1, voted: c.self, votes: {} });
      this.save(c);
      this.wait(c);
      const n = this.log.length;
      for (const p of c.peers) c.send(p, { type: 'request_vote', term: this.term, lastLogIndex: n, lastLogTerm: this.termAt(n) });
      this.tally(c);
    }
    tally(c) {
      if (!this.most(c, (p) => this.votes[p])) return;
      Object.assign(this, { role: 'leader', next: {}, match: {}, heard: {} });
      for (const p of c.peers) [this.next[p], this.match[p], this.heard[p]] = [this.log.length, 0, 0];
      this.log.push({ term: this.term, command: null });
      this.save(c);
      this.beat(c);
    }
    beat(c) {
      this.deadline = c.now() + 100;
      this.round++;
      for (const p of c.peers) this.feed(c, p);
      this.advance(c);
    }
    feed(c, p) {
      const prev = this.next[p];
      const entries = this.log.slice(prev, prev + 2);
      this.next[p] += entries.length;
      const leaderCommit = Math.min(this.commit, this.match[p]);
      c.send(p, { type: 'append_entries', msg_id: this.round, term: this.term, prevLogIndex: prev, prevLogTerm: this.termAt(prev), entries, leaderCommit });
    }
    advance(c) {
      for (let n = this.log.length; n > this.commit; n--)
        if (this.termAt(n) === this.term && this.most(c, (p) => this.match[p] >= n)) this.commit = n;
      this.run(c);
      this.reads = this.reads.filter(({ client, request, round }) => {
        if (this.termAt(this.commit) !== this.term || !this.most(c, (p) => this.heard[p] > round)) return true;
        c.send(client, replyTo(request, execute(request, this.data[request.key]).result));
      });
    }
    run(c) {
      while (this.applied < this.commit) {
        const { client, request } = this.log[this.applied++].command ?? {};
        if (!client) continue;
        const id = client + ' ' + request.msg_id;
        if (!this.seen[id]) {
          const { value, result } = execute(request, this.data[request.key]);
          [this.data[request.key], this.seen[id]] = [value, replyTo(request, result)];
        }
        c.send(client, this.seen[id]);
      }
    }
    request(c, client, request) {
      if (this.role !== 'leader') return c.send(client, unavailable(request));
      if (request.type === 'read') this.reads.push({ client, request, round: this.round });
      else this.log.push({ term: this.term, command: { client, request } });
      this.save(c);
      this.beat(c);
    }
    rpc(c, from, m) {
      if (m.term > this.term) {
        Object.assign(this, { role: 'follower', term: m.term, voted: null, reads: [] });
        this.save(c);
        this.wait(c);
      }
      if (m.term < this.term) return;
      const { term } = this;
      const n = this.log.length;
      if (m.type === 'request_vote') {
        if ((this.voted ?? from) !== from || (m.lastLogTerm - this.termAt(n) || m.lastLogIndex - n) < 0) return;
        this.voted = from; this.save(c);
        c.send(from, { type: 'vote', term, granted: true });
      } else if (m.type === 'vote' && m.granted && this.role === 'candidate') {
        this.votes[from] = true;
        this.tally(c);
      } else if (m.type === 'append_entries') {
        this.role = 'follower';
        this.wait(c);
        const success = this.termAt(m.prevLogIndex) === m.prevLogTerm;
        const index = success ? m.prevLogIndex + m.entries.length : Math.min(m.prevLogIndex - 1, n);
        if (!success) this.log = this.log.slice(0, m.prevLogIndex - 1);
        else if (m.entries.some((e, i) => this.termAt(m.prevLogIndex + i + 1) !== e.term))
          this.log = [...this.log.slice(0, m.prevLogIndex), ...m.entries];
        if (success) this.commit = Math.max(this.commit, Math.min(index, m.leaderCommit));
        this.save(c);
        this.run(c);
        c.send(from, { type: 'append_result', in_reply_to: m.msg_id, term, success, index });
      } else if (m.type === 'append_result' && this.role === 'leader') {
        this.heard[from] = Math.max(this.heard[from], m.in_reply_to ?? 0);
        if (m.success) this.match[from] = Math.max(this.match[from], m.index);
        else this.next[from] = Math.max(this.match[from], Math.min(m.index, this.next[from]));
        if (this.next[from] < n) this.feed(c, from);
        this.advance(c);
      }
    }
  }
  context.state = new Server(context);`;

const raft = (...replace: [string, string][]): Variant => ({
  holes: {
    'start as a follower': CLASS,
    'handle the timer': 'context.state.tick(context);',
    'handle a message': 'context.state.rpc(context, from, message);',
    'get the request': 'context.state.request(context, client, request);',
  },
  replace,
});
const changed = (...replace: [string, string][]): Variant => ({ replace });

const NO_OP: [string, string] = [
  "  context.cancelTimer('election');",
  '  disk.log.push({ term: disk.term, command: null });\n$&',
];
const OLD_TERM: [string, string] = [' && disk.log[index].term === disk.term', ''];
const ONLY_ON_HEARTBEATS: [string, string] = [
  '    for (const peer of context.peers) replicate(context, peer);\n    adv',
  '    adv',
];
const ONE_BACK: [string, string] = [
  'nextIndex.set(follower, index + 1)',
  'nextIndex.set(follower, nextIndex.get(follower) - 1)',
];

const RPC = '  if (message.term > disk.term) stepDown';
/** Until the election timer expires. */
const STICKY: [string, string] = [
  RPC,
  "  if (message.type === 'request_vote' && (state.role === 'leader' || state.leader)) return;\n$&",
];
/** By the clock, also after a start, and with an answer. */
const REFUSING: [string, string] = [
  RPC,
  `if (message.type === 'append_entries' && message.term >= disk.term) state.heardMs = context.now();
  if (message.type === 'request_vote' && (state.role === 'leader' || context.now() - (state.heardMs ?? 0) < ELECTION_MS))
    return context.send(from, { type: 'vote', term: disk.term, granted: false });\n$&`,
];
const CHECK_QUORUM: [string, string][] = [
  ["  context.cancelTimer('election');", "$& state.active = new Set(); context.resetTimer('quorum', 120);"],
  ['  const { nextIndex, matchIndex } = context.state;', '$& context.state.active.add(follower);'],
  [
    "    else if (context.state.role === 'leader') sendHeartbeats",
    `else if (name === 'quorum' && context.state.role === 'leader') {
      if (isMajority(context, 1 + context.state.active.size)) context.setTimer('quorum', 120);
      else { Object.assign(context.state, { role: 'follower', leader: null }); resetElectionTimer(context); }
      context.state.active.clear();
    }\n$&`,
  ],
];

const REFUSES_OLD_TERMS: [string, string] = [
  '      if (m.term < this.term) return;',
  `if (m.term < this.term && m.type === 'append_entries')
    c.send(from, { type: 'append_result', in_reply_to: m.msg_id, term: this.term, success: false, index: 0 });\n$&`,
];
const HEARD = 'this.heard[from] = Math.max(this.heard[from], m.in_reply_to ?? 0);';

test.each<[string, Variant]>([
  ['another design', raft()],
  ['refusals that confirm no read', raft(REFUSES_OLD_TERMS, [HEARD, 'if (m.success) $&'])],
  ['rounds that include the term', raft(REFUSES_OLD_TERMS, ['heard: {} }', 'heard: {}, round: 1e6 * this.term }'])],
  ['leader stickiness and CheckQuorum', changed(STICKY, ...CHECK_QUORUM)],
  ['the same with refusals and a no-op', changed(REFUSING, ...CHECK_QUORUM, NO_OP)],
  ['a no-op', changed(NO_OP)],
  ['entries only with heartbeats, and backtracking by one', changed(ONLY_ON_HEARTBEATS, ONE_BACK)],
])('12.1 accepts %s', async (_, variant) => {
  expect(await verdictOf('12.1', variant)).toBe('pass');
});

const FIGURE_8 = /^(leader|commit rule): .*figure 8/;

test.each<[string, Variant, RegExp]>([
  ['an old term, despite a no-op in the same batch', changed(NO_OP, OLD_TERM), FIGURE_8],
  ['an old term, with entries only in heartbeats', changed(ONLY_ON_HEARTBEATS, OLD_TERM), FIGURE_8],
  ['an old term, with CheckQuorum', changed(...CHECK_QUORUM, OLD_TERM), FIGURE_8],
  [
    'no election restriction, with stickiness',
    changed(STICKY, [' && isUpToDate', '']),
    /^follower: .*election restriction/,
  ],
  ['an old term, in another design', raft(['this.termAt(n) === this.term && ', '']), FIGURE_8],
  [
    "a check of the last entry's term",
    changed(['disk.log[index].term === disk.term', 'disk.log.at(-1).term === disk.term']),
    FIGURE_8,
  ],
  [
    'a vote that is not saved',
    raft(['this.voted = from; this.save(c);', 'this.voted = from;']),
    /^persistence: .*voted twice/,
  ],
  [
    'an own vote that is not saved',
    raft(['voted: this.voted,', 'voted: this.voted === c.self ? null : this.voted,']),
    /^persistence: .*voted twice/,
  ],
  [
    "a leader's entry that is not saved",
    raft(['request } });\n      this.save(c);', 'request } });']),
    /^persistence: .*the log/,
  ],
  [
    'a vote that the leader clears',
    raft(["        this.role = 'follower';", '$& this.voted = null;']),
    /^elections: .*voted twice/,
  ],
  [
    'an answer of an earlier term',
    changed(["message.term === disk.term && state.role === 'leader'", "state.role === 'leader'"]),
    /^commit rule/,
  ],
  [
    'an answer that counts for the whole log',
    changed(['get(follower)!, index)', 'get(follower)!, context.disk.log.length - 1)']),
    /^(leader|commit rule)/,
  ],
  [
    'the longer log wins',
    changed(['(lastLogTerm === ownTerm && lastLogIndex', '(lastLogIndex']),
    /^follower: .*election restriction/,
  ],
  [
    'a deposed leader that rejects its open requests',
    changed([
      '  disk.term = term;',
      '$& for (const { command } of disk.log.slice(state.commitIndex + 1)) if (command) context.send(command.client, unavailable(command.request));',
    ]),
    /^commit rule: .*may yet commit/,
  ],
  [
    'a higher term in a vote that is ignored',
    changed(['if (message.term > disk.term)', "if (message.term > disk.term && message.type !== 'vote')"]),
    /^elections: .*it has seen term/,
  ],
  [
    'a refused candidate that delays the election',
    changed(['  if (granted) {', "  if (context.state.role !== 'leader') resetElectionTimer(context);\n$&"]),
    /^elections: .*A candidate that it refuses/,
  ],
  [
    'a former leader that delays the election',
    changed(['  if (isCurrent) {', "  if (context.state.role !== 'leader') resetElectionTimer(context);\n$&"]),
    /^elections: .*A leader of an earlier term/,
  ],
  [
    'an election during the repair of a log',
    changed(['leader = leader;\n', '$& if (log[prevLogIndex]?.term === prevLogTerm)']),
    /^follower: .*hearing from its leader/,
  ],
  [
    'indices that are compared as text',
    changed(['state.matchIndex.get(peer)! >= index', 'String(state.matchIndex.get(peer)) >= String(index)']),
    /^leader: .*not committed/,
  ],
  ['a value of 0 that is dropped', changed(['if (value !== undefined)', 'if (value)']), /^leader: .*the value 0/],
  ["another leader's no-op", changed(['if (command === null) continue;', '']), /^leader: .*null/],
  [
    'backtracking past the start of the log',
    changed(ONE_BACK, ['else if (index + 1 < nextIndex.get(follower)!)', 'else']),
    /^leader:/,
  ],
  [
    'a candidate that ignores requests',
    changed([
      "  if (context.state.role !== 'leader') context.send",
      "  if (context.state.role === 'candidate') return;\n$&",
    ]),
    /^leader: n1 is a candidate/,
  ],
  [
    'a read that counts earlier heartbeats',
    raft(['Math.max(this.heard[from], m.in_reply_to ?? 0)', 'this.round']),
    /^commit rule: .*stale read/,
  ],
  ['a read that counts a refusal from before a crash', raft(REFUSES_OLD_TERMS), /^commit rule: .*before n1's crash/],
  [
    'a read that counts a refusal from an earlier term',
    raft(REFUSES_OLD_TERMS, ['heard: {} }', 'heard: {}, round: 0 }']),
    /^commit rule: .*msg_id of the old message\./,
  ],
  [
    'a read that counts an answer of an earlier term',
    raft(['      if (m.term < this.term) return;', `if (m.in_reply_to && this.role === 'leader') ${HEARD}\n$&`]),
    /^commit rule: .*confirms nothing/,
  ],
  [
    'a read that counts one follower twice',
    raft(
      [HEARD, 'for (const read of this.reads) if (m.in_reply_to > read.round) read.acks = (read.acks ?? 0) + 1;'],
      ['request, round }) => {', 'request, acks = 0 }) => {'],
      ['!this.most(c, (p) => this.heard[p] > round)', 'acks < (c.peers.length + 1) >> 1'],
    ),
    /^commit rule: .*only n2 has answered/,
  ],
  [
    'a read that keeps its value across terms',
    raft(
      [', reads: [] });', ' });'],
      [
        'request, round: this.round }',
        'request, round: this.round, old: this.termAt(this.commit) === this.term ? this.data[request.key] : undefined }',
      ],
      ['request, round }) => {', 'request, round, old }) => {'],
      ['execute(request, this.data[request.key]).result', 'execute(request, old ?? this.data[request.key]).result'],
    ),
    /^commit rule: .*before it was deposed/,
  ],
  [
    'a read before the first commit of a term',
    raft(['this.termAt(this.commit) !== this.term || ', '']),
    /^commit rule: .*A new leader knows/,
  ],
  [
    'a failed request that is executed again',
    changed(['if (last && ', "if (last && last.type !== 'error' && "]),
    /^deduplication: .*was an error/,
  ],
  [
    'replies that expire',
    changed(['const reply = apply(state, command);', '$& if (state.commitIndex % 10 === 0) state.replies.clear();']),
    /^deduplication: .*in between/,
  ],
])('12.1 rejects %s', async (_, variant, verdict) => {
  expect(await verdictOf('12.1', variant, /^(?!one leader|key-value|faults)/)).toMatch(verdict);
});

/** One sync at a time, which all reads share that arrived before it, with a random id and retransmission. */
const SHARED_SYNC = {
  'begin a read': `
    (context.state.queued ??= []).push({ client, request });
    if (!context.state.open) onSynced(context, null);`,
  "leader's answer": `
    const s = context.state;
    if (id !== (s.open?.id ?? null)) return;
    for (const read of s.open?.reads ?? []) s.waiting.push({ ...read, position });
    answerWaiting(context);
    s.open = s.queued.length > 0 ? { id: context.choose(2 ** 30), reads: s.queued.splice(0) } : null;
    if (s.open) context.resetTimer('sync', 0);`,
};
const RESENDING: [string, string] = [
  '  onMessage(',
  `onTimer(context) {
    if (!context.state.open) return;
    context.send('leader', { type: 'sync', msg_id: context.state.open.id });
    context.setTimer('sync', 100);
  },
$&`,
];

test('12.3 accepts reads that share a sync', async () => {
  expect(await verdictOf('12.3', { holes: SHARED_SYNC, replace: [RESENDING] })).toBe('pass');
});

test('12.3 rejects a replica that keeps answered reads', async () => {
  expect(await verdictOf('12.3', changed(['position > applied', 'true']))).toMatch(/^local reads: .*twice/);
});

test('12.3 rejects a read that joins a sync which is under way', async () => {
  const joins: [string, string] = [
    '(context.state.queued ??= [])',
    '(context.state.open?.reads ?? (context.state.queued ??= []))',
  ];
  expect(await verdictOf('12.3', { holes: SHARED_SYNC, replace: [RESENDING, joins] }, /sync/)).toMatch(
    /from before the read/,
  );
});

test.each<[string, Variant, RegExp]>([
  [
    'counting only entries with an effect',
    changed(['state.applied++;', 'if (reply) $&']),
    /^writes: .*repeats an earlier one/,
  ],
  [
    'an error without a position',
    changed(['position: applied }', 'position: store.values.has(request.key) ? applied : 0 }']),
    /^local reads: .*missing key/,
  ],
  [
    'a fetch for a waiting read',
    changed([
      'request.after ?? 0 });',
      "$& if (request.after > context.state.applied) context.send('leader', { type: 'fetch', after: 0 });",
    ]),
    /^sessions: .*sent the leader/,
  ],
  ['a bounded waiting list', changed(['position > applied)', '$&.slice(-100)']), /^sessions: .*not answered/],
  [
    "the client's position in place of the leader's",
    changed(['{ ...read, position }', '{ ...read, position: read.request.after ?? position }']),
    /^sync: .*leader's position counts/,
  ],
  [
    'reusing a recent sync',
    changed(
      ['syncing.delete(id);', '$& context.state.syncedMs = context.now();'],
      [
        'context.disk = (',
        'if (context.now() - context.state.syncedMs < 5) return onRead(context, client, request); $&',
      ],
    ),
    /^sync: .*however recent/,
  ],
  [
    'ignoring the retry of a read',
    changed([
      'context.disk = (',
      'if (context.state.syncing.values().some((read) => read.client === client)) return; $&',
    ]),
    /^sync: .*first sync was lost/,
  ],
  ['the time as the id of a sync', changed(['(context.disk ?? 0) + 1', 'context.now()']), /^simultaneous reads/],
])('12.3 rejects %s', async (_, variant, verdict) => {
  expect(await verdictOf('12.3', variant, /^(?!sequential|linearizability)/)).toMatch(verdict);
});
