/** The one message about CPU time that a run lost to others. */
import { counted, listed } from '../../io/counted.ts';
import { NOTABLE_LOAD_PCT } from '../../machine/environment/warnings.ts';
import { formatInOrder } from '../../machine/parse-list.ts';
import type { Cell, LabResult } from '../format/schema.ts';
import { caseName } from '../text/cell-name.ts';
import { cpusOf } from '../values/usable-cpus.ts';
import { disturbedCases, isBusy, lostShareOf } from './disturbance.ts';

const MAX_NAMED = 3;
/** Less steal time, or less load, is not named as a cause beside the other. */
const MIN_CAUSE_PCT = 2;

/** To be shown beside the answer; `null`: no case is disturbed. */
export function disturbanceNotice(record: LabResult): string | null {
  const cases = disturbedCases(record);
  if (cases.length === 0) return null;
  const pct = Math.round(100 * Math.max(...cases.map((cell) => lostShareOf(cell, record))));
  const hasEvidence = cases.some(({ lostShare }) => lostShare !== undefined);
  const loss = hasEvidence
    ? `up to ${pct} % of the CPU time in ${casesText(cases, record)}`
    : `${pct} % of the CPU time`;
  const cause = `${causeOf(record)} took ${loss}`;
  const widening = hasEvidence ? ' The confidence intervals allow for that.' : '';
  const remedy = freeCpusText(cases, record);
  if (!isBusy(record)) return `During the run, ${cause}, so times may be off.${widening}${remedy ?? ''}`;
  const effect = 'Times may be far off and rankings wrong, so all results are provisional.';
  return `The machine was busy: ${cause}. ${effect}${remedy ?? ' Repeat the run on an idle machine.'}`;
}

function causeOf({ environment, machine, config }: LabResult): string {
  const stealPct = environment.after.stealPct ?? 0;
  const hasLoad = (environment.otherLoadPct ?? 0) >= MIN_CAUSE_PCT;
  // Only busy CPUs have steal time, so the mean of a large machine dilutes it.
  const hasSteal =
    stealPct >= MIN_CAUSE_PCT ||
    (stealPct > (environment.otherLoadPct ?? 0) && stealPct * (config.cpus ?? 1) > NOTABLE_LOAD_PCT);
  const causes = [...(hasLoad || !hasSteal ? ['other programs'] : []), ...(hasSteal ? ['the hypervisor'] : [])];
  return `${listed(causes)}${machine.allowed.cgroupCpuMax === null ? '' : ' or the CPU quota'}`;
}

function casesText(cases: readonly Cell[], record: LabResult): string {
  if (cases.length === record.cells.length) return 'every benchmark case';
  const count = `${cases.length} of ${counted(record.cells.length, 'benchmark case')}`;
  const isOversubscribed = (cell: Cell): boolean => cell.threads > cpusOf(cell, record);
  const worstFirst = cases.toSorted((a, b) => lostShareOf(b, record) - lostShareOf(a, record));
  const names = [
    ...new Set(worstFirst.map((cell) => (isOversubscribed(cell) ? 'oversubscribed cases' : caseName(cell)))),
  ];
  return `${count} (${listed(names.length > MAX_NAMED ? [...names.slice(0, MAX_NAMED), 'others'] : names)})`;
}

/** Other CPUs help only if a disturbed case was pinned to a busy one, and if threads can still run in parallel there. */
function freeCpusText(cases: readonly Cell[], { environment: { freeCpus = [] }, cells }: LabResult): string | null {
  const hadBusyCpu = cases.some(({ placement }) =>
    placement.cpus.some((cpu) => cpu !== null && !freeCpus.includes(cpu)),
  );
  const neededCpus = cells.some(({ threads }) => threads > 1) ? 2 : 1;
  if (!hadBusyCpu || freeCpus.length < neededCpus) return null;
  return ` To use the CPUs that were free, add --pin ${formatInOrder(freeCpus)}`;
}
