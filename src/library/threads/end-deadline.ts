/**
 * A thread of a pool or team ends when its event loop is empty, as any worker does. This module limits how long that may take,
 * and reports what a thread still had open when its time ran out.
 */
import { setInterval } from 'node:timers';
import type { i32, Words } from '../../contract.ts';
import { codedError } from '../memory/errors.ts';
import { programEnd, warnAtOnce } from './program-end.ts';
import { hasWorkers } from './threads.ts';

export type Owner = 'pool' | 'team';

/** A thread whose event loop is blocked cannot keep its own deadline, so its owner terminates it this much later. */
export const EXIT_GRACE_MS = 2000;

/** What keeps a thread alive, by the names in `process.getActiveResourcesInfo()`. A set of these kinds is a bit mask. */
const KINDS: readonly { readonly label: string; readonly names: RegExp }[] = [
  { label: 'pending I/O', names: /Req|WriteWrap|ShutdownWrap|ConnectWrap|SendWrap/ },
  { label: 'a timer', names: /Timeout|Immediate/ },
  { label: 'a server', names: /ServerWrap/ },
  { label: 'a socket', names: /TCP|UDP|TLS/ },
  { label: 'a child process', names: /ProcessWrap/ },
  { label: 'a pipe', names: /PipeWrap/ },
  { label: 'a file watcher', names: /FSEventWrap|StatWatcher/ },
  { label: 'pending output', names: /Output/ },
  { label: 'a Worker or MessagePort', names: /Worker|MessagePort/ },
  { label: 'an open handle', names: /./ },
];
/** The bit of the first kind. */
export const PENDING_IO: i32 = 1;

interface ExitOptions {
  /** Whether a thread with pending I/O gets another `timeoutMs`. */
  readonly waitsForIo?: boolean;
  /** Whether the thread has accepted data that it has not written yet. That counts as pending I/O. */
  readonly isWriting?: () => boolean;
}

/**
 * Call it in a thread that the library no longer keeps alive. If the thread still runs after `timeoutMs`, it adds the kinds of
 * its open resources to the word `keptAliveBy`, and exits.
 */
export function exitAfter(timeoutMs: number, keptAliveBy: Words, { waitsForIo, isWriting }: ExitOptions = {}): void {
  function record(kinds: i32): void {
    Atomics.or(keptAliveBy, 0, kinds); // [relaxed] published by the thread's end; pairs with the load in kindsIn
  }
  programEnd.onLoss = () => record(PENDING_IO); // The thread may have a pool or team of its own.
  if (timeoutMs === Number.POSITIVE_INFINITY) return;
  setInterval(() => {
    let kinds = openKinds();
    // Without a resource, the thread is about to end, or waits for work that Node.js does not list, such as compression.
    if (kinds === 0) return;
    if (isWriting?.()) kinds |= PENDING_IO;
    if (waitsForIo && kinds & PENDING_IO) return;
    record(kinds);
    process.exit();
  }, timeoutMs).unref();
}

/** Returns what `exitAfter` has recorded. Call it once the threads have ended. */
export function kindsIn(keptAliveBy: Words): i32 {
  return Atomics.load(keptAliveBy, 0); // [relaxed] pairs with the `or` in exitAfter
}

export function unfinishedIo(owner: Owner, timeoutMs: number): Error {
  return codedError(
    'ERR_CROSSCORE_TIMEOUT',
    `A thread of the ${owner} was terminated because it had not finished its I/O or other background work after ${timeoutMs} ms, so writes may be lost. Raise closeTimeoutMs, or call close({ force: true }) to skip the wait.`,
  );
}

export function warnKeptAlive(owner: Owner, timeoutMs: number, kinds: i32): void {
  const labels = KINDS.filter((_, bit) => kinds & (1 << bit)).map(({ label }) => label);
  const pronoun = labels.length > 1 ? 'them' : 'it';
  warnAtOnce(
    'CROSSCORE_THREAD_KEPT_ALIVE',
    `A thread of the ${owner} was terminated because ${labels.join(' and ')} still kept it alive after ${timeoutMs} ms. Close or unref ${pronoun} in the module, or call close({ force: true }) to skip the wait. If the thread still had work to do, raise closeTimeoutMs.`,
  );
}

function openKinds(): i32 {
  const resources = process.getActiveResourcesInfo();
  if (resources.length === 0 && hasWorkers()) resources.push('Worker'); // Node.js lists only a Worker's ports.
  // A worker's output waits in a port of Node.js, which the module knows nothing of.
  const port = resources.indexOf('MessagePort');
  if (port >= 0 && process.stdout.writableLength + process.stderr.writableLength > 0) resources[port] = 'Output';
  let kinds = 0;
  for (const resource of resources) kinds |= 1 << KINDS.findIndex(({ names }) => names.test(resource));
  return kinds;
}
