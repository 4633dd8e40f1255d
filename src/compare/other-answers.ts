/** The verdicts that change if the CPUs of a virtual machine are at their other distance. */

import { shortTimes } from '../io/quantity.ts';
import { roundTripPhrase } from '../results/text/distance-text.ts';
import type { ComparedFinding } from './findings.ts';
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
  /** Whether that round trip is shorter than the reported one. */
  readonly isCloser: boolean;
  /** The side differs from the others in some verdict, and has too few trials at the other distance to repeat that one. */
  readonly hasOpenDifference: boolean;
}

/** Returns what is decided at both distances of a side, and differently. */
export function changedVerdicts(
  reported: Verdicts,
  other: Verdicts,
  side: number,
): Omit<OtherAnswer, 'roundTripNs' | 'isCloser'> {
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

/** Returns at most one paragraph for each machine. It names the first change, and counts the others. */
export function otherDistanceSentences(
  labs: readonly { readonly lab: string; readonly otherAnswers: readonly OtherAnswer[] }[],
  titles: readonly string[],
): string[] {
  const answers = labs.flatMap(({ lab, otherAnswers }) =>
    otherAnswers.map((answer) => ({ ...answer, where: labs.length > 1 ? ` of the ${lab} lab` : '' })),
  );
  return [...Map.groupBy(answers, ({ side }) => side)].flatMap(([side, own]) => {
    const [first, ...others] = own.flatMap((answer) =>
      [
        ...answer.workloads.map((workload) => workloadSentence(workload, answer.where, titles)),
        ...answer.findings.map((finding) => findingSentence(finding, side)),
      ].map((sentence) => `${moveSentence(answer, titles)} Those trials are left out here. ${sentence}`),
    );
    const more =
      others.length > 0
        ? ` ${others.length} more ${others.length > 1 ? 'winners or conclusions' : 'winner or conclusion'} would change too.`
        : '';
    if (first !== undefined) return first + more;
    const open = own.find(({ hasOpenDifference }) => hasOpenDifference);
    if (open === undefined) return [];
    return `${moveSentence(open, titles)} That changed its speeds, but there were too few such trials to tell whether the machines then still differ.`;
  });
}

function moveSentence({ side, isCloser, roundTripNs }: OtherAnswer, titles: readonly string[]): string {
  const placement = isCloser ? 'closer together' : 'further apart';
  return `For part of the time, the hypervisor placed the CPUs of ${titles[side]} ${placement} (${roundTripPhrase([roundTripNs])}).`;
}

function workloadSentence(workload: BestStrategy, where: string, titles: readonly string[]): string {
  const place = `the workload “${workload.workload}”${where}`;
  const { one } = nounsFor([workload]);
  if (workload.verdict === 'differs')
    return `If only those trials counted, the machines would disagree on ${place}: the fastest ${one} would be ${winnersText(workload, titles)}.`;
  const machines = titles.length > 2 ? 'all machines' : 'both machines';
  const [name = `one ${one}`] = namedTies(workload);
  return `If only those trials counted, ${name} would win or tie for ${place} on ${machines}.`;
}

function findingSentence({ withFactor, factors }: ComparedFinding, side: number): string {
  return `If only those trials counted, the conclusion would be: “${withFactor(shortTimes(Number(factors[side]?.estimate)))}”.`;
}
