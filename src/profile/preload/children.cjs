// @ts-check
/** Logs the processes that the program starts, and keeps those with an environment of their own under the sampler. */
const processes = require('node:child_process');
const { observeSends } = require('./calls.cjs');
const { holdAfterChild } = require('./interrupts.cjs');
const { callFrames, log, withProfiler } = require('./log.cjs');
const { isNode } = require('./options.cjs');

/** Whether this thread is in `execSync` or its like. */
const syncCall = { isActive: false };

function observeProcesses() {
  // spawn(), fork(), exec() and execFile() all call this method.
  const { prototype } = processes.ChildProcess;
  const spawn = Reflect.get(prototype, 'spawn');
  /**
   * @this {import('node:child_process').ChildProcess}
   * @param {{ file: string, args?: string[], cwd?: string, envPairs?: string[] }} options
   */
  function spawnObserved(options) {
    if (options.envPairs && isNode(options.file)) {
      const own = Object.fromEntries(options.envPairs.map((pair) => pair.split(/=(.*)/s)));
      const env = withProfiler(own, options.args?.slice(1), options.cwd ?? undefined);
      options.envPairs = Object.entries(env).map((pair) => pair.join('='));
    }
    const result = spawn.call(this, options);
    observeSends(this);
    if (this.pid !== undefined) log('process', { childPid: this.pid, file: options.file, frames: callFrames() });
    return result;
  }
  Reflect.set(prototype, 'spawn', spawnObserved);

  for (const name of /** @type {const} */ (['spawnSync', 'execFileSync', 'execSync'])) {
    const run = processes[name];
    Reflect.set(processes, name, (/** @type {unknown[]} */ ...args) => {
      const usesShell = name === 'execSync' || args.some((arg) => Object(arg).shell);
      const file = usesShell ? programOf(String(args[0])) : String(args[0]);
      if (!isNode(file)) log('process', { file });
      syncCall.isActive = true;
      let outcome;
      try {
        outcome = Reflect.apply(run, processes, args);
        return outcome;
      } catch (error) {
        outcome = error;
        throw error; // node-do-not-add-exception-line
      } finally {
        holdAfterChild(outcome);
        syncCall.isActive = false;
      }
    });
  }
}

/**
 * The name is saved, so it must contain no argument and no variable's value.
 *
 * @param {string} line - a shell's command line.
 */
function programOf(line) {
  const [word] = line.trim().split(/[\s<>|&;]/);
  return word === '' || word.includes('=') ? 'a shell command' : word;
}

module.exports = { observeProcesses, syncCall };
