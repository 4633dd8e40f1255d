/** The verdicts that change if the CPUs of a virtual machine are at their other distance. */

import { shortDuration, shortTimes } from '../io/quantity.ts';
import { type ComparedFinding, FACTOR } from './findings.ts';
import type { BestStrategy } from './schema.ts';
import { namedTies, nounsFor, winnersText } from './strategy-words.ts';

export interface Verdicts {
  readonly workloads: readonly BestStrategy[];
  readonly findings: readonly ComparedFinding[];
}

/** It has the workloads and findings that change, as they are at the other distance. */
export interface OtherAnswer extends Verdicts {
  readonly side: number;
  readonly roundTripNs: number;
  /** The side differs from the others in some verdict, and has too few trials at the other distance to repeat that one. */
  readonly hasOpenDifference: boolean;
}

/** Returns what is decided at both distances of a side, and differently. */
export function changedVerdicts(reported: Verdicts, other: Verdicts, side: number): Omit<OtherAnswer, 'roundTripNs'> {
  const workloads = reported.workloads.map((before) => {
    const after = other.workloads.find(({ workload }) => workload === before.workload);
    // A strategy that lacks trials at the other distance might have won there.
    const isComplete = after?.sides[side]?.strategies === before.sides[side]?.strategies;
    return { before, after: isComplete && isDecided(after) ? after : undefined };
  });
  const verdictOn = (finding: ComparedFinding | undefined) => finding?.factors[side]?.verdict ?? 'unclear';
  const findings = reported.findings
    .filter((before) => verdictOn(before) !== 'unclear')
    .map((before) => {
      const after = other.findings.find(({ sentence }) => sentence === before.sentence);
      return { before, after: verdictOn(after) === 'unclear' ? undefined : after };
    });
  const holdsElsewhere = ({ factors }: ComparedFinding): boolean => factors.some((own) => own?.verdict === 'gain');
  return {
    side,
    workloads: workloads.flatMap(({ before, after }) =>
      after && isDecided(before) && after.verdict !== before.verdict ? after : [],
    ),
    findings: findings.flatMap(({ before, after }) => (after && verdictOn(after) !== verdictOn(before) ? after : [])),
    hasOpenDifference:
      workloads.some(({ before, after }) => !after && before.verdict === 'differs' && before.sides[side] !== null) ||
      findings.some(({ before, after }) => !after && verdictOn(before) !== 'gain' && holdsElsewhere(before)),
  };
}

function isDecided(workload: BestStrategy | undefined): boolean {
  return workload?.verdict === 'same' || workload?.verdict === 'differs';
}

/** Returns at most one sentence for each machine. It names the first change, and counts the others. */
export function otherDistanceSentences(
  labs: readonly { readonly lab: string; readonly otherAnswers: readonly OtherAnswer[] }[],
  titles: readonly string[],
): string[] {
  const answers = labs.flatMap(({ lab, otherAnswers }) =>
    otherAnswers.map((answer) => ({ ...answer, where: labs.length > 1 ? ` of the ${lab} lab` : '' })),
  );
  return [...Map.groupBy(answers, ({ side }) => side)].flatMap(([side, own]) => {
    const [first, ...others] = own.flatMap(({ workloads, findings, where, roundTripNs }) =>
      [
        ...workloads.map((workload) => workloadClause(workload, where, titles)),
        ...findings.map((finding) => findingClause(finding, side)),
      ].map((clause) => `at a core-to-core round trip of ${shortDuration(roundTripNs)}, ${clause}`),
    );
    const distance = `the distance between the CPUs of ${titles[side]}`;
    const more = `, and ${others.length} more ${others.length > 1 ? 'verdicts change' : 'verdict changes'}`;
    if (first !== undefined) return `The answer depends on ${distance}: ${first}${others.length > 0 ? more : ''}.`;
    const open = own.find(({ hasOpenDifference }) => hasOpenDifference);
    if (open === undefined) return [];
    return `This answer may depend on ${distance}: it had other speeds at a core-to-core round trip of ${shortDuration(open.roundTripNs)}, but too few trials there for a verdict.`;
  });
}

function workloadClause(workload: BestStrategy, where: string, titles: readonly string[]): string {
  const place = `in “${workload.workload}”${where}`;
  if (workload.verdict === 'differs') return `the best strategy differs ${place} (${winnersText(workload, titles)})`;
  const machines = titles.length > 2 ? 'all machines' : 'both machines';
  const [name = `the same ${nounsFor([workload]).one}`] = namedTies(workload);
  return `${name} is among the fastest on ${machines} ${place}`;
}

function findingClause({ sentence, factors }: ComparedFinding, side: number): string {
  return `its finding is “${sentence.replace(FACTOR, shortTimes(Number(factors[side]?.estimate)))}”`;
}
