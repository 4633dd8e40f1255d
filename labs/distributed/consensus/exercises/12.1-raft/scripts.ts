/**
 * The scripts, by stage. The referee checks every message that n1 sends, so many scripts only have to bring about a state
 * in which a wrong node gives itself away.
 */
import { ERROR, messageText, type Random, type Request } from 'crosscore/exercise';
import { add, type Cluster, entry, isRejection, MAX_ELECTION_MS, type Outcome, read } from './cluster.ts';
import type { AppendEntries, AppendResult, Entry } from './solution.ts';

export type Script = (cluster: Cluster, random: Random) => void;

/** Long enough for several heartbeats, which show what a node believes. */
const WATCH_MS = MAX_ELECTION_MS;

export const VOTES: readonly Script[] = [
  function oncePerTerm(cluster) {
    cluster.askVote('n2', 1);
    cluster.askVote('n3', 1);
    cluster.askVote('n2', 1);
    cluster.askVote('n3', 2);
    cluster.askVote('n2', 2);
    cluster.askVote('n2', 5);
    cluster.askVote('n2', 4);
  },
];

export const ELECTIONS: readonly Script[] = [
  function wins(cluster) {
    cluster.askVote('n2', cluster.elect());
  },

  function oneVoteShort(cluster) {
    const [missing, ...voters] = cluster.quorum;
    const grant = (voter: string, term: number, granted = true) => cluster.tell(voter, { type: 'vote', term, granted });
    const first = cluster.awaitElection();
    cluster.askVote('n3', first);
    for (const voter of [...voters, ...voters]) grant(voter, first);
    grant(missing, first, false);
    const second = cluster.awaitElection();
    for (const voter of cluster.peers.slice(1)) grant(voter, first);
    if (voters.length > 0) grant(missing, second);
    cluster.elect();
  },

  function losesToRival(cluster) {
    const term = cluster.awaitElection();
    cluster.append('n2', term, [], 0);
    cluster.askVote('n3', term);
    // With two votes out of five, it has not won. As a follower, it must not go on counting.
    if (cluster.peers.length === 4) cluster.tell('n3', { type: 'vote', term, granted: true });
    cluster.elect();
  },

  function keepsVoteForLeader(cluster) {
    cluster.askVote('n2', 1);
    cluster.append('n2', 1, [], 0);
    cluster.askVote('n3', 1);
  },

  function stepsDown(cluster) {
    // A node that ignored the next term would reach it by itself in its next election.
    cluster.tell('n2', { type: 'vote', term: cluster.awaitElection() + 5, granted: false });
    cluster.tell('n2', { type: 'append_result', term: cluster.elect() + 5, success: false, index: 0 });
    const term = cluster.elect();
    cluster.append('n2', term + 1, [], 0);
    cluster.append('n3', term, [], 0);
    cluster.elect();
  },

  function lateVotes(cluster) {
    const term = cluster.awaitElection();
    cluster.askVote('n2', term + 1);
    for (const voter of cluster.quorum) cluster.tell(voter, { type: 'vote', term, granted: true });
    cluster.elect();
  },

  function hearsNoLeader(cluster) {
    cluster.askVote('n2', 2);
    cluster.awaitElection({ text: 'A candidate that it refuses', send: () => cluster.askVote('n3', 2) });
    const term = cluster.referee.term + 1;
    cluster.append('n2', term, [], 0);
    cluster.awaitElection({ text: 'A leader of an earlier term', send: () => cluster.append('n3', 1, [], 0) });
  },
];

const FIRST = [entry(1, 1), entry(1, 2), entry(1, 4)];

