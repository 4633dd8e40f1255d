/** Takeaways that state a factor. Their wording holds for a gain and for a loss, and says when the difference is not significant. */
import type { AnySubject, Backend } from '../../contract.ts';
import type { Cell, Figure } from '../../results/format/schema.ts';
import { listed } from '../../results/text/advice-text.ts';
import { figureValue, intervalText } from '../../results/text/figure-text.ts';
import { paramValue } from '../../results/text/param-text.ts';
import { backendName } from '../../results/text/series-style.ts';
import { cellsOf } from '../../results/text/words.ts';
import type { TakeawaySpec } from './claims.ts';
import { bothValues, isSignificant } from './contrast.ts';
import type { Findings, Rows } from './findings.ts';
import { COST, type Quantity, SPEED } from './quantities.ts';

const BACKENDS: readonly Backend[] = ['wasm', 'js'];
/** Below this factor, a choice no longer matters. */
const NEGLIGIBLE_RATIO = 1.1;

/** One case in terms of another, in the pieces of a sentence. */
export interface Compared {
  readonly cell: Cell;
  readonly than: Cell;
  readonly ratio: Figure;
  /** `1.94x` */
  readonly factor: string;
  /** ` (95 % CI 1.88–2.00)`, to follow the factor's clause; may be empty. */
  readonly interval: string;
  /** `5.09 µs against 9.86 µs` */
  readonly values: string;
  /** `WebAssembly` */
  readonly backend: string;
}

export interface ComparedSpec<S extends AnySubject = AnySubject> {
  readonly rows: Rows<S> & { readonly section: string };
  readonly than: Rows<S>;
  /** Absent: speed. */
  readonly quantity?: Quantity;
  sentence(compared: Compared, found: Findings): string;
}

/** A takeaway whose parts others can build on. Its figures are the ratio and the two values, or none. */
export interface Stated {
  figures(found: Findings): Figure[];
  sentence(figures: readonly Figure[], found: Findings): string;
}

/** The best of `rows` against its counterpart, in the first backend that has both. */
export function compared<S extends AnySubject>({ rows, than, quantity = SPEED, sentence }: ComparedSpec<S>): Stated {
  const figuresIn = (found: Findings, backend: Backend): Figure[] => {
    const [row] = found.select(rows, rows.section, backend);
    const other = row && found.counterpart(row, rows, than, rows.section);
    if (!other) return [];
    const own = [row, other].flatMap((one) => found.figure(one, undefined, {}, quantity === SPEED ? COST : quantity));
    return [...found.figure(row, other, {}, quantity), ...own];
  };
  return {
    figures: (found) =>
      (rows.backend ? [rows.backend] : BACKENDS)
        .map((backend) => figuresIn(found, backend))
        .find(({ length }) => length === 3) ?? [],
    sentence(figures, found) {
      const [ratio] = figures;
      const [cell, other] = cellsBehind(ratio, found);
      const texts = { factor: figureValue(ratio), interval: intervalOf(ratio, found), values: bothValues(figures) };
      return sentence({ cell, than: other, ratio, backend: backendName(cell), ...texts }, found);
    },
  };
}

/** "When does the choice stop mattering?": the slowest subject over the fastest, at each value of the section's parameter. */
export function spreadOf(section: string, parameter: string, noun: string, what: string): TakeawaySpec {
  return {
    figures(found) {
      const rows = BACKENDS.map((backend) => found.rows(section, backend)).find(({ length }) => length > 0) ?? [];
      return [...Map.groupBy(rows, ({ cell }) => cell.params[parameter])]
        .filter(([, same]) => same.length > 1)
        .sort(([a], [b]) => a - b)
        .flatMap(([, same]) => found.figure(same.at(-1), same[0], {}, COST));
    },
    sentence(figures, found) {
      const slowest = figures.map((figure) => cellsBehind(figure, found)[0]);
      const values = slowest.map(({ params }) => paramValue(parameter, params[parameter]));
      const parts = figures.map((figure, at) => {
        const value = values[at];
        const factor = figureValue(figure);
        const text = at === 0 ? `${factor} as long as the fastest with ${value} ${what}` : `${factor} with ${value}`;
        return isWithinNoise(figure) ? `${text} (not significant)` : text;
      });
      const last = figures.findLastIndex(({ estimate }) => estimate >= NEGLIGIBLE_RATIO);
      const limit = `${Math.round(100 * (NEGLIGIBLE_RATIO - 1))} %`;
      const range =
        last + 2 < figures.length ? `from ${values[last + 1]} on` : `with ${values.at(-1)}, the longest time tried`;
      const verdict =
        last < figures.length - 1
          ? `is below ${limit} ${range}`
          : `is still ${limit} or more with ${values[last]}, where ${slowest[last].subject} is slowest`;
      return `In ${backendName(slowest[0])}, the slowest ${noun} takes ${listed(parts)}. The measured difference ${verdict}`;
    },
  };
}

/**
 * For latencies that are sampled with the clock: a sentence that follows their ratio. It gives no cost, as that in older
 * records is of unoptimized code and can exceed a whole sample.
 */
export function clockNote({ record }: Findings, effect: string = 'which moves the factor towards 1'): string {
  const isSimulated = record.cells.some(({ simulated }) => simulated);
  return isSimulated ? '' : `. Each sample includes about one clock read, ${effect}`;
}

function cellsBehind({ cells: ids }: Figure, { record }: Findings): Cell[] {
  return ids.flatMap((id) => record.cells.find((cell) => cell.id === id) ?? []);
}

function intervalOf(ratio: Figure, found: Findings): string {
  const range = intervalText(ratio, cellsOf(found.record));
  // The tables give a verdict only beyond the noise floor.
  const doubt = range === '' || isSignificant(ratio, found) ? '' : 'not beyond the noise floor';
  const parts = [range, isWithinNoise(ratio) ? 'no significant difference' : doubt];
  const text = parts.filter((part) => part !== '').join('; ');
  return text && ` (${text})`;
}

function isWithinNoise({ low, high }: Figure): boolean {
  return low !== null && high !== null && low <= 1 && high >= 1;
}
