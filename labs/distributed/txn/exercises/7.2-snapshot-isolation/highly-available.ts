/**
 * Highly available transactions on two replicas that each have all keys. A transaction talks to one replica, and always
 * commits. In the terms of Bailis and others (2014), it gets monotonic atomic view and predicate cut isolation.
 */
import type { Database, Transaction, Value } from './solution.ts';

export interface Replicated extends Database {
  /** During a partition, commits do not reach the other replica. They do when it ends. */
  setPartitioned(isPartitioned: boolean): void;
}

/** All writes of a transaction travel together and have one timestamp. */
interface Update {
  readonly timestamp: number;
  readonly writes: ReadonlyMap<string, Value | undefined>;
}

interface Replica {
  /** A Lamport clock. */
  clock: number;
  /** By key: the update with the highest timestamp (last write wins). */
  readonly winners: Map<string, Update>;
  readonly inbox: Update[];
}

function apply(replica: Replica, update: Update): void {
  replica.clock = Math.max(replica.clock, Math.floor(update.timestamp));
  for (const key of update.writes.keys())
    if (update.timestamp > (replica.winners.get(key)?.timestamp ?? 0)) replica.winners.set(key, update);
}

export function openHighlyAvailable(): Replicated {
  const replicas = [0, 1].map((): Replica => ({ clock: 0, winners: new Map(), inbox: [] }));
  let isPartitioned = false;
  let begun = 0;

  function deliver(): void {
    if (isPartitioned) return;
    for (const replica of replicas) for (const update of replica.inbox.splice(0)) apply(replica, update);
  }

  function begin(): Transaction {
    const home = begun++ % 2;
    const cut = new Map(replicas[home].winners);
    const writes = new Map<string, Value | undefined>();
    const read = (key: string): Value | undefined => (writes.has(key) ? writes : cut.get(key)?.writes)?.get(key);
    return {
      read,
      scan: (from, to) =>
        [...new Set([...cut.keys(), ...writes.keys()])]
          .filter((key) => from <= key && key < to && read(key) !== undefined)
          .sort()
          .map((key) => [key, read(key) as Value]),
      write: (key, value) => void writes.set(key, value),
      delete: (key) => void writes.set(key, undefined),
      commit() {
        // The fraction breaks ties between the replicas.
        const update = { timestamp: replicas[home].clock + 1 + home / 2, writes };
        apply(replicas[home], update);
        replicas[1 - home].inbox.push(update);
        deliver();
        return true;
      },
      abort: () => writes.clear(),
    };
  }

  return {
    begin,
    setPartitioned(value) {
      isPartitioned = value;
      deliver();
    },
  };
}