export const FOLLOWER: readonly Script[] = [
  function gapAndDelay(cluster) {
    cluster.append('n2', 1, FIRST, 1);
    cluster.append('n2', 1, FIRST, 0);
    for (const last of [1, 0]) {
      cluster.append('n2', 1, FIRST, 0, last);
      cluster.append('n2', 1, FIRST, 3);
    }
  },

  function hearsLeaderDuringRepair(cluster) {
    const isCandidate = (): boolean => cluster.referee.term > 1;
    cluster.repeat(2 * WATCH_MS, () => cluster.append('n2', 1, FIRST, 3), isCandidate);
    if (isCandidate())
      cluster.fail(
        'n1 started an election while it was hearing from its leader. An append_entries of the current term restarts the election timer, even if it fails the consistency check.',
      );
  },

  function conflict(cluster) {
    const second = [FIRST[0], entry(2, 8)];
    cluster.append('n2', 1, FIRST, 0);
    cluster.append('n3', 2, second, 1, 1);
    cluster.append('n3', 2, second, 2);
    cluster.append('n3', 2, second, 1);
    cluster.append('n2', 1, FIRST, 1);
    cluster.append('n3', 2, second, 2);
    cluster.awaitElection();
  },

  function electionRestriction(cluster) {
    const second = [FIRST[0], entry(2, 8), entry(2, 16)];
    cluster.append('n3', 2, second, 0);
    cluster.askVote('n2', 3, [...FIRST, entry(1, 32)]);
    cluster.askVote('n4', 3, second.slice(0, 2));
    cluster.askVote('n5', 3, second);
    cluster.askVote('n2', 5, [FIRST[0], entry(4, 64)]);
  },

  (cluster, random) => manyLeaders(cluster, random, false),

  function sameCommandInLaterTerm(cluster) {
    // A client has retried at the next leader, so only their terms tell the two first entries apart.
    const second = [entry(2, 1), entry(2, 2)];
    cluster.append('n2', 1, [entry(1, 1)], 0);
    cluster.append('n3', 2, second, 0, 1);
    cluster.append('n3', 2, second, 1, 2);
  },
];

/** Leaders whose logs branch off each other send random parts of them, and some messages arrive terms later. */
function manyLeaders(cluster: Cluster, random: Random, restarts: boolean): void {
  const leaders: { readonly name: string; readonly term: number; readonly log: readonly Entry[] }[] = [];
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)];
  const maybeRestart = (): unknown => restarts && random.below(2) === 0 && cluster.restart();
  const someLog = (): readonly Entry[] => {
    const log = pick(leaders.slice(-3))?.log ?? [];
    return log.slice(0, Math.max(0, log.length - random.below(4)));
  };
  for (let term = 1, amount = 1; term <= 40; term++) {
    const [name, rival] = random.shuffled(cluster.peers);
    const inherited = someLog();
    for (const candidate of random.shuffled([name, rival]).slice(random.below(3))) {
      cluster.askVote(candidate, term, candidate === name ? inherited : someLog());
      maybeRestart();
    }
    leaders.push({
      name,
      term,
      log: [...inherited, ...Array.from({ length: random.below(4) }, () => entry(term, amount++))],
    });
    for (let nth = 0; nth < 4; nth++) {
      const { name, term: sentIn, log } = random.below(5) === 0 ? pick(leaders.slice(-3)) : leaders[term - 1];
      const prev = Math.max(0, log.length - random.below(5));
      const last = prev + random.below(log.length - prev + 1);
      // A node may drop the entry that fails the consistency check. After the repair, its log is the same either way.
      if (!cluster.append(name, sentIn, log, prev, last) && sentIn === cluster.referee.term)
        cluster.append(name, sentIn, log, 0, last);
      maybeRestart();
    }
  }
}

const KEY_MISSING: Outcome = { type: 'error', code: ERROR.keyMissing };

/** One client's requests, in this order. */
const OPERATIONS: readonly (readonly [Request, Outcome])[] = [
  [read(1), KEY_MISSING],
  [{ type: 'write', key: 0, value: 0, msg_id: 2 }, { type: 'write_ok' }],
  [read(3), { type: 'read_ok', value: 0 }],
  [{ type: 'cas', key: 0, from: 0, to: 5, msg_id: 4 }, { type: 'cas_ok' }],
  [add(-5, 5), { type: 'add_ok', value: 0 }],
  [read(6), { type: 'read_ok', value: 0 }],
];

