/** A comparison as the screen, the page and the files take it. They lay it out without asking which question it answers. */

import type { ShownTable } from '../results/values/shown-table.ts';
import type { ComparedLab } from './machines/lab-tables/compared-labs.ts';
import type { ComparedSection } from './shared/cases/sections.ts';
import type { Side } from './shared/runs/read-sides.ts';
import type { ComparisonDocument, LabComparison, Row } from './shared/schema.ts';
import type { CaseTable, NamedCase } from './shared/tables/case-table.ts';
import type { SpeedRow, SpeedTable } from './shared/tables/speed-table.ts';

export interface Answer {
  /** As they were compared: each function of a user's scenario is a case. */
  readonly sides: readonly Side[];
  /** The same runs with the cases of their files. */
  readonly unsplitSides: readonly Side[];
  readonly comparison: ComparisonDocument;
  readonly opening: Opening;
  readonly sections: readonly ComparedSection[];
  /** Those that a side shares with the first one, beginning with the most important difference. */
  readonly cases: readonly NamedCase[];
  readonly caseTable: CaseTable;
  readonly words: Wording;
}

/** What a comparison shows first: its answer, its tables, and the notices that concern their values. */
export interface Opening {
  /** What makes the comparison meaningless. It precedes everything else. */
  readonly premise?: string | undefined;
  /** Paragraphs, beginning with the answer. */
  readonly lead: readonly string[];
  /** As much of the answer as a slide has room for. */
  readonly brief: string;
  /** Every format opens with these. */
  readonly tables: readonly ShownTable[];
  /** Paragraphs that follow the first table. */
  readonly conclusions: readonly string[];
  /** The table that the slide and the CSV file show. Without one, they show all cases. */
  readonly main?: SpeedTable | undefined;
  /** The rows of `main` whose ratios the answer states, the most important first. */
  readonly cited: readonly SpeedRow[];
  /** The first table of the only lab, if `tables` begin with it. */
  readonly table?: SpeedTable | undefined;
  readonly labs: readonly ComparedLab[];
  /** The cases and the facts that have changed, the most important first. A screen shows as many as it has room for. */
  readonly changedCases: readonly Row[];
  readonly changedFacts: LabComparison['facts'];
  readonly notices: readonly string[];
  /** The page has more tables open than the terminal shows. */
  readonly pageNotices: readonly string[];
}

export interface Wording {
  /** `Locks: AMD EPYC (core-to-core round trip 450 ns) and Intel Xeon (300 ns)` */
  readonly screenTitle: string;
  /** Describes the sides in a sentence, where their names do not. */
  readonly sides?: string;
  /** The title of the facts that differ. */
  readonly factsTitle: string;
  /** What limits the answer so much that it stands beside it. */
  readonly caveats: readonly string[];
  /** How the sides were measured, what cannot be concluded, and what to do about it. */
  readonly remarks: readonly string[];
  /** The rules that only this question has. */
  readonly method: readonly string[];
  /** What precedes the table of a section's cases. */
  aboutSection(section: ComparedSection): string[];
}
