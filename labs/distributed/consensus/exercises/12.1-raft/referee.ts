/** Checks every message of one node against Raft's rules. It knows only what the node has received and sent. */
import { counted, ERROR, type FilledTable, messageText, type Reply, type ScriptedNode } from 'crosscore/exercise';
import type { AppendEntries, Entry, Message, RequestVote, Rpc } from './solution.ts';

/** The fields of each message, with their types. */
const FIELDS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  request_vote: { term: 'integer', lastLogIndex: 'integer', lastLogTerm: 'integer' },
  vote: { term: 'integer', granted: 'boolean' },
  append_entries: {
    ...{ term: 'integer', prevLogIndex: 'integer', prevLogTerm: 'integer' },
    ...{ entries: 'array', leaderCommit: 'integer' },
  },
  append_result: { term: 'integer', success: 'boolean', index: 'integer' },
};

/** A sentence if the message is not one of the handout's. */
export function malformed(message: Message): string | undefined {
  const found = `found '${messageText(message)}'`;
  const fields = FIELDS[message.type];
  if (!fields) return `Expected only ${Object.keys(FIELDS).join(', ')} between nodes, ${found}.`;
  const typeOf = (value: unknown): string =>
    Array.isArray(value) ? 'array' : Number.isInteger(value) ? 'integer' : typeof value;
  for (const [name, type] of Object.entries(fields))
    if (typeOf(Reflect.get(message, name)) !== type)
      return `Expected the ${type} '${name}' in ${message.type}, ${found}.`;
  const isEntry = (entry: Entry): boolean =>
    Number.isInteger(entry?.term) && (!entry.command || Boolean(entry.command.client && entry.command.request));
  if (message.type === 'append_entries' && !message.entries.every(isEntry))
    return `Expected entries of the form { term, command: { client, request } }, ${found}.`;
}

export class Referee {
  /** The highest term that the node has seen. */
  term = 0;
  /** What the node is known to store, from index 1. A leader may have more entries, which it has not sent yet. */
  log: Entry[] = [];
  /** The highest index that the node may consider committed. */
  commitIndex = 0;
  /** By term. */
  readonly votedFor = new Map<number, string>();
  /** The term of a request_vote that the node may ignore. It has seen that term only if it uses it. */
  offeredTerm = 0;
  readonly #node: ScriptedNode<Message>;
  readonly #logs: () => FilledTable | undefined;
  /** Of the current term: who has voted for the node, who else leads, and what each follower has acknowledged. */
  #voters = new Set<string>();
  #rival: string | undefined;
  #acknowledged = new Map<string, number>();
  #hasResigned = false;
  #hasRestarted = false;

  /** @param logs - is shown with a failure. */
  constructor(node: ScriptedNode<Message>, logs: () => FilledTable | undefined) {
    this.#node = node;
    this.#logs = logs;
  }

  get majority(): number {
    return ((this.#node.peers.length + 1) >> 1) + 1;
  }

  /** The node has won the current term, and has not restarted since. */
  get isLeader(): boolean {
    return !this.#rival && !this.#hasResigned && this.#voters.size + 1 >= this.majority;
  }

  /** The node leads the current term, or has heard who does. */
  get knowsLeader(): boolean {
    return this.isLeader || this.#rival !== undefined;
  }

  /** The last index that a follower has acknowledged in the current term. */
  acknowledgedBy(follower: string): number {
    return this.#acknowledged.get(follower) ?? 0;
  }

  onRestart(): void {
    this.#hasResigned = true;
    this.#hasRestarted = true;
  }

  /** Ends the script. After a crash, the likely cause is a variable that was not on disk. */
  fail(sentence: string, forgotten?: string): never {
    const cause = forgotten && this.#hasRestarted ? ` It has restarted: is ${forgotten} in context.disk?` : '';
    return this.#node.fail(sentence + cause, this.#logs());
  }

  onReceive(from: string, message: Rpc): void {
    this.#enter(message.term);
    if (message.term < this.term) return;
    if (message.type === 'vote' && message.granted) this.#voters.add(from);
    if (message.type === 'append_entries') this.#rival = from;
    if (message.type !== 'append_result' || !message.success) return;
    this.#acknowledged.set(from, Math.max(message.index, this.#acknowledged.get(from) ?? 0));
    for (let index = this.commitIndex + 1; index <= message.index; index++)
      if (this.#copiesOf(index) >= this.majority && this.log[index - 1]?.term === this.term) this.commitIndex = index;
  }

  onSend(to: string, message: Message): void {
    if (!this.#node.peers.includes(to)) {
      this.#onReply(to, message as Reply);
      return;
    }
    const sentence = malformed(message);
    if (sentence) this.fail(sentence);
    const rpc = message as Rpc;
    if (rpc.term === this.offeredTerm) this.#enter(rpc.term);
    if (rpc.term < this.term)
      this.fail(`n1 sent ${rpc.type} with term ${rpc.term}, although it has seen term ${this.term}.`, 'the term');
    if (rpc.type === 'request_vote') this.#onRequestVote(rpc);
    else if (rpc.term > this.term)
      this.fail(`n1 sent ${rpc.type} with term ${rpc.term}, for which no node has held an election.`);
    else if (rpc.type === 'vote' && rpc.granted) this.#vote(to);
    else if (rpc.type === 'append_entries') this.#onAppend(rpc);
  }

  #enter(term: number): void {
    if (term <= this.term) return;
    this.term = term;
    this.#voters = new Set();
    this.#rival = undefined;
    this.#hasResigned = false;
    this.#acknowledged = new Map();
  }

  #copiesOf(index: number): number {
    return 1 + [...this.#acknowledged.values()].filter((last) => last >= index).length;
  }

  #vote(candidate: string): void {
    const first = this.votedFor.get(this.term) ?? candidate;
    if (first !== candidate)
      this.fail(
        `n1 voted twice in term ${this.term}, for ${first} and for ${candidate}, so that term can have two leaders.`,
        'the vote',
      );
    this.votedFor.set(this.term, candidate);
  }

  #onRequestVote({ term, lastLogIndex, lastLogTerm }: RequestVote): void {
    this.#enter(term);
    this.#vote('n1');
    const [index, last] = [this.log.length, this.log.at(-1)?.term ?? 0];
    const mayHaveMore = lastLogIndex > index && this.votedFor.get(lastLogTerm) === 'n1' && lastLogTerm < term;
    if (!mayHaveMore && (lastLogIndex !== index || lastLogTerm !== last))
      this.fail(
        `Expected lastLogIndex ${index} and lastLogTerm ${last} in n1's request_vote, found ${lastLogIndex} and ${lastLogTerm}.`,
        'the log',
      );
  }

