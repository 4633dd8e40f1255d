import { expect, test } from 'vitest';
import { findProtocols, withProtocolBug } from '../../src/replication/find.ts';
import { mixedScenarioOf } from '../../src/replication/mix.ts';
import type { Protocol } from '../../src/replication/protocol.ts';
import abd from '../../src/replication/protocols/abd.ts';
import dynamo from '../../src/replication/protocols/dynamo.ts';
import paxos, { multiPaxos } from '../../src/replication/protocols/multi-paxos.ts';
import raft from '../../src/replication/protocols/raft.ts';
import { shrink } from '../../src/replication/shrink.ts';
import { runTrial } from '../../src/replication/trial.ts';
import { HELD_OUT, TUNED } from './published-bugs.ts';
import { RULE_BUGS } from './rule-bugs.ts';

const all = await findProtocols();

test.for([
  ['abd', 'store-overwrites-newer', 1, 'only a newer version replaces a stored one'],
  ['abd', 'stores-on-half', 4, 'each phase reaches a majority'],
  ['abd', 'coordinator-breaks-ties', 3, 'a timestamp has one value'],
  ['ben-or', 'decides-on-one-ratification', 1, 'a decision needs more ratifications than replicas may fail'],
  ['ben-or', 'flips-despite-ratification', 1, 'a ratified bit is adopted'],
  ['ben-or', 'forgets-votes', 6, 'a replica votes once per step'],
  ['ben-or', 'ratifies-half', 4, 'a replica votes once per step'],
  ['chain', 'new-tail-serves-early', 1, 'a member that has caught up has every committed update'],
  ['chain', 'stale-ack-uncommits', 1, 'the number of committed updates never decreases'],
  ['chain', 'rejoins-with-old-log', 3, 'update propagation'],
  ['dynamo', 'no-tie-breaker', 1, 'a timestamp has one value'],
  ['dynamo', 'write-overwrites-newer', 1, 'only a newer version replaces a stored one'],
  ['multi-paxos', 'quorums-do-not-intersect', 7, "a leader's promises intersect every replication quorum"],
  ['multi-paxos', 'adopts-lowest-ballot', 1, 'only a chosen command is learned'],
  ['multi-paxos', 'forgets-promise', 3, 'the promised ballot never decreases'],
  ['multi-paxos', 'applies-older-ballot', 3, 'only a chosen command is learned'],
  ['multi-paxos', 'counts-stale-promise', 2, "a leader's promises intersect every replication quorum"],
  ['multi-paxos', 'ignores-earlier-proposal', 1, 'only a chosen command is learned'],
  ['multi-paxos', 'accept-keeps-promise', 1, 'a slot changes only to the promised ballot'],
  ['multi-paxos', 'learns-early', 1, 'only a chosen command is learned'],
  ['multi-paxos', 'applies-again', 1, 'the number of applied commands never decreases'],
  ['raft', 'commits-old-term', 2, 'a commit needs an entry of the current term on a majority'],
  ['raft', 'no-election-restriction', 1, 'only an up-to-date candidate gets a vote'],
  ['raft', 'forgets-vote', 3, 'a vote is stored for its whole term'],
  ['raft', 'truncates-on-stale-append', 1, 'only a follower removes entries'],
  ['raft', 'counts-stale-vote', 4, 'a majority elects each leader'],
  ['raft', 'counts-vote-twice', 4, 'a majority elects each leader'],
  ['raft', 'overlapping-reconfigurations', 1, 'membership changes one at a time'],
  ['raft', 'reconfigures-before-commit', 1, 'membership changes one at a time'],
  ['raft', 'half-is-majority', 1, 'a majority elects each leader'],
  ['raft', 'keeps-truncated-configuration', 108, 'a commit needs an entry of the current term on a majority'],
  ['raft', 'restarts-with-committed-configuration', 9, 'a commit needs an entry of the current term on a majority'],
  ['raft', 'own-vote-not-recorded', 1, 'a vote is stored for its whole term'],
  ['raft', 'appends-in-newer-term', 3, 'log matching'],
  ['raft', 'commit-index-decreases', 1, 'the commit index never decreases'],
  ['raft', 'forgets-term', 3, 'the term never decreases'],
  ['raft', 'counts-stale-result', 24, 'a match index is acknowledged in its term'],
  ['raft', 'keeps-match-index', 2, 'a match index is acknowledged in its term'],
  ['raft', 'match-index-decreases', 1, 'a match index never decreases in a term'],
  ['raft', 'ignores-previous-term', 3, 'log matching'],
  ['raft', 'commits-on-half', 1, 'a commit needs an entry of the current term on a majority'],
  ['viewstamped', 'takes-longest-log', 24, 'a committed command is on a majority'],
  ['viewstamped', 'state-transfer-truncates', 1, 'each view has one log'],
  ['viewstamped', 'keeps-own-log', 7, 'a committed command is on a majority'],
  ['viewstamped', 'forgets-view-change', 3, 'the view never decreases'],
  ['viewstamped', 'commit-number-decreases', 1, 'the number of applied commands never decreases'],
  ['zab', 'takes-longest-history', 17, 'a committed command is on a majority'],
  ['zab', 'epoch-before-history', 1, 'each epoch has one log'],
  ['zab', 'acks-before-writing', 3, 'the epoch of the log never decreases'],
  ['zab', 'half-starts-epoch', 9, 'a majority joins each epoch before it starts'],
  ['zab', 'acknowledges-epoch-twice', 1, 'an epoch has at most one leader'],
  ['zab', 'synchronizes-twice', 6, 'each epoch has one log'],
  ['zab', 'forgets-current-epoch', 3, 'the epoch of the log never decreases'],
] as const)('%s with the bug %s fails seed %i: %s', async ([protocol, name, seed, rule]) => {
  const found = all.find((one) => one.protocol.name === protocol)!;
  const { replace } = [...found.bugs, ...TUNED, ...HELD_OUT, ...RULE_BUGS].find((bug) => bug.name === name)!;
  const broken = await withProtocolBug(found, { name, replace, source: '', caughtBy: '', replicas: 3 });
  const { failure } = runTrial(broken, mixedScenarioOf(broken, seed));
  expect(failure).toMatchObject({ property: 'invariant', sentence: expect.stringContaining(`"${rule}`) });
});

