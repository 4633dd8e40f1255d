/**
 * What goes wrong in a run. Faults are plain data, so that a run can be saved and repeated. Each one begins at `startMs`
 * and ends at `endMs`, or when the network heals.
 *
 * Links: a fault acts when a message is sent; those on their way still arrive. Traffic with clients is not affected.
 *
 * Nodes: a node is down while any of its crashes lasts, and paused while any of its pauses lasts. In either case it takes
 * no step, not even `init`. docs/reference/nodes.md lists the combinations.
 */
import type { Random } from '../stats/random.ts';
import { nodeNamed, type Topology } from './topologies.ts';

interface Period {
  readonly startMs: number;
  readonly endMs: number;
}

/** Some of the messages, by default all; `from`, `to` and `type` limit it to a sender, a receiver and a message type. */
interface OfMessages extends Period {
  /** From 0 to 1; default 1. */
  readonly chance?: number;
  readonly from?: string;
  readonly to?: string;
  readonly type?: string;
}

interface OfNodes extends Period {
  readonly nodes: readonly string[];
}

export type Fault =
  | (OfMessages & { readonly kind: 'drop' })
  /** With `byMs`, the copy arrives up to that much later than the original. */
  | (OfMessages & { readonly kind: 'duplicate'; readonly byMs?: number })
  /** Messages take up to `byMs` longer, so that later ones overtake them. */
  | (OfMessages & { readonly kind: 'delay'; readonly byMs: number })
  /**
   * No message passes between `nodes` and `others` (default: all the rest), or only those into (`in`) or out of (`out`)
   * `nodes` are lost.
   */
  | (OfNodes & { readonly kind: 'partition'; readonly others?: readonly string[]; readonly lost?: 'in' | 'out' })
  /** The state is lost, and with `forgets` the disk as well. With `forever` the nodes do not return, not even after healing. */
  | (OfNodes & { readonly kind: 'crash'; readonly forgets?: boolean; readonly forever?: boolean })
  /** The nodes stand still. What arrives meanwhile waits: to others they cannot be told from crashed ones. */
  | (OfNodes & { readonly kind: 'pause' })
  /** Wall clocks are wrong by `byMs`: they step at the start and at the end. */
  | (OfNodes & { readonly kind: 'skew'; readonly byMs: number });

const KINDS: readonly Fault['kind'][] = ['drop', 'duplicate', 'delay', 'partition', 'crash', 'pause', 'skew'];

/**
 * Faults other than crashes may name absent nodes or have an empty period, and then have no effect, so that several
 * topologies can share one list.
 *
 * @throws RangeError if a fault is malformed, or a crash cannot happen as written.
 */
export function checkFaults(faults: readonly Fault[], topology: Topology): void {
  const nodes = new Map(Object.entries(topology));
  for (const fault of faults) {
    const { kind, startMs } = fault;
    const expect = (holds: boolean, expected: string, found: unknown): void => {
      if (!holds) throw new RangeError(`Expected ${expected} in the fault '${kind}', found ${found}.`);
    };
    expect(KINDS.includes(kind), `one of the kinds ${KINDS.join(', ')}`, kind);
    if (kind === 'skew' || kind === 'delay') expect(typeof fault.byMs === 'number', 'a number as byMs', fault.byMs);
    if (kind === 'drop' || kind === 'duplicate' || kind === 'delay') continue;
    expect(Array.isArray(fault.nodes), 'an array of nodes', fault.nodes);
    if (kind !== 'crash') continue;
    expect(startMs <= endMsOf(fault), 'startMs <= endMs', `${startMs} and ${fault.endMs}`);
    for (const name of fault.nodes) nodeNamed(nodes, name);
  }
}

function isActive(fault: Fault, nowMs: number): boolean {
  return fault.startMs <= nowMs && nowMs < endMsOf(fault);
}

/** When faults begin or end. */
export function boundariesOf(faults: readonly Fault[]): number[] {
  return faults.flatMap((fault) => [fault.startMs, endMsOf(fault)]).map((atMs) => Math.max(atMs, 0));
}

/** The faults of a network that heals at `atMs`: current ones end then, and later ones never begin. */
export function healed(faults: readonly Fault[], atMs: number): Fault[] {
  return faults.flatMap((fault) => {
    if (isForever(fault)) return fault;
    return fault.startMs > atMs ? [] : { ...fault, endMs: Math.min(fault.endMs, atMs) };
  });
}

/**
 * What faults do to a message of that `type` that is sent at `sentMs`: how many copies arrive, and how much later. All
 * copies but the first take another `copyLateMs`.
 */
export function fateOf(
  faults: readonly Fault[],
  from: string,
  to: string,
  sentMs: number,
  random: Random,
  type?: string,
): { readonly copies: number; readonly lateMs: number; readonly copyLateMs?: number } {
  let copies = 1;
  let lateMs = 0;
  let copyLateMs = 0;
  for (const fault of faults) {
    if (!isActive(fault, sentMs)) continue;
    if (fault.kind === 'partition') {
      const [isFrom, isTo] = [fault.nodes.includes(from), fault.nodes.includes(to)];
      const isAcross = isFrom !== isTo && (fault.others?.includes(isFrom ? to : from) ?? true);
      if (isAcross && (fault.lost === undefined || (fault.lost === 'out') === isFrom)) copies = 0;
    } else if (fault.kind === 'drop' || fault.kind === 'duplicate' || fault.kind === 'delay') {
      if ((fault.from ?? from) !== from || (fault.to ?? to) !== to || (fault.type ?? type) !== type) continue;
      if (random.next() >= (fault.chance ?? 1)) continue;
      if (fault.kind === 'drop') copies = 0;
      else if (fault.kind === 'delay') lateMs += fault.byMs * random.next();
      else {
        copies *= 2;
        if (fault.byMs) copyLateMs += fault.byMs * random.next();
      }
    }
  }
  return copyLateMs > 0 ? { copies, lateMs, copyLateMs } : { copies, lateMs };
}

/** How wrong the node's wall clock is. */
export function skewOf(faults: readonly Fault[], node: string, nowMs: number): number {
  let byMs = 0;
  for (const fault of faults)
    if (fault.kind === 'skew' && fault.nodes.includes(node) && isActive(fault, nowMs)) byMs += fault.byMs;
  return byMs;
}

export function isPaused(faults: readonly Fault[], node: string, nowMs: number): boolean {
  return faults.some((fault) => fault.kind === 'pause' && fault.nodes.includes(node) && isActive(fault, nowMs));
}

/** Healing neither ends nor prevents it. */
function isForever(fault: Fault): boolean {
  return fault.kind === 'crash' && fault.forever === true;
}

export function endMsOf(fault: Fault): number {
  return isForever(fault) ? Number.POSITIVE_INFINITY : fault.endMs;
}
