/** The unit length at which dividing work begins to pay. */
import type { Backend, DispatchSpec } from '../../src/contract.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { confidence } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Cell, Figure } from '../../src/results/format/schema.ts';
import { listed } from '../../src/results/text/advice-text.ts';
import { figureValue } from '../../src/results/text/figure-text.ts';
import { exactDuration } from '../../src/results/text/param-text.ts';
import { backendName } from '../../src/results/text/series-style.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';

const BACKENDS: readonly Backend[] = ['wasm', 'js'];

/** The sections that vary the length of a unit. The first has the plain loop. */
export const LENGTH_SECTIONS = ['unit-length', 'pool'];

/** What `low` and `high` are. */
const RANGE = 'nearest lengths measured:';

/** Between lengths that are further apart, the line says little: a quick run has only two. */
const WIDEST = 10;

export interface Gain {
  readonly unitNs: number;
  /** Over one thread. */
  readonly speedup: number;
}

/**
 * Where the speedup rises through 1, on a line between the measured lengths in logarithmic scales. `null`: it is below 1
 * with the longest units, or the two lengths are far apart. `low` is `null` if it is above 1 with the shortest units
 * already: then `estimate` is their length.
 */
export function breakEven(gains: readonly Gain[]): Pick<Figure, 'estimate' | 'low' | 'high'> | null {
  const ascending = [...gains].sort((a, b) => a.unitNs - b.unitNs);
  const last = ascending.findLastIndex(({ speedup }) => speedup <= 1);
  const after = ascending.at(last + 1);
  if (last === ascending.length - 1 || after === undefined) return null;
  if (last < 0) return { estimate: after.unitNs, low: null, high: after.unitNs };
  const before = ascending[last];
  if (after.unitNs > WIDEST * before.unitNs) return null;
  const part = Math.log(1 / before.speedup) / Math.log(after.speedup / before.speedup);
  const estimate = before.unitNs * (after.unitNs / before.unitNs) ** part;
  return { estimate, low: before.unitNs, high: after.unitNs };
}

type Subjects = (dispatch: DispatchSpec) => boolean;

/** A case, and how many times as fast as the plain loop it is. */
interface Point {
  readonly cell: Cell;
  readonly loop: Cell;
  readonly speedup: Figure;
}

/** For each subject its points by unit length, in WebAssembly where that was measured. One thread is the same in both. */
function curvesOf(found: Findings, sections: readonly string[], isSequential: Subjects): Point[][] {
  const lengthOf = ({ cell }: SummaryRow): number => cell.params.unitNs;
  const rows = BACKENDS.flatMap((backend) => sections.flatMap((section) => found.rows(section, backend)));
  const isAlone = (row: SummaryRow) => isSequential(found.subject(row) as DispatchSpec);
  const alone = rows.filter(isAlone);
  // With long units, the loop's time per microsecond of work no longer depends on their length.
  const longestNs = Math.max(...alone.map(lengthOf));
  const others = Map.groupBy(
    rows.filter((row) => !isAlone(row)),
    ({ cell }) => cell.subject,
  );
  return [...others.values()].map((all) =>
    all
      .filter(({ cell }) => cell.backend === all[0].cell.backend)
      .sort((a, b) => lengthOf(a) - lengthOf(b))
      .flatMap((row) => {
        const loop = alone.find((one) => lengthOf(one) === Math.min(lengthOf(row), longestNs));
        return loop ? found.figure(row, loop).map((speedup) => ({ cell: row.cell, loop: loop.cell, speedup })) : [];
      }),
  );
}

/** One figure for each subject. */
export function breakEvens(found: Findings, sections: readonly string[], isSequential: Subjects): Figure[] {
  return curvesOf(found, sections, isSequential).flatMap((points): Figure[] => {
    const at = breakEven(
      points.map(({ cell, speedup }) => ({ unitNs: cell.params.unitNs, speedup: speedup.estimate })),
    );
    if (at === null) return [];
    const { subject } = points[0].cell;
    const label = at.low === null ? `${subject} (with the shortest measured)` : subject;
    return [
      { cells: points.map(({ cell }) => cell.id), label, quantity: 'break-even', unit: 'ns', ...at, range: RANGE },
    ];
  });
}

/** A sentence that follows, if a case was compared with the plain loop of the other backend. */
function backendNote(points: readonly Point[]): string {
  const mixed = points.find(({ cell, loop }) => cell.backend !== loop.backend);
  return mixed
    ? `. Cases in ${backendName(mixed.cell)} are compared with the plain loop in ${backendName(mixed.loop)}, whose work is calibrated to the same duration`
    : '';
}

/** Names measured lengths only: they are a factor of 10 apart, so the break-even between them is a guess. */
export function paysFrom(sections: readonly string[], isSequential: Subjects): TakeawaySpec<DispatchSpec> {
  const firstGains = (found: Findings): Point[] =>
    curvesOf(found, sections, isSequential)
      // A noisy case with longer units does not cancel a gain; a measured loss does.
      .map((points) => points.slice(points.findLastIndex(({ speedup }) => speedup.estimate <= 1) + 1))
      .flatMap((points) => points.find(({ speedup }) => (speedup.low ?? 0) > 1) ?? [])
      .sort((a, b) => a.cell.params.unitNs - b.cell.params.unitNs);
  return {
    figures: (found) => firstGains(found).map(({ speedup }) => speedup),
    sentence(_, found) {
      const points = firstGains(found);
      const shortest = curvesOf(found, sections, isSequential).map(([first]) => first?.cell);
      const where = ({ cell }: Point): string =>
        `${exactDuration(cell.params.unitNs)}${shortest.includes(cell) ? ' (the shortest tried)' : ''} in ${backendName(cell)}`;
      const parts = [...Map.groupBy(points, where)].map(
        ([text, same]) => `${text} for ${listed(same.map(({ cell }) => cell.subject))}`,
      );
      return `Of the lengths tried, several threads significantly beat one once a unit takes ${parts.join('; ')}${backendNote(points)}`;
    },
  };
}

/** A thread pool against the plain loop, at each length. */
export function poolSpeedups(sections: readonly string[], isSequential: Subjects): TakeawaySpec {
  const pointsOf = (found: Findings): Point[] =>
    curvesOf(found, sections, isSequential).find(([first]) => first?.cell.kind === 'call') ?? [];
  return {
    figures: (found) => pointsOf(found).map(({ speedup }) => speedup),
    sentence(_, found) {
      const points = pointsOf(found);
      const parts = points.map(
        ({ cell, speedup }) =>
          `${figureValue(speedup)} with units of ${exactDuration(cell.params.unitNs)}${confidence(speedup, found)}`,
      );
      const [{ cell, loop }] = points;
      const title = found.record.sections.find(({ id }) => id === sections[0])?.title;
      const longer = points.find((one) => one.cell.params.unitNs > one.loop.params.unitNs);
      const note = longer
        ? `. The loop was measured with units of up to ${exactDuration(longer.loop.params.unitNs)}`
        : '';
      return `The speedup of a pool of ${cell.params.threads} threads in ${backendName(cell)} is ${listed(parts)}. The baseline is the plain loop of “${title}” in ${backendName(loop)}${note}`;
    },
  };
}
