/** The tables of a comparison of versions: each version's values, and its speed relative to the first. */

import { counted } from '../../io/counted.ts';
import { CI, ratioText, times } from '../../io/quantity.ts';
import type { ShownFigure } from '../../results/values/shown-figure.ts';
import {
  type ColumnValues,
  type ShownTable,
  type ShownValue,
  tableFromColumns,
} from '../../results/values/shown-table.ts';
import { rankedFigure } from '../shared/cases/sections.ts';
import type { FigureWithin, LabComparison, Row, VersionComparison } from '../shared/schema.ts';
import { caseNotes, caseRow, type NamedCase, type ValueFormat } from '../shared/tables/case-table.ts';
import {
  type Difference,
  intervalNotes,
  noisyNotes,
  type SpeedTable,
  sideColumns,
  sourceOfSides,
} from '../shared/tables/speed-table.ts';
import { hasVerdicts, verdictText } from './verdict.ts';

const TONES = { faster: 'good', slower: 'bad', same: undefined, inconclusive: 'quiet' } as const;

export function meanTable(comparison: VersionComparison): ShownTable {
  const { sides, labs, means } = comparison;
  const rows = [...(labs.length > 1 ? labs : []), { ...means, title: 'Overall' }].filter(({ cases }) => cases > 0);
  return tableFromColumns(
    `Speed relative to ${sides[0].title}, geometric mean`,
    rows.map(({ title, cases }) => ({ name: `${title} (${counted(cases, 'benchmark')})` })),
    sideColumns(comparison, rows, ({ speed }, side) => {
      const estimate = speed[side];
      if (estimate === null) return null;
      return { text: times(estimate), figure: speedFigure({ estimate, low: null, high: null }, side, comparison) };
    }),
  );
}

export function versionCaseTable(
  comparison: VersionComparison,
  title: string,
  cases: readonly NamedCase[],
  format?: ValueFormat,
): SpeedTable {
  // The column of speeds says what differs, so the names have no mark.
  const rows = cases.map((own) => ({
    ...caseRow(own, format),
    differs: differenceOf(own.row),
    speedups: speedupsOverFirst(own.row, comparison),
  }));
  const results = cases.map(({ row }) => row);
  const columns = [
    ...sideColumns(comparison, rows, ({ bySide }, side) => bySide[side]),
    ...changeColumns(results, comparison),
  ];
  const notes = { notes: [...caseNotes(cases), ...noisyNotes(rows)], background: intervalNotes(rows) };
  return { ...tableFromColumns(title, rows, columns, notes), plainTitle: title, reference: 0 };
}

function differenceOf({ against }: Row): Difference {
  if (against.some(({ hasOtherScenario }) => hasOtherScenario)) return 'loop';
  return against.some(({ hasOtherParameters }) => hasOtherParameters) ? 'parameters' : undefined;
}

function speedupsOverFirst(row: Row, { sides }: LabComparison): (FigureWithin | undefined)[] {
  return sides.map(({ name }, at) => {
    const isRanked = rankedFigure(row.sides[0]) !== null && rankedFigure(row.sides[at]) !== null;
    return isRanked ? row.against.find(({ side }) => side === name)?.ratio : undefined;
  });
}

/** Compares each side with the first one. */
function changeColumns(rows: readonly Row[], comparison: VersionComparison): ColumnValues[] {
  const names = comparison.sides.map(({ title }) => title);
  return comparison.sides.slice(1).flatMap(({ name }, nth) => {
    const changes = rows.map((row) => speedAndVerdict(row, nth + 1, comparison));
    const verdicts = rows.map((row, at): ShownValue => {
      const { verdict = 'same', isSameCode = null } = row.against.find(({ side }) => side === name) ?? {};
      const namesCode = (verdict === 'faster' || verdict === 'slower') && isSameCode !== null;
      return {
        text: changes[at][1],
        tone: TONES[verdict],
        remark: namesCode ? `${isSameCode ? 'same' : 'other'} code` : undefined,
      };
    });
    const head = speedHead(nth + 1, names) + (hasVerdicts(comparison) ? ` (${CI})` : '');
    const speeds: ColumnValues = { head, hasIntervals: true, values: changes.map(([speed]) => speed) };
    return hasVerdicts(comparison) ? [speeds, { head: 'verdict', isText: true, values: verdicts } as const] : [speeds];
  });
}

/** @param names - of all sides. */
function speedHead(side: number, names: readonly string[]): string {
  return names.length > 2 ? `speed of ${names[side]}` : 'relative speed';
}

/** Compares a side with the first one. */
function speedAndVerdict(
  row: Row,
  side: number,
  comparison: LabComparison,
): [speed: ShownValue | null, verdict: string] {
  const against = row.against.find((one) => one.side === comparison.sides[side].name);
  if (against === undefined) return [null, ''];
  if (row.sides[0]?.excluded || row.sides[side]?.excluded) return [null, against.verdict];
  const speed = ratioText(against.ratio);
  const marks = [against.hasOtherScenario && 'other loop', against.hasOtherParameters && 'other parameters'];
  const text = [speed, ...marks].filter(Boolean).join(', ');
  return [{ text, figure: speedFigure(against.ratio, side, comparison) }, verdictText(against, comparison)];
}

function speedFigure(ratio: FigureWithin, side: number, { sides }: LabComparison): ShownFigure {
  const source = sourceOfSides([sides[0], sides[side]]);
  return { ...ratio, cells: [], quantity: 'speed', unit: 'x', source, marks: [] };
}
