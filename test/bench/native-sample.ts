/** Made-up measurements of `npm run bench:native`: one row, with 3 entries of ours and 3 peers. */
import { conclude } from '../../bench/programs/native/conclude.ts';
import type { Entry } from '../../bench/programs/native/entries.ts';
import { recordRun } from '../../bench/programs/native/record.ts';
import type { Visit } from '../../bench/programs/native/rounds.ts';
import { type NativeRow, ROWS } from '../../bench/programs/native/rows.ts';
import type { NativeResult } from '../../src/results/format/native-result.ts';
import { sampleRecord } from '../results/sample.ts';

export const [row] = ROWS;

/** An entry that always takes `ns`. */
export function steady(name: string, backend: Entry['backend'], ns: number, pauses?: number): Entry {
  return { name, backend, ...(pauses !== undefined && { pauses }), measure: async () => ns };
}

export const ENTRIES = [
  steady('spsc-cached', 'js', 30),
  steady('spsc-cached', 'wasm', 5),
  steady('ringbuf-js', 'js', 100),
  steady('good peer', 'native', 20, 8),
  steady('good peer', 'native', 10, 32),
  steady('slow peer', 'native', 15),
];

/** All entries in each round. In loud rounds ours take 5 times as long, and peers 10 times. */
export function visitsOf(rounds: readonly ('quiet' | 'loud')[], ofRow: NativeRow = row): Visit[] {
  return rounds.flatMap((phase, round) =>
    ENTRIES.map((entry, i) => {
      const factor = phase === 'quiet' ? 1 : entry.backend === 'native' ? 10 : 5;
      const ns = factor * { js: 30, wasm: 5, native: 10 }[entry.backend] * (1 + i / 100 + round / 1000);
      return { round, row: ofRow, entry, ns, controlNs: (phase === 'quiet' ? 150 : 900) + 5 * i };
    }),
  );
}

/** The record of 8 quiet rounds. */
export function sampleNative(): NativeResult {
  const visits = visitsOf(Array(8).fill('quiet'));
  const run = {
    startedAt: '2026-12-01T10:00:00.000Z',
    durationMs: 12_345,
    complete: true,
    command: 'npm run bench:native -- --seed 1',
    machine: sampleRecord().machine,
    seed: 1,
    trialMs: 50,
    cpus: [0, 1],
    phases: conclude([{ row, entries: ENTRIES }], visits),
  };
  const libraries = [
    { name: 'Good Library', version: '1.74' },
    { name: 'Slow Library', version: null },
  ];
  const builtWith = { compiler: { name: 'g++', version: '12.2.0', options: ['-O3'] }, libraries };
  return recordRun(run, builtWith, { visits, failures: ['Counter: fetch-add (js) failed: 2 additions were lost'] });
}
