/** Concludes a stored run again, so that runs of different versions follow the same rules. */
import type { NativeResult, Phase } from '../../../src/results/format/native-result.ts';
import { conclude } from './conclude.ts';
import { ROWS } from './rows.ts';

type StoredVisit = NativeResult['visits'][number];

/** The rows have no notes, because those depend on the machine that measured. */
export function reconclude({ visits }: NativeResult): Phase[] {
  // `conclude` tells entries apart by identity, so one visit stands for all those of its entry.
  const entries = new Map(visits.map((visit) => [entryKey(visit), visit]));
  const rows = [...Map.groupBy(entries.values(), ({ row }) => row)].map(([title, ofRow]) => ({
    row: { ...ROWS.find((row) => row.title === title), title, notes: [] },
    entries: ofRow,
  }));
  return conclude(
    rows,
    visits.map((visit) => ({ ...visit, row: { title: visit.row }, entry: entries.get(entryKey(visit)) ?? visit })),
  );
}

function entryKey({ row, name, backend, pauses }: StoredVisit): string {
  return JSON.stringify([row, name, backend, pauses]);
}
