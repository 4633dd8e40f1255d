/** Bugs of other systems, and broken rules of the papers. A model has translated each into a change of one of our protocols. */
import type { Replacement } from '../../src/check/seeded-bug.ts';

export interface PublishedBug {
  readonly protocol: string;
  readonly name: string;
  readonly source: string;
  /** A seed that fails. `null`: the default seeds miss it. After a change of the mix, search for it again. */
  readonly seed: number | null;
  readonly replace: readonly Replacement[];
}

/** The mix was tuned on these, among others. */
export const TUNED: readonly PublishedBug[] = [
  {
    protocol: 'raft',
    name: 'counts-stale-vote',
    source: 'Ongaro 2014, §3.3',
    seed: 64,
    replace: [['if (message.term < disk.term) {', "if (message.term < disk.term && message.type !== 'vote') {"]],
  },
  {
    protocol: 'raft',
    name: 'counts-vote-twice',
    source: 'Ongaro 2014, §3.4',
    seed: 41,
    replace: [
      ['state.votes.add(voter);', 'if (membersOf(node).includes(voter)) state.votes.add(String(state.votes.size));'],
      ['!isMajority(node, (member) => state.votes.has(member))', '2 * state.votes.size <= membersOf(node).length'],
    ],
  },
  {
    protocol: 'raft',
    name: 'overlapping-reconfigurations',
    source: 'Ongaro 2014, §4.1',
    seed: 82,
    replace: [['state.configurationIndex <= state.commitIndex && disk.log', 'disk.log']],
  },
  {
    protocol: 'raft',
    name: 'reconfigures-before-commit',
    source: 'Ongaro, raft-dev mailing list, July 2015',
    seed: 554,
    replace: [[' && disk.log[state.commitIndex].term === disk.term;', ';']],
  },
  {
    protocol: 'raft',
    name: 'needs-all',
    source: 'Ongaro 2014, §3.5',
    seed: 2,
    replace: [['[stored.length >> 1];', '[stored.length - 1];']],
  },
  {
    protocol: 'raft',
    name: 'no-check-quorum',
    source: 'Ongaro 2014, §6.2',
    seed: 12,
    replace: [['else stepDown(node, node.disk.term);', '']],
  },
  {
    protocol: 'raft',
    name: 'half-is-majority',
    source: 'Ongaro 2014, §3.4',
    seed: 2,
    replace: [['2 * membersOf(node).filter(has).length >', '2 * membersOf(node).filter(has).length >=']],
  },
  {
    protocol: 'raft',
    name: 'follower-commits-unmatched',
    source: 'github.com/atomix/copycat/issues/265',
    seed: 8,
    replace: [['Math.min(commit, index)', 'Math.min(commit, disk.log.length - 1)']],
  },
  {
    protocol: 'multi-paxos',
    name: 'counts-stale-promise',
    source: 'github.com/luohaha/MyPaxos/issues/18',
    seed: 2,
    replace: [
      ['if (message.ballot < disk.promised) {', "if (message.ballot < disk.promised && message.type !== 'promise') {"],
    ],
  },
];

