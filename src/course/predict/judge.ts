/** Decides the claim that an answer makes. */

import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import { type Bound, type Bounds, isInside, isOutside } from '../../lab/conclude/bounds.ts';
import { type Measurement, measure, widerRun } from '../../lab/conclude/evidence.ts';
import type { Findings } from '../../lab/conclude/findings.ts';
import type { Measured } from '../../lab/conclude/predictions.ts';
import { narrowingFlags } from '../../results/format/narrowing.ts';
import type { Figure, LabResult } from '../../results/format/schema.ts';
import { directionOf } from '../../results/values/contest.ts';
import type { Mark, Verdict } from './mark.ts';

/** The clear direction that agrees with each word, and whether two cases without a clear order do too. */
const ORDERS = {
  faster: { direction: 'gain', allowsTie: false },
  slower: { direction: 'loss', allowsTie: false },
  'not slower': { direction: 'gain', allowsTie: true },
  'not faster': { direction: 'loss', allowsTie: true },
} as const;

export interface Judged extends Omit<Mark, 'measured'> {
  /** Absent: not measured. */
  readonly figure?: Figure;
}

export function judge(found: Findings, of: Measured, is: Bound): Judged {
  const { figures, lacks } = measurementOf(found, of);
  const [figure] = figures;
  if (lacks !== undefined || figure === undefined)
    return { verdict: 'not measured', ...remedy(found, of, lacks ?? widerRun(found)) };
  const verdict = typeof is === 'string' ? orderVerdict(found.record, figure, is) : rangeVerdict(figure, is);
  return { verdict, figure, ...(verdict === 'undecided' && remedy(found, of)) };
}

/** The whole confidence interval must lie inside the required range, or outside it. */
function rangeVerdict(figure: Figure, range: Bounds): Verdict {
  if (isOutside(figure, range)) return 'wrong';
  return isInside(figure, range) ? 'right' : 'undecided';
}

/** An order is clear by the same rule as on the lab's screen. */
function orderVerdict(record: LabResult, figure: Figure, word: keyof typeof ORDERS): Verdict {
  const claimed = ORDERS[word];
  const direction = directionOf(record, figure);
  if (direction !== 'unclear') return direction === claimed.direction ? 'right' : 'wrong';
  const hasInterval = figure.low !== null || figure.high !== null;
  return claimed.allowsTie && hasInterval ? 'right' : 'undecided';
}

function measurementOf(found: Findings, of: Measured): Measurement {
  return typeof of === 'function'
    ? { figures: of(found) }
    : measure(found, { ...of, rows: { take: 'best', ...of.rows } });
}

/** What the machine lacks, or else the command that measures more. @param lacks - absent: the interval is too wide. */
function remedy(found: Findings, of: Measured, lacks?: string): Pick<Mark, 'needs' | 'command'> {
  const { lab, complete, config } = found.record;
  const wider = widerRun(found);
  if (lacks !== undefined && lacks !== wider) return { needs: lacks };
  const threads = threadsOf(found, of);
  const isNarrow = !complete || narrowingFlags(found.record).length > 0;
  const isEnough = isNarrow || (lacks !== undefined && threads.length > 0);
  if (!isEnough && config.effort === 'thorough') return { needs: wider };
  const simulated = found.record.request.machine;
  const machine = simulated === undefined ? [] : [`--machine ${shellWord(simulated)}`];
  const flags = [...machine, ...(isEnough ? [] : ['--thorough']), ...threads];
  return { command: commandLine(`lab:${lab.name}`, flags.join(' ')) };
}

/** With more CPUs, a lab leaves out small numbers of threads unless it is asked for them. */
function threadsOf({ cpus }: Findings, of: Measured): string[] {
  const asked = typeof of === 'function' ? [] : [of.than?.threads, of.rows.threads];
  const counts = asked.filter((count) => typeof count === 'number').sort((a, b) => a - b);
  return counts.length > 0 && Math.max(...counts) < cpus ? [`--threads ${counts.join(',')}`] : [];
}
