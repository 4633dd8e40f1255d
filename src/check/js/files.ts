/** The files of a check. A version stands for the calls that have changed them, so the state of a run needs only its number. */
import { isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type FileCall, Overlay } from './overlay.ts';

interface Outcome {
  /** After the call. */
  readonly version: number;
  readonly result?: unknown;
  readonly error?: Error;
}

export class Files {
  readonly #calls: FileCall[] = [];
  readonly #callIds = new Map<string, number>();
  /** Version 0 is the disk. */
  readonly #versions: ({ readonly previous: number; readonly call: FileCall } | undefined)[] = [undefined];
  readonly #outcomes = new Map<string, Outcome>();
  readonly #written = new Set<unknown>();
  #current = { version: 0, overlay: new Overlay() };

  /** @param key - equal only for equal calls. */
  idOf(call: FileCall, key: string): number {
    if (!this.#callIds.has(key)) this.#callIds.set(key, this.#calls.push(call) - 1);
    return this.#callIds.get(key)!;
  }

  outcome(version: number, callId: number): Outcome {
    const key = `${version} ${callId}`;
    if (!this.#outcomes.has(key)) this.#outcomes.set(key, this.#apply(version, this.#calls[callId]));
    return this.#outcomes.get(key)!;
  }

  /** Whether any run has written the file that a module specifier names. */
  hasWritten(specifier: string, parent: string): boolean {
    const isUrl = /^(?:\.|file:)/.test(specifier);
    if (!isUrl && !isAbsolute(specifier)) return false;
    const path = isUrl ? fileURLToPath(new URL(specifier, parent)) : resolve(specifier);
    return ['', '.js', '.json'].some((extension) => this.#written.has(path + extension));
  }

  #apply(version: number, call: FileCall): Outcome {
    const overlay = this.#overlayAt(version);
    try {
      const result = overlay.apply(call);
      if (!call.changes) return { version, result };
      const onlyReads = call.name === 'open' && (call.args[1] ?? 'r') === 'r';
      if (!onlyReads) this.#written.add(call.args[call.paths - 1]);
      this.#current.version = this.#versions.push({ previous: version, call }) - 1;
      return { version: this.#current.version, result };
    } catch (error) {
      return { version, error: error as Error };
    }
  }

  #overlayAt(version: number): Overlay {
    if (this.#current.version === version) return this.#current.overlay;
    const calls: FileCall[] = [];
    for (let one = this.#versions[version]; one; one = this.#versions[one.previous]) calls.push(one.call);
    this.#current = { version, overlay: new Overlay() };
    for (const call of calls.reverse()) this.#current.overlay.apply(call);
    return this.#current.overlay;
  }
}
