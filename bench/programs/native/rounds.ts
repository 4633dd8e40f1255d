/** Interleaved rounds: each visits every entry of every row once, in a new random order. */
import type { Random } from '../../../src/stats/random.ts';
import type { Entry, RowEntries } from './entries.ts';
import type { NativeRow } from './rows.ts';

/** One trial of one entry. */
export interface Visit {
  readonly round: number;
  readonly row: NativeRow;
  readonly entry: Entry;
  /** Nanoseconds per operation. */
  readonly ns: number;
  /** The control just before the trial: a native round trip in nanoseconds. */
  readonly controlNs: number;
}

export interface Measured {
  readonly visits: readonly Visit[];
  /** One sentence for each entry that failed; it was not visited again. */
  readonly failures: readonly string[];
}

export interface RoundSettings {
  readonly mostRounds: number;
  /** Measuring ends after this time, and no round begins that would not fit. */
  readonly budgetMs: number;
}

/** @param control - returns how long a native round trip takes now. */
export async function measureRounds(
  rows: readonly RowEntries[],
  control: () => Promise<number>,
  { mostRounds, budgetMs }: RoundSettings,
  random: Random,
  onVisit: (done: number, total: number, row: NativeRow) => void,
  signal: AbortSignal,
): Promise<Measured> {
  const visits: Visit[] = [];
  const failures = new Map<Entry, string>();
  const perRound = rows.reduce((sum, { entries }) => sum + entries.length, 0);
  const startMs = performance.now();
  let done = 0;
  let rounds = mostRounds;
  for (let round = 0; round < rounds; round++) {
    for (const { row, entries } of random.shuffled(rows)) {
      for (const entry of random.shuffled(entries)) {
        const isOver = signal.aborted || performance.now() - startMs > budgetMs;
        if (isOver) return { visits, failures: [...failures.values()] };
        onVisit(done++, rounds * perRound, row);
        if (failures.has(entry)) continue;
        try {
          const controlNs = await control();
          const ns = await entry.measure();
          if (!isTime(ns)) throw new Error('no operation was completed');
          // Without a control, the trial belongs to no phase.
          if (isTime(controlNs)) visits.push({ round, row, entry, ns, controlNs });
        } catch (error) {
          const { name, backend } = entry;
          failures.set(entry, `${row.title}: ${name} (${backend}) failed: ${(error as Error).message.trim()}`);
        }
      }
    }
    const roundMs = (performance.now() - startMs) / (round + 1);
    rounds = Math.min(mostRounds, Math.floor(budgetMs / roundMs));
  }
  return { visits, failures: [...failures.values()] };
}

function isTime(ns: number): boolean {
  return Number.isFinite(ns) && ns > 0;
}
