/** Measures the machine's own jitter between the trials of open loops: a p99 near it says nothing about the queue. */
import { join } from 'node:path';
import type { AnySubject } from '../../contract.ts';
import { sourcePath } from '../../io/paths.mjs';
import { type CellSetup, OpenCell } from '../harness/cell.ts';
import probe from './jitter-probe.ts';
import { p99Of } from './measured.ts';

const path = join(sourcePath(import.meta.dirname), 'jitter-probe.ts');
const WARMUP_TRIALS = 3;

export class Jitter {
  /** By their CPUs; `null`: it has failed, which costs the run nothing else. */
  readonly #cells = new Map<string, OpenCell | null>();

  /** The p99 in nanoseconds. A tick is as late as on the latest of the CPUs, since an item needs all of them. */
  async measure(cpus: CellSetup['cpus'], durationMs: number): Promise<number | undefined> {
    const key = String(cpus);
    try {
      if (!this.#cells.has(key)) await this.#open(key, cpus, durationMs);
      const threads = await this.#cells.get(key)?.trial(durationMs);
      return (
        threads && p99Of(threads[0].samples.map((_, tick) => Math.max(...threads.map(({ samples }) => samples[tick]))))
      );
    } catch {
      await this.#cells.get(key)?.close();
      this.#cells.set(key, null);
      return undefined;
    }
  }

  async #open(key: string, cpus: CellSetup['cpus'], durationMs: number): Promise<void> {
    const subject = { path, spec: {} as AnySubject }; // the probe calls none
    const cell = new OpenCell({
      subject,
      scenario: { path, spec: probe },
      params: { threads: cpus.length },
      cpus,
      kernel: null,
    });
    this.#cells.set(key, cell);
    for (let trial = 0; trial < WARMUP_TRIALS; trial++) await cell.trial(durationMs);
  }

  async close(): Promise<void> {
    for (const cell of this.#cells.values()) await cell?.close();
  }
}
