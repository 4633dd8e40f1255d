/** A copy-on-write file system: reads see the disk, and changes stay in memfs. */
import disk from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import type { Volume } from 'memfs';
import { pathWithin } from '../../io/paths.mjs';

/** Of a synchronous function of `node:fs`. `read` takes a descriptor, a length and a position, and returns the bytes. */
export interface FileCall {
  /** Without `Sync`. */
  readonly name: string;
  readonly args: readonly unknown[];
  /** So many arguments are absolute paths. With none, the first one is a file descriptor. */
  readonly paths: number;
  /** Whether it may change a file or a descriptor. No such call reaches the disk. */
  readonly changes: boolean;
}

const FIRST_DESCRIPTOR = 3;

export class Overlay {
  #lazyVolume: Volume | undefined;
  readonly #changed = new Set<string>();
  /** The paths that were looked up on the disk, and the files among them whose content is not copied yet. */
  readonly #mirrored = new Set<string>();
  readonly #unread = new Set<string>();
  /** Those of memfs, which differ between volumes. */
  readonly #descriptors: (number | undefined)[] = [];

  /** memfs takes long to load, and few checks need it. */
  get #volume(): Volume {
    this.#lazyVolume ??= new (createRequire(import.meta.url)('memfs').Volume)() as Volume;
    return this.#lazyVolume;
  }

  apply({ name, args, paths: count, changes }: FileCall): unknown {
    if (count === 0) return this.#onDescriptor(name, args[0] as number, args.slice(1));
    // A link is itself the subject of a call that removes or moves it.
    const removes = ['rename', 'rm', 'rmdir', 'unlink'].includes(name);
    const paths = (args.slice(0, count) as string[]).map((path) => (removes ? inRealFolder(path) : realPath(path)));
    if (!changes && !this.#isChanged(paths[0])) return Reflect.get(disk, `${name}Sync`)(...args);
    const isDeep = name === 'rename' || Object(args[1]).recursive === true;
    for (const path of paths) {
      if (changes) this.#changed.add(path);
      this.#mirror(path);
      this.#copyContent(path);
      if (removes || name === 'readdir') this.#mirrorEntries(path, isDeep);
    }
    const result = this.#inMemory(name, [...paths, ...args.slice(count)]);
    return name === 'open' ? FIRST_DESCRIPTOR + this.#descriptors.push(result as number) - 1 : result;
  }

  #onDescriptor(name: string, fd: number, args: readonly unknown[]): unknown {
    const own = this.#descriptors[fd - FIRST_DESCRIPTOR];
    if (own === undefined) throw Object.assign(new Error(`EBADF: bad file descriptor, ${name}`), { code: 'EBADF' });
    if (name === 'close') this.#descriptors[fd - FIRST_DESCRIPTOR] = undefined;
    if (name !== 'read') return this.#inMemory(name, [own, ...args]);
    const [length, position] = args as [number, number | null];
    const bytes = Buffer.alloc(length);
    return bytes.subarray(0, this.#volume.readSync(own, bytes, 0, length, position));
  }

  #inMemory(name: string, args: readonly unknown[]): unknown {
    return Reflect.get(this.#volume, `${name}Sync`).apply(this.#volume, args);
  }

  #isChanged(path: string): boolean {
    return [...this.#changed].some((other) => pathWithin(path, other) !== null || pathWithin(other, path) !== null);
  }

  #mirror(path: string): void {
    if (this.#mirrored.has(path) || path === dirname(path)) return;
    this.#mirrored.add(path);
    this.#mirror(dirname(path));
    if (!disk.existsSync(path)) return;
    const stats = disk.lstatSync(path);
    if (stats.isDirectory()) this.#volume.mkdirSync(path);
    else this.#volume.writeFileSync(path, '');
    if (stats.isFile()) this.#unread.add(path);
  }

  #copyContent(path: string): void {
    if (this.#unread.delete(path)) this.#volume.writeFileSync(path, disk.readFileSync(path));
  }

  #mirrorEntries(folder: string, isDeep: boolean): void {
    if (!disk.existsSync(folder) || !disk.lstatSync(folder).isDirectory()) return;
    for (const path of disk.readdirSync(folder).map((name) => join(folder, name))) {
      this.#mirror(path);
      if (!isDeep) continue;
      this.#copyContent(path);
      this.#mirrorEntries(path, true);
    }
  }
}

function realPath(path: string): string {
  return disk.existsSync(path) ? disk.realpathSync(path) : inRealFolder(path);
}

function inRealFolder(path: string): string {
  return path === dirname(path) ? path : join(realPath(dirname(path)), basename(path));
}
