/** Where a page shows each section of a lab: with its chart, as a sentence, or only below the table that has its values. */
import type { Html } from '../../io/html/html.ts';
import type { Figure, LabResult } from '../../results/format/schema.ts';
import { figuresOf, sectionFindings, unmodelledNotice } from '../../results/text/finding-text.ts';
import { directionOf } from '../../results/values/contest.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { hasBars, markCount, showsShape } from '../charts/marks.ts';
import { hasSection, type Scoreboard } from '../scoreboard/scoreboard.ts';
import { rowWith } from './drawn-table.ts';
import { opensWithTables } from './lead.ts';
import type { Shown } from './section.ts';
import { hasTabledValues } from './tabled-values.ts';

/** A page with no more sections has room for small charts. */
const FEW_SECTIONS = 3;
/** A chart with no more bars or points adds nothing to its sentence. */
const FEW_MARKS = 4;

/** What has a section's values: a table of the overview, by its index, or the shaded tables that the lab does not declare. */
export type Host = number | 'board';

/** Returns the trials of the sections that a table stands for. */
export type TrialsBelow = (host: Host) => Html[];

export interface PlacedSection {
  readonly summary: SectionSummary;
  readonly views: readonly Shown[];
  /** `chart`: it has a part of its own. `brief` and `unclear`: it has a sentence. Otherwise, its trials are folded below a table. */
  readonly place: 'chart' | 'brief' | 'unclear' | Host;
}

/**
 * @param views - for each summary.
 * @param main - the chart with which the page opens.
 */
export function placeSections(
  record: LabResult,
  summaries: readonly SectionSummary[],
  views: readonly (readonly Shown[])[],
  main: Shown | undefined,
  board: Scoreboard | null,
): PlacedSection[] {
  const isLongPage = summaries.length > FEW_SECTIONS;
  const placeOf = (summary: SectionSummary, own: readonly Shown[]): PlacedSection['place'] => {
    if (hasFailure(summary)) return 'chart';
    const isScored = board !== null && hasSection(board, record, summary);
    const hasOnlyTimes = showsOnlyTimes(openView(own));
    const isShort = isBrief(record, summary, own, isLongPage) || (isScored && hasOnlyTimes);
    const needsNoChart = isShort || (isLongPage && hasOnlyTimes) || own.some((view) => view === main);
    const host = isScored && board.table === undefined ? 'board' : tableWith(record, summary);
    const isTabled = hasTabledValues(record, summary, board?.cases ?? new Set());
    if (needsNoChart && isTabled && host !== undefined && !unmodelledNotice(record, summary.section)) return host;
    if (!isShort) return 'chart';
    return isLongPage && isUndecided(record, summary) ? 'unclear' : 'brief';
  };
  return summaries.map((summary, at) => ({ summary, views: views[at], place: placeOf(summary, views[at]) }));
}

/** Returns the index of the first table that was selected from the section, or else of the first that has any of its cases. */
function tableWith({ overview: { tables } }: LabResult, { section }: SectionSummary): number | undefined {
  const sharing = [...tables.keys()].filter((at) => section.cells.some((id) => rowWith(tables[at], id)));
  return sharing.find((at) => tables[at].sections?.includes(section.id)) ?? sharing.at(0);
}

export function hasFailure({ rows }: SectionSummary): boolean {
  return rows.some(({ failure }) => failure !== null);
}

/** Returns whether a table of the same cases says as much as the view. */
function showsOnlyTimes(view: Shown | undefined): boolean {
  if (view === undefined) return true;
  const { chart, repeatsMeasurements = false } = view.result;
  return chart === null
    ? repeatsMeasurements
    : (repeatsMeasurements || chart.showsTimes === true) && !showsShape(chart);
}

/** Returns whether a table of the overview follows this section's sweep, with a column for each value. */
function hasSweepTable({ overview }: LabResult, { section, rows }: SectionSummary): boolean {
  const { size } = new Set(rows.map(({ x }) => x));
  const own = overview.tables.filter(({ sections }) => sections?.length === 1 && sections[0] === section.id);
  // A table of workloads may have columns of other sections too.
  const shaded = overview.tables.find((table) => table.shaded)?.rows.at(0)?.cells ?? [];
  const shadedColumns = shaded.filter((id) => id !== null && section.cells.includes(id)).length;
  return size > 1 && (own.some(({ heads }) => heads.length >= size) || shadedColumns >= size);
}

/** Returns whether a curve of the overview has this section's sweep over threads. */
function isOnCurve(record: LabResult, { section }: SectionSummary): boolean {
  const curves = record.overview.tables.filter(({ curve }) => curve);
  return section.x === 'threads' && curves.some(({ sections }) => sections?.includes(section.id));
}

function isUndecided(record: LabResult, summary: SectionSummary): boolean {
  const ratios = sectionFigures(record, summary).filter(({ unit, cells }) => unit === 'x' && cells.length > 1);
  // A run that is too short for intervals has ruled nothing out.
  return ratios.length > 0 && ratios.every((ratio) => ratio.low !== null && directionOf(record, ratio) === 'unclear');
}

function sectionFigures(record: LabResult, { section }: SectionSummary): readonly Figure[] {
  return sectionFindings(record, section).slice(0, 1).flatMap(figuresOf);
}

/** A section has no open chart if a table above has its bars. On a long page, neither has a small or undecided one. */
function isBrief(record: LabResult, summary: SectionSummary, views: readonly Shown[], isLongPage: boolean): boolean {
  const { section, rows } = summary;
  if (isOnCurve(record, summary)) return true;
  const chart = openView(views)?.result.chart ?? null;
  const tabled = record.overview.tables.flatMap((table) => table.rows.flatMap(({ cells }) => cells));
  const repeatsTable = (ids: readonly string[]): boolean =>
    chart !== null && !showsShape(chart) && opensWithTables(record) && ids.every((id) => tabled.includes(id));
  if (repeatsTable(section.cells)) return true;
  if (opensWithTables(record) && hasSweepTable(record, summary) && showsOnlyTimes(openView(views))) return true;
  if (!isLongPage) return false;

  if (isUndecided(record, summary)) return true;
  if (section.x !== null && new Set(rows.map(({ x }) => x)).size === 1) return true;
  if (chart === null) return false;
  const isSmall = Math.max(rows.length, markCount(chart)) <= FEW_MARKS && rows.every(({ cell }) => !cell.pairs);
  const figures = sectionFigures(record, summary);
  return isSmall || (hasBars(chart) && figures.length > 0 && repeatsTable(figures[0].cells));
}

export function openView(views: readonly Shown[]): Shown | undefined {
  const candidates = views.filter(({ isDiagnostic }) => !isDiagnostic);
  const shown = candidates.filter(({ result }) => result.chart !== null || result.isTable);
  return shown.find(({ isSupporting }) => !isSupporting) ?? candidates.at(0);
}
