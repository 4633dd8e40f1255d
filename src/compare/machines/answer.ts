/** What a comparison of machines shows: which one is faster, and whether the best strategies and the labs' findings change. */

import type { CompareOptions } from '../shared/compare-cases.ts';
import { withFunctionCases } from '../shared/runs/function-cases.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import type { ComparedSide, MachineComparison } from '../shared/schema.ts';
import { caseNotes, caseRow, casesBySize } from '../shared/tables/case-table.ts';
import { type SpeedTable, speedTable } from '../shared/tables/speed-table.ts';
import { remarks, sidesText, topicOf, withBusyMark } from '../shared/words.ts';
import type { Answer, Opening, Wording } from '../shown-answer.ts';
import { machineCaveats, noticesAbout } from './caveats.ts';
import { compareMachines, machineSections } from './compare-machines.ts';
import { casesBehind } from './findings.ts';
import { type ComparedLab, comparedLabs } from './lab-tables/compared-labs.ts';
import { casesIn, layoutOf } from './layouts.ts';

/** Three lines of a slide, in the smallest type. */
const MAX_BRIEF_LENGTH = 270;
const MAX_MACHINES_IN_FULL = 3;

/** @throws Incomparable with the reason. */
export async function answerForMachines(unsplitSides: readonly Side[], options: CompareOptions): Promise<Answer> {
  const sides = withFunctionCases(unsplitSides);
  const byKeyRows = compareMachines(sides, options);
  const labs = await comparedLabs(sides, byKeyRows);
  // A single lab's table chooses the reference machine itself.
  const comparison =
    labs.length > 0 ? { ...byKeyRows, relativeTo: byKeyRows.sides[labs[0].tables[0].reference].name } : byKeyRows;
  const opening = openingOf(comparison, sides, labs);
  const bestStrategies = labs.flatMap(({ workloads }) => workloads.map(({ entries: _, ...stored }) => stored));
  const sections = machineSections(sides, comparison);
  return {
    sides,
    unsplitSides,
    comparison: { ...comparison, headline: opening.lead.join(' '), bestStrategies },
    opening,
    sections,
    cases: casesBySize(comparison, sections),
    caseTable: (title, cases, format) => {
      const rows = cases.map((own) => caseRow(own, format));
      return speedTable(title, rows, comparison, { notes: caseNotes(cases) });
    },
    words: wordingOf(comparison),
  };
}

function openingOf(comparison: MachineComparison, sides: readonly Side[], labs: readonly ComparedLab[]): Opening {
  const layout = layoutOf(comparison, sides, labs);
  const { table, main, cited, keyRows } = layout;
  const speed = withBusyMark(layout.speed, comparison);
  const noticesFor = (tables: readonly SpeedTable[]): string[] => {
    if (keyRows === undefined) return machineCaveats(comparison);
    return noticesAbout([...casesIn(tables), ...casesBehind(layout.findings)], { ...comparison, keyRows }, sides);
  };
  return {
    lead: [[...layout.before, ...speed, ...layout.after].join(' '), ...layout.changes],
    brief: briefOf(speed, comparison),
    tables: layout.tables.flatMap((own) => (own?.rows.length ? own : [])),
    conclusions: layout.conclusions,
    main,
    cited,
    table,
    labs,
    changedCases: [],
    changedFacts: [],
    notices: noticesFor(table ? [table] : []),
    pageNotices: noticesFor(labs.flatMap(({ tables }) => (table ? tables : tables[0]))),
  };
}

/** Many machines have a sentence each, and these would leave no room for the chart. */
function briefOf(sentences: readonly string[], { sides }: MachineComparison): string {
  const fits = (at: number): boolean => sentences.slice(0, at + 1).join(' ').length <= MAX_BRIEF_LENGTH;
  return sentences.filter((_, at) => sides.length <= MAX_MACHINES_IN_FULL || at === 0 || fits(at)).join(' ');
}

function wordingOf(comparison: MachineComparison): Wording {
  const machines = sidesText(comparison, cpuBesideName);
  return {
    screenTitle: `${topicOf(comparison)}: ${machines}`,
    sides: `The machines are ${machines}.`,
    factsTitle: 'Different machines',
    caveats: machineCaveats(comparison),
    remarks: remarks(comparison),
    method: [],
    aboutSection: () => [],
  };
}

/** Returns what a CPU's name adds to that of its machine. */
function cpuBesideName({ title, machine: { cpuName } }: ComparedSide): string {
  if (title.includes(cpuName)) return '';
  return cpuName.startsWith(`${title} `) ? cpuName.slice(title.length + 1) : cpuName;
}
