/**
 * A key-value store that is replicated with Raft (Ongaro and Ousterhout, In search of an understandable consensus
 * algorithm, 2014). Every node runs this program, and its peers are all other nodes. The handout specifies the messages.
 */
import type { Body, Context, NodeProgram } from '../../../../../src/net/program.ts';
import {
  type Command,
  execute,
  isRequest,
  type Reply,
  type Request,
  replyTo,
  unavailable,
} from '../../../../../src/replication/kv.ts';

export interface Entry {
  readonly term: number;
  /** `{ client, request }`, or null in a no-op entry. */
  readonly command: Command | null;
}

export interface RequestVote extends Body {
  readonly type: 'request_vote';
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface Vote extends Body {
  readonly type: 'vote';
  readonly term: number;
  readonly granted: boolean;
}

export interface AppendEntries extends Body {
  readonly type: 'append_entries';
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

export interface AppendResult extends Body {
  readonly type: 'append_result';
  readonly term: number;
  readonly success: boolean;
  /** With success, the logs match up to here. Otherwise, the `prevLogIndex` to try next. */
  readonly index: number;
}

export type Rpc = RequestVote | Vote | AppendEntries | AppendResult;
export type Message = Rpc | Request | Reply;

interface Disk {
  // #omit What must survive a crash.
  term: number;
  votedFor: string | null;
  /** Index 0 holds a placeholder of term 0. */
  readonly log: Entry[];
  // #end
}

interface State {
  // #omit What a crash may erase.
  role: 'follower' | 'candidate' | 'leader';
  leader: string | null;
  votes: Set<string>;
  readonly nextIndex: Map<string, number>;
  readonly matchIndex: Map<string, number>;
  commitIndex: number;
  readonly values: Map<number, number>;
  /** By client: the reply to its latest request. */
  readonly replies: Map<string, Reply>;
  // #end
}

/** The context, once `init` has set the disk. */
type Raft = Context<State, Message, Disk> & { readonly disk: Disk };

export default {
  init(context) {
    // #hole start as a follower, for the first time or after a crash
    context.disk ??= { term: 0, votedFor: null, log: [{ term: 0, command: null }] };
    context.state = {
      ...{ role: 'follower', leader: null, votes: new Set(), nextIndex: new Map(), matchIndex: new Map() },
      ...{ commitIndex: 0, values: new Map(), replies: new Map() },
    };
    resetElectionTimer(context as Raft);
    // #end
  },

  onMessage(context: Raft, from, message) {
    if (isRequest(message)) onRequest(context, from, message);
    else onRpc(context, from, message as Rpc);
  },

  onTimer(context: Raft, name) {
    // #hole handle the timer `name`, which you have set
    if (name === 'election') startElection(context);
    else if (context.state.role === 'leader') sendHeartbeats(context);
    // #end
  },
} satisfies NodeProgram<State, Message, Disk>;

function onRpc(context: Raft, from: string, message: Rpc): void {
  // #hole handle a message of another node, beginning with request_vote
  const { state, disk } = context;
  if (message.term > disk.term) stepDown(context, message.term);
  if (message.type === 'request_vote') onRequestVote(context, from, message);
  else if (message.type === 'append_entries') onAppendEntries(context, from, message);
  else if (message.type === 'vote') {
    if (message.term === disk.term && state.role === 'candidate' && message.granted) countVote(context, from);
  } else if (message.term === disk.term && state.role === 'leader') onAppendResult(context, from, message);
  // #end
}

/** `execute(request, value)` returns the key's new value and a result, which `replyTo(request, result)` makes a reply. */
function onRequest(context: Raft, client: string, request: Request): void {
  // #hole get the request committed, or reject it with unavailable(request, leader)
  if (context.state.role !== 'leader') context.send(client, unavailable(request, context.state.leader));
  else {
    context.disk.log.push({ term: context.disk.term, command: { client, request } });
    for (const peer of context.peers) replicate(context, peer);
    advanceCommit(context);
  }
  // #end
}

// #omit Your own constants and functions.
const HEARTBEAT_MS = 50;
const ELECTION_MS = 150;

function isMajority({ peers }: Raft, count: number): boolean {
  return 2 * count > peers.length + 1;
}

function resetElectionTimer(context: Raft): void {
  context.resetTimer('election', ELECTION_MS, 2 * ELECTION_MS);
}

function stepDown(context: Raft, term: number): void {
  const { state, disk } = context;
  if (state.role === 'leader') resetElectionTimer(context);
  disk.term = term;
  disk.votedFor = null;
  state.role = 'follower';
  state.leader = null;
}

function startElection(context: Raft): void {
  const { state, disk } = context;
  stepDown(context, disk.term + 1);
  state.role = 'candidate';
  state.votes = new Set();
  disk.votedFor = context.self;
  resetElectionTimer(context);
  const lastLogIndex = disk.log.length - 1;
  const lastLogTerm = disk.log[lastLogIndex].term;
  for (const peer of context.peers)
    context.send(peer, { type: 'request_vote', term: disk.term, lastLogIndex, lastLogTerm });
  countVote(context, context.self);
}

function onRequestVote(context: Raft, candidate: string, { term, lastLogIndex, lastLogTerm }: RequestVote): void {
  const { disk } = context;
  const ownTerm = disk.log[disk.log.length - 1].term;
  const isUpToDate = lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= disk.log.length - 1);
  const granted = term === disk.term && (disk.votedFor ?? candidate) === candidate && isUpToDate;
  if (granted) {
    disk.votedFor = candidate;
    resetElectionTimer(context);
  }
  context.send(candidate, { type: 'vote', term: disk.term, granted });
}

function countVote(context: Raft, voter: string): void {
  const { state, disk } = context;
  state.votes.add(voter);
  if (!isMajority(context, state.votes.size)) return;
  state.role = 'leader';
  for (const peer of context.peers) {
    state.nextIndex.set(peer, disk.log.length);
    state.matchIndex.set(peer, 0);
  }
  context.cancelTimer('election');
  sendHeartbeats(context);
}

function sendHeartbeats(context: Raft): void {
  for (const peer of context.peers) replicate(context, peer);
  context.resetTimer('heartbeat', HEARTBEAT_MS);
}

function replicate(context: Raft, peer: string): void {
  const { term, log } = context.disk;
  const prevLogIndex = context.state.nextIndex.get(peer)! - 1;
  context.send(peer, {
    ...{ type: 'append_entries', term, prevLogIndex, prevLogTerm: log[prevLogIndex].term },
    ...{ entries: log.slice(prevLogIndex + 1), leaderCommit: context.state.commitIndex },
  });
}

function onAppendEntries(context: Raft, leader: string, message: AppendEntries): void {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  const { term, log } = context.disk;
  const isCurrent = message.term === term;
  if (isCurrent) {
    context.state.role = 'follower';
    context.state.leader = leader;
    resetElectionTimer(context);
  }
  if (!isCurrent || log[prevLogIndex]?.term !== prevLogTerm) {
    const index = Math.max(0, Math.min(prevLogIndex, log.length) - 1);
    context.send(leader, { type: 'append_result', term, success: false, index });
    return;
  }
  let index = prevLogIndex;
  for (const entry of entries) {
    index++;
    // Only a conflict truncates: a delayed message must not remove entries that were acknowledged since.
    if (log[index]?.term !== entry.term) log.splice(index, log.length, entry);
  }
  commitUpTo(context, Math.min(leaderCommit, index));
  context.send(leader, { type: 'append_result', term, success: true, index });
}

function onAppendResult(context: Raft, follower: string, { success, index }: AppendResult): void {
  const { nextIndex, matchIndex } = context.state;
  if (success) {
    matchIndex.set(follower, Math.max(matchIndex.get(follower)!, index));
    nextIndex.set(follower, matchIndex.get(follower)! + 1);
    advanceCommit(context);
  } else if (index + 1 < nextIndex.get(follower)!) {
    nextIndex.set(follower, index + 1);
    replicate(context, follower);
  }
}

function advanceCommit(context: Raft): void {
  const { state, disk } = context;
  for (let index = state.commitIndex + 1; index < disk.log.length; index++) {
    const copies = 1 + context.peers.filter((peer) => state.matchIndex.get(peer)! >= index).length;
    // A later leader could still overwrite an entry of an earlier term, even if a majority stores it.
    if (isMajority(context, copies) && disk.log[index].term === disk.term) commitUpTo(context, index);
  }
}

function commitUpTo(context: Raft, index: number): void {
  const { state, disk } = context;
  while (state.commitIndex < index) {
    const { command } = disk.log[++state.commitIndex];
    if (command === null) continue;
    const reply = apply(state, command);
    if (state.role === 'leader') context.send(command.client, reply);
  }
}

/** A client ignores the reply to a request that it no longer waits for. */
function apply({ values, replies }: State, { client, request }: Command): Reply {
  const last = replies.get(client);
  if (last && request.msg_id <= last.in_reply_to) return last;
  const { value, result } = execute(request, values.get(request.key));
  if (value !== undefined) values.set(request.key, value);
  replies.set(client, replyTo(request, result));
  return replies.get(client)!;
}
// #end
