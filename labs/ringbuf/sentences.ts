/** The sentences of the sections that compare one ring with another, or with itself. */
import type { Backend, RingSpec } from '../../src/contract.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { bothValues, confidence, contrast } from '../../src/lab/conclude/contrast.ts';
import type { Findings, Rows } from '../../src/lab/conclude/findings.ts';
import { isCachedPair, isObject } from '../../src/lab/subject-predicates.ts';
import { isSimulated } from '../../src/results/caveats/model-error.ts';
import type { Cell, Figure } from '../../src/results/format/schema.ts';
import { listed } from '../../src/results/text/advice-text.ts';
import { figureClause, figureValue } from '../../src/results/text/figure-text.ts';
import { paramText } from '../../src/results/text/param-text.ts';
import { backendName } from '../../src/results/text/series-style.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import {
  isAdaptive,
  isFloor,
  isObjectPair,
  isPlainObject,
  isRaw,
  isRawPair,
  isThirdParty,
  withholds,
} from './subjects.ts';

export const SINGLES = 'one-at-a-time';
export const BATCHES = 'batching';
export const ROUND_TRIPS = 'round-trip';
/** The batch size that the handout asks about. */
export const BATCH = 256;
/** The backoff in the first section, which is the default of its scenario. */
export const USUAL_PAUSES = 32;

export const ADAPTIVE_NOT_MODELLED =
  'Rings that withhold items get no recommendation: the producer of spsc-adaptive reads the consumer’s index in every push, and the simulator does not model how a real CPU overlaps those cache misses';

const BACKENDS: readonly Backend[] = ['js', 'wasm'];

/** `ring()`, or else the raw ring that it runs. */
function plainRow(found: Findings, section: string, rows: Rows = {}): SummaryRow | undefined {
  return [isPlainObject, isCachedPair].flatMap((subjects) =>
    BACKENDS.flatMap((backend) => found.select({ ...rows, subjects }, section, backend)),
  )[0];
}

function cellsIn(figure: Figure, { record }: Findings): Cell[] {
  return figure.cells.flatMap((id) => cellsOf(record).get(id) ?? []);
}

/** `4.02x as fast as ringbuf-js (95 % CI 3.71–4.40)` */
function speedText(gain: Figure, found: Findings): string {
  return `${figureValue(gain)} as fast as ${cellsIn(gain, found)[1].subject}${confidence(gain, found)}`;
}

/** The time of `row`, then its speed over each third-party baseline with the same batch size. */
function overThirdParties(found: Findings, section: string, row: SummaryRow | undefined): Figure[] {
  if (row?.cell.backend !== 'js') return [];
  const others = found.rows<RingSpec>(section, 'js', (ring, { x }) => isThirdParty(ring) && x === row.x);
  const gains = others.flatMap((other) => found.figure(row, other));
  return gains.length === 0 ? [] : [...found.figure(row), ...gains];
}

function overThirdPartiesText([cost, ...gains]: readonly Figure[], found: Findings): string {
  const speeds = listed(gains.map((gain) => speedText(gain, found)));
  return `${cellsIn(cost, found)[0].subject} takes ${figureValue(cost)} per item, and is ${speeds}`;
}

export const singlesOverThirdParties: TakeawaySpec<RingSpec> = {
  figures: (found) => overThirdParties(found, SINGLES, plainRow(found, SINGLES)),
  sentence: (figures, found) =>
    `In JavaScript, with each item visible at once, ${overThirdPartiesText(figures, found)}`,
};

/** Among objects and among raw rings, which can differ. */
export const gainOfWithholding: TakeawaySpec<RingSpec> = {
  notModelled: 'overlapping cache misses',
  figures(found) {
    return [
      [isObjectPair, isPlainObject],
      [isRawPair, isCachedPair],
    ].flatMap(([isAlike, isPlain]) =>
      BACKENDS.flatMap((backend) => {
        const [row] = found.rows<RingSpec>(SINGLES, backend, (ring) => isAlike(ring) && withholds(ring));
        const [plain] = found.rows<RingSpec>(SINGLES, backend, isPlain);
        return plain ? found.figure(row, plain) : [];
      }).slice(0, 1),
    );
  },
  sentence([gain, raw], found) {
    const [cell] = cellsIn(gain, found);
    const also = raw ? `. Among raw rings, ${figureClause(raw, cellsOf(found.record))}${confidence(raw, found)}` : '';
    return `${cell.subject}, which withholds items to publish several at once, is ${speedText(gain, found)} in ${backendName(cell)}${also}`;
  },
};

/**
 * Where both kinds of row are listed as JavaScript, a wrapper can seem to speed up the algorithm that it wraps.
 * Left out of a later section if the first one says it.
 */
