/** Ends a thread of a pool or team without dropping what it has written. */
import { createHook, executionAsyncResource } from 'node:async_hooks';
import { setInterval } from 'node:timers';

/** The names of libuv's requests, such as FSReqCallback and SimpleWriteWrap. All other resources are timers and handles. */
const REQUEST = /Req|WriteWrap|ShutdownWrap|ConnectWrap|SendWrap/;
/** Node.js does not list this work of its thread pool. It shows only in its callbacks, of which each may start the next step. */
const UNLISTED_WORK = /^(Zlib|Brotli|Zstd)|Job$/;
const POLL_MS = 3;
/** The next such callback is expected within this many polls. */
const QUIET_POLLS = 8;

/**
 * Call it once the library no longer keeps the thread alive. Most threads then end by themselves, as an ordinary worker does.
 * One that timers or idle sockets keep alive exits when it has no I/O in flight.
 *
 * @param isBusy - whether the thread has other work to finish.
 */
export function exitAfterPendingIo(isBusy = (): boolean => false): void {
  let quietPolls = 0;
  let hasAnnounced = false;
  function before(): void {
    if (UNLISTED_WORK.test(executionAsyncResource().constructor?.name)) quietPolls = 0;
  }
  function poll(): void {
    if (++quietPolls < QUIET_POLLS || isBusy()) return;
    const resources = process.getActiveResourcesInfo();
    if (resources.length === 0 || resources.some((name) => REQUEST.test(name))) return;
    if (hasAnnounced) process.exit();
    hasAnnounced = true;
    process.emit('beforeExit', 0); // Loggers flush in it, and so do the pools of this thread.
  }
  createHook({ before }).enable();
  setInterval(poll, POLL_MS).unref();
}
