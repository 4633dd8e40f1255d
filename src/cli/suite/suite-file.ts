import { join } from 'node:path';
import { updateFile, writeBeforeAnalysis } from '../../io/write.ts';
import { createRunId } from '../../lab/measure/run-id.ts';
import { shareableSuite } from '../../report/page/shareable.ts';
import type { StoredRun } from '../../results/format/schema.ts';
import { SUITE_SCHEMA_NAME, SUITE_SCHEMA_VERSION, type SuiteResult } from '../../results/format/suite-result.ts';

type Missing = Omit<SuiteResult['notMeasured'][number], 'lab'>;

const NOT_REACHED: Missing = { reason: 'The suite was stopped before this lab.' };

/** The file of a running suite. It is valid after every step, and names the labs that it lacks. */
export class SuiteFile {
  readonly path: string;
  readonly #suiteId = createRunId();
  readonly #command: string;
  readonly #runs = new Map<string, StoredRun>();
  readonly #missing: Map<string, Missing>;

  constructor(folder: string, labs: readonly string[], command: string) {
    this.path = join(folder, `${this.#suiteId}.json`);
    this.#command = command;
    this.#missing = new Map(labs.map((lab) => [lab, NOT_REACHED]));
  }

  get content(): SuiteResult<StoredRun> {
    return {
      schema: SUITE_SCHEMA_NAME,
      schemaVersion: SUITE_SCHEMA_VERSION,
      suiteId: this.#suiteId,
      command: this.#command,
      notMeasured: [...this.#missing].map(([lab, why]) => ({ lab, ...why })),
      runs: [...this.#runs.values()],
    };
  }

  /** Saves a run in place of the lab's earlier state. A failure to write is left to `write`. */
  add(record: StoredRun): void {
    this.#runs.set(record.lab.name, record);
    this.#missing.delete(record.lab.name);
    writeBeforeAnalysis(this.path, this.#text());
  }

  /** Trials that the lab has already saved are kept. */
  skip(lab: string, why: Missing): void {
    this.#missing.set(lab, why);
  }

  /** @throws WriteFailed */
  write(): void {
    updateFile(this.path, this.#text());
  }

  #text(): string {
    return `${JSON.stringify(shareableSuite(this.content))}\n`;
  }
}
