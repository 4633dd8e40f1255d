/** Finds the conclusions of a `lab-result` 1.x file among the findings that reading has made of them. */
import { isDeepStrictEqual } from 'node:util';
import type { OldAdvice, OldAnswer, OldClaim } from '../../src/results/format/old-conclusions-schema.ts';
import type { AnyRun, Figure, Finding } from '../../src/results/format/schema.ts';
import { figuresOf, findingText } from '../../src/results/text/finding-text.ts';
import { subjectName } from '../../src/results/text/subject-name.ts';

interface Stored {
  readonly schemaVersion: string;
  readonly highlight?: unknown;
  readonly overview?: { readonly findings: readonly Finding[]; readonly choice?: unknown };
  readonly advice?: readonly OldAdvice[];
  readonly answers?: readonly OldAnswer[];
  readonly takeaways?: readonly (OldAnswer & Pick<Finding, 'section' | 'cause'>)[];
  readonly claims?: readonly OldClaim[];
}

/** Leaves out what `lostConclusions` checks. */
export function withoutOldConclusions(stored: Stored): object {
  if (!stored.schemaVersion.startsWith('1.')) return stored;
  const { highlight: _, advice: _a, answers: _b, takeaways: _c, claims: _d, overview, ...rest } = stored;
  const { findings: _e, ...others } = overview ?? {};
  return { ...rest, overview: others };
}

/** Returns a line for each stored conclusion, or part of one, that the run lacks. */
export function lostConclusions(stored: Stored, { lab, cells, overview: { findings, choice } }: AnyRun): string[] {
  if (!stored.schemaVersion.startsWith('1.')) return [];
  const { advice = [], answers = [], takeaways = [], claims = [] } = stored;
  const statements = [...findings, choice, choice?.alternative].filter((statement) => statement !== undefined);
  const says = (finding: Finding, text: string) => findingText(finding).includes(text);
  const restsOn = (finding: Finding, figures: readonly Figure[] = []) =>
    figures.length > 0 && figures.every((figure) => figuresOf(finding).some((own) => isDeepStrictEqual(own, figure)));
  const isAnswer = (finding: Finding, { answer, figures }: OldAnswer) =>
    says(finding, answer) || restsOn(finding, figures);
  const isAdvised = ({ use: [id], when, gain, closest }: OldAdvice) => {
    const name = subjectName(cells.find((cell) => cell.id === id)?.subject ?? id);
    const keeps = (finding: Finding) => says(finding, `Keep ${[name, when].join(' ').trim()}:`);
    const figure = gain ?? closest;
    const isStated = findings.some((finding) => (figure ? restsOn(finding, [figure]) : keeps(finding)));
    return isStated || [choice?.cell, choice?.alternative?.cell].includes(id);
  };
  // No page showed the code of a candidate without a clear gain.
  const recommended = advice.filter(({ gain }) => gain === null || (gain.low ?? 0) > (gain.required?.above ?? 1));
  // The note of the first answer repeats the causes, the findings and the choice of a stored overview.
  const withOwnNote = stored.overview?.findings.length || stored.overview?.choice ? answers.slice(1) : answers;
  const hasCode = (code?: string) => code === undefined || statements.some((statement) => statement.code === code);
  const hasNote = (note?: string) => note === undefined || findings.some((finding) => finding.note?.includes(note));
  const isKept = ({ sentence, ...rest }: Finding, at: number) =>
    says(findings[at], sentence) &&
    Object.entries(rest).every(([key, value]) => isDeepStrictEqual(findings[at][key as keyof Finding], value));

  const checks: (readonly [boolean, string])[] = [
    ...(stored.overview?.findings ?? []).map((one, at) => [isKept(one, at), `finding ${one.sentence}`] as const),
    ...answers.map((one) => [findings.some((own) => isAnswer(own, one)), `answer ${one.answer}`] as const),
    ...takeaways.map((one) => {
      const own = findings.filter((finding) => finding.section === one.section && isAnswer(finding, one));
      return [own.some(({ cause }) => !one.cause || cause === one.cause), `takeaway ${one.answer}`] as const;
    }),
    ...advice.map((one) => [isAdvised(one), `advice ${one.use[0]}`] as const),
    ...claims
      .filter(({ figures }) => figures?.length !== 0)
      .map(({ title, sentence }) => {
        return [findings.some((own) => says(own, title) && says(own, sentence)), `hypothesis ${title}`] as const;
      }),
    ...[...withOwnNote, ...takeaways, ...recommended].map(({ note }) => [hasNote(note), `note ${note}`] as const),
    ...[...answers, ...takeaways, ...recommended].map(({ code }) => [hasCode(code), `code ${code}`] as const),
  ];
  return checks.filter(([isFound]) => !isFound).map(([, what]) => `${lab.name}: ${what}`);
}
