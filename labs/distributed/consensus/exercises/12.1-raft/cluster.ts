/** The other nodes and the clients, as the scripts play them against the learner's node n1. */
import { ERROR, type FilledTable, messageText, type Reply, type Request, type ScriptedNode } from 'crosscore/exercise';
import { type Log, logTable } from './logs.ts';
import { Referee } from './referee.ts';
import type { AppendEntries, Entry, Message, RequestVote, Rpc } from './solution.ts';

/** The handout states these limits. */
export const MAX_ELECTION_MS = 1000;
const MAX_ANSWER_MS = 3000;

/** Below every election timeout, because the limit on idle messages puts heartbeats at least 20 ms apart. */
const REPEAT_MS = 15;

/** Well below the 100 ms of silence after which the handout lets a leader step down. */
const KEEP_ALIVE_MS = 30;

/** A leader has given up without seeing a higher term, as it may if its followers are silent (CheckQuorum). */
export class SteppedDown extends Error {}

/** Most requests of the scripts add to one key, so its value shows which of them were executed, and how often. */
export function add(delta: number, msg_id = 1): Request {
  return { type: 'add', key: 0, delta, msg_id };
}

export function read(msg_id = 1): Request {
  return { type: 'read', key: 0, msg_id };
}

/** Each amount comes from a client of its own. */
export function entry(term: number, delta: number): Entry {
  return { term, command: { client: `client${delta}`, request: add(delta) } };
}

/** The fields of a reply that the scripts compare. */
export interface Outcome {
  readonly type: Reply['type'];
  readonly value?: number;
  readonly code?: number;
}

export function isRejection(reply: Reply | undefined): boolean {
  return reply?.type === 'error' && reply.code === ERROR.unavailable;
}

interface Serving {
  /** Who answers. Default: all peers. */
  readonly by?: readonly string[];
  /** They store entries only up to this index. */
  readonly upTo?: number;
  /** Each answer arrives twice. */
  readonly repeats?: boolean;
  /** Ends it early. */
  until?(): unknown;
}

export class Cluster {
  readonly referee: Referee;
  /** The logs of the peers, from index 1. */
  readonly logs: Map<string, Entry[]>;
  /** All that n1 has sent. */
  readonly sent: { readonly to: string; readonly message: Message }[] = [];
  readonly #node: ScriptedNode<Message>;
  /** By peer: the log with which it has last been a leader or candidate, unless it has followed n1 since. */
  readonly #rivalLogs = new Map<string, Log>();
  /** How much of `sent` the followers have seen. */
  #served = 0;
  #checks = 0;
  /** When n1 last started, or heard from a leader or a follower. */
  #contactMs = 0;
  /** By follower: when it last answered. */
  readonly #answeredMs = new Map<string, number>();
  #keepsAlive: boolean;

