import { defineExercise, type Random, type ScriptedNode, scriptStage, storeOnThreads } from 'crosscore/exercise';
import { Cluster, SteppedDown } from './cluster.ts';
import { showingLogs } from './logs.ts';
import { MISTAKES } from './mistakes.ts';
import { COMMIT, DEDUPLICATION, ELECTIONS, FOLLOWER, LEADER, PERSISTENCE, type Script, VOTES } from './scripts.ts';
import type { Message } from './solution.ts';
import { faults, keyValueStore, messagesPerWrite, oneLeader, type Raft } from './whole-cluster.ts';

type Attempt = (node: ScriptedNode<Message>, trial: { readonly random: Random }) => void;

/** If a leader steps down because the script leaves its followers silent, a new node gets followers that are not. */
function attemptsAt(script: Script): Attempt[] {
  let hasSteppedDown = false;
  return [
    (node, { random }) => {
      hasSteppedDown = false;
      try {
        script(new Cluster(node, false), random);
      } catch (error) {
        if (!(error instanceof SteppedDown)) throw error;
        hasSteppedDown = true;
      }
    },
    (node, { random }) => {
      if (hasSteppedDown) script(new Cluster(node, true), random);
    },
  ];
}

const scripted = (name: string, sizes: readonly number[], scripts: readonly Script[], property: string) =>
  scriptStage<Message>({
    ...{ name, property, sizes, seeds: 1 },
    nodes: ({ size }) => Array.from({ length: size }, (_, i) => `n${i + 1}`),
    scripts: scripts.flatMap(attemptsAt),
  });

export default defineExercise<Raft>({
  id: '12.1',
  title: 'Raft',
  task: 'Build a linearizable key-value store with Raft: elections, log replication, the commit rule, persistence and deduplication.',
  minutes: 240,
  writes: 'program',
  stages: [
    scripted('votes', [3], VOTES, 'A node votes for the first candidate of each term, and for no other.'),
    scripted(
      'elections',
      [3, 4, 5],
      ELECTIONS,
      'A node leads exactly if a majority has voted for it in the latest term.',
    ),
    oneLeader,
    scripted(
      'follower',
      [5],
      FOLLOWER,
      "A follower's log comes to match the leader's, and it votes only for logs that are up to date.",
    ),
    scripted(
      'leader',
      [3, 4, 5],
      LEADER,
      "A leader repairs its followers' logs, and replies once a majority stores the request.",
    ),
    scripted('commit rule', [5], COMMIT, 'No node commits or applies an entry that a later leader could overwrite.'),
    scripted('persistence', [5], PERSISTENCE, 'A node keeps its term, its vote and its log through a crash.'),
    scripted(
      'deduplication',
      [3],
      DEDUPLICATION,
      'A request takes effect once, however often and wherever it is retried.',
    ),
    showingLogs(keyValueStore),
    showingLogs(faults),
  ],
  threads: storeOnThreads({ property: "The clients' history is linearizable.", consistency: 'linearizable' }),
  hints: [
    'Work stage by stage: the first three need no log and no clients. For each message, ask what its term says about you and about its sender, and whether it could be a delayed one or a duplicate.',
    "Keep term, votedFor and log on disk, with a placeholder of term 0 at index 0. Begin each RPC by adopting a higher term, which clears the vote and makes you a follower; ignore replies of any other term. A leader keeps two numbers per follower and resets both when it is elected: nextIndex, the next entry to send, and matchIndex, the last one acknowledged. Put every request into the log, reads too, and reply when you apply it. The table of each client's last reply belongs to the state machine, so every node updates it when it applies an entry.",
    "Election timer, 150 to 300 ms: term + 1, vote for yourself, send request_vote, collect voters in a Set. Restart it when you grant a vote, hear the current leader, or stop leading. Vote: grant if the term is yours, votedFor is null or the candidate, and (lastLogTerm, lastLogIndex) is at least your own, compared in that order. Leader, every 50 ms and on each request: send log.slice(nextIndex). Follower: reject unless log[prevLogIndex]?.term === prevLogTerm; for each entry whose term differs from yours at its index, truncate there and append it; commit up to min(leaderCommit, prevLogIndex + entries.length). Result: on success raise matchIndex to index, and in both cases go on from index + 1. Commit the highest N that a majority stores and for which log[N].term is your term. Apply: if msg_id is not above that of the client's last reply, do not execute.",
  ],
  mistakes: MISTAKES,
  chart: {
    title: 'How many messages does a write take?',
    x: { label: 'nodes', values: [3, 5, 7, 9] },
    y: { label: 'messages between nodes' },
    law: { text: '2 per follower', at: (nodes) => 2 * (nodes - 1) },
    measure: ({ program }, nodes) => messagesPerWrite(program, nodes),
  },
});
