/** Core-to-core latencies that others have published, and where a matrix stands among them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { duration } from '../../io/quantity.ts';
import { quantile } from '../../stats/quantile.ts';
import { cpusOf, type Latency } from './latency-groups.ts';

/** Of all pairs of a machine's CPUs, SMT siblings included; one-way. */
export interface LatencyRange {
  readonly name: string;
  readonly cpus: number;
  readonly nearestNs: number;
  readonly medianNs: number;
  readonly farthestNs: number;
}

/** With the name of its matrix in the source. */
type Published = LatencyRange & { readonly file: string };

export const PUBLISHED: readonly Published[] = JSON.parse(
  readFileSync(join(import.meta.dirname, 'published-latencies.json'), 'utf8'),
).machines;

export const PUBLISHED_NOTE =
  'The published values are from core-to-core-latency (Nicolas Viennot and contributors, MIT licence): native code, one-way, half a compare-and-swap round trip.';

/** @param pairs - at least one. */
export function rangeOf(name: string, pairs: readonly Latency[]): LatencyRange {
  const values = pairs.map(({ ns }) => ns);
  const [nearestNs, medianNs, farthestNs] = [0, 0.5, 1].map((p) => quantile(values, p));
  return { name, cpus: cpusOf(pairs).length, nearestNs, medianNs, farthestNs };
}

/** Completes a sentence whose subject is the machine. */
export function standingText({ medianNs, cpus }: LatencyRange): string {
  const slower = PUBLISHED.filter((one) => one.medianNs > medianNs).length;
  const gap = (one: LatencyRange) => Math.abs(Math.log(one.medianNs / medianNs));
  const closest = PUBLISHED.reduce((best, one) => (gap(one) < gap(best) ? one : best));
  return `has a median latency of ${duration(medianNs)} between ${cpus} measured CPUs, lower than ${slower} of ${PUBLISHED.length} published machines. The closest is ${closest.name} (${duration(closest.medianNs)}, ${closest.cpus} CPUs).`;
}
