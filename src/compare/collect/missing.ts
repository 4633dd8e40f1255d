/** Who handed in nothing usable. */
import type { Origin } from './students.ts';

/** What became of a file. `why`: `null` if one of its runs counts. */
export interface Outcome {
  readonly origin: Origin;
  readonly why: string | null;
}

export interface Missing {
  readonly who: string;
  /** For each of their files. */
  readonly reasons: readonly string[];
}

export function missingOf(outcomes: readonly Outcome[]): Missing[] {
  return [...Map.groupBy(outcomes, ({ origin }) => origin.student)]
    .filter(([, files]) => files.every(({ why }) => why !== null))
    .map(([who, files]) => ({ who, reasons: files.map(reasonOf) }));
}

function reasonOf({ origin, why }: Outcome): string {
  const name = origin.file.split('/').at(-1);
  return name ? `${name}: ${why}` : `${why}`;
}
