/** What a lock costs besides time: the longest wait for it, and CPU time. bench/lock/waits.ts measures the waits. */

import type { LockSpec } from '../../contract.ts';
import { listed } from '../../io/counted.ts';
import type { Cell, Figure, Trial } from '../../results/format/schema.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import type { Ratio, SummaryRow } from '../../results/values/summary.ts';
import { median } from '../../stats/median.ts';
import { CPUS_BUSY } from './counts.ts';
import type { Findings } from './findings.ts';
import type { Part, QuestionSpec, TableSpec } from './overview.ts';
import { pick, pickAll } from './pick.ts';
import { type Compared, medianOf, type Quantity, unpaired } from './quantities.ts';

/** The machine's own stalls make even a FIFO lock wait for milliseconds in some trials, but seldom in most of them. */
const MIN_STARVED_NS = 5e6;
/** A stall stops the other threads too, so only a thread that each of them has overtaken this often has starved. */
const MIN_OVERTAKES_PER_THREAD = 100;
/** With many threads, a trial has too few acquisitions for that. Missing half of them then counts, if it is so many turns. */
const MIN_MISSED_TURNS = 10;

const RECOMMENDED = 'mutex()';

const SLEEPER_CAUSE = 'The holder takes an unfair lock again before the waiter has woken up.';
const GENERAL_CAUSE = 'The thread that releases the lock takes it again before the waiter does.';

const MEDIAN_LOG_WAIT = medianOf('log-longest-wait', '', (trial) => Math.log(longestWaitIn(trial)));

/** The median over the trials of each trial's longest wait. */
export const LONGEST_WAIT: Quantity = {
  id: 'longest-wait',
  unit: 'ns',
  byTrial: longestWaits,
  ranks: true,
  isWithinTrial: true,
  measure(found, row, than) {
    const wait = medianWait(found, row);
    if (than !== undefined) return unpaired(wait, medianWait(found, than));
    return wait && isCutShort(row.cell.trials) ? { ...wait, isLowerBound: true } : wait;
  },
};

/** How often other threads acquired the lock during the longest wait. */
export const TIMES_OVERTAKEN: Quantity = {
  ...medianOf('times-overtaken', '', ({ figures }) => figures?.overtaken ?? Number.NaN),
  format: overtakesText,
};

export const WAIT_COLUMN = {
  name: 'longest wait',
  quantity: LONGEST_WAIT,
  view: 'dots',
  meaning: 'Waits include pauses by the OS.',
  alarm: { problem: 'a lock that starved a thread', appliesTo: starves },
} as const satisfies Part;
export const OVERTAKEN_COLUMN = {
  name: 'times overtaken',
  quantity: TIMES_OVERTAKEN,
  reportNote: () => '“Times overtaken” counts the acquisitions by other threads during the longest wait.',
} as const satisfies Part;
export const CPU_COLUMN = {
  name: CPUS_BUSY.name,
  quantity: CPUS_BUSY.quantity,
  view: 'bars',
  meaning: `${CPUS_BUSY.meaning('')}.`,
} as const satisfies Part;

export const THREE_COSTS: readonly Part[] = [
  { name: 'time per acquisition', view: 'bars' },
  WAIT_COLUMN,
  OVERTAKEN_COLUMN,
  CPU_COLUMN,
];

/** The trials differ by orders of magnitude, so the confidence interval is that of their logarithms. */
function medianWait(found: Compared, row: SummaryRow): Ratio | null {
  const logarithm = MEDIAN_LOG_WAIT.measure(found, row, undefined);
  if (logarithm === null) return null;
  const [low, high] = [logarithm.low, logarithm.high].map((end) => (end === null ? null : Math.exp(end)));
  return { estimate: median(longestWaits(row.cell)), low, high };
}

function longestWaits({ trials }: Cell): number[] {
  return trials.map(longestWaitIn).filter(Number.isFinite);
}

function longestWaitIn({ figures }: Trial): number {
  return figures?.longestWaitNs || Number.NaN;
}

