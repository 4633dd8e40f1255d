// @ts-check
/**
 * Wraps the built-in functions in which a thread waits, spins or clones. V8's sampler has no frame for them, and the text of
 * the calling line says nothing in minified code. analyse/classify.ts knows the wrappers by their names.
 */
const threads = require('node:worker_threads');
const { callFrames, log, nowMs } = require('./log.cjs');
const { countReceived, countSent } = require('./messages.cjs');
const { saveSamplesIfDue } = require('./sampler.cjs');
const { saveSourceMapsIfDue } = require('./source-maps.cjs');

/** @typedef {(...args: any[]) => any} Builtin */

const { wait, waitAsync, pause, load, compareExchange, exchange, store, add } = /** @type {Record<string, Builtin>} */ (
  /** @type {unknown} */ (Atomics)
);
const { postMessage } = threads.MessagePort.prototype;
const { receiveMessageOnPort } = threads;

/** A thread spins once so many atomic operations in a row have found nothing new and changed nothing. */
const MIN_POLLS = 32;
const SPINS_PER_NOTE = 4096;
/** Reading the clock would add a tenth to the cost of a small message. */
const POSTS_PER_NOTE = 64;
const MIN_NOTE_PAUSE_MS = 50;
/** The pause between two notes grows with the thread's age, which keeps the log of a long run short. */
const NOTE_PAUSE_SHARE = 0.05;

/** The arrays on which this thread waits now, and whether its last blocking wait ended without a notification. */
const waits = { blocking: /** @type {unknown} */ (undefined), async: /** @type {unknown[]} */ ([]), mayRetry: false };

const bornMs = nowMs();
let posts = 0;
const noteDueMs = { blocked: 0, spin: 0, clone: 0 };
/** A spin loop may poll two words, such as the head and the tail of a ring. */
const polling = { polls: 0, spins: 0, lastRead: 0, readBefore: 0 };

/**
 * Logs the stack now and then, because a sample has the line of its innermost function only.
 *
 * @param {keyof typeof noteDueMs} activity
 */
function noteCall(activity) {
  const now = nowMs();
  if (now < noteDueMs[activity]) return;
  noteDueMs[activity] = now + Math.max(MIN_NOTE_PAUSE_MS, NOTE_PAUSE_SHARE * (now - bornMs));
  log('call', { activity, frames: callFrames() });
  saveSourceMapsIfDue();
}

/** @type {Builtin} */
function spin(operation, array, index, first, second) {
  polling.spins = (polling.spins + 1) % SPINS_PER_NOTE;
  if (polling.spins === 0) noteCall('spin');
  return operation(array, index, first, second);
}

/** @param {boolean} isFutile */
function countPoll(isFutile) {
  if (!isFutile) polling.polls = 0;
  else if (polling.polls < MIN_POLLS) polling.polls++;
}

/** Each performs the program's own operation, with its ordering. @type {Record<string, Builtin>} */
const ATOMICS = {
  wait(array, index, value, timeoutMs) {
    waits.blocking = array;
    polling.polls = 0;
    try {
      const outcome = wait(array, index, value, timeoutMs);
      waits.mayRetry = outcome !== 'ok';
      return outcome;
    } finally {
      waits.blocking = undefined;
      noteCall('blocked');
    }
  },
  waitAsync(array, index, value, timeoutMs) {
    const result = waitAsync(array, index, value, timeoutMs);
    if (!result.async) return result;
    waits.async.push(array);
    result.value.then(() => waits.async.splice(waits.async.indexOf(array), 1));
    return result;
  },
  load(array, index) {
    const value = polling.polls < MIN_POLLS ? load(array, index) : spin(load, array, index);
    const read = Number(value) ^ (Number(index) << 16);
    const isRepeated = read === polling.lastRead || read === polling.readBefore;
    countPoll(isRepeated);
    if (!isRepeated) {
      polling.readBefore = polling.lastRead;
      polling.lastRead = read;
    }
    return value;
  },
  compareExchange(array, index, expected, replacement) {
    const found =
      polling.polls < MIN_POLLS
        ? compareExchange(array, index, expected, replacement)
        : spin(compareExchange, array, index, expected, replacement);
    countPoll(found !== expected);
    return found;
  },
  exchange(array, index, value) {
    const found = polling.polls < MIN_POLLS ? exchange(array, index, value) : spin(exchange, array, index, value);
    countPoll(found === value);
    return found;
  },
  store(array, index, value) {
    polling.polls = 0;
    return store(array, index, value);
  },
  add(array, index, value) {
    polling.polls = 0;
    return add(array, index, value);
  },
  pause(iterations) {
    return spin(pause, iterations);
  },
};

/** @type {Record<string, Builtin>} */
const MESSAGES = {
  postMessage(...args) {
    Reflect.apply(postMessage, this, args); // node-do-not-add-exception-line
    countSent(this);
    notePost();
  },
  receiveMessageOnPort(port) {
    const received = receiveMessageOnPort(port);
    if (received !== undefined) countReceived(port);
    return received;
  },
};

function wrapCalls() {
  for (const [name, wrapper] of Object.entries(ATOMICS)) if (name in Atomics) Reflect.set(Atomics, name, wrapper);
  threads.MessagePort.prototype.postMessage = MESSAGES.postMessage;
  threads.receiveMessageOnPort = MESSAGES.receiveMessageOnPort;
  observeSends(process);
}

/** @param {{ send?: Builtin | undefined }} target - this process, or a child. */
function observeSends(target) {
  const original = target.send;
  if (original === undefined) return;
  /** @type {Builtin} */
  target.send = function send(...args) {
    if (target === process) saveSamplesIfDue();
    // A cluster has its own protocol.
    else if (args[0]?.cmd !== 'NODE_CLUSTER') countSent(target);
    notePost();
    return Reflect.apply(original, this, args);
  };
}

function notePost() {
  if (++posts < POSTS_PER_NOTE || posts % POSTS_PER_NOTE === 0) noteCall('clone');
}

module.exports = { observeSends, waits, wrapCalls };