export const LEADER: readonly Script[] = [
  function replicates(cluster) {
    cluster.elect();
    cluster.expectSum('client1', add(1), 1, 'A missing key counts as 0.', cluster.peers);
    cluster.expectSum('client1', add(2, 2), 3, 'The first request has added 1.');
    cluster.serve(WATCH_MS);
    const index = cluster.referee.indexOf('client1', 2);
    for (const peer of cluster.peers) {
      if (cluster.logs.get(peer)!.length < index)
        cluster.fail(`${peer} has missed messages, and after ${WATCH_MS} ms it still lacks entry ${index}.`);
      if (
        !cluster.sent.some(
          ({ to, message }) => to === peer && message.type === 'append_entries' && message.leaderCommit >= index,
        )
      )
        cluster.fail(`Entry ${index} is committed, but after ${WATCH_MS} ms no leaderCommit has told ${peer} so.`);
    }
  },

  function waitsForMajority(cluster) {
    cluster.elect();
    cluster.request('client1', add(1));
    cluster.serve(WATCH_MS, { by: cluster.quorum.slice(1), repeats: true, upTo: 2 });
  },

  function unevenFollowers(cluster, random) {
    const length = 24;
    cluster.elect();
    for (let amount = 1; amount <= length; amount++) cluster.request(`client${amount}`, add(amount));
    // Indices of one digit meet indices of two, and the last step is longer than many batches.
    for (const goal of [3, 6, 10, 12, length - 1])
      for (const peer of random.shuffled(cluster.peers)) {
        const log = cluster.logs.get(peer)!;
        const upTo = Math.max(log.length, goal - random.below(3));
        cluster.serve(WATCH_MS, { by: [peer], upTo, until: () => log.length >= upTo });
      }
  },

  function executes(cluster) {
    cluster.elect();
    for (const [request, outcome] of OPERATIONS)
      cluster.expectReply('client1', request, outcome, 'A key with the value 0 differs from a missing one.');
  },

  function repairsFollowers(cluster) {
    const log = [FIRST[0], { term: 2, command: null }, entry(2, 8), entry(2, 16)];
    cluster.append(cluster.peers.at(-1)!, 2, log, 0);
    cluster.logs.set('n2', [...FIRST, entry(1, 32)]);
    cluster.elect();
    cluster.expectValue(25, 'The entries of earlier terms add 1, 8 and 16, and one is a no-op.');
  },

  function repeatedRefusals(cluster) {
    cluster.append(cluster.peers.at(-1)!, 1, FIRST, 0);
    cluster.elect();
    cluster.request('client8', add(8));
    cluster.serve(WATCH_MS / 4, { repeats: true });
  },

  function rejectsUnlessLeader(cluster) {
    function expectRejection(role: string, client: string): void {
      if (!isRejection(cluster.request(client, add(1))()[0]))
        cluster.fail(`n1 is a ${role}, but did not reject the request of ${client} with unavailable(request, leader).`);
    }
    cluster.append('n2', 1, [], 0);
    expectRejection('follower', 'client1');
    cluster.awaitElection();
    expectRejection('candidate', 'client2');
  },
];

/**
 * n1 leads twice, and all that it hears after a read are answers to messages of its first term. Either the answers were
 * delayed (`success`), or the messages were, and the followers refuse them in the current term.
 */