/** Written after the tuning. docs/reference/replication.md reports how many are found. */
export const HELD_OUT: readonly PublishedBug[] = [
  {
    protocol: 'raft',
    name: 'keeps-truncated-configuration',
    source: 'github.com/camunda/camunda/issues/57393',
    seed: 215,
    replace: [
      [
        '=> disk.log[state.configurationIndex].members!;',
        '=> state.members ?? disk.log[state.configurationIndex].members!;',
      ],
      ['    disk.log.push(entry);', '    state.members = entry.members ?? state.members;\n$&'],
    ],
  },
  {
    protocol: 'raft',
    name: 'restarts-with-committed-configuration',
    source: 'github.com/camunda/camunda/issues/57389',
    seed: 520,
    replace: [
      ['node.disk.log.findLastIndex(({ members }) => members),', 'node.disk.committed ?? 0,'],
      [
        '      const reply = command &&',
        '      if (disk.log[state.commitIndex].members) disk.committed = Math.max(disk.committed ?? 0, state.commitIndex);\n$&',
      ],
    ],
  },
  {
    protocol: 'raft',
    name: 'own-vote-not-recorded',
    source: 'github.com/vesoft-inc/nebula/pull/3415',
    seed: 7,
    replace: [['    disk.votedFor = self;\n', '']],
  },
  {
    protocol: 'raft',
    name: 'candidate-follows-older-term',
    source: 'github.com/vesoft-inc/nebula/issues/685',
    seed: 486,
    replace: [
      [
        'if (message.term < disk.term) {',
        "if (message.term < disk.term && !(message.type === 'append' && state.role === 'candidate')) {",
      ],
    ],
  },
  {
    protocol: 'raft',
    name: 'ignores-term-of-reply',
    source: 'github.com/redpanda-data/redpanda/pull/31547',
    seed: null,
    replace: [
      [
        '    if (message.term > disk.term) stepDown',
        "    if (message.term > disk.term && message.type === 'append_result') return;\n$&",
      ],
    ],
  },
  {
    protocol: 'raft',
    name: 'appends-in-newer-term',
    source: 'github.com/camunda/camunda/issues/5360',
    seed: 3,
    replace: [
      [
        "    if (node.state.role === 'leader') awaitLeader(node);",
        "    if (node.state.role === 'leader') node.disk.log.push({ term });\n$&",
      ],
    ],
  },
  {
    protocol: 'raft',
    name: 'commit-index-decreases',
    source: 'github.com/bakwc/PySyncObj/issues/166',
    seed: 1,
    replace: [
      [
        '    commitUpTo(node, Math.min(commit, index));',
        '    state.commitIndex = Math.min(state.commitIndex, commit, index);\n$&',
      ],
    ],
  },
  {
    protocol: 'raft',
    name: 'rejected-append-keeps-timer',
    source: 'github.com/redpanda-data/redpanda/pull/30817',
    seed: null,
    replace: [
      [
        '    awaitLeader(node);\n    const conflictTerm',
        '    if (disk.log[previousIndex]?.term === previousTerm) awaitLeader(node);\n    const conflictTerm',
      ],
    ],
  },
  {
    protocol: 'multi-paxos',
    name: 'ignores-earlier-proposal',
    source: 'github.com/Derecho-Project/derecho/issues/126',
    seed: 5,
    replace: [['highest?.command ?? null', 'disk.log[state.applied + nth]?.command ?? null']],
  },
  {
    protocol: 'viewstamped',
    name: 'keeps-own-log',
    source: 'github.com/apache/iggy/pull/3824',
    seed: 7,
    replace: [
      ['{ normalView: disk.view, log: [...log] }', '{ normalView: disk.view }'],
      ["{ type: 'start_view', view: disk.view, log })", "{ type: 'start_view', view: disk.view, log: disk.log })"],
    ],
  },
  {
    protocol: 'viewstamped',
    name: 'client-table-keeps-uncommitted',
    source: 'github.com/UWSysLab/tapir/issues/16',
    seed: null,
    replace: [
      [
        '        node.disk.log.push({ client: from',
        "        const table = (node.state.table ??= new Map());\n        if (table.get(from) >= message.msg_id && !(node.state.store.sessions.get(from + ' 0')?.in_reply_to >= message.msg_id)) return;\n        table.set(from, message.msg_id);\n$&",
      ],
    ],
  },
  {
    protocol: 'zab',
    name: 'epoch-before-history',
    source: 'ZOOKEEPER-4643',
    seed: 62,
    replace: [
      [
        '    onTimer(node, name) {\n      if (',
        "    onTimer(node, name) {\n      if (name === 'flush') flush(node);\n      else if (",
      ],
      [
        '  function onNewLeader(',
        '  function flush({ state, disk }) {\n if (state.unwritten?.epoch === disk.currentEpoch) disk.history = [...state.unwritten.history];\n state.unwritten = null;\n }\n$&',
      ],
      [
        'if (node.disk.currentEpoch < epoch) Object.assign(node.disk, { currentEpoch: epoch, history: [...history] });',
        "if (node.disk.currentEpoch < epoch) { node.disk.currentEpoch = epoch; node.state.unwritten = { epoch, history }; node.resetTimer('flush', roundTripMs / 4); }",
      ],
      ['    if (currentEpoch === epoch) {', '    if (node.state.unwritten) return;\n$&'],
    ],
  },
  {
    protocol: 'zab',
    name: 'acks-before-writing',
    source: 'ZOOKEEPER-4646',
    seed: 370,
    replace: [
      [
        '    onTimer(node, name) {\n      if (',
        "    onTimer(node, name) {\n      if (name === 'flush') flush(node);\n      else if (",
      ],
      ['  function onNewLeader(', '  function flush({ disk }) {\n disk.written = null;\n }\n$&'],
      [
        'if (node.disk.currentEpoch < epoch) Object.assign(node.disk, { currentEpoch: epoch, history: [...history] });',
        "if (node.disk.currentEpoch < epoch) { node.disk.written ??= { currentEpoch: node.disk.currentEpoch, history: node.disk.history }; node.resetTimer('flush', roundTripMs); }\n$&",
      ],
      ['      awaitLeader(node as Zab);', '      Object.assign(node.disk, node.disk.written, { written: null });\n$&'],
    ],
  },
  {
    protocol: 'zab',
    name: 'accepts-gap',
    source: 'ZOOKEEPER-4925',
    seed: null,
    replace: [
      [
        'if (from <= history.length) history.push(...commands.slice(history.length - from));',
        'history.push(...commands.slice(Math.max(0, history.length - from)));',
      ],
    ],
  },
];
