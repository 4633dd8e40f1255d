/**
 * Finds out whether transactions got in each other's way, from nothing but what they read and wrote.
 *
 * Each write appends a version to an item, and no two versions have the same number. A read returns all versions that the item
 * has at that moment, and the last one is its value.
 */

export type Operation =
  | { readonly kind: 'append'; readonly key: string; readonly value: number }
  | { readonly kind: 'read'; readonly key: string; readonly values: readonly number[] };

/** What two transactions did to an item: the first one wrote it and the second one read it (`wr`), and so on. */
export type Kind = 'ww' | 'wr' | 'rw';

export type Anomaly = 'dirty write' | 'dirty read' | 'lost update' | 'read skew' | 'write skew';

export default {
  /**
   * A transaction has read these versions of an item. The last one is by another transaction, which has appended the versions
   * `written` to this item, and may have been aborted. Should it have been invisible?
   */
  isDirty(read: readonly number[], written: readonly number[], isAborted: boolean): boolean {
    // #hole isDirty: return true if the last version read was never meant to be seen
    return isAborted || read.at(-1) !== written.at(-1);
    // #end
  },

  /**
   * `a` and `b` are operations of two transactions on the same item, and `versions` are all that it has had. Do they show that
   * the transaction of `a` comes before that of `b`?
   */
  before(a: Operation, b: Operation, versions: readonly number[]): Kind | null {
    if (a.kind === 'append' && b.kind === 'append')
      return versions.indexOf(a.value) < versions.indexOf(b.value) ? 'ww' : null;
    if (a.kind === 'append' && b.kind === 'read') {
      // #hole before, wr: a wrote and b read. Return 'wr' if a comes before b, otherwise null
      return b.values.includes(a.value) ? 'wr' : null;
      // #end
    }
    if (a.kind === 'read' && b.kind === 'append') {
      // #hole before, rw: a read and b wrote. Return 'rw' if a comes before b, otherwise null
      return a.values.includes(b.value) ? null : 'rw';
      // #end
    }
    return null;
  },

  /** Transactions that come before each other, in a cycle: T1 before T2 before … before T1. `kinds`: why each one does. */
  nameOf(kinds: readonly Kind[]): Anomaly {
    // #hole nameOf: return the name of the anomaly
    const stale = kinds.filter((kind) => kind === 'rw').length;
    if (stale > 1) return 'write skew';
    if (stale === 1) return kinds.includes('wr') ? 'read skew' : 'lost update';
    return kinds.includes('wr') ? 'dirty read' : 'dirty write';
    // #end
  },
};