  /**
   * @param keepsAlive - followers that a script leaves silent repeat their last acknowledgement, so that a leader has no
   * reason to step down. Without it, the script ends with `SteppedDown` if the leader does.
   */
  constructor(node: ScriptedNode<Message>, keepsAlive: boolean) {
    this.#node = node;
    this.#keepsAlive = keepsAlive;
    this.referee = new Referee(node, () => this.#logTable());
    this.logs = new Map(node.peers.map((peer) => [peer, []]));
    node.onSend = (sending) => {
      const givesUp = sending.message.type === 'request_vote' || isRejection(sending.message as Reply);
      if (givesUp && this.referee.isLeader && !keepsAlive) throw new SteppedDown();
      this.referee.onSend(sending.to, sending.message);
      this.sent.push(sending);
    };
  }

  get peers(): readonly string[] {
    return this.#node.peers;
  }

  /** The fewest peers that are a majority together with n1. */
  get quorum(): readonly string[] {
    return this.peers.slice(0, this.referee.majority - 1);
  }

  fail(sentence: string, forgotten?: string): never {
    return this.referee.fail(sentence, forgotten);
  }

  #logTable(): FilledTable | undefined {
    const { log, commitIndex } = this.referee;
    const peers = this.peers.map((peer): [string, Log] => [peer, this.#rivalLogs.get(peer) ?? this.logs.get(peer)!]);
    const committed = commitIndex > 0 ? `the entries up to index ${commitIndex}` : 'no entry';
    return logTable(
      new Map([['n1', log], ...peers]),
      `That of n1 has what it has sent or had to accept. It may consider ${committed} committed.`,
    );
  }

  restart(): void {
    this.referee.onRestart();
    this.#node.restart();
    this.#contactMs = this.#node.nowMs;
  }

  /** @returns what n1 sends back in that step. */
  tell(from: string, message: Rpc): Message[] {
    this.referee.onReceive(from, message);
    if (message.type === 'append_result') this.#answeredMs.set(from, this.#node.nowMs);
    if (message.type === 'append_result' || message.type === 'append_entries') this.#contactMs = this.#node.nowMs;
    return this.#deliver(from, message);
  }

  #deliver(from: string, message: Rpc): Message[] {
    return this.#node.receive(from, message).flatMap((sending) => (sending.to === from ? [sending.message] : []));
  }

  /** Asks for n1's vote, and checks the answer. @param log - the candidate's. */
  askVote(from: string, term: number, log: readonly Entry[] = []): void {
    const { referee } = this;
    this.#rivalLogs.set(from, log);
    const [lastLogIndex, lastLogTerm] = [log.length, log.at(-1)?.term ?? 0];
    const [ownIndex, ownTerm] = [referee.log.length, referee.log.at(-1)?.term ?? 0];
    const isUpToDate = lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= ownIndex);
    const [isStale, isFree] = [term < referee.term, !referee.votedFor.has(term)];
    const isDue = !isStale && isFree && isUpToDate && !(term === referee.term && referee.knowsLeader);
    const isGranted = this.#isGranted(from, { type: 'request_vote', term, lastLogIndex, lastLogTerm }, isDue);
    const logs = `${from}'s log ends at index ${lastLogIndex} with term ${lastLogTerm}, and n1's at index ${ownIndex} with term ${ownTerm}`;
    if (isGranted && isStale) this.fail(`n1 is in term ${referee.term}, but granted a request_vote of term ${term}.`);
    if (isGranted && !isUpToDate)
      this.fail(
        `n1 voted for a candidate that may lack committed entries (the election restriction): ${logs}.`,
        'the log',
      );
    if (!isGranted && isDue)
      this.fail(`n1 did not vote for ${from}, although it has not voted in term ${term}. ${logs}.`, 'the log');
  }

  /** A node may ignore candidates while its leader seems alive. It is then asked again when that is over. */
  #isGranted(from: string, request: RequestVote, isDue: boolean): boolean {
    const { referee } = this;
    const { term } = request;
    const grants = (answers: Message[]): boolean => answers.some((answer) => answer.type === 'vote' && answer.granted);
    if (referee.knowsLeader || this.#node.nowMs - this.#contactMs < MAX_ELECTION_MS) {
      referee.offeredTerm = term;
      const isGranted = grants(this.#deliver(from, request));
      if (isGranted || (referee.term >= term && !isDue)) return isGranted;
      if (referee.knowsLeader) this.tell(from, { type: 'vote', term, granted: false });
      this.#node.pause(MAX_ELECTION_MS);
    }
    return grants(this.tell(from, request));
  }

  /**
   * Sends the entries of a leader's log after index `prev` and up to `last`, and checks the answer.
   *
   * @returns whether n1 had to accept them.
   */
  append(
    from: string,
    term: number,
    log: readonly Entry[],
    prev: number,
    last = log.length,
    leaderCommit = 0,
  ): boolean {
    const { referee } = this;
    this.#rivalLogs.set(from, log);
    const [prevLogTerm, entries] = [log[prev - 1]?.term ?? 0, log.slice(prev, last)];
    const own = prev === 0 ? 0 : referee.log[prev - 1]?.term;
    const isStale = term < referee.term;
    const isDue = !isStale && own === prevLogTerm;
    if (isDue) {
      for (let at = prev; at < last; at++)
        if (referee.log[at]?.term !== log[at].term) referee.log = log.slice(0, at + 1);
      referee.commitIndex = Math.max(referee.commitIndex, Math.min(leaderCommit, last));
    }
    const answers = this.tell(from, {
      type: 'append_entries',
      term,
      prevLogIndex: prev,
      prevLogTerm,
      entries,
      leaderCommit,
    });
    const result = answers.find((answer) => answer.type === 'append_result');
    const what = `${from}'s append_entries with prevLogIndex ${prev} and prevLogTerm ${prevLogTerm}`;
    if (!result) return isStale ? false : this.fail(`n1 did not answer ${what}.`);
    if (result.success && isStale)
      this.fail(`n1 is in term ${referee.term}, but accepted an append_entries of term ${term}.`);
    if (result.success && !isDue)
      this.fail(
        `n1 accepted ${what}, but ${own === undefined ? 'its log should end before that index' : `its entry there has term ${own}`} (the consistency check).`,
        'the log',
      );
    if (!result.success && isDue)
      this.fail(
        `n1 rejected ${what}, although ${prev === 0 ? 'every log matches at index 0' : 'it has acknowledged that entry. Only a conflicting entry may truncate a log'}.`,
        'the log',
      );
    const matches =
      result.index >= last &&
      result.index <= log.length &&
      (result.index === last || referee.log[result.index - 1] === log[result.index - 1]);
    if (isDue && !matches)
      this.fail(
        `Expected index ${last} in the answer to ${what}, found ${result.index}. The logs are known to match only up to the last entry of the message.`,
      );
    return isDue;
  }

