/** What a table says when its values depend on the scheduler: its threads share one CPU, or nap. */

import { PAUSE_LIMIT } from '../../atomics/backoff.ts';
import { counted, listed } from '../../io/counted.ts';
import { shortDuration } from '../../io/quantity.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { pauseNsOf } from '../../results/values/pause-time.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import { isObject } from '../subject-predicates.ts';
import { SLEEPS } from './counts.ts';
import type { Findings } from './findings.ts';
import type { Entry } from './overview.ts';

/** With this many sleeps per operation, naps are a regular part of a case. */
const MIN_NOTED_NAPS = 0.1;

/** Returns whether there are cases with several threads, and each of them had only one CPU. */
export function sharesOneCpu({ record }: Findings, entries: readonly Entry[]): boolean {
  const threaded = entries.map(({ row }) => row.cell).filter((cell) => cell.threads > 1 && !cell.simulatedNetwork);
  return threaded.length > 0 && threaded.every((cell) => cpusOf(cell, record) === 1);
}

export function napNote(found: Findings, entries: readonly Entry[]): string | undefined {
  if (!entries.some((entry) => naps(found, entry))) return undefined;
  const raw = entries.filter(({ row }) => !isObject(found.subject(row)));
  return `A spinning algorithm sleeps briefly after ${spinText(found.record, raw)} so that others can run.`;
}

/** The built-in algorithms bound their spinning (src/atomics/backoff.ts), which matters on a shared CPU and in long waits. */
function naps(found: Findings, { row }: Entry): boolean {
  const { record } = found;
  const subject = found.subject(row);
  const isBuiltIn = !record.request?.choice.mine?.includes(subject.name);
  const spins = 'waiting' in subject && subject.waiting === 'spin';
  if (!isBuiltIn || !spins) return false;
  const sleeps = SLEEPS.quantity.measure(found, row, undefined)?.estimate ?? 0;
  return row.cell.threads > cpusOf(row.cell, record) || sleeps >= MIN_NOTED_NAPS;
}

/** The benchmark loops nap too, so the text covers every backend of the table's algorithms. */
function spinText(record: LabResult, entries: readonly Entry[]): string {
  const backends = new Set(entries.map(({ row }) => row.cell.backend));
  const spins: string[] = [];
  for (const backend of backends) {
    const pauseNs = pauseNsOf(record, backend);
    if (pauseNs === undefined) return counted(PAUSE_LIMIT, 'pause');
    const time = shortDuration(PAUSE_LIMIT * pauseNs);
    spins.push(backends.size > 1 ? `${time} in ${BACKEND_NAMES[backend]}` : time);
  }
  return `about ${listed(spins)}`;
}
