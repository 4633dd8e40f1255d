/** Which of the recorded threads are the program's, their names and roles, and which of them were not seen. */
import { basename } from 'node:path';
import { type MessageCounts, type ThreadEvent, threadKey } from '../record/events.ts';
import { isOfPackage } from '../record/program.ts';
import type { Recording } from '../record/record.ts';
import type { Lane } from './lanes.ts';

export interface Unseen {
  readonly name: string;
  /** `unsampled`: it ended, or was stopped, without writing its samples. `foreign`: it is not Node.js, or lacks NODE_OPTIONS. */
  readonly reason: 'unsampled' | 'foreign';
  /** Null where it is not known. */
  readonly cpuMs: number | null;
}

/** A launcher uses at most this share of a CPU while its child runs. */
const MAX_LAUNCHER_LOAD = 0.05;
/** It also writes its profile and exits. */
const EXIT_MS = 50;

export class Threads {
  /** Without launchers such as npx and tsx. The program's main thread is the first. */
  readonly all: readonly ThreadEvent[];
  readonly #recording: Recording;
  /** The main threads of the processes that each process has started, also through a shell. */
  readonly #children: ReadonlyMap<number, ThreadEvent[]>;
  readonly #withWorkers: ReadonlySet<number>;
  /** The threads that have saved only a part of their samples. */
  readonly #unfinished: Set<string>;

  constructor(recording: Recording) {
    this.#recording = recording;
    const { thread: threads, process: spawned, worker: workers, progress } = recording.events;
    this.#unfinished = new Set(progress.map(threadKey));
    for (const event of progress) if (event.isLast) this.#unfinished.delete(threadKey(event));
    const [first, ...later] = threads.filter(({ threadId }) => threadId === 0);
    const starters = new Map([
      ...spawned.map(({ childPid, pid }) => [childPid, pid] as const),
      ...threads.map(({ pid }) => [pid, pid] as const),
    ]);
    this.#children = Map.groupBy(later, ({ ppid }) => starters.get(ppid) ?? first.pid);
    this.#withWorkers = new Set(workers.map(({ pid }) => pid));

    const launchers = new Set<number>();
    for (
      let main = first;
      main !== undefined && this.#isLauncher(main);
      main = this.#children.get(main.pid)?.[0] as ThreadEvent
    )
      launchers.add(main.pid);
    const processes = Map.groupBy(
      threads.filter(({ pid }) => !launchers.has(pid)),
      ({ pid }) => pid,
    );
    this.all = [...processes.values()].flatMap((own) => own.sort((a, b) => a.threadId - b.threadId));
  }

  nameOf({ pid, threadId }: Pick<ThreadEvent, 'pid' | 'threadId'>): string {
    if (pid === this.all[0].pid) return threadId === 0 ? 'main' : `worker ${threadId}`;
    return threadId === 0 ? `process ${pid}` : `worker ${threadId} of process ${pid}`;
  }

  /** A forked process that starts no threads or processes of its own is a worker. */
  roleOf({ pid, threadId, isInternal }: ThreadEvent): Lane['role'] {
    if (isInternal) return 'loader';
    const coordinates = pid === this.all[0].pid || this.#withWorkers.has(pid) || this.#children.has(pid);
    return threadId === 0 && coordinates ? 'main' : 'worker';
  }

  /** Whether the thread's samples reach to its end. */
  isComplete(thread: ThreadEvent): boolean {
    return this.#recording.profiles.has(threadKey(thread)) && !this.#unfinished.has(threadKey(thread));
  }

  /** Whether the program has listened for connections. */
  isServer(): boolean {
    return this.#recording.events.listen.some(({ pid }) => this.all.some((thread) => thread.pid === pid));
  }

  /** Whether several workers accept connections, as in `node:cluster`. */
  isCluster(): boolean {
    const listening = new Set(this.#recording.events.listen.map(threadKey));
    return this.all.filter((thread) => this.roleOf(thread) === 'worker' && listening.has(threadKey(thread))).length > 1;
  }

  /** The messages of all main threads together. */
  messages(): MessageCounts {
    const latest = new Map(this.#recording.events.progress.map((event) => [threadKey(event), event.messages]));
    const counts = this.all
      .filter((thread) => this.roleOf(thread) === 'main')
      .flatMap((main) => latest.get(threadKey(main)) ?? []);
    const total = (key: keyof MessageCounts): number => counts.reduce((sum, count) => sum + count[key], 0);
    return {
      sent: total('sent'),
      received: total('received'),
      followUps: total('followUps'),
      sentAlone: total('sentAlone'),
      arrivalWaitMs: total('arrivalWaitMs'),
      toBusiest: Math.max(0, ...counts.map(({ toBusiest }) => toBusiest)),
      maxListeners: Math.max(0, ...counts.map(({ maxListeners }) => maxListeners)),
    };
  }

  /** The last uncaught error of a thread. */
  errorOf(thread: ThreadEvent): { error: string | null; errorClass: string | null } {
    const last = this.#recording.events.error.findLast((error) => threadKey(error) === threadKey(thread));
    return { error: last?.message ?? null, errorClass: last?.className ?? null };
  }

  unseen(): Unseen[] {
    const { events, profiles, counters } = this.#recording;
    const pids = new Set(this.all.map(({ pid }) => pid));
    const registered = new Set(events.thread.map(threadKey));
    const knownPids = new Set(events.thread.flatMap(({ pid, ppid }) => [pid, ppid]));
    const unsampled = this.all
      .filter((thread) => !thread.isInternal && thread.hasInspector && !profiles.has(threadKey(thread)))
      .map((thread) => ({
        name: this.nameOf(thread),
        cpuMs: counters.get(thread.kernel?.tid ?? 0)?.ranMs.at(-1) ?? null,
      }));
    // These have ended before they ran any code.
    const unborn = events.worker
      .map(({ pid, workerId }) => ({ pid, threadId: workerId }))
      .filter((worker) => pids.has(worker.pid) && !registered.has(threadKey(worker)))
      .map((worker) => ({ name: this.nameOf(worker), cpuMs: 0 }));
    const foreign = events.process.filter(({ pid, childPid }) => pids.has(pid) && !knownPids.has(childPid ?? -1));
    const foreignNames = new Set(foreign.map(({ file }) => basename(file)));
    return [
      ...[...unsampled, ...unborn].map((thread): Unseen => ({ ...thread, reason: 'unsampled' })),
      ...[...foreignNames].map((name): Unseen => ({ name, reason: 'foreign', cpuMs: null })),
    ];
  }

  /** A package's command that only waits for its one child, and sends it no tasks. */
  #isLauncher({ pid, kernel, script }: ThreadEvent): boolean {
    const [child, ...siblings] = this.#children.get(pid) ?? [];
    if (child === undefined || siblings.length > 0 || this.#withWorkers.has(pid) || !isOfPackage(script)) return false;
    const { counters, events, toMs } = this.#recording;
    if (events.progress.some((event) => event.pid === pid && event.messages.sent > 0)) return false;
    const ranMs = counters.get(kernel?.tid ?? 0)?.growth('ranMs', child.atMs, toMs) ?? 0;
    return ranMs <= MAX_LAUNCHER_LOAD * (toMs - child.atMs) + EXIT_MS;
  }
}
