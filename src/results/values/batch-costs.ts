/** What a unit of work costs, what a coordination step, and how many units should share one: for each line of a record that follows a + b/k. */

import type { Interval } from '../../stats/interval.ts';
import type { InverseFit } from '../../stats/inverse-fit.ts';
import type { LabResult, Section } from '../format/schema.ts';
import { fitLine } from './inverse-law.ts';
import { resamplingOf } from './resampling.ts';
import { type Series, seriesOf } from './series.ts';
import { summarize } from './summary.ts';

/** At the knee, coordination adds this part to the work. More units per step gain less than that. */
export const KNEE_SHARE = 0.1;

export interface BatchCost {
  readonly section: Section;
  readonly name: string;
  readonly series: Series;
  readonly fit: InverseFit;
  /** Units per step. */
  readonly knee: Interval;
  /** The work that a step then serves, in ns: the same for units of any length. */
  readonly workNs: Interval;
}

/** A line of which it is not known how many units should share a step. */
export interface NoKnee {
  readonly name: string;
  readonly why: string;
}

const known = new WeakMap<LabResult, readonly (BatchCost | NoKnee)[]>();

/** In the record's order. */
export function batchLines(record: LabResult): readonly (BatchCost | NoKnee)[] {
  const lines = known.get(record) ?? fitAll(record);
  known.set(record, lines);
  return lines;
}

export function hasKnee(line: BatchCost | NoKnee): line is BatchCost {
  return 'knee' in line;
}

/** Two significant digits: a fit knows no more. */
export function kneeText(units: number): string {
  return Number(units.toPrecision(2)).toLocaleString('en-GB');
}

function fitAll(record: LabResult): (BatchCost | NoKnee)[] {
  return summarize(record)
    .filter(({ section }) => section.fitsInverseLaw)
    .flatMap((summary) => {
      const { section } = summary;
      const lines = seriesOf(summary);
      return lines.map((series) => {
        const name = lines.length === 1 ? section.title : `${section.title}, ${series.name}`;
        const fit = fitLine(series.rows, resamplingOf(record));
        if (fit === null) return { name, why: 'a fit of a + b/k takes three batch sizes, and progress in every trial' };
        const isKnown = fit.even.low > 0 && fit.even.high < Number.POSITIVE_INFINITY;
        if (!isKnown) return { name, why: 'what a unit or a step costs is lost in the noise' };
        return { section, name, series, fit, knee: scaled(fit.even), workNs: scaled(fit.b) };
      });
    });
}

function scaled({ estimate, low, high }: Interval): Interval {
  return { estimate: estimate / KNEE_SHARE, low: low / KNEE_SHARE, high: high / KNEE_SHARE };
}
