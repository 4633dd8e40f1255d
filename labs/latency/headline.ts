/** The lab's main finding: how long a handoff to another core takes, including the polling and the write. */
import { bothValues } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { lacksPinning, lacksSecondCore } from '../../src/lab/plan/placement-needs.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { DISTANCE_NAMES } from '../../src/results/text/cpu-distance.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import { distances, matrixOf } from './pairs.ts';
import { referenceHandoff } from './takeaways.ts';

/** Pairs at these distances are on two NUMA nodes, if the machine has several. */
const REMOTE: ReadonlySet<string | undefined> = new Set([
  DISTANCE_NAMES['same-package'],
  DISTANCE_NAMES['other-package'],
]);

/**
 * The slowest distance between cores against the fastest, in the order of `contrast`; one figure where there is one
 * distance. A single pair of CPUs is measured for longer in the section `methods`.
 */
export function handoffContrast(found: Findings): Figure[] {
  const all = distances(found);
  const cores = all.filter(({ label }) => label !== DISTANCE_NAMES['smt-siblings']);
  if (cores.length === 0 || matrixOf(found)?.pairs.length === 1) return found.figure(referenceHandoff(found));
  const [near, ...others] = cores.toSorted((a, b) => a.estimate - b.estimate);
  const far = others.at(-1);
  if (!far) return [near];
  const ratio = { label: `${far.label} / ${near.label}`, unit: 'x', estimate: far.estimate / near.estimate };
  return [{ cells: far.cells, quantity: 'cost', ...ratio, low: null, high: null }, far, near];
}

export function handoffSentence(figures: readonly Figure[], found: Findings): string {
  const [first, far, near] = figures;
  if (!far) return singleSentence(statedValue(first), found);
  const isRemote = found.record.machine.topology.numa.length > 1 && REMOTE.has(far.label) && !REMOTE.has(near.label);
  const [to, than] = isRemote ? ['a remote NUMA node', 'the nearest local core'] : ['the farthest core', 'the nearest'];
  return `A cache-line handoff to ${to} takes ${statedValue(first)} as long as to ${than}: ${bothValues(figures)}`;
}

function singleSentence(time: string, found: Findings): string {
  if (lacksSecondCore(found)) return `A handoff between the two hardware threads of one core takes ${time}`;
  return lacksPinning(found)
    ? `A handoff between two spinning threads takes ${time}. Their distance is unknown: that needs ${lacksPinning(found)}`
    : `A cache-line handoff from one core to another takes ${time} (half a ping-pong round trip)`;
}