test.for(all)('$protocol.name keeps its rules at any size, and they do not change the run', ({ protocol }) => {
  for (const replicas of [1, 2, 3, 6]) {
    const scenario = mixedScenarioOf(protocol, 2, replicas);
    const trial = runTrial(protocol, scenario);
    expect(trial.failure, `${replicas} replicas`).toBeNull();
    expect(trial.history).toEqual(runTrial(protocol, scenario, { checksRules: false }).history);
  }
});

test('the trace ends with the step that violates an invariant', () => {
  const protocol: Protocol = {
    ...raft,
    invariant: () => (_, sent) => (sent.some(({ message }) => message.type === 'vote') ? 'A vote.' : undefined),
  };
  const { flights } = shrink(protocol, mixedScenarioOf(protocol, 1)).run.trace;
  const last = flights.at(-1)!;
  const cause = flights.find(({ arrivedStep }) => arrivedStep === last.sentStep);
  expect([cause?.message.type, last.message.type]).toEqual(['request_vote', 'vote']);
});

const otherQuorums: Protocol = { ...paxos, program: (setting) => multiPaxos(setting, 3) };

test.for<[string, Protocol]>([
  ['another state', { ...abd, program: raft.program }],
  ['other quorums', otherQuorums],
  ['a borrowed invariant', { ...otherQuorums, invariant: (setting) => paxos.invariant(setting) }],
  ['erased disks', { ...dynamo, tolerates: ['amnesia'] }],
])('a correct variant of a protocol passes with %s', ([, protocol]) => {
  for (let seed = 1; seed <= 4; seed++)
    expect(runTrial(protocol, mixedScenarioOf(protocol, seed, 5)).failure, `seed ${seed}`).toBeNull();
});
