/** Whether pinning pays for one workload, and what the scheduler did differently if it does. */
import { type Cell, type Findings, pick, type Statement, type TakeawaySpec, type Verdict } from '../../src/lab.ts';
import { type CpuPlace, placesByCpu } from '../../src/results/values/cpu-order.ts';
import { lacksPlacements } from './places.ts';

/** Ways in which a placement can be worse, each with a number that grows as it does. */
const DRAWBACKS: Readonly<Record<string, (places: readonly CpuPlace[]) => number>> = {
  'sharing a CPU': (places) => places.length - distinct(places, 'cpu'),
  'using a slow core': (places) => -Math.min(...places.map(({ kind = 0 }) => kind)),
  'sharing a core': (places) => places.length - distinct(places, 'core'),
  'on different sockets': (places) => distinct(places, 'package'),
  'under different L3 caches': (places) => distinct(places, 'l3'),
};

/** @param work - `a ring between 2 threads`. */
export function whetherPinningPays(work: string, { of, than, statement }: Verdict, found: Findings): Statement {
  return { ...statement({ change: 'Pinning', of: work }), cause: drawback(found, of, than) };
}

/** Names what was worse about the unpinned threads' CPUs at the end of most trials. */
function drawback({ record }: Findings, pinned: Cell, { trials, threads }: Cell): string | undefined {
  const places = placesByCpu(record.machine.topology.places ?? []);
  const chosen = pinned.placement.cpus.flatMap((cpu) => places.get(cpu ?? -1) ?? []);
  const endings = trials
    .map(({ perThread }) => perThread.flatMap(({ cpu }) => places.get(cpu ?? -1) ?? []))
    .filter(({ length }) => length === threads);
  for (const [text, severity] of Object.entries(DRAWBACKS)) {
    const worse = endings.filter((ending) => severity(ending) > severity(chosen)).length;
    if (worse > trials.length / 2) return `Unpinned, the threads ended ${worse} of ${trials.length} trials ${text}.`;
  }
  return undefined;
}

function distinct(places: readonly CpuPlace[], level: 'cpu' | 'core' | 'l3' | 'package'): number {
  return new Set(places.map((place) => place[level])).size;
}

/** The headline of a run that has only one placement. */
export const WITHOUT_PLACEMENTS: TakeawaySpec = {
  figures: (found) => (lacksPlacements(found) ? found.figure(pick(found, { section: 'ring' })) : []),
  sentence: (_, found) =>
    found.record.request?.choice.cannotPin
      ? 'Threads cannot be pinned on this system, so their placement is up to the scheduler'
      : `This run cannot compare placements: that needs ${lacksPlacements(found)}`,
  note: ({ record }) =>
    record.request?.choice.cannotPin ? 'To simulate placements, add --machine laptop.' : undefined,
};
