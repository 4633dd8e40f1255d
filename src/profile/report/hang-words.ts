/** The sentences about a program that was stopped. */
import { counted, listed } from '../../io/counted.ts';
import type { Hang, Status, ThreadReport } from '../analyse/hang.ts';
import { shortList } from './words.ts';

/** By the names of `process.getActiveResourcesInfo()`. */
const RESOURCES = new Map([
  ['MessagePort', 'a message port'],
  ['Timeout', 'a timer'],
  ['Immediate', 'setImmediate'],
  ['TCPServerWrap', 'a server'],
  ['TCPSocketWrap', 'a socket'],
  ['ProcessWrap', 'a child process'],
  ['PipeWrap', 'a pipe'],
  ['TTYWrap', 'the terminal'],
  ['FSReqCallback', 'a file operation'],
  ['FSReqPromise', 'a file operation'],
  ['FSEventWrap', 'a file watcher'],
]);

export interface ThreadGroup {
  /** `worker 1 and worker 2: running` */
  readonly title: string;
  readonly stack: ThreadReport['stack'];
}

/** Threads that are in the same place are listed together. @param isShared - leaves out the messages of errors. */
export function threadGroups({ threads }: Hang, { isShared = false } = {}): ThreadGroup[] {
  const groups = Map.groupBy(threads, ({ status, objects, stack }) => JSON.stringify([status, objects, stack]));
  return [...groups.values()].map((group) => {
    const [{ status, objects, stack }] = group;
    const waits = objects.map(
      ({ kind, holders }) => `a ${kind}${holders.length > 0 ? ` held by ${shortList(holders)}` : ''}`,
    );
    const awaited = waits.length > 0 ? `; waits for ${listed(waits)}` : '';
    return {
      title: `${shortList(group.map(({ name }) => name))}: ${statusText(status, isShared)}${awaited}`,
      stack,
    };
  });
}

export function deadlockTexts({ deadlocks }: Hang): string[] {
  return deadlocks.map(({ threads, isCertain }) => {
    const [first, ...others] = threads;
    const chain = [...others, first].join(', which waits for one held by ');
    return `${isCertain ? 'Deadlock' : 'Probably a deadlock'}: ${first} waits for a lock held by ${chain}.`;
  });
}

function statusText(status: Status, isShared: boolean): string {
  switch (status.type) {
    case 'running':
      return 'running';
    case 'blocked':
      return `blocked in ${status.call === null ? 'Atomics.wait' : `${status.call}()`}`;
    case 'blocked-in-webassembly':
      return 'blocked in WebAssembly';
    case 'awaiting-task':
      return 'idle, waiting for a task';
    case 'awaiting-process':
      return 'blocked until a child process ends';
    case 'ended':
      return status.error === null
        ? 'had ended'
        : `had ended after an uncaught error: ${isShared ? status.errorClass : status.error}`;
    case 'idle':
      return idleText(status);
    case 'system-call': {
      const { call, file } = status.wait;
      return `blocked in the kernel, in ${call}${file === undefined ? '' : ` on ${file}`}; V8 cannot give its stack`;
    }
    case 'silent':
      return 'did not answer';
  }
}

function idleText({ keptAliveBy, workers, asyncWaits }: Extract<Status, { type: 'idle' }>): string {
  const reasons = new Set(keptAliveBy.map((name) => RESOURCES.get(name) ?? name));
  // A worker may be unreferenced, so it is a reason only where there is no other.
  if (workers > 0 && reasons.size === 0) reasons.add(counted(workers, 'running worker'));
  const pending = asyncWaits > 0 ? ' in Atomics.waitAsync' : '';
  return `idle${pending}${reasons.size > 0 ? `, kept alive by ${listed([...reasons])}` : ''}`;
}
