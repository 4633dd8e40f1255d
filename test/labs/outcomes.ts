/** Edits a recorded run so that a comparison has a known outcome, and reads what the lab then says. */

import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { Cell, Finding, LabResult, Trial } from '../../src/results/format/schema.ts';
import { findingText, sectionFindings } from '../../src/results/text/finding-text.ts';
import { withSteadyControl } from '../results/recorded-runs.ts';
import { subjects } from './invented-runs.ts';

const labs = await findLabs();
const TRIAL_NS = 1e11;

/** A time per operation. A noisy case takes half and twice as long in turn, which leaves a factor of 1.6 undecided. */
export type Time = number | { readonly noisy: number };

/** The time of a row against one of 1,000 ns. */
export const OUTCOMES = {
  faster: 250,
  'slightly faster': 870,
  equal: 1000,
  slower: 4000,
  'undecided, faster': { noisy: 625 },
  'undecided, slower': { noisy: 1600 },
} as const satisfies Record<string, Time>;

/** Returns an undisturbed copy, in which the cases that get a time take exactly that. Counts per operation stay the same. */
export function withTimes(recorded: LabResult, timeOf: (cell: Cell) => Time | undefined): LabResult {
  const record = withSteadyControl(recorded);
  const cells = record.cells.map((cell): Cell => {
    const time = timeOf(cell);
    if (time === undefined) return cell;
    const blocks = [...new Set(cell.trials.map(({ block }) => block))].sort((a, b) => a - b);
    const nsIn = (block: number): number =>
      typeof time === 'number' ? time : time.noisy * noiseIn(blocks.indexOf(block), blocks.length);
    const trials = cell.trials.map((trial) => retimed(cell, trial, nsIn(trial.block)));
    return { ...cell, trials, lostShare: 0, limits: { ...cell.limits, workNs: 0, serialNs: 0 } };
  });
  return { ...record, cells };
}

/** The factor grows with the number of blocks, so that the confidence interval keeps its width. */
function noiseIn(index: number, blocks: number): number {
  if (blocks % 2 === 1 && index === blocks - 1) return 1;
  return 2 ** ((index % 2 === 0 ? 1 : -1) * Math.sqrt(blocks / 6));
}

function retimed({ metric }: Cell, trial: Trial, ns: number): Trial {
  if (trial.value !== undefined) return { ...trial, value: metric.unit === 'ns' ? ns : 1e9 / ns };
  return { ...trial, durationNs: trial.ops === 0 ? TRIAL_NS : trial.ops * ns };
}

/** Returns the run with today's conclusions. */
export function concludedAgain(record: LabResult): LabResult {
  return concluded(labs.get(record.lab.name)!, record, subjects);
}

/** Returns the findings that answer the sections' questions, in the order of the sections. */
export function takeawaysOf(record: LabResult): Finding[] {
  return record.sections.flatMap((section) => sectionFindings(record, section));
}

/** Returns the text that answers the question of one section. */
export function answerTo(record: LabResult, id: string): string {
  return sectionFindings(record, { id }).map(findingText).join(' ');
}

/** Returns each finding with its cause, then the choice and the tables' notes. */
export function statementsOf({ overview }: LabResult): string[] {
  const paragraphs = [
    ...overview.findings.map((finding) => [findingText(finding), finding.cause]),
    [overview.choice?.sentence, overview.choice?.alternative?.sentence],
    ...overview.tables.map(({ notes }) => notes),
  ];
  return paragraphs.map((sentences) => sentences.filter(Boolean).join(' ')).filter(Boolean);
}

/** Matches two "but" in one sentence, a clause that runs on after a caveat, a factor of 1.0 or below, and a missing value. */
export const MALFORMED =
  /\bbut\b(?:(?!\. ).)*\bbut\b|to decide[^)]|(?<![\d.])(?:1\.0|0\.\d+)x as|undefined|NaN|\.\.| [,.](?!\/)/;
