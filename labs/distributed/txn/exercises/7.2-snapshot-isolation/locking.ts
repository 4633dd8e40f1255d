/**
 * The isolation levels that are defined by locks (Berenson and others, 1995, table 2 and section 4.1). Writes change the
 * only copy of the data. A transaction that needs another one's lock aborts instead of waiting (no-wait locking).
 */
import type { Database, Transaction, Value } from './solution.ts';

/** A short lock is held during one call, a cursor lock until the next read or scan, and a long one until the end. */
export interface Durations {
  readonly write: 'short' | 'long';
  readonly read: 'none' | 'short' | 'cursor' | 'long';
  /** A lock on the range of a scan also covers keys that do not exist yet. */
  readonly range: 'none' | 'short' | 'long';
}

interface Locks {
  readonly exclusive: Set<string>;
  readonly shared: Set<string>;
  readonly ranges: ((key: string) => boolean)[];
}

export function openLocking(durations: Durations): Database {
  const data = new Map<string, Value | undefined>();
  const holders = new Set<Locks>();

  function begin(): Transaction {
    const own: Locks = { exclusive: new Set(), shared: new Set(), ranges: [] };
    const undo = new Map<string, Value | undefined>();
    holders.add(own);

    function abort(): void {
      if (holders.delete(own)) for (const [key, value] of undo) data.set(key, value);
    }
    /** Aborts if another transaction's locks conflict. After that, calls have no effect and commit returns false. */
    function acquire(conflicts: (other: Locks) => boolean): boolean {
      if ([...holders].some((other) => other !== own && conflicts(other))) abort();
      return holders.has(own);
    }
    function keepShared(keys: readonly string[]): void {
      if (durations.read === 'cursor') own.shared.clear();
      const kept = { none: [], short: [], cursor: keys.slice(-1), long: keys }[durations.read];
      for (const key of kept) own.shared.add(key);
    }
    function write(key: string, value: Value | undefined): void {
      const isLocked = ({ exclusive, shared, ranges }: Locks): boolean =>
        exclusive.has(key) || shared.has(key) || ranges.some((covers) => covers(key));
      if (!acquire(isLocked)) return;
      if (durations.write === 'long') own.exclusive.add(key);
      if (!undo.has(key)) undo.set(key, data.get(key));
      data.set(key, value);
    }

    return {
      read(key) {
        if (!acquire(({ exclusive }) => durations.read !== 'none' && exclusive.has(key))) return undefined;
        keepShared([key]);
        return data.get(key);
      },
      scan(from, to) {
        const covers = (key: string): boolean => from <= key && key < to;
        if (!acquire(({ exclusive }) => durations.range !== 'none' && [...exclusive].some(covers))) return [];
        if (durations.range === 'long') own.ranges.push(covers);
        const keys = [...data.keys()].filter((key) => covers(key) && data.get(key) !== undefined).sort();
        keepShared(keys);
        return keys.map((key) => [key, data.get(key) as Value]);
      },
      write,
      delete: (key) => write(key, undefined),
      commit: () => holders.delete(own),
      abort,
    };
  }

  return { begin };
}