  /**
   * Lets time pass without a leader until n1 starts an election.
   *
   * @param noise - arrives again and again meanwhile, and must not delay the election.
   * @returns its term.
   */
  awaitElection(noise?: { readonly text: string; send(): void }): number {
    const [start, term] = [this.sent.length, this.referee.term];
    const asked = (): Set<string> =>
      new Set(
        this.sent
          .slice(start)
          .flatMap(({ to, message }) => (message.type === 'request_vote' && message.term > term ? [to] : [])),
      );
    const hasAskedAll = (): boolean => asked().size === this.peers.length;
    // The noise takes steps, which can delay the node's timers.
    if (noise) this.repeat(2 * MAX_ELECTION_MS, noise.send, hasAskedAll);
    else this.serve(MAX_ELECTION_MS, { by: [], until: hasAskedAll });
    if (!hasAskedAll())
      this.fail(
        `n1 has heard no leader for ${MAX_ELECTION_MS} ms, but has not asked all peers for their votes in a term after ${term}.${noise ? ` ${noise.text} must not restart the election timer.` : ''}`,
      );
    return this.referee.term;
  }

  /** Calls `send` more often than any election timer can expire. All that n1 sends meanwhile is lost. */
  repeat(ms: number, send: () => void, until: () => boolean): void {
    const endMs = this.#node.nowMs + ms;
    while (this.#node.nowMs < endMs && !until()) {
      send();
      this.serve(REPEAT_MS, { by: [], until });
    }
  }

  /** Lets n1 win its next election. @returns its term. */
  elect(voters = this.quorum): number {
    const term = this.awaitElection();
    for (const voter of voters) this.tell(voter, { type: 'vote', term, granted: true });
    const isLeading = (): boolean =>
      this.sent.some(({ message }) => message.type === 'append_entries' && message.term === term);
    this.serve(MAX_ELECTION_MS, { by: [], until: isLeading });
    if (!isLeading())
      this.fail(
        `n1 has ${voters.length + 1} of ${this.peers.length + 1} votes in term ${term}, its own included, but sends no append_entries.`,
      );
    return term;
  }

