/** What the rules about logs share. */
import type { Command } from '../kv.ts';

export interface LogChange<Entry> {
  readonly index: number;
  /** `undefined`: the log has no entry there. */
  readonly before: Entry | undefined;
  readonly now: Entry | undefined;
}

/** Returns a function that lists the entries written or removed since its last call for the same disk. Entries are immutable. */
export function logChanges<Entry>(): (disk: object, log: readonly Entry[]) => LogChange<Entry>[] {
  const copies = new Map<object, readonly Entry[]>();
  return (disk, log) => {
    const copy = copies.get(disk) ?? [];
    const changes: LogChange<Entry>[] = [];
    for (let index = 0, end = Math.max(copy.length, log.length); index < end; index++)
      if (copy[index] !== log[index]) changes.push({ index, before: copy[index], now: log[index] });
    if (changes.length > 0) copies.set(disk, log.slice());
    return changes;
  };
}

export function isSameCommand(a: Command | null | undefined, b: Command | null | undefined): boolean {
  return a?.client === b?.client && a?.request.msg_id === b?.request.msg_id;
}
