/** `node:fs` for the code under test. An asynchronous call takes effect in a later task, just before its callback. */
import real from 'node:fs';
import { promisify } from 'node:util';
import { running } from '../running.ts';
import { FILE_CALLS } from './fs-calls.ts';
import { notModelled, requireCallback, withGaps } from './gaps.ts';

type Call = (...args: unknown[]) => unknown;

/** These also return their second argument. By the function, the names of both results in a promise. */
const TWO_RESULTS: Readonly<Record<string, readonly string[]>> = {
  read: ['bytesRead', 'buffer'],
  write: ['bytesWritten', 'buffer'],
  writev: ['bytesWritten', 'buffers'],
};

async function later(name: string, args: readonly unknown[]): Promise<unknown> {
  await running().later({ kind: 'post' });
  return FILE_CALLS[name](...args.map((one) => (one instanceof FileHandle ? one.fd : one)));
}

function promising(name: string): Call {
  return async (...args) => {
    const result = await later(name, args);
    const keys = TWO_RESULTS[name];
    return keys ? { [keys[0]]: result, [keys[1]]: args[1] } : result;
  };
}

function callingBack(name: string): Call {
  const start = (...args: unknown[]): void => {
    const thread = running();
    const callback = (name === 'close' && args.length === 1 ? () => {} : args.pop()) as Call;
    requireCallback(callback);
    const finish = (...results: unknown[]): void =>
      process.nextTick(() => thread.isAbandoned || thread.guard(() => callback(...results)));
    const second = name in TWO_RESULTS ? [args[1]] : [];
    later(name, args).then((result) => (name === 'exists' ? finish(result) : finish(null, result, ...second)), finish);
  };
  return Object.assign(start, { [promisify.custom]: promising(name) });
}

/** The real streams, on the modelled functions. */
function streamOptions(options: unknown): object {
  const given = typeof options === 'string' ? { encoding: options } : Object(options);
  return { ...given, fs: { ...CALLBACKS, ...given.fs }, ...(given.fd instanceof FileHandle && { fd: given.fd.fd }) };
}

class FileHandle {
  fd: number;
  readonly readLines = notModelled('FileHandle.readLines');
  readonly readableWebStream = notModelled('FileHandle.readableWebStream');

  constructor(fd: number) {
    this.fd = fd;
    const method =
      (name: string): Call =>
      (...args) =>
        promising(name)(this.fd, ...args);
    for (const name of ['appendFile', 'read', 'readFile', 'write', 'writeFile', 'writev'])
      Reflect.set(this, name, method(name));
    for (const name of ['chmod', 'datasync', 'stat', 'sync', 'truncate']) Reflect.set(this, name, method(`f${name}`));
  }

  createReadStream(options?: object): object {
    return FS.createReadStream('', this.#streamOptions(options));
  }

  createWriteStream(options?: object): object {
    return FS.createWriteStream('', this.#streamOptions(options));
  }

  async close(): Promise<void> {
    const { fd } = this;
    this.fd = -1;
    if (fd >= 0) await later('close', [fd]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #streamOptions(options?: object): object {
    const close = (_: number, done: Call): unknown => this.close().then(done, done);
    return { ...options, fd: this.fd, fs: { close } };
  }
}

const NAMES = Object.keys(FILE_CALLS);
const CALLBACKS = Object.fromEntries(NAMES.map((name) => [name, callingBack(name)]));
for (const { realpath } of [CALLBACKS, FILE_CALLS]) Object.assign(realpath, { native: realpath });

export const FS = {
  ...CALLBACKS,
  ...Object.fromEntries(NAMES.map((name) => [`${name}Sync`, FILE_CALLS[name]])),
  createReadStream: (path: string, options?: unknown): object => real.createReadStream(path, streamOptions(options)),
  createWriteStream: (path: string, options?: unknown): object => real.createWriteStream(path, streamOptions(options)),
  promises: withGaps('fs.promises', real.promises, {
    ...Object.fromEntries(NAMES.filter((name) => name in real.promises).map((name) => [name, promising(name)])),
    open: async (...args: unknown[]): Promise<object> => new FileHandle((await later('open', args)) as number),
  }),
};