function readAfterOldAnswers(cluster: Cluster, restarts: boolean, success: boolean): void {
  cluster.append('n2', 1, [], 0);
  const first = cluster.elect();
  // Longer than the second term, so that a counter which starts again has not reached these numbers.
  cluster.serve(2 * WATCH_MS);
  const old = cluster.sent.filter(
    ({ to, message }) => cluster.quorum.includes(to) && message.type === 'append_entries',
  );
  if (restarts) cluster.restart();
  else cluster.tell('n5', { type: 'append_result', term: first + 1, success: false, index: 0 });
  const current = cluster.elect();
  cluster.expectValue(0, 'A missing key counts as 0.');
  // A cluster of nodes like n1 has such refusals only if n1 sends them itself.
  if (!success && !cluster.echoesWhenRefusing('n2', 1)) return;
  cluster.delayAnswers();
  const replies = cluster.request('client1', read());
  // Again after a heartbeat, whose msg_id may equal an old one.
  for (let copies = 0; copies < 2; copies++) {
    for (const { to, message } of old) {
      const { msg_id, prevLogIndex, entries } = message as AppendEntries;
      if (msg_id === undefined || replies().length > 0) continue;
      const [term, index] = success ? [first, prevLogIndex + entries.length] : [current, Math.max(0, prevLogIndex - 1)];
      const answer: AppendResult = { type: 'append_result', term, success, index, in_reply_to: msg_id };
      cluster.tell(to, answer);
    }
    cluster.serve(WATCH_MS / 4, { by: [], until: () => replies().length });
  }
  const cause = success
    ? 'An answer of an earlier term confirms nothing.'
    : `A refusal carries the follower's current term, but the msg_id of the old message${restarts ? ", from before n1's crash" : ''}.`;
  if (replies()[0]?.type === 'read_ok')
    cluster.fail(
      `n1 answered a read in term ${current}, although since the read arrived, followers have only answered its messages of term ${first}. This can be a stale read. ${cause}`,
    );
}

