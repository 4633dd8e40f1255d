/**
 * Turns the answers, advice, takeaways and hypotheses of `lab-result` 1.x into findings and a recommendation. They keep
 * their stored words, and are shown if this version cannot draw the run's conclusions again.
 */
import { caveatsOf } from '../caveats/figure-caveats.ts';
import { type Cells, figureName, figureValue, intervalText } from '../text/figure-text.ts';
import { figuresOf, findingText } from '../text/finding-text.ts';
import { cellsOf } from '../text/words.ts';
import {
  type OldAdvice,
  type OldAnswer,
  type OldClaim,
  type OldConclusions,
  oldConclusions,
  oldConclusionsAbout,
} from './old-conclusions-schema.ts';
import { validResult } from './result-file.ts';
import type { Choice, Figure, Finding, RunFields } from './schema.ts';
import { adviceSentence, advisedCell, cellName } from './upgrade-advice.ts';

const VERDICTS: Readonly<Record<OldClaim['verdict'], string>> = {
  held: 'Confirmed',
  'did not hold': 'Refuted',
  undecided: 'Undecided',
};

interface Old extends OldConclusions, Pick<RunFields, 'headline' | 'overview'> {
  readonly cells: Cells;
}

/** @throws InvalidResult if one of the old keys is malformed. */
export function upgradeConclusions(run: RunFields): RunFields {
  if (!run.schemaVersion.startsWith('1.') || !Object.keys(oldConclusions.shape).some((key) => key in run)) return run;
  const { headline, overview } = run;
  const cells = cellsOf(run);
  const old: Old = { ...(validResult(run, oldConclusionsAbout(cells)) as OldConclusions), headline, overview, cells };
  const choice = overview.choice ?? choiceFrom(old);
  const findings = findingsFrom(old, choice).map((finding) => withCaveats(finding, old.cells));
  const kept = Object.entries(run).filter(([key]) => !(key in oldConclusions.shape));
  return { ...(Object.fromEntries(kept) as RunFields), overview: { ...overview, findings, ...(choice && { choice }) } };
}

function findingsFrom(old: Old, choice: Choice | undefined): Finding[] {
  const takeaways = old.takeaways.map(
    ({ section, cause, ...answer }): Finding => ({ ...fromAnswer(answer), section, ...(cause && { cause }) }),
  );
  const main = mainFindings(old, choice);
  const isRepeat = (finding: Finding, of: Finding): boolean => findingText(finding) === findingText(of);
  const others = [
    ...takeaways,
    ...old.advice.filter((one) => !restatesChoice(one, old)).map((one) => fromAdvice(one, old.cells, choice?.code)),
    ...old.answers.filter((answer) => answer !== headlineAnswer(old)).map((answer) => withQuestion(answer, old.cells)),
    ...old.claims.filter(({ figures }) => figures?.length !== 0).map(fromClaim),
  ].filter((finding) => !main.some((stated) => isRepeat(finding, stated)));
  return [
    // A takeaway that repeats a main finding gives it its section and its cause.
    ...main.map((finding) => ({ ...takeaways.find((takeaway) => isRepeat(takeaway, finding)), ...finding })),
    ...others.map((finding): Finding => ({ ...finding, isInReportOnly: true })),
  ];
}

/** Release 0.8.0 also stored advice for other uses than that of its choice. */
function restatesChoice({ use, code }: OldAdvice, { overview: { choice } }: Old): boolean {
  return [choice, choice?.alternative].some(
    (stated) => stated?.cell === use[0] && (code ?? stated.code) === stated.code,
  );
}

/** Without findings or a choice in the overview, the headline stated an answer or the first advice. */
function mainFindings(old: Old, recommended: Choice | undefined): Finding[] {
  const { findings, choice } = old.overview;
  if (findings.length > 0 || choice) return findings.map((finding) => ({ ...finding, ...partsOf(finding.sentence) }));

  const answer = headlineAnswer(old);
  if (answer !== undefined)
    return [{ ...fromAnswer(answer), ...(!recommended && answer.code && { code: answer.code }) }];
  const [advice] = old.advice;
  if (advice === undefined) return [];
  const finding = fromAdvice(advice, old.cells, advice.code);
  // Before 1.2, the headline did not say how large the difference is.
  return [old.highlight ? { ...finding, ...partsOf(withStop(old.headline)) } : finding];
}

