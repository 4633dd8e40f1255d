/** The columns of a collection's summary: the rows of `compare`'s opening table. */
import { counted } from '../../io/counted.ts';
import { paramText } from '../../results/text/param-text.ts';
import { BASIC_COST_IDS, BASIC_COSTS, type BasicCostId } from '../../results/values/basic-costs.ts';
import { type MainCandidate, mostParallel, mostSuitable } from '../shared/cases/main-case.ts';
import { differingParams } from '../shared/cases/setup-notes.ts';
import { unequalWorkIn, type Work, withoutCalibrated } from '../shared/cases/workloads.ts';
import type { KeyRow } from '../shared/schema.ts';
import type { Machine } from './collection.ts';
import { type Timing, timeNs } from './timings.ts';
import { withUnusualCode } from './unusual-code.ts';

export interface Column {
  readonly name: string;
  readonly kind: KeyRow['kind'];
  readonly cost?: BasicCostId;
  readonly lab: string;
  /** That of the basic cost whose kind of work it is. */
  readonly runVariation?: number | undefined;
  /** Nanoseconds per operation. */
  readonly times: ByMachine<number>;
  /** The machines that ran other code than most. */
  readonly withOtherCode: readonly Machine[];
}

export type ByMachine<Value> = ReadonlyMap<Machine, Value>;

/** One case on several machines. */
interface Candidate extends MainCandidate {
  readonly timings: ByMachine<Timing>;
  readonly first: Timing;
}

export function basicColumns(timings: ByMachine<readonly Timing[]>): Column[] {
  const byCost = grouped(timings, ({ basicCosts }) => basicCosts);
  return BASIC_COST_IDS.flatMap((cost) => {
    const measured = byCost.get(cost);
    if (!measured?.values().some(({ basicCosts }) => basicCosts[0] === cost)) return [];
    return { ...columnOf('basic', BASIC_COSTS[cost].name, measured), cost };
  });
}

/** Returns a column for each lab's main case. A lab without advice or basic costs has the cases of its findings instead. */
export function labColumns(timings: ByMachine<readonly Timing[]>): Column[] {
  const byCase = grouped(timings, ({ sweeps, work }) => [...sweeps].map((sweep) => `${sweep} ${work.threads}`));
  const candidates = candidatesOf(byCase).filter((one) => unequalWorkIn(worksOf(one)) === undefined);
  return [...Map.groupBy(candidates, ({ first }) => first.lab)].flatMap(([lab, own]) => {
    const main = mostSuitable(withoutCalibrated(own, worksOf));
    if (main === undefined || main.isBasicCost) return [];
    const cited = own.filter((candidate) => candidate.timings.values().some(({ isCited }) => isCited));
    const showsCited = cited.length > 0 && !own.some(({ isBasicCost }) => isBasicCost);
    const shown = showsCited ? cited : [main];
    const nameOf = ({ cell }: Timing): string => (showsCited && cell.label) || cell.subject;
    return shown.map(({ first, threads, timings: measured }) => {
      const { cell, placementLabel } = first;
      const namesakes = shown.map((other) => other.first).filter((other) => nameOf(other) === nameOf(first));
      const params = differingParams(namesakes).filter((param) => param in cell.params);
      const name = [nameOf(first), ...params.map((param) => paramText(param, cell.params[param]))].join(', ');
      return columnOf(
        'lab',
        `${lab}: ${placementLabel ?? `${name}, ${cell.backend}, ${counted(threads, 'thread')}`}`,
        measured,
      );
    });
  });
}

/** Returns independent work with the most threads that each machine measured, if there is any. */
export function allCpusColumns(timings: ByMachine<readonly Timing[]>): Column[] {
  const isParallel = ({ work, isControl }: Timing): boolean => work.isIndependent && work.threads > 1 && !isControl;
  const bySweep = grouped(timings, (timing) => (isParallel(timing) ? timing.sweeps : []));
  const independent = withoutCalibrated(candidatesOf(bySweep), worksOf);
  const main = mostParallel(independent, (one) => worksOf(one).reduce((sum, { threads }) => sum + threads, 0));
  if (main === undefined) return [];
  const work = main.isComputing ? BASIC_COSTS.computing.name : `${main.first.lab}: ${main.first.cell.subject}`;
  const maxThreads = Math.max(...worksOf(main).map(({ threads }) => threads));
  const fillsMachines = worksOf(main).every(({ fillsMachine }) => fillsMachine);
  return [columnOf('all-cpus', `${work}, ${fillsMachines ? 'all CPUs' : `up to ${maxThreads} threads`}`, main.timings)];
}

/** Of a machine's timings with the same key, the one with the most threads counts. */
function grouped(
  timings: ByMachine<readonly Timing[]>,
  keysOf: (timing: Timing) => Iterable<string>,
): Map<string, ByMachine<Timing>> {
  const byKey = new Map<string, Map<Machine, Timing>>();
  for (const [machine, own] of timings)
    for (const timing of own)
      for (const key of keysOf(timing)) {
        const group = byKey.get(key) ?? new Map<Machine, Timing>();
        if (timing.work.threads > (group.get(machine)?.work.threads ?? 0)) group.set(machine, timing);
        byKey.set(key, group);
      }
  return byKey;
}

function candidatesOf(groups: ReadonlyMap<string, ByMachine<Timing>>): Candidate[] {
  return [...groups.values()]
    .filter(({ size }) => size > 1)
    .map((timings) => {
      const [first] = timings.values();
      const hasOtherCode = withUnusualCode(timings, ({ codes }) => codes).length > 0;
      const isUncontended = timings.values().some(({ suitability }) => suitability.isUncontended);
      return { ...first.suitability, isUncontended, machines: timings.size, hasOtherCode, timings, first };
    });
}

function worksOf({ timings }: Candidate): Work[] {
  return [...timings.values()].map(({ work }) => work);
}

function columnOf(kind: Column['kind'], name: string, timings: ByMachine<Timing>): Column {
  const [{ lab, runVariation }] = timings.values();
  return {
    name,
    kind,
    lab,
    runVariation,
    times: new Map([...timings].map(([machine, timing]) => [machine, timeNs(timing)])),
    withOtherCode: withUnusualCode(timings, ({ codes }) => codes),
  };
}
