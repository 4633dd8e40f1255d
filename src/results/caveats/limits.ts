/** Holds a case to the physical limits that its scenario declares. One that exceeds them has measured something else. */
import { counted } from '../../io/counted.ts';
import { duration, percent, significant } from '../../io/quantity.ts';
import { median } from '../../stats/median.ts';
import type { Cell, LabResult } from '../format/schema.ts';
import { cpusOf, usableCpus } from '../values/usable-cpus.ts';
import { cellValues, nsPerOp } from '../values/value.ts';

/** The error of calibrated work: the clock frequency may rise after the calibration. */
const TOLERANCE = 1.05;
/** A thread's CPU time is scaled to the part of the trial that counts, which adds to that error. */
const CPU_TOLERANCE = 1.15;

/** A sentence for each limit that the case exceeds. */
export function exceededLimits(cell: Cell, record: LabResult): string[] {
  if (cell.limits === undefined || cell.trials.length === 0) return [];
  return [...tooFast(cell, record), ...tooLittleCpuTime(cell, record), ...figuresOutOfRange(cell)];
}

/** The record with those cases marked as broken. */
export function withLimitsChecked(record: LabResult): LabResult {
  const cells = record.cells.map((cell) => {
    const exceeded = exceededLimits(cell, record);
    if (exceeded.length === 0) return cell;
    return { ...cell, checks: { invariantsHeld: false, details: [...cell.checks.details, ...exceeded] } };
  });
  return { ...record, cells };
}

function tooFast(cell: Cell, record: LabResult): string[] {
  const { workNs = 0, serialNs = 0, hasOtherThreads } = cell.limits ?? {};
  const cpus = hasOtherThreads ? usableCpus(record) : Math.min(cell.threads, cpusOf(cell, record));
  const ns = nsPerOp(cell, median(cellValues(cell)));
  const took = `an operation took ${duration(ns)}, less than`;
  if (ns * TOLERANCE < serialNs) return [`${took} its serial part of ${duration(serialNs)}`];
  if (ns * TOLERANCE < workNs / cpus)
    return [`${took} its ${duration(workNs)} of work divided by ${counted(cpus, 'CPU')}`];
  return [];
}

function tooLittleCpuTime({ limits, trials, simulated }: Cell, { machine }: LabResult): string[] {
  const { workNs = 0, hasOtherThreads } = limits ?? {};
  // Windows counts CPU time in ticks of 15.6 ms.
  if (hasOtherThreads || simulated || machine.os.platform === 'win32') return [];
  const known = trials.filter(({ ops, perThread }) => ops > 0 && perThread.every(({ cpuNs }) => cpuNs !== null));
  if (known.length === 0) return [];
  const ns = median(known.map(({ ops, perThread }) => perThread.reduce((sum, one) => sum + (one.cpuNs ?? 0), 0) / ops));
  return ns * CPU_TOLERANCE < workNs
    ? [`an operation used ${duration(ns)} of CPU time, less than its ${duration(workNs)} of work`]
    : [];
}

function figuresOutOfRange({ limits, trials }: Cell): string[] {
  const { shares = [], maxFigures = {} } = limits ?? {};
  const outOfShare = shares.flatMap((name) => {
    const values = trials.filter(({ ops }) => ops > 0).map(({ ops, figures }) => (figures?.[name] ?? 0) / ops);
    const wrong = values.find((share) => share < 0 || share > 1);
    return wrong === undefined ? [] : `“${name}” counted ${percent(wrong)} of the operations`;
  });
  const tooLarge = Object.entries(maxFigures).flatMap(([name, max]) => {
    const largest = Math.max(...trials.map(({ figures }) => figures?.[name] ?? -Infinity));
    return largest > max ? `“${name}” was ${significant(largest)}, above its limit of ${significant(max)}` : [];
  });
  return [...outOfShare, ...tooLarge];
}
