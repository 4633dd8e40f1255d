/** The `process` of a simulated thread. */
import { EventEmitter } from 'node:events';
import { Writable } from 'node:stream';
import { perThread, running } from '../running.ts';
import { hrtime, nowUs } from './clocks.ts';
import { CLONEABLE_PROXIES } from './clone.ts';
import { notModelled, picked, requireCallback, withGaps } from './gaps.ts';

type Variables = Record<string, string | undefined>;

/** The checker's own flags do not apply to the code under test. */
const { NODE_OPTIONS: _, ...INITIAL_VARIABLES } = process.env;

/** As JSON, because few threads read it and each worker inherits it. */
const INITIAL_JSON = JSON.stringify(INITIAL_VARIABLES);

export const variables = perThread(() => ({ json: INITIAL_JSON, isShared: false }));

function createEnv(): Variables {
  const own = variables();
  const values: Variables = own.json === INITIAL_JSON ? { ...INITIAL_VARIABLES } : JSON.parse(own.json);
  const changed = (isDone: boolean): boolean => {
    if (own.isShared) running().uses('SHARE_ENV with a change to process.env');
    own.json = JSON.stringify(values);
    return isDone;
  };
  const env = new Proxy(values, {
    set: (target, key, value) => changed(Reflect.set(target, key, String(value))),
    deleteProperty: (target, key) => changed(Reflect.deleteProperty(target, key)),
  });
  CLONEABLE_PROXIES.add(env);
  return env;
}

/** By file descriptor, what takes the thread's output. Other output is discarded. */
export const outputSinks = perThread(() => new Map<number, (bytes: Uint8Array) => void>());

/** Like a worker's real one, it has only `_writev`, which packages replace. */
function createOutput(fd: number): Writable {
  const writev: Writable['_writev'] = (chunks, done) => {
    for (const { chunk, encoding } of chunks) outputSinks().get(fd)?.(Uint8Array.from(Buffer.from(chunk, encoding)));
    done();
  };
  return Object.assign(new Writable({ decodeStrings: false, writev }), { fd });
}

class Process extends EventEmitter {
  declare stdout: Writable;
  declare stderr: Writable;
  argv: string[] = [process.execPath, ''];
  execArgv: string[] = [];
  exitCode: number | undefined = undefined;
  _exiting = false;
  mainModule: object | undefined = undefined;
  exit = notModelled('process.exit outside main() and workers');

  /** The last step of an exit. Packages wrap it to act after all `exit` listeners. */
  reallyExit(code: number): never {
    if (!this._exiting) running().uses('process.reallyExit');
    return running().perform({ kind: 'exit', value: code }) as never;
  }
}

for (const [key, create] of Object.entries({
  env: createEnv,
  stdout: () => createOutput(1),
  stderr: () => createOutput(2),
}))
  Object.defineProperty(Process.prototype, key, {
    get: perThread<unknown>(create),
    set(value) {
      Object.defineProperty(this, key, { value, writable: true, configurable: true });
    },
  });

const MEMORY_USAGE = process.memoryUsage();

Object.assign(Process.prototype, {
  ...picked(
    process,
    /^(?:versions|release|features|config|cwd|title|ppid|debugPort|allowedNodeEnvironmentFlags|gete?[ug]id)$/,
  ),
  [Symbol.toStringTag]: 'process',
  pid: 1,
  // Code tests these to find out whether it runs in a child process.
  send: undefined,
  channel: undefined,
  connected: undefined,
  emitWarning(): void {},
  memoryUsage: Object.assign(() => ({ ...MEMORY_USAGE }), { rss: () => MEMORY_USAGE.rss }),
  uptime: () => nowUs() / 1e6,
  hrtime,
  cpuUsage: ({ user } = { user: 0 }) => ({ user: Math.floor(nowUs()) - user, system: 0 }),
  setSourceMapsEnabled(): void {},
  nextTick(callback: (...args: unknown[]) => void, ...args: unknown[]): void {
    requireCallback(callback);
    const thread = running();
    process.nextTick(() => thread.isAbandoned || thread.guard(() => callback(...args)));
  },
  dlopen: notModelled('a native addon'),
});
withGaps('process', process, Process.prototype);

export const threadProcess: () => Process = perThread(() => new Process());