/** Returns whether the end of the trial cut short a wait from which the median is computed. */
function isCutShort(trials: readonly Trial[]): boolean {
  const sorted = trials.filter(longestWaitIn).sort((a, b) => longestWaitIn(a) - longestWaitIn(b));
  const middle = sorted.slice((sorted.length - 1) >> 1, (sorted.length >> 1) + 1);
  return middle.some(({ figures }) => figures?.waitCutShort === 1);
}

/** Returns whether a thread waited long in the typical trial, because the others kept overtaking it. */
function starves(row: SummaryRow, found: Findings): boolean {
  const [wait, overtaken] = [LONGEST_WAIT, TIMES_OVERTAKEN].map((own) => own.measure(found, row, undefined));
  if (wait === null || overtaken === null) return false;
  const otherThreads = Math.max(1, row.cell.threads - 1);
  const turns = overtaken.estimate / otherThreads;
  const missesHalf = overtaken.estimate >= median(row.cell.trials.map(({ ops }) => ops)) / 2;
  return wait.estimate >= MIN_STARVED_NS && turns >= (missesHalf ? MIN_MISSED_TURNS : MIN_OVERTAKES_PER_THREAD);
}

/**
 * Returns the finding that some locks starved a thread, which are those that the chart marks. Other unfair locks may do so in another run.
 *
 * @param table - it has the column of the longest waits, and names its section.
 * @param fair - the lock that they are compared with.
 */
export function starvationFinding(table: TableSpec, fair: string): QuestionSpec {
  const figureOf = (found: Findings, subject: string, quantity: Quantity): Figure | undefined =>
    found.figure(pick(found, { ...table, subject }), undefined, {}, quantity).at(0);
  return {
    table,
    of: { where: starves, take: 'worst' },
    than: fair,
    quantity: LONGEST_WAIT,
    isWarning: true,
    answer({ figure, of, than }, found) {
      const rows = pickAll(found, { ...table, where: starves });
      const waitNs = (subject: string): number => Number(figureOf(found, subject, LONGEST_WAIT)?.estimate);
      const subjects = rows.map(({ cell }) => cell.subject).sort((a, b) => waitNs(b) - waitNs(a));
      // A fair lock's longest wait is a pause by the OS, so only the counts tell the locks apart.
      const [most, fewest, ofObject] = [of.subject, fair, RECOMMENDED].map((subject) =>
        figureOf(found, subject, TIMES_OVERTAKEN),
      );
      if (most === undefined || fewest === undefined) return undefined;
      const joint = 2 * fewest.estimate <= most.estimate ? 'but only' : 'and';
      const counts = `${timesText(most)} with ${of.name}, ${joint} ${timesText(fewest)} with ${than.name}`;
      const further = [of.subject, fair].includes(RECOMMENDED) ? undefined : ofObject;
      return {
        sentence: `${listed(subjects.map(subjectName))} starved a thread: during its longest wait, a thread was typically overtaken ${counts}`,
        remarks: [further && `With ${RECOMMENDED}, it was typically overtaken ${timesText(further)}`],
        cause: rows.every((row) => sleeps(found.subject(row) as LockSpec)) ? SLEEPER_CAUSE : GENERAL_CAUSE,
        isCauseCounted: true,
        // The sentence states two values of the table, and no ratio that an interval could belong to.
        figure: { ...figure, low: null, high: null },
        furtherFigures: further ? [most, fewest, further] : [most, fewest],
      };
    },
  };
}

function timesText({ estimate }: Figure): string {
  return ['0 times', 'once', 'twice'][Math.round(estimate)] ?? `${overtakesText(estimate)} times`;
}

function overtakesText(count: number): string {
  return Number(Math.round(count).toPrecision(2)).toLocaleString('en-GB');
}

export function waitText(wait: Figure): string {
  return `${wait.isLowerBound ? 'at least ' : ''}${statedValue(wait)}`;
}

function sleeps({ waiting }: LockSpec): boolean {
  return waiting === 'park' || waiting === 'spin-then-park';
}
