/** What the protocols with a replicated log share. Positions count entries: position 2 lies after the second entry. */
import type { Command } from '../kv.ts';
import type { Invariant } from '../protocol.ts';

/** How far a receiver of the log is. One batch is under way at a time, so entries that come meanwhile travel together. */
export class Progress {
  /** Where the next batch begins. */
  next: number;
  /** The receiver has acknowledged the log up to here. */
  stored = 0;
  /** The receiver has answered since the last `checkQuorum`. */
  isActive = false;
  #isBusy = false;
  /** Where the latest batch began. */
  #sentFrom: number;

  constructor(next: number) {
    this.next = next;
    this.#sentFrom = next;
  }

  /** Is there something to send, and nothing under way? */
  isDue(log: readonly unknown[]): boolean {
    return !this.#isBusy && this.next < log.length;
  }

  /** The entries from `next` on. A heartbeat takes them too, which retransmits what was lost. */
  batchOf<Entry>(log: readonly Entry[], maxBatch: number): Entry[] {
    this.#isBusy = this.next < log.length;
    this.#sentFrom = this.next;
    return log.slice(this.next, this.next + maxBatch);
  }

  /** Only progress with the latest batch ends the wait: a late or duplicate answer must not start a second stream of batches. */
  acknowledge(position: number): void {
    if (position > this.#sentFrom) this.#isBusy = false;
    this.isActive = true;
    this.next = position;
    this.stored = Math.max(this.stored, position);
  }
}

/** The position up to which `quorum` nodes store the log: the leader, and its followers. */
export function storedBy(quorum: number, own: number, followers: ReadonlyMap<string, Progress>): number {
  return [own, ...followers.values().map(({ stored }) => stored)].sort((a, b) => b - a)[quorum - 1];
}

/**
 * Have `quorum` nodes, the leader included, answered since the last call? If not, the leader must step down: if it can still
 * send, its heartbeats keep the others from replacing it (Ongaro, Consensus: Bridging Theory and Practice, 2014, §6.2).
 */
export function checkQuorum(quorum: number, followers: ReadonlyMap<string, Progress>): boolean {
  const active = [...followers.values()].filter(({ isActive }) => isActive);
  for (const progress of active) progress.isActive = false;
  return 1 + active.length >= quorum;
}

export function majorityOf(nodes: readonly string[]): number {
  return (nodes.length >> 1) + 1;
}

/** State machine safety: all replicas apply the same command at each position. `null` is a no-op. */
export function appliedAlike<State extends { readonly applied: number }, Disk>(
  commandAt: (disk: Disk, index: number) => Command | null,
): Invariant<State, Disk> {
  const firsts: { readonly text: string; readonly by: string }[] = [];
  const checked = new WeakMap<State, number>();
  return ({ name, state, disk }) => {
    if (!state || !disk) return;
    for (let index = checked.get(state) ?? 0; index < state.applied; index++) {
      const command = commandAt(disk, index);
      const text = command ? `request ${command.request.msg_id} of ${command.client}` : 'a no-op';
      firsts[index] ??= { text, by: name };
      const first = firsts[index];
      if (first.text !== text)
        return `State machine safety is violated: as entry ${index + 1}, ${first.by} applied ${first.text}, and ${name} ${text}.`;
    }
    checked.set(state, state.applied);
  };
}
