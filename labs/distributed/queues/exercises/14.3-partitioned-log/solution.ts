/** A partitioned log, and a consumer that applies each record exactly once. README.md specifies each function. */

export interface LogRecord {
  readonly producer: string;
  /** Each producer numbers its records for each partition: 0, 1, 2, … A retry has the same number. */
  readonly sequence: number;
  readonly key: string;
  readonly value: string;
}

export interface Entry extends LogRecord {
  /** The position in the partition, from 0. */
  readonly offset: number;
}

export interface Partition {
  /** Returns the record's offset, or null if an earlier record of its producer is missing. */
  append(record: LogRecord): number | null;
  /** The entries from `offset` on, at most `maxCount` of them. */
  fetch(offset: number, maxCount: number): Entry[];
  /** Notes that `group` is done with all entries below `offset`. */
  commit(group: string, offset: number): void;
  /** The highest offset that `group` has committed, or 0. */
  committed(group: string): number;
}

export interface Row {
  /** The values of this key's records, in the order of the log. */
  readonly values: readonly string[];
  /** Yours: up to 200 characters of JSON. */
  readonly metadata?: unknown;
}

/** A database that survives the consumer's crashes. Each call is atomic, but there are no transactions. */
export interface Store {
  get(key: string): Row | undefined;
  put(key: string, row: Row): void;
}

export interface Consumer {
  /** Processes some of the records that are waiting, if there are any. */
  poll(): void;
}

export default {
  partitionOf(key: string, partitionCount: number): number {
    // #hole return the partition of this key, from 0 to partitionCount - 1
    let hash = 0;
    for (let i = 0; i < key.length; i++) hash = (31 * hash + key.charCodeAt(i)) >>> 0;
    return hash % partitionCount;
    // #end
  },

  createPartition(): Partition {
    // #hole return an empty partition that stores a retried record only once
    const entries: Entry[] = [];
    /** For each producer, the offsets of its records by sequence number. */
    const producers = new Map<string, number[]>();
    const groups = new Map<string, number>();
    const committed = (group: string): number => groups.get(group) ?? 0;
    return {
      append(record) {
        const offsets = producers.get(record.producer) ?? [];
        if (record.sequence < offsets.length) return offsets[record.sequence];
        if (record.sequence > offsets.length) return null;
        const offset = entries.length;
        entries.push({ ...record, offset });
        offsets.push(offset);
        producers.set(record.producer, offsets);
        return offset;
      },
      fetch: (offset, maxCount) => entries.slice(offset, offset + maxCount),
      commit(group, offset) {
        groups.set(group, Math.max(committed(group), offset));
      },
      committed,
    };
    // #end
  },

  createConsumer(partition: Omit<Partition, 'append'>, group: string, store: Store): Consumer {
    // #hole return a consumer that applies each record exactly once, wherever it crashes
    return {
      poll() {
        const start = partition.committed(group);
        const entries = partition.fetch(start, 10);
        for (const { key, value, offset } of entries) {
          // The metadata is the offset of the last record that was applied to this row.
          const { values, metadata } = store.get(key) ?? { values: [], metadata: -1 };
          if (offset > Number(metadata)) store.put(key, { values: [...values, value], metadata: offset });
        }
        partition.commit(group, start + entries.length);
      },
    };
    // #end
  },
};