export const COMMIT: readonly Script[] = [
  function partOfBatch(cluster) {
    cluster.elect();
    for (const amount of [1, 2, 4]) cluster.request(`client${amount}`, add(amount));
    cluster.serve(WATCH_MS, { upTo: 1 });
    cluster.expectValue(7, 'Three clients have added 1, 2 and 4.');
  },

  ...[false, true].map((hasNewEntry): Script => {
    return function figure8(cluster) {
      const term = cluster.elect();
      const index = cluster.propose('client1', add(1));
      // n5 wins the next term without n1, and stores an entry that it does not replicate.
      cluster.tell('n4', { type: 'append_result', term: term + 1, success: false, index: 0 });
      cluster.elect();
      if (hasNewEntry) cluster.request('client2', add(2));
      cluster.serve(WATCH_MS, { by: ['n2', 'n3', 'n4'], upTo: Math.max(index, 1) });
      cluster.expectValue(hasNewEntry ? 3 : 1, 'An entry of the current term commits all entries before it.');
    };
  }),

  function inheritedEntry(cluster) {
    cluster.append('n2', 1, FIRST, 0);
    cluster.askVote('n5', 2);
    cluster.elect();
    cluster.serve(WATCH_MS, { by: ['n2', 'n3', 'n4'], upTo: FIRST.length });
    cluster.expectValue(7, 'An entry of the current term commits all entries before it.');
  },

  function acknowledgedInEarlierTerm(cluster) {
    const term = cluster.elect();
    for (const amount of [1, 2, 4, 8]) cluster.request(`client${amount}`, add(amount));
    cluster.serve(WATCH_MS, { by: ['n2'] });
    cluster.append('n5', term + 1, [entry(term + 1, 16)], 0);
    cluster.elect(['n3', 'n4']);
    cluster.request('client32', add(32));
    cluster.serve(WATCH_MS, { by: ['n3'] });
    cluster.tell('n2', { type: 'append_result', term, success: true, index: 3 });
    cluster.serve(WATCH_MS, { by: ['n3'] });
    cluster.expectValue(
      48,
      'n5 has replaced the entries of the first term with one that adds 16, and client32 has added 32.',
    );
  },

  function deposedWithRequest(cluster) {
    const term = cluster.elect();
    const replies = cluster.request('client1', add(1));
    cluster.serve(WATCH_MS, { by: ['n2'] });
    cluster.tell('n3', { type: 'append_result', term: term + 1, success: false, index: 0 });
    cluster.awaitElection();
    if (replies().some(isRejection))
      cluster.fail(
        'n1 rejected a request that n2 stores. A rejection means that it has no effect, but n2 may yet commit it.',
      );
  },

  function overwrittenRequest(cluster) {
    const term = cluster.elect() + 1;
    cluster.propose('client1', add(1));
    cluster.append('n5', term, [entry(term, 2), entry(term, 4), entry(term, 8)], 0, 3, 3);
    cluster.elect();
    cluster.expectValue(14, 'n5 has replaced the entry of client1 with entries that add 2, 4 and 8.');
  },

  function followerCommitsTooMuch(cluster) {
    const second = [FIRST[0], entry(2, 8), entry(2, 16)];
    cluster.append('n2', 1, FIRST, 0);
    cluster.append('n3', 2, second, 1, 1, 3);
    cluster.append('n3', 2, second, 3, 3, 3);
    cluster.append('n3', 2, second, 1, 3, 3);
    cluster.append('n3', 2, second, 0, 1, 1);
    cluster.elect();
    cluster.expectValue(
      25,
      "The committed entries add 1, 8 and 16. A follower applies each once, and only after it is known to match the leader's log.",
    );
  },

  function isolatedLeaderReads(cluster) {
    cluster.elect();
    cluster.expectValue(0, 'A missing key counts as 0.');
    cluster.serve(WATCH_MS);
    const answers = cluster.delayAnswers();
    const replies = cluster.request('client1', read());
    for (const [from, answer] of answers) cluster.tell(from, answer);
    cluster.serve(WATCH_MS, { by: [], until: () => replies().length });
    if (replies()[0]?.type === 'read_ok')
      cluster.fail(
        'n1 answered a read, although no follower has answered a message that n1 sent after the read arrived. Another leader may have changed the key, so this can be a stale read.',
      );
  },

  function minorityConfirmsRead(cluster) {
    cluster.elect();
    cluster.expectValue(0, 'A missing key counts as 0.');
    cluster.delayAnswers();
    const replies = cluster.request('client1', read());
    cluster.serve(WATCH_MS, { by: ['n2'], repeats: true, until: () => replies().length });
    if (replies()[0]?.type === 'read_ok')
      cluster.fail(
        'n1 answered a read, although only n2 has answered since the read arrived. The other three may have a new leader, so this can be a stale read.',
      );
  },

  ...[false, true].flatMap((restarts) =>
    [true, false].map(
      (success): Script =>
        (cluster) =>
          readAfterOldAnswers(cluster, restarts, success),
    ),
  ),

  function readAcrossTerms(cluster) {
    const term = cluster.elect() + 1;
    cluster.expectValue(0, 'A missing key counts as 0.');
    cluster.delayAnswers();
    const log = [...cluster.referee.log, entry(term, 16)];
    const replies = cluster.request('client1', read());
    cluster.append('n5', term, log, log.length - 1, log.length, log.length);
    cluster.elect();
    cluster.serve(WATCH_MS, { until: () => replies().length });
    if (replies().some((reply) => reply.type === 'read_ok' && reply.value === 0))
      cluster.fail(
        'n1 answered a read with the value from before it was deposed. n5 may have added 16 before the read arrived, so this can be a stale read.',
      );
  },

  function newLeaderReads(cluster) {
    cluster.append('n2', 1, FIRST, 0, 3, 1);
    for (const peer of cluster.quorum) cluster.logs.set(peer, [...FIRST]);
    cluster.elect();
    cluster.serve(WATCH_MS, { by: cluster.quorum, upTo: FIRST.length });
    const replies = cluster.request('client8', read());
    cluster.serve(WATCH_MS, { by: cluster.quorum, upTo: FIRST.length, until: () => replies().length });
    const [reply] = replies();
    if (reply && !isRejection(reply))
      cluster.fail(
        `n1 answered a read with '${messageText(reply)}', but it cannot know whether n2 has committed entries 2 and 3. A new leader knows what is committed only once it has committed an entry of its own term.`,
      );
  },
];

