/** The leader and the clients, as the scripts play them against the learner's replica n1. */
import { ERROR, messageText, type Reply, type ScriptedNode } from 'crosscore/exercise';
import type { Entry, Message, Read } from './solution.ts';

/** For what needs no further message. The handout states it. */
const MAX_DELAY_MS = 50;
const RETRY_MS = 300;
const MAX_RETRIES = 20;
const MANY_READS = 150;

/** Entry i writes the value 10 i to key 0, so a value tells which position a read reflects. */
export class World {
  readonly #node: ScriptedNode<Message>;
  readonly #log: Entry[] = [];
  readonly #sent: { readonly to: string; readonly message: Message }[] = [];
  /** By client: how often its request has arrived again. */
  readonly #retries = new Map<string, number>();
  #requests = 0;
  /** How much of `sent` the leader has seen. */
  #seen = 0;

  constructor(node: ScriptedNode<Message>) {
    this.#node = node;
    node.onSend = (sending) => {
      if (sending.message.type === 'propose' && sending.message.request?.type === 'read')
        node.fail('n1 proposed a read. Reads must stay out of the log, which every replica has to process.');
      const { to, message } = sending;
      if (to !== 'leader' && this.#repliesTo(to, (message as Reply).in_reply_to).length > (this.#retries.get(to) ?? 0))
        node.fail(`n1 answered the same request of ${to} twice. A replica must forget a request that it has answered.`);
      this.#sent.push(sending);
    };
  }

  fail(sentence: string): never {
    return this.#node.fail(sentence);
  }

  restart(): void {
    this.#node.restart();
  }

  /** Delivers a message, and lets a little time pass. */
  tell(from: string, message: Message, waitMs = MAX_DELAY_MS): void {
    this.#node.receive(from, message);
    for (const endMs = this.#node.nowMs + waitMs; this.#node.fireTimer(endMs); );
  }

  /** Commits writes of which n1 does not hear yet. */
  write(count: number, client = 'client99', replica = 'n2'): void {
    for (let nth = 0; nth < count; nth++) {
      const position = this.#log.length + 1;
      this.#log.push({ client, replica, request: { type: 'write', key: 0, value: 10 * position, msg_id: position } });
    }
  }

  /** Commits a write of the value that a later position will write again. No read may end at this entry. */
  writeValueOf(position: number): void {
    const request = { type: 'write', key: 0, value: 10 * position, msg_id: this.#log.length + 1 } as const;
    this.#log.push({ client: 'client99', replica: 'n2', request });
  }

  /** Commits an earlier entry again, as happens if a client retries. It takes a position but has no effect. */
  repeat(position: number): void {
    this.#log.push(this.#log[position - 1]);
  }

  /** Sends n1 the entries after one position and up to another. */
  commit(after: number, upTo = this.#log.length, waitMs = MAX_DELAY_MS): void {
    this.tell('leader', { type: 'commit', after, entries: this.#log.slice(after, upTo) }, waitMs);
  }

  /** A write of client1 through n1, which gets its entry together with this many earlier and later ones. */
  ownWrite(applied: number, others: number): void {
    this.write(others);
    this.write(1, 'client1', 'n1');
    const [position, { request }] = [this.#log.length, this.#log.at(-1) as Entry];
    this.tell('client1', request);
    if (this.#repliesTo('client1', position).length > 0) this.fail('n1 answered a write before it was committed.');
    this.write(others);
    this.commit(applied);
    const [reply] = this.#repliesTo('client1', position);
    if (reply?.type !== 'write_ok')
      this.fail("n1 has got the entry with client1's write, but did not reply with write_ok.");
    if (!(position <= Number(reply.position) && Number(reply.position) <= this.#log.length))
      this.fail(
        `The write is at position ${position}, but the reply is '${messageText(reply)}'. Without the right position, another replica cannot let the client read its own write.`,
      );
    if (this.#sent.some(({ to }) => to === 'client99'))
      this.fail('n1 replied to a write that n2 has proposed. One reply per write is enough.');
  }

  /** A read of a key that no entry writes, when n1 has the whole log. */
  readMissingKey(): void {
    const client = `client${++this.#requests}`;
    this.tell(client, { type: 'read', key: 1, msg_id: 100 });
    const [reply] = this.#repliesTo(client, 100);
    if (reply?.type !== 'error' || reply.code !== ERROR.keyMissing || reply.position !== this.#log.length)
      this.fail(
        `Expected error ${ERROR.keyMissing} with position ${this.#log.length} for a read of a missing key, found ${reply ? `'${messageText(reply)}'` : 'no reply'}. Every reply carries a position.`,
      );
  }

  /** Each read comes from a new client. All have the same msg_id. */
  read(fields: Pick<Read, 'after' | 'sync'> = {}, waitMs = MAX_DELAY_MS) {
    const [client, start] = [`client${++this.#requests}`, this.#sent.length];
    const required = fields.sync ? this.#log.length : (fields.after ?? 0);
    const request: Read = { type: 'read', key: 0, msg_id: 100, ...fields };
    this.tell(client, request, waitMs);
    const check = (why: string): Reply | undefined => {
      const [reply] = this.#repliesTo(client, 100);
      if (!reply) return;
      const isMissing = reply.type === 'error' && reply.code === ERROR.keyMissing;
      if (reply.type !== 'read_ok' && !isMissing)
        this.fail(`Expected the result of ${client}'s read, found '${messageText(reply)}'.`);
      const position = reply.type === 'read_ok' ? reply.value / 10 : 0;
      if (position < required)
        this.fail(
          `n1 gave ${client} the value of position ${position}, although it needs position ${required}. ${why}`,
        );
      if (reply.position !== position)
        this.fail(
          `The value that n1 gave ${client} is that of position ${position}, but the reply is '${messageText(reply)}'. With a wrong position, the client's next read may go back in time or wait forever.`,
        );
      return reply;
    };
    return {
      /** n1 must have sent the leader nothing since. */
      isLocal: () => {
        if (this.#sent.slice(start).some(({ to }) => to === 'leader'))
          this.fail('n1 sent the leader a message for a read without sync.');
      },
      retry: () => {
        this.#retries.set(client, (this.#retries.get(client) ?? 0) + 1);
        this.tell(client, request);
      },
      /** @param why - explains a stale value. @returns whether it still waits. */
      mayWait: (why: string) => !check(why),
      /** @param since - why it need not wait any longer. */
      isAnswered: (since: string) =>
        void (check('') ?? this.fail(`n1 has not answered the read of ${client}, although ${since}.`)),
    };
  }

  /** The leader's answers to the syncs that it has not seen yet, which the script delivers when it likes. */
  syncs(): (waitMs?: number) => void {
    const [unseen, position] = [this.#sent.slice(this.#seen), this.#log.length];
    this.#seen = this.#sent.length;
    return (waitMs) => {
      for (const { message } of unseen)
        if (message.type === 'sync')
          this.tell('leader', { type: 'sync_ok', in_reply_to: message.msg_id, position }, waitMs);
    };
  }

  #repliesTo(client: string, id: number): Reply[] {
    const replies = this.#sent.filter(({ to }) => to === client).map(({ message }) => message as Reply);
    return replies.filter(({ in_reply_to }) => in_reply_to === id);
  }
}

export type Script = (world: World) => void;

export const LOCAL_READS: readonly Script[] = [
  function fromOwnCopy(world) {
    world.read().isAnswered('it has a copy of the store');
    world.write(3);
    world.commit(0, 2);
    world.commit(0, 1);
    const read = world.read();
    read.isAnswered('it has a copy of the store');
    read.isLocal();
    world.commit(1, 3);
    world.read({ after: 3 }).isAnswered('it has got all 3 entries');
    world.readMissingKey();
  },
];

export const WRITES: readonly Script[] = [
  function withPosition(world) {
    world.ownWrite(0, 0);
    world.ownWrite(1, 2);
  },

  function repeatedEntries(world) {
    world.write(2);
    world.repeat(2);
    world.repeat(1);
    world.write(1);
    world.commit(0);
    world
      .read({ after: 5 })
      .isAnswered('it has got all 5 entries. An entry that repeats an earlier one has a position too');
  },

  function repeatedValues(world) {
    // The log's values are 20, 20, 50, 40 and 50.
    world.writeValueOf(2);
    world.commit(0);
    world.ownWrite(1, 0);
    world.writeValueOf(5);
    world.write(2);
    world.commit(2);
    world.read({ after: 5 }).isAnswered('it has got all 5 entries. A value may be written more than once');
  },
];

const BACK_IN_TIME = 'The client has seen that position at another replica, so this read goes back in time.';

export const SESSIONS: readonly Script[] = [
  function behindTheClient(world) {
    world.write(5);
    world.commit(0, 1);
    const reads = [4, 2, 5, 2].map((after) => ({ after, ...world.read({ after }) }));
    world.read({ after: 1 }).isAnswered('it has reached the position of that client, whatever others wait for');
    reads[0].isLocal();
    for (const upTo of [1, 2, 3, 5]) {
      world.commit(1, upTo);
      for (const { after, mayWait, isAnswered } of reads) {
        mayWait(BACK_IN_TIME);
        if (after <= upTo) isAnswered(`it has reached position ${after}`);
      }
    }
  },

  function manyWaiting(world) {
    world.write(1);
    const reads = Array.from({ length: MANY_READS }, () => world.read({ after: 1 }, 0));
    world.commit(0);
    for (const read of reads) read.isAnswered('it has reached position 1');
  },
];

const STALE = 'That write had completed before the read began.';
const CAUGHT_UP = 'the leader has answered its syncs, and it has reached that position';

export const SYNC: readonly Script[] = [
  function upToDate(world) {
    world.write(1);
    world.commit(0);
    const read = world.read({ sync: true });
    world.syncs()();
    read.isAnswered(CAUGHT_UP);
  },

  function behindTheLeader(world) {
    world.write(2);
    world.commit(0, 0);
    const read = world.read({ sync: true });
    read.mayWait(`${STALE} Only the leader knows how far the log goes.`);
    const answer = world.syncs();
    answer();
    answer();
    world.commit(0, 1);
    read.mayWait(`${STALE} A sync_ok can overtake the entries that it counts.`);
    world.read().isAnswered('a read without sync need not wait');
    world.write(1);
    world.commit(1, 2);
    read.isAnswered(CAUGHT_UP);
  },

  function aheadOfTheClient(world) {
    world.write(2);
    world.commit(0, 1);
    const read = world.read({ sync: true, after: 1 });
    world.syncs()();
    read.mayWait(`${STALE} The leader's position counts, even if the client has seen only an earlier one.`);
    world.commit(1);
    read.isAnswered(CAUGHT_UP);
  },

  function rightAfterASync(world) {
    world.read({ sync: true });
    world.syncs()(0);
    world.commit(0, 0, 0);
    world.write(1);
    world
      .read({ sync: true })
      .mayWait(`${STALE} What the leader said before the read is out of date, however recent it is.`);
  },

  function lostSync(world) {
    const read = world.read({ sync: true });
    world.syncs();
    for (let nth = 0; nth < MAX_RETRIES && read.mayWait(STALE); nth++) {
      for (let waitedMs = MAX_DELAY_MS; waitedMs < RETRY_MS; waitedMs += MAX_DELAY_MS) world.commit(0);
      read.retry();
      world.syncs()();
    }
    read.isAnswered(`the client has retried ${MAX_RETRIES} times. Its first sync was lost, so n1 must send another`);
  },

  ...[false, true].map((restarts): Script => {
    return function answerToEarlierSync(world) {
      const first = world.read({ sync: true });
      const late = world.syncs();
      if (restarts) world.restart();
      world.write(1);
      const second = world.read({ sync: true });
      late();
      second.mayWait(`${STALE} The sync_ok answered a sync from before ${restarts ? "n1's crash" : 'the read'}.`);
      world.syncs()();
      world.commit(0);
      if (!restarts) first.isAnswered(CAUGHT_UP);
      second.isAnswered(CAUGHT_UP);
    };
  }),

  function manyBeforeACrash(world) {
    for (let nth = 0; nth < MANY_READS; nth++) world.read({ sync: true }, 0);
    const late = world.syncs();
    world.restart();
    world.write(1);
    const read = world.read({ sync: true });
    late(0);
    read.mayWait(`${STALE} The sync_ok answered a sync from before n1's crash.`);
  },
];
