/** What a view is: one way to show a section. `views/<name>.ts` default-exports one; the folder is the list. */

import type { LabResult, Section } from '../../results/format/schema.ts';
import type { Source } from '../../results/values/shown-figure.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import type { Measure } from './axis.ts';

/**
 * A Chart.js configuration as plain JSON, so that the page can carry it and the picture writer can draw the same one.
 * Colours are names of CSS variables (`var(--wasm)`); scales carry their marks and points their tooltips (`text`) as
 * finished strings; a matrix carries short `cells` instead (prepare-matrix.ts). `prepareChart` adds what all charts share.
 */
export interface ChartSpec {
  readonly type: string;
  /** Height in CSS pixels at full width. */
  readonly heightPx: number;
  /** Of its picture, if that is not the full width. */
  readonly widthPx?: number;
  readonly data: { readonly labels?: readonly string[]; readonly datasets: readonly Record<string, unknown>[] };
  readonly options: Record<string, unknown>;
  /** The values that it writes beside its points, or draws as a line. */
  readonly furtherValues?: readonly ChartValue[];
  /** It draws the cases' own times per operation, which its caption may have to explain. */
  readonly showsTimes?: true;
  /** Its rows have ranges of samples or reference values, which a table of the cases' times lacks. */
  readonly addsToTimes?: true;
}

/** A line of a chart's CSV file. */
export interface ChartValue extends Measure {
  readonly row: string;
  readonly column?: string;
  readonly x?: number;
  readonly value: number;
}

/** A chart on a page, which readers can save. A dataset with another `source` than the chart's names its own. */
export interface SavedChart extends ChartSpec {
  readonly source: Source;
}

export interface TextTwin {
  readonly head: readonly string[];
  /** The first entry of each row is its header. */
  readonly rows: readonly (readonly string[])[];
}

export interface ViewResult {
  /** Replaces the view's title. */
  readonly title?: string;
  /** What the chart shows, with numbers; also the chart's name for screen readers. */
  readonly sentence: string;
  /** `null` where the record holds nothing to draw; the sentence says why. */
  readonly chart: ChartSpec | null;
  /** The chart in words. `null` where the section's own table says it all. */
  readonly table: TextTwin | null;
  /** The view is a table by design, which a page shows as it would a chart. */
  readonly isTable?: true;
  /** Stands below the chart, and explains the marks that its legend lacks. */
  readonly chartNote?: string;
  /** Stands below the table in place of a sentence that would repeat it. */
  readonly tableNote?: string;
  /** The view has only the cases' times or rates, which a lab's page lists anyway. */
  readonly repeatsMeasurements?: boolean;
}

export interface View {
  /** Equals the file's stem. */
  readonly name: string;
  readonly title: string;
  /** About the measurement rather than the algorithms: the page folds it. */
  readonly isDiagnostic?: boolean;
  /** Explains a result without showing it, so a page does not open with it. */
  readonly isSupporting?: boolean;
  /** It joins the values of the swept parameter by lines; with too few of them, its companions or else `cases` draw them. */
  readonly isCurve?: true;
  /** Names of views that always go with it. */
  readonly companions?: readonly string[];
  build(record: LabResult, section: Section, summary: SectionSummary): ViewResult;
  /** A PNG for slides, which is clear without its page; `null` where the record holds nothing to draw, or nothing can draw it. */
  slide?(record: LabResult): Buffer | null;
}

/** What a view returns when the record holds nothing to draw. */
export function noChart(why: string): ViewResult {
  return { sentence: `No chart: ${why}.`, chart: null, table: null };
}