  #onAppend({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries): void {
    if (this.#rival)
      this.fail(
        `n1 acts as the leader of term ${term}, although it has heard from ${this.#rival}, who leads that term.`,
      );
    const votes = this.#voters.size + 1;
    if (votes < this.majority)
      this.fail(
        `n1 acts as the leader of term ${term} with ${counted(votes, 'vote')}, its own included. It needs ${this.majority}, granted by different nodes in that term.`,
      );
    const known = prevLogIndex === 0 ? 0 : (this.log[prevLogIndex - 1]?.term ?? prevLogTerm);
    if (prevLogIndex < 0 || prevLogTerm !== known)
      this.fail(
        `n1 sent prevLogIndex ${prevLogIndex} with prevLogTerm ${prevLogTerm}, but it has no such entry. Indices start at 1.`,
      );
    for (const [nth, entry] of entries.entries()) {
      const old = this.log[prevLogIndex + nth];
      if (old && old.term !== entry.term)
        this.fail(
          `n1 sent entry ${prevLogIndex + nth + 1} with term ${entry.term}, but that entry has term ${old.term}. A leader never changes its entries.`,
        );
      this.log[prevLogIndex + nth] = entry;
    }
    if (leaderCommit > this.commitIndex)
      this.fail(`n1 sent leaderCommit ${leaderCommit}, but ${this.#whyUncommitted(leaderCommit)}`);
  }

  #onReply(client: string, reply: Reply): void {
    if (!client.startsWith('client') || !Number.isInteger(reply.in_reply_to))
      this.fail(
        `Expected a message to a peer, or a reply to a client with in_reply_to, found '${messageText(reply)}' to ${client}.`,
      );
    if (reply.type === 'read_ok' || (reply.type === 'error' && reply.code !== ERROR.preconditionFailed)) return;
    const index = this.indexOf(client, reply.in_reply_to);
    const said = `n1 answered request #${reply.in_reply_to} of ${client}, but`;
    if (index === 0) this.fail(`${said} it is in no entry that n1 has replicated and still stores.`);
    if (index > this.commitIndex) this.fail(`${said} ${this.#whyUncommitted(index)}`);
  }

  /** Of the first entry with that request. 0: there is none. */
  indexOf(client: string, id: number): number {
    return 1 + this.log.findIndex((entry) => entry?.command?.client === client && entry.command.request.msg_id === id);
  }

  #whyUncommitted(index: number): string {
    const copies = this.#copiesOf(index);
    if (copies < this.majority)
      return `entry ${index} is not committed: in term ${this.term}, ${counted(copies - 1, 'follower')} acknowledged it, and it needs ${this.majority - 1}.`;
    return `entry ${index} is of term ${this.log[index - 1]?.term}, and a majority has no entry of the current term ${this.term} yet. A later leader can still overwrite it (figure 8 of the paper).`;
  }
}
