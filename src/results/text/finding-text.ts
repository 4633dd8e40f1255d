/** The parts of a finding, and the findings that a screen, a section or a headline states. */

import { caveatsOf } from '../caveats/figure-caveats.ts';
import { isSimulated } from '../caveats/model-error.ts';
import type { Figure, Finding, LabResult, Overview, Section, TableFinding } from '../format/schema.ts';
import { cellsOf, notModelledSentence } from './words.ts';

/** Ends the sentence and its remarks with a full stop, and adds what limits the figures. */
export function statementOf(
  record: LabResult,
  sentence: string,
  figures: readonly Figure[],
  further: readonly (string | undefined)[] = [],
): Pick<Finding, 'sentence' | 'remarks'> {
  const own = further.flatMap((remark) => (remark === undefined ? [] : `${remark}.`));
  const remarks = [...caveatsOf(figures, cellsOf(record)), ...own];
  return { sentence: `${sentence}.`, ...(remarks.length > 0 && { remarks }) };
}

/** Puts `aside` in parentheses before the sentence's full stop. */
export function withAside(sentence: string, aside: string): string {
  return `${sentence.slice(0, -1)} (${aside}).`;
}

export function findingText({ sentence, remarks = [] }: Finding): string {
  return [sentence, ...remarks].join(' ');
}

export function figuresOf({ figure, furtherFigures = [] }: Finding): Figure[] {
  return figure === undefined ? [] : [figure, ...furtherFigures];
}

export function restsOnTable(finding: Finding): finding is TableFinding {
  return finding.table !== undefined && finding.figure !== undefined;
}

/** Returns the findings that the screen states about the tables. */
export function screenFindings({ findings }: Overview): TableFinding[] {
  return findings.filter(restsOnTable).filter(({ isInReportOnly }) => !isInReportOnly);
}

export function leadingFinding({ findings }: Overview): Finding | undefined {
  return findings.find(({ isInReportOnly }) => !isInReportOnly);
}

/** Returns the text of the leading finding, or else that of the recommendation. */
export function mainStatement(overview: Overview): string | undefined {
  const finding = leadingFinding(overview);
  return finding ? findingText(finding) : overview.choice?.sentence;
}

/** Returns the ids of the cases that the main statement is about. */
export function headlineCells(overview: Overview): string[] {
  const finding = leadingFinding(overview);
  if (finding !== undefined) return [...new Set(figuresOf(finding).flatMap(({ cells }) => cells))];
  return [overview.choice, overview.choice?.alternative].flatMap((statement) => statement?.cell ?? []);
}

export function sectionFindings({ overview }: LabResult, { id }: Pick<Section, 'id'>): Finding[] {
  return overview.findings.filter(({ section }) => section === id);
}

/** Says why a simulation cannot answer a section's question. */
export function unmodelledNotice(record: LabResult, { plan: { notModelled } }: Section): string | undefined {
  if (notModelled === undefined || !isSimulated(record)) return undefined;
  return `${notModelledSentence(notModelled)} The values of this section do not answer its question.`;
}

export function sectionAnswers(record: LabResult, section: Section): string[] {
  const texts = sectionFindings(record, section).map(findingText);
  return [unmodelledNotice(record, section) ?? [], texts].flat();
}
