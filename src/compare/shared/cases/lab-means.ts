/** Each lab in brief: the geometric mean of its speed ratios, and its main section. */

import { isSimulated } from '../../../results/caveats/model-error.ts';
import type { Cell, LabResult } from '../../../results/format/schema.ts';
import { headlineCells, leadingFinding } from '../../../results/text/finding-text.ts';
import { isClearGain } from '../../../results/values/contest.ts';
import type { LabOverview } from '../schema.ts';
import { meansOf, whyLeftOut } from './means.ts';
import { type ComparedCase, type ComparedSection, rankedFigure } from './sections.ts';

/** @param sides - their number. */
export function overviewOf(sections: readonly ComparedSection[], sides: number): LabOverview[] {
  return [...Map.groupBy(sections, ({ record }) => record.lab.name)].map(([lab, own]) => {
    const [lead] = leadingRuns(own.flatMap(({ rows }) => rows));
    const ordered = inOrderOf(
      lead.sections.map(({ id }) => id),
      own,
      ({ section }) => section.id,
    );
    const timed = ordered.filter(({ rows }) => rows.some(isTimed));
    const fair = timed.filter(({ rows }) => rows.some((row) => whyLeftOut(row) === undefined));
    const main = mainSection([fair, timed].find(({ length }) => length > 0) ?? ordered, lead);
    // The second one is a latency, of another operation.
    const { ops } = main.rows[0].cell.metric;
    const second = fair.find(({ rows: [{ cell }] }) => cell.metric.unit === 'ns' && cell.metric.ops !== ops);
    return {
      lab,
      title: lead.lab.title,
      ...meansOf(
        own.flatMap(({ rows }) => rows),
        sides,
      ),
      ...(second && { latencySection: second.section.id }),
    };
  });
}

function isTimed({ result }: ComparedCase): boolean {
  return result.sides.filter(rankedFigure).length > 1;
}

/** A run of each side, real ones first and then the latest. The first chooses the main section and case. */
export function leadingRuns(rows: readonly Pick<ComparedCase, 'occurrences'>[]): LabResult[] {
  const runs = new Set(rows.flatMap(({ occurrences }) => occurrences.flatMap((side) => side.at(0)?.record ?? [])));
  const rank = (run: LabResult): string => `${Number(!isSimulated(run))} ${run.startedAt} ${run.runId}`;
  return [...runs].sort((a, b) => (rank(b) > rank(a) ? 1 : -1));
}

/** Items whose id is not listed come last. */
function inOrderOf<Item>(ids: readonly string[], items: readonly Item[], idOf: (item: Item) => string): Item[] {
  const position = (item: Item): number => (ids.includes(idOf(item)) ? ids.indexOf(idOf(item)) : ids.length);
  return items.toSorted((a, b) => position(a) - position(b));
}

/** Returns the baseline of a leading contest that the challenger has not won, as in the advice of a 1.x file. */
function keptBaseline(record: LabResult): string | undefined {
  const { figure, table } = leadingFinding(record.overview) ?? {};
  if (table !== undefined || figure?.quantity !== 'speed' || isClearGain(record, figure)) return undefined;
  const [challenger, baseline] = figure.cells.map((id) => record.cells.find((cell) => cell.id === id));
  return challenger?.subject === baseline?.subject ? undefined : baseline?.id;
}

/** Returns the cases that a run recommends, beginning with its choice, or without one with that of its headline. */
export function recommendedCells(record: LabResult): Cell[] {
  const { overview, cells } = record;
  const { choice } = overview;
  const headline = keptBaseline(record) ?? headlineCells(overview).at(0);
  const ids = new Set([choice?.cell ?? headline, choice?.alternative?.cell, headline]);
  return [...ids].flatMap((id) => cells.filter((cell) => cell.id === id));
}

/** The cell that a run's choice is about, or else its headline. */
function headlineCell(run: LabResult): string | undefined {
  return recommendedCells(run).at(0)?.id;
}

function mainSection(sections: readonly ComparedSection[], lead: LabResult): ComparedSection {
  const ofHeadline = lead.overview.choice === undefined ? leadingFinding(lead.overview)?.section : undefined;
  const id = ofHeadline ?? lead.sections.find(({ cells }) => cells.includes(headlineCell(lead) ?? ''))?.id;
  return sections.find(({ section }) => section.id === id) ?? sections[0];
}