export function objectsRunWasm(section: string): TakeawaySpec<RingSpec> {
  const bothKinds = (found: Findings, id: string): SummaryRow[] => {
    const rows = [isObject, isRaw].flatMap((subjects) => found.select({ subjects }, id, 'js'));
    return rows.length < 2 ? [] : rows;
  };
  return {
    figures(found) {
      const isSaid = section !== SINGLES && bothKinds(found, SINGLES).length > 0;
      return isSaid ? [] : bothKinds(found, section).flatMap((row) => found.figure(row));
    },
    sentence: () =>
      'ring() is called from JavaScript but runs its algorithm compiled to WebAssembly, so it can be faster than the same raw ring in JavaScript',
  };
}

export const adaptiveInSimulation: TakeawaySpec<RingSpec> = {
  figures: (found) =>
    isSimulated(found.record) ? found.figure(found.rows<RingSpec>(SINGLES, 'wasm', isAdaptive)[0]) : [],
  sentence: () => ADAPTIVE_NOT_MODELLED,
};

/** A batch over the same ring's single push, which the first section measures. */
export function gainOfBatching(found: Findings): Figure[] {
  const batched = plainRow(found, BATCHES, { params: { batch: BATCH } });
  if (!batched) return [];
  const { subject, backend } = batched.cell;
  const [single] = found.rows(SINGLES, backend, ({ name }) => name === subject);
  const label = `Speedup of ${subject} with ${BATCH} items per call over its single push`;
  return single ? found.figure(batched, single, { label }) : [];
}

export const batchesOverSingles: TakeawaySpec<RingSpec> = {
  figures: gainOfBatching,
  sentence([gain], found) {
    const [cell] = cellsIn(gain, found);
    return `In ${backendName(cell)}, ${cell.subject} is ${figureValue(gain)} as fast with ${BATCH} items per call as with its single push and pop${confidence(gain, found)}`;
  },
};

export function batchesOverThirdParties(batch: number): TakeawaySpec<RingSpec> {
  return {
    figures: (found) => overThirdParties(found, BATCHES, plainRow(found, BATCHES, { params: { batch } })),
    sentence(figures, found) {
      const [ring] = cellsIn(figures[0], found);
      const blocks = batch === BATCH && ring.scenario === 'blocking-batches';
      const waiting = blocks ? `. ${ring.subject} waits in its blocking calls, whereas the others poll` : '';
      return `With ${batch.toLocaleString('en-GB')} items per call for all, ${overThirdPartiesText(figures, found)}${waiting}`;
    },
  };
}

/** The default backoff against the shortest, in each backend. */
export function gainOfBackoff(section: string, pauses: number): TakeawaySpec<RingSpec> {
  const rowWith = (found: Findings, backend: Backend, count: number): SummaryRow | undefined =>
    found.select({ subjects: isCachedPair, params: { pauses: count } }, section, backend)[0];
  return {
    figures: (found) =>
      BACKENDS.flatMap((backend) => {
        const eager = rowWith(found, backend, 1);
        return eager ? found.figure(rowWith(found, backend, pauses), eager) : [];
      }),
    sentence(gains, found) {
      const parts = gains.map(
        (gain) => `${figureValue(gain)} as fast in ${backendName(cellsIn(gain, found)[0])}${confidence(gain, found)}`,
      );
      return `With ${paramText('pauses', pauses)} instead of 1, ${cellsIn(gains[0], found)[0].subject} is ${listed(parts)}`;
    },
  };
}

export const roundTripOverFloor: TakeawaySpec<RingSpec> = {
  figures(found) {
    const row = plainRow(found, ROUND_TRIPS);
    return row ? contrast(found, row, found.rows<RingSpec>(ROUND_TRIPS, row.cell.backend, isFloor)[0]) : [];
  },
  sentence(figures, found) {
    const [ratio] = figures;
    const [ring, floor] = cellsIn(ratio, found);
    return `In ${backendName(ring)}, a round trip through ${ring.subject} takes ${figureValue(ratio)} as long as through ${floor.subject}, a single word without a queue${confidence(ratio, found)}: ${bothValues(figures)}`;
  },
};

export function speedOverThirdParties(section: string): TakeawaySpec<RingSpec> {
  return {
    figures: (found) => overThirdParties(found, section, plainRow(found, section)).slice(1),
    sentence: (gains, found) =>
      `${cellsIn(gains[0], found)[0].subject} is ${listed(gains.map((gain) => speedText(gain, found)))}`,
  };
}

/** For a section without a choice to make: the time of each case, in JavaScript if that was measured. */
export function timesOf(section: string): TakeawaySpec {
  const rowsOf = (found: Findings): SummaryRow[] =>
    BACKENDS.map((backend) => found.rows(section, backend)).find(({ length }) => length > 0) ?? [];
  return {
    figures: (found) => rowsOf(found).flatMap((row) => found.figure(row)),
    sentence(costs, found) {
      const rows = rowsOf(found);
      const parts = costs.map((cost, at) => `${figureValue(cost)} through ${rows[at].label}`);
      return `In ${backendName(rows[0].cell)}, an item takes ${listed(parts)}`;
    },
  };
}