export const PERSISTENCE: readonly Script[] = [
  function vote(cluster) {
    cluster.askVote('n2', 3);
    cluster.restart();
    cluster.askVote('n3', 2);
    cluster.askVote('n3', 3);
  },

  function voteInKnownTerm(cluster) {
    cluster.append('n2', 1, FIRST, 0);
    cluster.askVote('n3', 2);
    cluster.askVote('n4', 2, FIRST);
    cluster.restart();
    cluster.askVote('n5', 2, FIRST);
  },

  function ownVote(cluster) {
    const term = cluster.awaitElection();
    cluster.restart();
    cluster.askVote('n2', term);
    cluster.elect();
  },

  function termFromReply(cluster) {
    cluster.tell('n2', { type: 'append_result', term: cluster.elect() + 5, success: false, index: 0 });
    cluster.askVote('n3', 1);
    cluster.restart();
    cluster.askVote('n3', 2);
  },

  function leadersLog(cluster) {
    cluster.elect();
    cluster.expectSum('client1', add(1), 1, 'A missing key counts as 0.');
    cluster.restart();
    cluster.elect();
    cluster.expectValue(1, 'After a restart, the values must again reflect each committed entry once.');
  },

  (cluster, random) => manyLeaders(cluster, random, true),
];

const ONCE = 'A request that arrives again must not be executed again, and gets the same reply.';

export const DEDUPLICATION: readonly Script[] = [
  function retries(cluster) {
    cluster.elect();
    cluster.expectSum('client1', add(1), 1, ONCE);
    cluster.expectSum('client2', add(2), 3, 'Different clients use the same msg_id for different requests.');
    cluster.expectSum('client1', add(1), 1, ONCE);
    cluster.request('client1', add(4, 2));
    cluster.expectSum('client1', add(4, 2), 7, ONCE);
    cluster.expectValue(7, `${ONCE} Both copies may be in the log before the first is applied.`);
    cluster.request('client1', add(1));
    cluster.expectValue(7, 'A delayed copy of an older request must not be executed again.');
  },

  function failedRequest(cluster) {
    const cas: Request = { type: 'cas', key: 0, from: 1, to: 2, msg_id: 1 };
    cluster.elect();
    cluster.expectReply('client1', cas, KEY_MISSING, 'No client has written the key.');
    cluster.expectSum('client2', add(1), 1, 'A missing key counts as 0.');
    cluster.expectReply('client1', cas, KEY_MISSING, `${ONCE} This also holds if the reply was an error.`);
  },

  function lateRetry(cluster) {
    cluster.elect();
    cluster.expectSum('client1', add(1), 1, ONCE);
    for (let id = 1; id <= 12; id++) cluster.expectSum('client2', add(1, id), 1 + id, 'Each of these requests is new.');
    cluster.expectSum('client1', add(1), 1, `${ONCE} Any number of requests of other clients may lie in between.`);
  },

  function acrossLeaders(cluster) {
    cluster.append('n2', 1, [...FIRST, FIRST[1]], 0, 4, 4);
    for (const why of ['Followers must deduplicate too.', 'This also holds after a restart.']) {
      cluster.elect();
      cluster.expectSum('client2', add(2), 3, `${ONCE} ${why}`);
      cluster.expectValue(7, `${ONCE} ${why}`);
      cluster.restart();
    }
  },

  function repeatedValues(cluster) {
    const why = 'A write with a new msg_id is a new request, even if its value was written before.';
    cluster.elect();
    for (const [index, value] of [1, 1, 2, 1].entries())
      cluster.expectReply('client1', { type: 'write', key: 0, value, msg_id: index + 1 }, { type: 'write_ok' }, why);
    cluster.expectValue(1, why);
  },
];
