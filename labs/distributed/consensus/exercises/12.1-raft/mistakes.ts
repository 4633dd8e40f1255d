/** Typical bugs. Several are published: figure 8 of the paper, and Gjengset's Students' Guide to Raft, 2016. */
const mistake = (name: string, text: string, by: string, stage: string, says: string) => ({
  ...{ name, stage, says },
  replace: [[text, by] as const],
});

export const MISTAKES = [
  mistake('votes twice', '(disk.votedFor ?? candidate) === candidate && ', '', 'votes', 'voted twice in term 1'),
  mistake(
    'counts old votes',
    "message.term === disk.term && state.role === 'candidate'",
    "state.role === 'candidate'",
    'elections',
    'It needs 2',
  ),
  mistake('half is a majority', '2 * count >', '2 * count >=', 'elections', 'It needs 3'),
  mistake('fixed timeout', 'ELECTION_MS, 2 * ELECTION_MS', 'ELECTION_MS', 'one leader', 'the vote is split'),
  mistake('no election restriction', ' && isUpToDate', '', 'follower', 'the election restriction'),
  mistake(
    'truncates on a delayed append',
    '  let index = prevLogIndex;',
    '  log.length = prevLogIndex + 1;\n$&',
    'follower',
    'Only a conflicting entry',
  ),
  mistake('commits an old term', ' && disk.log[index].term === disk.term', '', 'commit rule', 'figure 8'),
  mistake(
    'keeps matchIndex',
    'state.matchIndex.set(peer, 0)',
    'state.matchIndex.set(peer, state.matchIndex.get(peer) ?? 0)',
    'commit rule',
    '1 follower acknowledged it',
  ),
  mistake(
    'follower commits its whole log',
    'Math.min(leaderCommit, index)',
    'Math.min(leaderCommit, log.length - 1)',
    'commit rule',
    "known to match the leader's log",
  ),
  mistake(
    'leader reads locally',
    '  else {\n    context.disk.log.push',
    "  else if (request.type === 'read') context.send(client, apply(context.state, { client, request }));\n$&",
    'commit rule',
    'stale read',
  ),
  mistake(
    'forgets its vote',
    '    context.state = {',
    '    context.disk.votedFor = null;\n$&',
    'persistence',
    'is the vote in context.disk?',
  ),
  mistake(
    'no deduplication',
    'last && request.msg_id <= last.in_reply_to',
    'false',
    'deduplication',
    'must not be executed again',
  ),
  mistake(
    'executes an older request',
    'request.msg_id <= last',
    'request.msg_id === last',
    'deduplication',
    'an older request',
  ),
];
