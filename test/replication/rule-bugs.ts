/** Bugs that a model wrote to violate the rules of src/replication/rules. */
import type { Replacement } from '../../src/check/seeded-bug.ts';

export const RULE_BUGS: readonly { protocol: string; name: string; replace: readonly Replacement[] }[] = [
  {
    protocol: 'raft',
    name: 'forgets-term',
    replace: [['      awaitLeader(node as Raft);', 'node.disk.term = node.disk.log.at(-1).term;\n$&']],
  },
  {
    protocol: 'raft',
    name: 'counts-stale-result',
    replace: [
      ['if (message.term < disk.term) {', "if (message.term < disk.term && message.type !== 'append_result') {"],
    ],
  },
  {
    protocol: 'raft',
    name: 'keeps-match-index',
    replace: [['match: 0,', 'match: state.followers.get(peer)?.match ?? 0,']],
  },
  { protocol: 'raft', name: 'match-index-decreases', replace: [['Math.max(follower.match, index);', 'index;']] },
  {
    protocol: 'raft',
    name: 'ignores-previous-term',
    replace: [['conflictTerm !== previousTerm', 'conflictTerm === undefined']],
  },
  { protocol: 'raft', name: 'commits-on-half', replace: [['[stored.length >> 1]', '[(stored.length - 1) >> 1]']] },
  {
    protocol: 'multi-paxos',
    name: 'accept-keeps-promise',
    replace: [['disk.promised = message.ballot;', "if (message.type !== 'accept') $&"]],
  },
  {
    protocol: 'multi-paxos',
    name: 'learns-early',
    replace: [['storedBy(replicationQuorum,', 'storedBy(replicationQuorum - 1,']],
  },
  {
    protocol: 'multi-paxos',
    name: 'applies-again',
    replace: [['    let position =', 'state.applied = Math.min(state.applied, chosen);\n$&']],
  },
  {
    protocol: 'viewstamped',
    name: 'forgets-view-change',
    replace: [['      if (isPrimary(node)) lead(node);', 'node.disk.view = node.disk.normalView;\n$&']],
  },
  {
    protocol: 'viewstamped',
    name: 'commit-number-decreases',
    replace: [['    apply(node, Math.min(commit,', 'node.state.applied = Math.min(node.state.applied, commit);\n$&']],
  },
  {
    protocol: 'zab',
    name: 'half-starts-epoch',
    replace: [['report).size < majority', 'report).size < replicas.length / 2']],
  },
  {
    protocol: 'zab',
    name: 'acknowledges-epoch-twice',
    replace: [["'new_epoch' && message.epoch > acceptedEpoch", "'new_epoch'"]],
  },
  {
    protocol: 'zab',
    name: 'synchronizes-twice',
    replace: [['node.disk.currentEpoch < epoch', 'node.disk.currentEpoch <= epoch']],
  },
  {
    protocol: 'zab',
    name: 'forgets-current-epoch',
    replace: [['      awaitLeader(node as Zab);', 'node.disk.currentEpoch = 0;\n$&']],
  },
  {
    protocol: 'chain',
    name: 'stale-ack-uncommits',
    replace: [['Math.max(disk.committed, message.committed)', 'message.committed']],
  },
  { protocol: 'chain', name: 'rejoins-with-old-log', replace: [['disk.log.length = disk.committed;', ';']] },
  {
    protocol: 'ben-or',
    name: 'forgets-votes',
    replace: [['      learn(node as Node, []);', 'node.disk.votes = [];\n$&']],
  },
  {
    protocol: 'ben-or',
    name: 'ratifies-half',
    replace: [['countOf(bit) >= majority', '2 * countOf(bit) >= replicas.length']],
  },
  {
    protocol: 'abd',
    name: 'stores-on-half',
    replace: [['add(from).size >= majority', 'add(from).size >= replicas.length / 2']],
  },
  { protocol: 'abd', name: 'coordinator-breaks-ties', replace: [['writer: id,', 'writer: node.self,']] },
  {
    protocol: 'dynamo',
    name: 'write-overwrites-newer',
    replace: [['keep(disk, message.key, message.version)', 'disk.versions.set(message.key, message.version)']],
  },
];