  /** Lets time pass, in which n1's timers fire and followers answer its append_entries. All else is lost. */
  serve(ms: number, { by = this.peers, upTo = Number.POSITIVE_INFINITY, repeats = false, until }: Serving = {}): void {
    const endMs = this.#node.nowMs + ms;
    /** A follower that has stored all that it will says so once, or a leader might resend without pause. */
    const full = new Set<string>();
    while (this.#node.nowMs < endMs && !until?.()) {
      if (this.#served === this.sent.length) {
        if (this.#keepsAlive && this.referee.isLeader) this.#keepAlive(endMs);
        else this.#node.fireTimer(endMs);
        continue;
      }
      const { to, message } = this.sent[this.#served++];
      if (message.type !== 'append_entries' || !by.includes(to) || full.has(to)) continue;
      const result = this.#follow(to, message, upTo);
      if (result.success && result.index === upTo) full.add(to);
      this.tell(to, result);
      if (repeats) this.tell(to, result);
      this.#node.fireTimer(this.#node.nowMs);
    }
  }

  /** Lets the silent followers answer without news, and a little time pass. */
  #keepAlive(endMs: number): void {
    const { term } = this.referee;
    const { nowMs } = this.#node;
    const silent = this.peers.filter((peer) => nowMs - (this.#answeredMs.get(peer) ?? 0) >= KEEP_ALIVE_MS);
    for (const peer of silent) {
      const last = this.sent.findLast(({ to }) => to === peer)?.message;
      if (last?.type !== 'append_entries') continue;
      const reply = last.msg_id !== undefined && { in_reply_to: last.msg_id };
      this.tell(peer, {
        type: 'append_result',
        term,
        success: true,
        index: this.referee.acknowledgedBy(peer),
        ...reply,
      });
    }
    this.#node.fireTimer(Math.min(endMs, this.#node.nowMs + KEEP_ALIVE_MS));
  }

  /**
   * Waits for n1's next append_entries to all followers, who are silent from then on.
   *
   * @returns their answers, which are still on their way.
   */
  delayAnswers(): [from: string, answer: Rpc][] {
    this.#keepsAlive = false;
    const start = this.sent.length;
    const appends = () =>
      this.sent.slice(start).flatMap(({ to, message }) => (message.type === 'append_entries' ? [{ to, message }] : []));
    this.serve(MAX_ELECTION_MS, {
      by: [],
      until: () => this.peers.every((peer) => appends().some(({ to }) => to === peer)),
    });
    return appends().map(({ to, message }) => [to, this.#follow(to, message, Number.POSITIVE_INFINITY)]);
  }

  /** Whether n1 copies the msg_id when it refuses an append_entries of `term`, an earlier one. */
  echoesWhenRefusing(from: string, term: number): boolean {
    const empty = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
    const answers = this.tell(from, { type: 'append_entries', term, msg_id: 1, ...empty });
    return answers.some((answer) => answer.type === 'append_result' && answer.in_reply_to === 1);
  }

  #follow(follower: string, { term, prevLogIndex, prevLogTerm, entries, msg_id }: AppendEntries, upTo: number) {
    const log = this.logs.get(follower)!;
    this.#rivalLogs.delete(follower);
    const result = { type: 'append_result', term, ...(msg_id !== undefined && { in_reply_to: msg_id }) } as const;
    if (prevLogIndex > 0 && log[prevLogIndex - 1]?.term !== prevLogTerm)
      return { ...result, success: false, index: Math.min(prevLogIndex - 1, log.length) };
    const index = Math.min(prevLogIndex + entries.length, upTo);
    for (let at = prevLogIndex; at < index; at++)
      if (log[at]?.term !== entries[at - prevLogIndex].term) log.splice(at, log.length, entries[at - prevLogIndex]);
    return { ...result, success: true, index };
  }

  /** @returns a function that gives the replies to this request from now on. */
  request(client: string, request: Request): () => Reply[] {
    const start = this.sent.length;
    this.#node.receive(client, request);
    return () =>
      this.sent
        .slice(start)
        .flatMap(({ to, message }) =>
          to === client && (message as Reply).in_reply_to === request.msg_id ? [message as Reply] : [],
        );
  }

  /** A request that n1 sends to its followers, of which none answers. @returns the index of its entry. */
  propose(client: string, request: Request): number {
    this.request(client, request);
    const index = (): number => this.referee.indexOf(client, request.msg_id);
    // A leader may hold new entries back until a follower has answered, so they acknowledge index 0.
    this.serve(MAX_ANSWER_MS, { upTo: 0, until: index });
    return index();
  }

  /** A request that the leader n1 must answer in this way. @param why - explains a wrong reply. */
  expectReply(client: string, request: Request, expected: Outcome, why: string, by = this.quorum): void {
    const replies = this.request(client, request);
    this.serve(MAX_ANSWER_MS, { by, until: () => replies().length });
    const [reply] = replies();
    const what = `request #${request.msg_id} of ${client}`;
    if (!reply)
      this.fail(`n1 leads and a majority answers it, but after ${MAX_ANSWER_MS} ms it has not replied to ${what}.`);
    if (isRejection(reply))
      this.fail(
        `n1 has won an election, but rejected ${what}. A leader that a majority answers steps down only when it sees a higher term.`,
      );
    if (Object.entries(expected).some(([field, value]) => Reflect.get(reply, field) !== value))
      this.fail(`Expected '${messageText(expected)}' for ${what}, found '${messageText(reply)}'. ${why}`);
  }

  expectSum(client: string, request: Request, value: number, why: string, by = this.quorum): void {
    this.expectReply(client, request, { type: 'add_ok', value }, why, by);
  }

  /** Looks at the value through the leader n1, as a new client. */
  expectValue(value: number, why: string): void {
    this.expectSum(`client${String.fromCharCode(65 + this.#checks++)}`, add(0), value, why);
  }
}
