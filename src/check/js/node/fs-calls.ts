/** The synchronous functions of `node:fs`, as steps on the files of a run (files.ts). */
import { basename, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { MAX_THREADS } from '../history.ts';
import { workerBuffer } from '../mailboxes.ts';
import { perThread, running } from '../running.ts';
import { localCopy } from '../views.ts';
import { fingerprint } from './clone.ts';

type Options = { readonly encoding?: BufferEncoding; readonly flag?: string; readonly mode?: number };
type Range = { readonly offset?: number; readonly length?: number; readonly position?: number | bigint | null };

/** Its first word holds the version of the files. */
export const FILES_BUFFER = workerBuffer(MAX_THREADS);

const READS = ['access', 'exists', 'lstat', 'readdir', 'readFile', 'readlink', 'realpath', 'stat'];
const CHANGES = ['chmod', 'mkdir', 'open', 'rm', 'rmdir', 'truncate', 'unlink', 'utimes'];
const ON_DESCRIPTORS = ['close', 'fchmod', 'fdatasync', 'fstat', 'fsync', 'ftruncate'];
const ON_TWO_PATHS = ['copyFile', 'link', 'rename'];

/** After so many, the thread may be polling for a change that no run has come to yet. */
const MAX_UNSHARED_READS = 1000;
const reads = perThread(() => ({ count: 0 }));

function call(name: string, ...given: unknown[]): unknown {
  const thread = running();
  if (given[0] === 0 || given[0] === '/dev/stdin') thread.uses('the standard input', 'Read a file instead.');
  if (isOutput(given[0])) return name === 'fstat' ? thread.uses('fs.fstat on the standard output') : undefined;
  const paths = typeof given[0] === 'number' ? 0 : ON_TWO_PATHS.includes(name) ? 2 : 1;
  const args = given.map((one, at) => (at < paths ? pathOf(one) : withoutSignal(one)));
  const { flag = 'r' }: Options = Object(args[1]); // with 'w+' or 'a+', readFile truncates or creates its file
  const changes = paths === 0 || !READS.includes(name) || flag !== 'r';
  if (changes || ++reads().count > MAX_UNSHARED_READS) thread.needs('files');
  const { files } = thread.machine;
  const value = files.idOf({ name, args, paths, changes }, fingerprint([name, args]));
  let version = 0;
  if (thread.has('files')) {
    const detail = `fs.${name} ${basename(String(args[0]))}`;
    version = thread.perform({
      kind: changes ? 'changeFiles' : 'load',
      cell: thread.cellAt(FILES_BUFFER, 0, 4),
      value,
      detail,
    });
  }
  // Other executions get the same outcome, so this one gets a copy.
  const { result, error } = files.outcome(version, value);
  if (error) throw Object.assign(new Error(error.message), error);
  if (Buffer.isBuffer(result)) return Buffer.from(result);
  return Array.isArray(result) ? [...result] : result;
}

function isOutput(fd: unknown): boolean {
  return fd === 1 || fd === 2;
}

function pathOf(path: unknown): string {
  if (path instanceof URL) return fileURLToPath(path);
  return resolve(Buffer.isBuffer(path) ? String(path) : (path as string));
}

function withoutSignal(options: unknown): unknown {
  return Object(options).signal ? { ...(options as object), signal: undefined } : options;
}

/** A copy with a buffer of its own: the pool of a Buffer has other content in each execution. */
function bytesOf(data: string | ArrayBufferView, encoding?: BufferEncoding): Uint8Array {
  const view = typeof data === 'string' ? Buffer.from(data, encoding) : localCopy(data);
  if (!ArrayBuffer.isView(view)) running().uses('data for a file that is neither a string nor a buffer');
  return new Uint8Array(view.buffer, view.byteOffset, view.byteLength).slice();
}

function rangeIn(
  view: ArrayBufferView,
  args: readonly unknown[],
): [offset: number, length: number, position: number | null] {
  const isObject = typeof args[0] === 'object' && args[0] !== null;
  const { offset, length, position } = (
    isObject ? args[0] : { offset: args[0], length: args[1], position: args[2] }
  ) as Range;
  const at = Number(position ?? -1);
  return [offset ?? 0, length ?? view.byteLength - (offset ?? 0), at < 0 ? null : at];
}

function write(fd: number, data: string | ArrayBufferView, ...rest: unknown[]): number {
  if (typeof data === 'string') return write(fd, bytesOf(data, rest[1] as BufferEncoding), { position: rest[0] });
  const [offset, length, position] = rangeIn(data, rest);
  const part = data instanceof Uint8Array ? data : bytesOf(data);
  call('write', fd, bytesOf(part.subarray(offset, offset + length)), 0, length, position);
  return length;
}

function read(fd: number, into: Uint8Array, ...rest: unknown[]): number {
  if (!(into instanceof Uint8Array)) running().uses('fs.read without a Buffer', 'Pass a Buffer to read into.');
  const [offset, length, position] = rangeIn(into, rest);
  const bytes = call('read', fd, length, position) as Buffer;
  into.set(bytes, offset);
  return bytes.length;
}

/** As in Node.js, another thread can see the file between these steps. */
function writingFile(usualFlag: string): (file: unknown, data: string, options?: Options | BufferEncoding) => void {
  return (file, data, options) => {
    const {
      encoding,
      flag = usualFlag,
      mode,
    }: Options = typeof options === 'string' ? { encoding: options } : (options ?? {});
    const fd = typeof file === 'number' ? file : (call('open', file, flag, mode) as number);
    write(fd, bytesOf(data, encoding));
    if (fd !== file) call('close', fd);
  };
}

const temporaryFolders = perThread(() => ({ count: 0 }));

/** By their names without `Sync`. */
export const FILE_CALLS = {
  ...Object.fromEntries(
    [...READS, ...CHANGES, ...ON_DESCRIPTORS, ...ON_TWO_PATHS].map((name) => [
      name,
      (...args: unknown[]) => call(name, ...args),
    ]),
  ),
  exists: (path: unknown) => Boolean(path) && call('exists', path),
  read,
  write,
  writev: (fd: number, parts: Uint8Array[], position?: number) =>
    write(fd, Buffer.concat(parts.map(localCopy)), { position }),
  writeFile: writingFile('w'),
  appendFile: writingFile('a'),
  mkdtemp(prefix: string): string {
    const path = `${prefix}${running().threadId}${String(temporaryFolders().count++).padStart(5, '0')}`;
    call('mkdir', path);
    return path;
  },
} as object as Readonly<Record<string, (...args: unknown[]) => unknown>>;
