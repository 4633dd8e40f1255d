/** Where each thread was when the program was stopped, and which of them deadlock. */
import type { AwaitedObject, CallFrame } from '../record/events.ts';
import type { KernelWait } from '../record/kernel-wait.ts';
import type { StoppedThread } from '../record/stop.ts';
import { isIdleWait } from './classify.ts';
import { isProgramCode, isWebAssembly, type Site, type Sources } from './sources.ts';
import type { Threads } from './threads.ts';

export type Status =
  | { readonly type: 'running' }
  /** `call` is what the user's code has called, such as `lock`, or null if that is `Atomics.wait` itself. */
  | { readonly type: 'blocked'; readonly call: string | null }
  | { readonly type: 'blocked-in-webassembly' }
  | { readonly type: 'awaiting-task' | 'awaiting-process' }
  | { readonly type: 'ended'; readonly error: string | null; readonly errorClass: string | null }
  | {
      readonly type: 'idle';
      readonly keptAliveBy: readonly string[];
      readonly workers: number;
      readonly asyncWaits: number;
    }
  | { readonly type: 'system-call'; readonly wait: KernelWait }
  /** It was outside JavaScript. Without Linux nothing more is known. */
  | { readonly type: 'silent' };

export interface ThreadReport {
  readonly name: string;
  readonly status: Status;
  /** The library's objects that it waits for, with the names of their holders. */
  readonly objects: readonly { readonly kind: string; readonly holders: readonly string[] }[];
  /** Innermost first. The frames of Node.js are left out. */
  readonly stack: readonly (Site & { readonly isOwn: boolean })[];
}

export interface Hang {
  readonly threads: readonly ThreadReport[];
  /** In each cycle, a thread waits for a lock that the next one holds. An async wait may still end, so it is less certain. */
  readonly deadlocks: readonly { readonly threads: readonly string[]; readonly isCertain: boolean }[];
}

export function describeHang(
  stopped: readonly StoppedThread[],
  stoppedAtMs: number,
  threads: Threads,
  sources: Sources,
): Hang {
  const byThread = new Map(stopped.map((one) => [one.thread, one]));
  const own = threads.all.filter(({ isInternal }) => !isInternal).flatMap((thread) => byThread.get(thread) ?? []);
  const reports = own.map((one): ThreadReport => {
    const { pid } = one.thread;
    const frames = one.state?.frames.filter(isProgramCode) ?? [];
    const workers = own.filter(({ thread }) => thread.pid === pid).length - 1;
    return {
      name: threads.nameOf(one.thread),
      status: statusOf(one, frames, workers, sources),
      objects: (one.state?.objects ?? []).map(({ kind, holders }) => ({
        kind,
        holders: holders.map((threadId) => threads.nameOf({ pid, threadId })),
      })),
      stack: frames.map((frame) => ({ ...sources.siteOf(frame, frame.call), isOwn: sources.isOwn(frame) })),
    };
  });
  const processes = Map.groupBy(own, ({ thread }) => thread.pid);
  const deadlocks = [...processes].flatMap(([pid, members]) =>
    cycles(members).map((cycle) => ({
      threads: cycle.map(({ threadId }) => threads.nameOf({ pid, threadId })),
      isCertain: cycle.every(({ object }) => object.isBlocking),
    })),
  );
  // A thread may be waiting for one of these.
  const ended = threads.all
    .filter(
      (thread) => !thread.isInternal && thread.hasInspector && !byThread.has(thread) && thread.atMs <= stoppedAtMs,
    )
    .map(
      (thread): ThreadReport => ({
        name: threads.nameOf(thread),
        status: { type: 'ended', ...threads.errorOf(thread) },
        objects: [],
        stack: [],
      }),
    );
  return { threads: [...reports, ...ended], deadlocks };
}

function statusOf(stopped: StoppedThread, frames: readonly CallFrame[], workers: number, sources: Sources): Status {
  const { thread, state, laterState, kernelWait } = stopped;
  if (state === undefined) return kernelWait ? { type: 'system-call', wait: kernelWait } : { type: 'silent' };
  if (state.isAwaitingProcess) return { type: 'awaiting-process' };
  const top = frames.at(0);
  if (top === undefined) {
    const keptAliveBy = [...new Set(state.resources)];
    return {
      type: 'idle',
      keptAliveBy,
      workers: thread.threadId === 0 ? workers : 0,
      asyncWaits: state.pendingAsyncWaits,
    };
  }
  if (state.isInWait) {
    if (isIdleWait(top) && !frames.some((frame) => sources.isOwn(frame))) return { type: 'awaiting-task' };
    const firstOwn = frames.findIndex((frame) => sources.isOwn(frame));
    return { type: 'blocked', call: frames[firstOwn - 1]?.functionName || null };
  }
  const isAsleep = kernelWait !== undefined && laterState?.frames.some(isWebAssembly);
  return isWebAssembly(top) && isAsleep ? { type: 'blocked-in-webassembly' } : { type: 'running' };
}

interface Edge {
  readonly threadId: number;
  readonly object: AwaitedObject;
  readonly holder: number;
}

/** The cycles of the wait-for graph of one process, without those that share a thread with an earlier one. */
function cycles(members: readonly StoppedThread[]): Edge[][] {
  const edges = new Map(members.map((member) => [member.thread.threadId, lastingEdges(member)]));
  const visited = new Set<number>();
  const found: Edge[][] = [];
  const visit = (threadId: number, path: readonly Edge[]): void => {
    const start = path.findIndex((edge) => edge.threadId === threadId);
    if (start >= 0) found.push(path.slice(start));
    if (visited.has(threadId)) return;
    visited.add(threadId);
    for (const edge of edges.get(threadId) ?? []) visit(edge.holder, [...path, edge]);
  };
  for (const threadId of edges.keys()) visit(threadId, []);
  // Threads that contend for one lock see each other as its holder, at different moments.
  return found.filter((cycle) => new Set(cycle.map(({ object }) => object.id)).size === cycle.length);
}

function lastingEdges({ thread: { threadId }, state, laterState }: StoppedThread): Edge[] {
  return (state?.objects ?? []).flatMap((object) => {
    const later = laterState?.objects.find(({ id }) => id === object.id);
    return object.holders
      .filter((holder) => later?.holders.includes(holder))
      .map((holder) => ({ threadId, object, holder }));
  });
}
