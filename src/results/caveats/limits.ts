/** Holds a case to the physical limits that its scenario declares. One that exceeds them has measured something else. */
import { counted } from '../../io/counted.ts';
import { duration, percent, significant } from '../../io/quantity.ts';
import { median } from '../../stats/median.ts';
import type { Cell, LabResult, Warning } from '../format/schema.ts';
import { cpusOf, usableCpus } from '../values/usable-cpus.ts';
import { cellValues, failureOf, nsPerOp } from '../values/value.ts';

/** The error of calibrated work: the clock frequency may rise after the calibration. */
export const WORK_ERROR = 0.05;
const TOLERANCE = 1 + WORK_ERROR;
/** A thread's CPU time is scaled to the part of the trial that counts, which adds to that error. */
const CPU_TOLERANCE = 1.15;

/** What a table shows in place of a time that is below its limit. */
export const BELOW_LIMIT = 'below limit';

/**
 * Returns why the case's time is impossibly short, or `null`. That casts doubt on the calibration of its work, not on the
 * algorithm, whose results the invariants check.
 */
export function whyBelowLimit(cell: Cell, record: LabResult): string | null {
  const hasWork = Boolean(cell.limits?.workNs || cell.limits?.serialNs);
  if (!hasWork || failureOf(cell) !== null) return null;
  return tooFast(cell, record) ?? tooLittleCpuTime(cell, record);
}

/** Returns the record with a warning about impossible times. A case with an impossible count is marked as broken. */
export function withLimitsChecked(record: LabResult): LabResult {
  const cells = record.cells.map((cell) => {
    const exceeded = figuresOutOfRange(cell);
    if (exceeded.length === 0) return cell;
    return { ...cell, checks: { invariantsHeld: false, details: [...cell.checks.details, ...exceeded] } };
  });
  return { ...record, cells, warnings: [...record.warnings, ...limitWarnings(cells, record)] };
}

function limitWarnings(cells: readonly Cell[], record: LabResult): Warning[] {
  const doubted = cells.filter((cell) => whyBelowLimit(cell, record) !== null);
  if (doubted.length === 0) return [];
  const [first] = doubted;
  const sentences = [
    `The results leave out ${counted(doubted.length, 'case')} with an impossibly short time.`,
    `With ${first.subject}, ${whyBelowLimit(first, record)}.`,
    'The work may have been calibrated on a slower core, or at a lower clock frequency.',
  ];
  return [
    {
      code: 'analysis/below-limit',
      severity: 'warn',
      message: sentences.join(' '),
      evidence: { cells: doubted.map(({ id }) => id) },
      cure: null,
    },
  ];
}

function tooFast(cell: Cell, record: LabResult): string | null {
  const [workNs, serialNs] = [cell.limits?.workNs ?? 0, cell.limits?.serialNs ?? 0];
  const cpus = cell.limits?.hasOtherThreads ? usableCpus(record) : Math.min(cell.threads, cpusOf(cell, record));
  const ns = nsPerOp(cell, median(cellValues(cell)));
  const took = `an operation took ${duration(ns)}, less than`;
  if (ns * TOLERANCE < serialNs) return `${took} its serial part of ${duration(serialNs)}`;
  if (ns * TOLERANCE < workNs / cpus)
    return `${took} its ${duration(workNs)} of work divided by ${counted(cpus, 'CPU')}`;
  return null;
}

function tooLittleCpuTime({ limits, trials, simulated }: Cell, { machine }: LabResult): string | null {
  const workNs = limits?.workNs ?? 0;
  // Windows counts CPU time in ticks of 15.6 ms.
  if (limits?.hasOtherThreads || simulated || machine.os.platform === 'win32') return null;
  const known = trials.filter(({ ops, perThread }) => ops > 0 && perThread.every(({ cpuNs }) => cpuNs !== null));
  if (known.length === 0) return null;
  const ns = median(known.map(({ ops, perThread }) => perThread.reduce((sum, one) => sum + (one.cpuNs ?? 0), 0) / ops));
  return ns * CPU_TOLERANCE < workNs
    ? `an operation used ${duration(ns)} of CPU time, less than its ${duration(workNs)} of work`
    : null;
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