function headlineAnswer({ answers, headline }: Old): OldAnswer | undefined {
  return answers.find(({ answer }) => answer === withStop(headline));
}

/** The code below the headline was for the case that the first advice names, or else for the first highlighted one. */
function choiceFrom(old: Old): Choice | undefined {
  const [advice] = old.advice;
  const answer = headlineAnswer(old);
  const code = answer ? answer.code : advice && codeOf(advice);
  const cell = advice ? advisedCell(advice) : old.highlight?.cells[0];
  if (code === undefined || cell === undefined) return undefined;
  const name = cellName(cell, old.cells);
  // An answer with code may be inconclusive, or advise against that code.
  return { sentence: advice ? `In your own program, use ${name}.` : `This code uses ${name}.`, cell, code };
}

function codeOf(advice: OldAdvice): string | undefined {
  return advisedCell(advice) === advice.use[0] ? advice.code : undefined;
}

function fromAnswer({ answer, note, figures }: OldAnswer): Finding {
  return { ...partsOf(answer), ...(note && { note }), ...withFigures(figures) };
}

/** Such an answer stood below its question. If it was a table, its sentence names only some of the values. */
function withQuestion(answer: OldAnswer, cells: Cells): Finding {
  const { question, code, lead, template, figures = [] } = answer;
  const wasTable = figures.length > 1 && lead === undefined && template === undefined;
  const remarks = wasTable ? figures.map((figure) => figureSentence(figure, cells)) : [answer.answer];
  return { ...fromAnswer(answer), sentence: question, remarks, ...(code && { code }) };
}

function figureSentence(figure: Figure, cells: Cells): string {
  const interval = intervalText(figure, cells);
  return `${figureName(figure, cells)}: ${figureValue(figure)}${interval && ` (${interval})`}.`;
}

/** @param recommended - the code that the recommendation shows already. */
function fromAdvice(advice: OldAdvice, cells: Cells, recommended: string | undefined): Finding {
  const note = advisedCell(advice) === advice.use[0] && advice.note;
  const code = codeOf(advice);
  return {
    sentence: adviceSentence(advice, cells),
    ...(note && { note }),
    ...(code !== undefined && code !== recommended && { code }),
    ...withFigures([advice.gain ?? advice.closest ?? []].flat()),
  };
}

function fromClaim({ title, law, verdict, sentence, figures }: OldClaim): Finding {
  return {
    sentence: `${VERDICTS[verdict]} hypothesis: ${title}.`,
    remarks: [sentence],
    ...(verdict !== 'held' && law !== null && { note: `Rationale: ${law}.` }),
    ...withFigures(figures),
  };
}

/** Before 1.4, a stored sentence did not always say what limits its figures. */
function withCaveats(finding: Finding, cells: Cells): Finding {
  const missing = caveatsOf(figuresOf(finding), cells).filter((caveat) => !findingText(finding).includes(caveat));
  return missing.length > 0 ? { ...finding, remarks: [...(finding.remarks ?? []), ...missing] } : finding;
}

function withFigures([figure, ...furtherFigures]: readonly Figure[] = []): Pick<Finding, 'figure' | 'furtherFigures'> {
  return { ...(figure && { figure }), ...(furtherFigures.length > 0 && { furtherFigures }) };
}

function partsOf(text: string): Pick<Finding, 'sentence' | 'remarks'> {
  const [sentence, ...remarks] = text.split(/(?<=\.) /);
  return { sentence, ...(remarks.length > 0 && { remarks }) };
}

function withStop(text: string): string {
  return text.endsWith('.') ? text : `${text}.`;
}
