// @ts-check
/** Runs first in every thread of the profiled program. It is CommonJS, because `--require` starts no module loader. */
const { subscribe } = require('node:diagnostics_channel');
const { join } = require('node:path');
const threads = require('node:worker_threads');
const { wrapCalls } = require('./calls.cjs');
const { observeProcesses } = require('./children.cjs');
const { holdInterrupts, observeSignals } = require('./interrupts.cjs');
const { kernelThread, LOG, log } = require('./log.cjs');
const { countReceipts, ignoreInternalPort } = require('./messages.cjs');
const { restartIfOptionsWereLost } = require('./options.cjs');
const { canInspect, startSampler, stopSampler } = require('./sampler.cjs');
const { saveSourceMaps } = require('./source-maps.cjs');
const { hideWatchdog } = require('./thread-ids.cjs');
const { observeWorkers } = require('./workers.cjs');

if (LOG !== '') {
  if (threads.isMainThread) restartIfOptionsWereLost();
  const hasInspector = canInspect();
  log('thread', {
    ppid: process.ppid,
    // With --eval, there is no script, and the arguments start here.
    script: '_eval' in process ? undefined : process.argv[1],
    isInternal: threads.isInternalThread,
    hasInspector,
    kernel: kernelThread(),
  });
  if (threads.isMainThread) {
    const env = { CROSSCORE_PROFILE: process.env.CROSSCORE_PROFILE };
    const options = { env, execArgv: [], name: 'crosscore', workerData: { hasInspector } };
    const watchdog = new threads.Worker(join(__dirname, 'watchdog.cjs'), options);
    watchdog.unref();
    ignoreInternalPort(watchdog);
    holdInterrupts();
  }
  hideWatchdog();
  wrapCalls();
  countReceipts();
  observeWorkers();
  observeProcesses();
  observeSignals();
  saveAtExit();
  subscribe('tracing:net.server.listen:asyncStart', () => log('listen', {}));
  // A parent that blocks never gets its worker's error.
  process.on('uncaughtExceptionMonitor', (error) =>
    log('error', {
      message: error instanceof Error ? `${error.name}: ${error.message}` : '',
      className: error instanceof Error ? error.constructor.name : '',
    }),
  );
  Object.defineProperty(process, Symbol.for('crosscore.profile'), { get: () => require('./state.cjs') });
  if (hasInspector && !threads.isInternalThread) startSampler();
}

/** Saves after the program's last exit listener. A listener that calls process.exit() does not return. */
function saveAtExit() {
  const { emit } = process;
  /** @type {(this: unknown, ...args: any[]) => any} */
  process.emit = function (...args) {
    try {
      return Reflect.apply(emit, this, args);
    } finally {
      if (args[0] === 'exit') save();
    }
  };
  const reallyExit = Reflect.get(process, 'reallyExit');
  Reflect.set(process, 'reallyExit', (/** @type {number} */ code) => {
    save();
    reallyExit.call(process, code);
  });
}

function save() {
  stopSampler();
  saveSourceMaps();
}
