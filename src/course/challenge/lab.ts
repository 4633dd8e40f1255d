/** The lab of a challenge: one section of a built-in lab, with a row for each of the learner's answers and the target. */

import { ContractError } from '../../kernel/registry.ts';
import { HANDOFFS, SLEEPS } from '../../lab/conclude/counts.ts';
import type { OverviewSpec, TableSpec } from '../../lab/conclude/overview.ts';
import { findLab } from '../../lab/find.ts';
import type { LabSpec, SectionSpec } from '../../lab/spec.ts';
import type { Figure, LabResult } from '../../results/format/schema.ts';
import { speedupOf } from '../../results/values/contest.ts';
import { summarize } from '../../results/values/summary.ts';
import type { Challenge, Exercise } from '../exercise.ts';
import { verdictSentence } from './verdict.ts';

/** These are the names of the learner's rows. */
export const FIRST = 'first-answer';
export const CURRENT = 'current-answer';

export const THREADS = 2;
const MAIN = 'challenge';
const CONTRAST = 'contrast';
const COUNTS = { handoffs: HANDOFFS, sleeps: SLEEPS };

export async function challengeLab({ id, title }: Exercise, challenge: Challenge): Promise<LabSpec> {
  const { target } = challenge;
  const { sections, traffic } = await findLab(challenge.lab);
  const original = sections.find((section) => section.id === challenge.section);
  if (original === undefined)
    throw new ContractError(`The lab ${challenge.lab} has no section '${challenge.section}'.`);
  const diagrams = [
    { subject: FIRST, name: 'first answer', caption: 'The first version that passed the grader.' },
    { subject: CURRENT, name: 'current answer', caption: challenge.caption ?? 'The file in your workspace.' },
    { subject: target, caption: 'The target.' },
  ];
  return {
    name: `challenge-${id}`,
    title: `${id} ${title}: make it faster`,
    question: `Does your answer come close to ${target}?`,
    threads: () => [THREADS],
    sections: sectionsOf(challenge, original),
    overview: overviewOf(challenge),
    traffic: traffic && {
      ...traffic,
      sections: [MAIN],
      subjects: [FIRST, CURRENT, target],
      diagrams,
      curveThreads: [],
      // The learner compares the target's memory layout with their own.
      namesAllVariables: true,
    },
  };
}

function sectionsOf({ target, tunables, contrast }: Challenge, { kind, scenario, setup }: SectionSpec): SectionSpec[] {
  const params = { threads: THREADS, ...tunables };
  const main: SectionSpec = {
    id: MAIN,
    title: 'The challenge',
    question: `How close is your answer to ${target}?`,
    ...(setup && { setup }),
    kind,
    scenario,
    subjects: ({ name }) => [FIRST, CURRENT, target].includes(name),
    baseline: ({ name }) => name === target,
    sweep: () => [params],
    views: ['strategies'],
  };
  if (contrast === undefined) return [main];
  const { setup: _, ...common } = main;
  const second: SectionSpec = {
    ...common,
    id: CONTRAST,
    title: `Another workload: ${contrast.name}`,
    question: 'What is left of your gain?',
    sweep: ({ cpus }) => [{ ...params, ...contrast.params(cpus) }],
  };
  return [main, second];
}

function overviewOf({ target, count, contrast }: Challenge): OverviewSpec {
  const table: TableSpec = {
    name: 'Make it faster',
    rows: [{ subject: FIRST, name: 'first answer' }, { subject: CURRENT, name: 'current answer' }, { subject: target }],
    columns: [{ section: MAIN, name: 'time' }, ...(contrast ? [{ section: CONTRAST, name: contrast.name }] : [])],
    countsTransfers: true,
    ...(count && { count: COUNTS[count] }),
  };
  return {
    tables: [table],
    findings: [
      {
        table,
        of: { subject: CURRENT, section: MAIN },
        than: { subject: target, section: MAIN },
        answer: ({ figure }, { record }) => ({
          sentence: verdictSentence(record, { current: figure, first: shareOfTarget(record, target, FIRST) }, target),
        }),
      },
    ],
  };
}

/** Returns an answer's speed divided by the target's, unless one of them has no result. */
export function shareOfTarget(record: LabResult, target: string, answer: string = CURRENT): Figure | undefined {
  const rows = summarize(record).find(({ section }) => section.id === MAIN)?.rows ?? [];
  const [row, baseline] = [answer, target].map((name) => rows.find(({ cell }) => cell.subject === name));
  return row && baseline && speedupOf(record, row, baseline);
}
