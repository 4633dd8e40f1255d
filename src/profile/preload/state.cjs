// @ts-check
/** What the watchdog makes each thread call when the profiler stops the program. These calls interrupt whatever the thread does. */
const { waits } = require('./calls.cjs');
const { syncCall } = require('./children.cjs');
const { endIfUnhandled, releaseInterrupts } = require('./interrupts.cjs');
const { callFrames, log, nowMs } = require('./log.cjs');
const { stopSampler } = require('./sampler.cjs');
const { saveSourceMaps } = require('./source-maps.cjs');
const { terminateWorkers } = require('./workers.cjs');

/** Where each copy of the library keeps the handles of a thread (library/shared.ts). */
const HANDLES_KEY = /^crosscore\.\d+\.handles$/;
const HOLDERS = Symbol.for('crosscore.holders');
const STDERR = 2;
/** A process that the profiler has not killed by then ends itself. */
const MAX_FINISH_MS = 60_000;
const RETRY_MS = 100;

/** @typedef {{ kind: string, id: number, words: Int32Array, control: Int32Array }} Handle */

/**
 * @param {number} round
 * @param {string} signal
 */
function describe(round, signal) {
  const frames = callFrames();
  stopSampler();
  saveSourceMaps();
  log('state', {
    round,
    frames,
    isInWait: waits.blocking !== undefined,
    mayRetryWait: waits.blocking === undefined && waits.mayRetry,
    isAwaitingProcess: syncCall.isActive,
    objects: awaitedObjects(),
    pendingAsyncWaits: waits.async.length,
    resources: activeResources(),
    handlesSignal: process.listenerCount(signal) > 0,
  });
}

/** @returns {string[]} what keeps the event loop alive. Node.js also lists standard streams that nothing reads. */
function activeResources() {
  const resources = process.getActiveResourcesInfo();
  for (const stream of Reflect.get(process, '_getActiveHandles')()) {
    if (!(stream.fd <= STDERR) || stream.readableFlowing) continue;
    const index = resources.indexOf(stream.isTTY ? 'TTYWrap' : 'PipeWrap');
    if (index >= 0) resources.splice(index, 1);
  }
  return resources;
}

/** @returns {import('../record/events.ts').AwaitedObject[]} */
function awaitedObjects() {
  const keys = Object.getOwnPropertySymbols(process).filter((key) => HANDLES_KEY.test(key.description ?? ''));
  /** @type {Handle[]} */
  const handles = keys.flatMap((key) => Reflect.get(process, key).values());
  return handles.flatMap((handle) => {
    const isOfHandle = (/** @type {unknown} */ array) => array === handle.control || array === handle.words;
    const isBlocking = isOfHandle(waits.blocking);
    if (!isBlocking && !waits.async.some(isOfHandle)) return [];
    return [
      { kind: handle.kind, id: handle.id, isBlocking, holders: Reflect.get(handle, HOLDERS)?.call(handle) ?? [] },
    ];
  });
}

/**
 * Makes the workers write their samples, and keeps the main thread from reacting until the profiler kills the process. An
 * exit or a wait is not safe here, because this call may have interrupted one.
 *
 * @param {number[]} pids - the processes that are meant.
 */
function finish(pids) {
  if (!pids.includes(process.pid)) return;
  stopSampler();
  releaseInterrupts();
  log('finished', {});
  for (let waitedMs = 0; waitedMs < MAX_FINISH_MS; waitedMs += RETRY_MS) {
    // A termination is lost if it meets a worker in a call of the inspector.
    terminateWorkers();
    for (const endMs = nowMs() + RETRY_MS; nowMs() < endMs; );
  }
  process.kill(process.pid, 'SIGKILL');
}

/**
 * Windows cannot send a signal that a process handles.
 *
 * @param {NodeJS.Signals} signal
 * @param {number[]} pids - the processes that are meant.
 */
function emitSignal(signal, pids) {
  if (pids.includes(process.pid)) setImmediate(() => process.emit(signal, signal));
}

module.exports = { describe, emitSignal, endIfUnhandled, finish };
