/** A key-value database with snapshot isolation. README.md specifies what a transaction sees, and when it commits. */

/** Anything but undefined. The database stores and returns it as it is. */
export type Value = NonNullable<unknown> | null;

/** Gets no further calls after `commit` or `abort`. */
export interface Transaction {
  /** Returns undefined if the key does not exist. */
  read(key: string): Value | undefined;
  /** The existing keys with `from <= key && key < to`, in ascending order, each with its value. */
  scan(from: string, to: string): [key: string, value: Value][];
  /** Inserts or overwrites. */
  write(key: string, value: Value): void;
  delete(key: string): void;
  /** Returns true if the transaction has committed, and false if a conflict has aborted it. */
  commit(): boolean;
  /** Discards the transaction's writes. */
  abort(): void;
}

export interface Database {
  begin(): Transaction;
}

// #omit Your own types and helper functions can go here.
interface Version {
  readonly committedAt: number;
  /** undefined is a tombstone: the key was deleted. */
  readonly value: Value | undefined;
}
// #end

export default {
  open(): Database {
    // #hole return a new, empty database with snapshot isolation
    /** By key, oldest first. */
    const chains = new Map<string, Version[]>();
    const active = new Set<{ readonly startedAt: number }>();
    let clock = 0;

    function install(key: string, version: Version): void {
      const chain = [...(chains.get(key) ?? []), version];
      const horizon = Math.min(clock, ...[...active].map(({ startedAt }) => startedAt));
      // The oldest snapshot reads the last version up to the horizon. No snapshot reads an earlier one.
      const oldestNeeded = chain.findLastIndex(({ committedAt }) => committedAt <= horizon);
      chains.set(key, chain.slice(Math.max(oldestNeeded, 0)));
    }

    function begin(): Transaction {
      const snapshot = { startedAt: clock };
      const writes = new Map<string, Value | undefined>();
      active.add(snapshot);
      const isVisible = (version: Version): boolean => version.committedAt <= snapshot.startedAt;
      const hasConflict = (key: string): boolean => {
        const latest = chains.get(key)?.at(-1);
        return latest !== undefined && !isVisible(latest);
      };
      const read = (key: string): Value | undefined =>
        writes.has(key) ? writes.get(key) : chains.get(key)?.findLast(isVisible)?.value;
      return {
        read,
        scan(from, to) {
          const keys = new Set([...chains.keys(), ...writes.keys()]);
          const rows: [string, Value][] = [];
          for (const key of [...keys].filter((key) => from <= key && key < to).sort()) {
            const value = read(key);
            if (value !== undefined) rows.push([key, value]);
          }
          return rows;
        },
        write: (key, value) => void writes.set(key, value),
        delete: (key) => void writes.set(key, undefined),
        commit() {
          active.delete(snapshot);
          if ([...writes.keys()].some(hasConflict)) return false;
          clock++;
          for (const [key, value] of writes) install(key, { committedAt: clock, value });
          return true;
        },
        abort: () => void active.delete(snapshot),
      };
    }

    return { begin };
    // #end
  },
};
