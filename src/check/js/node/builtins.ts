/** The built-in modules as the code under test sees them. Each member is real, modelled, or a gap (gaps.ts). */
import fs from 'node:fs';
import { constants } from 'node:module';
import os from 'node:os';
import timerPromises from 'node:timers/promises';
import { deserialize } from 'node:v8';
import { perThread, running } from '../running.ts';
import { SHARED_MEMORY_GLOBALS, TYPE_TESTS } from '../shared-memory.ts';
import { localCopy } from '../views.ts';
import { CLOCKS } from './clocks.ts';
import { DIAGNOSTICS } from './diagnostics.ts';
import { notModelled, picked, withGaps } from './gaps.ts';
import { MessageChannel, MessagePort } from './ports.ts';
import { threadProcess } from './process.ts';
import { getRandomValues, randomBytes, randomUUID } from './random.ts';
import { TIMER_PROMISES, TIMERS } from './timers.ts';
import { ownThread, Worker } from './worker.ts';

/** Before the name of a module that crosscore's own library imports. */
export const FOR_LIBRARY = 'library:';
/** A verdict must not depend on the machine. */
export const CPUS = 2;

const ignore = (): void => {};

export const CONSOLE = {
  ...Object.fromEntries(Object.keys(console).map((name) => [name, ignore])),
  Console: notModelled('console.Console'),
};
export const WEB_CRYPTO = { getRandomValues, randomUUID, subtle: notModelled('crypto.subtle') };

/** These neither do I/O nor read a clock, so the code under test gets the real ones. */
const PURE_MODULES =
  /^(?:assert|async_hooks|constants|events|path|punycode|querystring|stream|string_decoder|url)(?:\/|$)/;

/** Likewise, these members of other modules. Files can be read, because nothing in a check changes them. */
const PURE_MEMBERS: Readonly<Record<string, RegExp>> = {
  buffer: /^(?!Blob|File)/,
  cluster: /^is/,
  crypto: /^(?:createHash|createHmac|hash|getHashes|timingSafeEqual|(?:pbkdf2|scrypt|hkdf)Sync)$/,
  fs: /^(?:(?:access|exists|l?stat|readdir|readlink|realpath)Sync|Stats|Dirent)$/,
  module: /^(?:builtinModules|isBuiltin|findPackageJSON)$/,
  net: /^isIP/,
  os: /^(?!setPriority)/,
  perf_hooks: /^createHistogram$/,
  util: /^/,
  v8: /^(?:serialize|startupSnapshot)$/,
  worker_threads: /^(?:markAsUntransferable|isMarkedAsUntransferable|resourceLimits)$/,
  zlib: /Sync$|^crc32$/,
};

const CPU = { model: 'simulated', speed: 0, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } };

const MODELS: Readonly<Record<string, object>> = {
  buffer: { Buffer: SHARED_MEMORY_GLOBALS.Buffer },
  console: CONSOLE,
  crypto: { ...WEB_CRYPTO, randomBytes, webcrypto: WEB_CRYPTO },
  diagnostics_channel: DIAGNOSTICS,
  fs: {
    readFileSync: (path: string, options: BufferEncoding) =>
      typeof path === 'number' ? running().uses('a file descriptor') : fs.readFileSync(path, options),
  },
  module: {
    syncBuiltinESMExports: ignore,
    enableCompileCache: () => ({ status: constants.compileCacheStatus.DISABLED }),
  },
  os: {
    availableParallelism: () => CPUS,
    cpus: () => Array(CPUS).fill(CPU),
    freemem: os.totalmem,
    loadavg: () => [0, 0, 0],
    uptime: () => CLOCKS.performance.now() / 1000,
  },
  perf_hooks: { performance: CLOCKS.performance },
  timers: { ...TIMERS, promises: withGaps('timers.promises', timerPromises, { ...TIMER_PROMISES }) },
  'timers/promises': TIMER_PROMISES,
  tty: { isatty: () => false },
  util: { types: TYPE_TESTS },
  'util/types': TYPE_TESTS,
  v8: { deserialize: (bytes: Uint8Array) => deserialize(localCopy(bytes)) },
  worker_threads: {
    MessageChannel,
    MessagePort,
    Worker,
    receiveMessageOnPort: (port: MessagePort) => MessagePort.receive(port, 'receive'),
    getEnvironmentData: (key: unknown) => ownThread().environment.get(key),
    setEnvironmentData: (key: unknown, value: unknown) => void ownThread().environment.set(key, value),
  },
  // The library needs no file to be read, but its pool starts threads from files that are not in its bundle.
  [`${FOR_LIBRARY}fs`]: { readFileSync: () => '', existsSync: notModelled("crosscore's pool()") },
};

const completed = new Map<string, object>();

function complete(key: string, name: string): object {
  if (!completed.has(key)) {
    const real = process.getBuiltinModule(`node:${name}`)!;
    const model = { ...(PURE_MEMBERS[name] && picked(real, PURE_MEMBERS[name])), ...MODELS[key] };
    completed.set(key, { ...withGaps(name, real, model) });
  }
  return completed.get(key)!;
}

/** Copies, so that a patch to a module does not outlast its thread. */
const instances = perThread(() => new Map<string, object>());

export function builtin(specifier: string): object {
  const known = instances().get(specifier);
  if (known) return known;
  const name = specifier.replace(FOR_LIBRARY, '').replace('node:', '');
  const key = specifier.startsWith(FOR_LIBRARY) && FOR_LIBRARY + name in MODELS ? FOR_LIBRARY + name : name;
  const module = instances().get(key) ?? instantiate(key, name);
  instances().set(key, module).set(specifier, module);
  return module;
}

function instantiate(key: string, name: string): object {
  if (name === 'process') return threadProcess();
  if (name === 'test') return notModelled('node:test');
  if (PURE_MODULES.test(name)) return process.getBuiltinModule(name)!;
  const module = { ...complete(key, name) };
  if (name !== 'worker_threads') return module;
  const { threadId } = running();
  const { parentPort, workerData, threadName } = ownThread();
  return Object.assign(module, { threadId, isMainThread: threadId === 0, parentPort, workerData, threadName });
}
