/** The result files that machines write to a shared folder. Over NFS, they may appear here well after a job has ended. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isJsonName } from '../../io/json.ts';
import { readResults } from '../../results/format/read-result.ts';
import { InvalidResult, readResultFile } from '../../results/format/result-file.ts';
import type { Measurement } from './machine-script.ts';

/** Linux caches an NFS directory for up to 60 s by default (`acdirmax`). */
const MAX_DELAY_MS = 90_000;
const POLLS = 90;

/** Create it before the machines start: files that are there already do not count. */
export class Arrivals {
  readonly maxDelayMs: number;
  readonly #folder: string;
  readonly #runs: number;
  /** By file name, the label of the machine that wrote it. */
  readonly #writers: Map<string, string | null>;

  constructor({ out, lab, runs }: Measurement, maxDelayMs: number = MAX_DELAY_MS) {
    this.maxDelayMs = maxDelayMs;
    this.#folder = join(out, lab);
    this.#runs = runs;
    this.#writers = new Map(this.#names().map((name) => [name, null]));
  }

  /** Whether all results of the machine are here. */
  has(machine: string): boolean {
    for (const name of this.#names()) if (!this.#writers.has(name)) this.#read(name);
    return [...this.#writers.values()].filter((writer) => writer === machine).length >= this.#runs;
  }

  /** @returns whether they came in time. */
  async waitFor(machine: string, signal: AbortSignal): Promise<boolean> {
    for (let poll = 0; poll < POLLS && !signal.aborted && !this.has(machine); poll++)
      await sleep(this.maxDelayMs / POLLS, undefined, { signal }).catch(() => {}); // aborted
    return this.has(machine);
  }

  #names(): string[] {
    return existsSync(this.#folder) ? readdirSync(this.#folder).filter(isJsonName) : [];
  }

  /** A file that is not whole yet is read again next time. */
  #read(name: string): void {
    try {
      this.#writers.set(name, readResults(readResultFile(join(this.#folder, name))).runs[0].machine.label);
    } catch (error) {
      if (!(error instanceof InvalidResult)) throw error;
    }
  }
}
