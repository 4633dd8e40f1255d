/** The cases of a file of scenarios that have failed. They have no value, so no table of the collection has them. */
import { counted, listed } from '../../io/counted.ts';
import type { Section } from '../../results/format/schema.ts';
import { sweptLabel } from '../../results/text/cell-name.ts';
import { rowLabels, sweepValue } from '../../results/text/row-label.ts';
import type { CellFigures } from './figures.ts';

interface FailedCase {
  /** The reason in the first of these runs. */
  readonly why: string;
  readonly runIds: Set<string>;
}

export class FailedCases {
  readonly #byName = new Map<string, FailedCase>();

  add(rows: readonly CellFigures[], section: Section, runId: string): void {
    const labels = rowLabels(
      rows.map(({ cell }) => cell),
      section,
    );
    for (const { cell, failure } of rows) {
      // An interrupted run has cases without trials, which have not failed.
      if (failure === null || (cell.error === undefined && cell.trials.length === 0)) continue;
      const name = sweptLabel({ label: labels.get(cell.id) ?? cell.subject, x: sweepValue(cell, section.x) }, section);
      const failed = this.#byName.get(name) ?? { why: failure, runIds: new Set() };
      failed.runIds.add(runId);
      this.#byName.set(name, failed);
    }
  }

  /** Cases that have failed equally often and for the same reason share a sentence. */
  sentences(): string[] {
    const alike = Map.groupBy(
      this.#byName,
      ([, { why, runIds }]) => `failed in ${counted(runIds.size, 'run')}: ${why}`,
    );
    return [...alike].map(([predicate, cases]) => `${listed(cases.map(([name]) => name))} ${predicate}`);
  }
}
