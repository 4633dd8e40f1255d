/** The answer to each section's question. */
import type { Backend, OperationSpec, Params } from '../../src/contract.ts';
import { listed } from '../../src/io/counted.ts';
import { duration } from '../../src/io/quantity.ts';
import type { AnswerSpec, TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { backendOfFigure, bothValues, confidence, contrast, contrastOf } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { distanceIn, lacksSecondCore } from '../../src/lab/plan/placement-needs.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { DISTANCES } from '../../src/results/text/cpu-distance.ts';
import { figureValue, statedValue } from '../../src/results/text/figure-text.ts';
import { withDetails } from '../../src/results/text/row-label.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { lacksPool } from './pool.ts';
import { isPooled, numberOf, STATES, type State } from './states.ts';

type Picked = (operation: OperationSpec) => boolean;

/** One that only reads, and one that reads and writes at once: what the others are compared with. */
export const isLoad: Picked = ({ needs }) => needs === 'copy';
export const isAdd: Picked = ({ family }) => family === 'fetch-and-add';

export const inState = (state: State, chained: number = 1): Params => ({ state: numberOf(state), chained });

const BOTH: readonly (readonly [name: string, Picked])[] = [
  ['a load', isLoad],
  ['an atomic add', isAdd],
];

const valuesOf = (figures: readonly Figure[]): string =>
  listed(figures.map((one) => `${statedValue(one)} (${one.label})`));

/** Of one backend: WebAssembly, unless the run left it out. */
function rowsOf(found: Findings, section: string, isPicked: Picked): SummaryRow[] {
  const compiled = found.rows(section, 'wasm', isPicked);
  return compiled.length > 0 ? compiled : found.rows(section, 'js', isPicked);
}

const modifiedOverOwn = contrastOf(
  { section: 'states', subjects: isAdd, params: inState('modified') },
  { params: inState('own') },
);

export const HEADLINE: AnswerSpec = {
  question: 'What does an atomic add cost on a cache line that another core has modified?',
  figures: (found) => (found.cpus < 2 ? found.figure(rowsOf(found, 'states', isAdd)[0]) : modifiedOverOwn(found)),
  sentence(figures, found) {
    const value = statedValue(figures[0]);
    if (figures.length === 1) return `An atomic add takes ${value} on a local cache line. Other states need 2 CPUs`;
    const other = lacksSecondCore(found) ? 'its SMT sibling' : 'another core';
    return `An atomic add takes ${value} as long on a cache line that ${other} has modified as on a local one: ${bothValues(figures)}`;
  },
};

const byState = ([name, isPicked]: (typeof BOTH)[number]): TakeawaySpec => ({
  figures: (found) =>
    rowsOf(found, 'states', isPicked)
      .sort((a, b) => a.cell.params.state - b.cell.params.state)
      .flatMap((row) => found.figure(row, undefined, { label: STATES[row.cell.params.state] })),
  sentence: (figures, found) => `In ${backendOfFigure(figures[0], found)}, ${name} takes ${valuesOf(figures)}`,
});

/** What is done to a line before it is timed. */
const PREPARATIONS: Readonly<Record<State, string>> = {
  own: 'this core has just written it',
  shared: 'both cores have just read it',
  exclusive: 'only the other core has just read it',
  modified: 'the other core has just written it',
  memory: 'neither core has used it recently',
};

function statesOf(found: Findings): State[] {
  const rows = rowsOf(found, 'states', () => true);
  return STATES.filter((state) => rows.some(({ cell }) => cell.params.state === numberOf(state)));
}

/** No program can read the state of a cache line: only its preparation is known. */
const PREPARED: TakeawaySpec = {
  figures: (found) => found.figure(rowsOf(found, 'states', () => true)[0]),
  sentence(_figures, found) {
    const states = statesOf(found);
    const isCached = lacksPool(found) !== undefined && lacksPool(found) !== lacksSecondCore(found);
    return [
      `A state is named after how the cache line was prepared: ${listed(states.map((state) => `${PREPARATIONS[state]} (${state})`))}`,
      states.includes('exclusive') &&
        'The lab cannot verify that this produces the exclusive state of MESI: the line may instead be shared, or be in the last-level cache or in memory',
      states.some(isPooled) &&
        isCached &&
        'Lines that should come from memory may still have been in the last-level cache',
    ]
      .filter(Boolean)
      .join('. ');
  },
};

/** What the table's times are, and which of them are no latency. */
const CAVEATS: TakeawaySpec = {
  figures: (found) => found.figure(rowsOf(found, 'states', () => true)[0]),
  sentence(_figures, found) {
    const rows = rowsOf(found, 'states', () => true);
    const has = (family: string): boolean => rows.some((row) => found.subject(row).family === family);
    return [
      `Each time includes the loop and 1/${rows[0].cell.params.lines} of a clock read`,
      has('write') &&
        'The time of a store is not a latency: the next store does not depend on it, so they may overlap, and more in one state than in another',
      has('plain') && 'A plain increment waits for its load, but not for its store',
      statesOf(found).includes('memory') &&
        'Another cache line of each page is read just before, so a load from memory should include no TLB miss, unlike in the numa lab',
    ]
      .filter(Boolean)
      .join('. ');
  },
};

/** Slowest trial over fastest, beyond which one value describes a case badly. */
const MAX_TRIAL_RATIO = 4;

const trialRatio = ({ values }: SummaryRow): number => Math.max(...values) / Math.min(...values);

function leastSteady(found: Findings): SummaryRow | undefined {
  const unsteady = rowsOf(found, 'states', () => true).filter((row) => trialRatio(row) > MAX_TRIAL_RATIO);
  return unsteady.sort((a, b) => trialRatio(b) - trialRatio(a))[0];
}

const UNSTEADY: TakeawaySpec = {
  figures: (found) => found.figure(leastSteady(found)),
  sentence(_figures, found) {
    const { cell, values } = leastSteady(found) as SummaryRow;
    const name = withDetails(cell.subject, [STATES[cell.params.state]]);
    const range = `The trials of ${name} range from ${duration(Math.min(...values))} to ${duration(Math.max(...values))}, so its value is uncertain`;
    const causes = [
      isPooled(STATES[cell.params.state]) && 'the lines may not always have been in that state',
      found.record.machine.topology.trust === 'virtual' && 'the hypervisor may have moved the virtual CPUs',
    ].filter(Boolean);
    return causes.length === 0
      ? range
      : `${range}. ${causes.length > 1 ? 'Possible causes' : 'A possible cause'}: ${causes.join(', or ')}`;
  },
};

export const BY_STATE: readonly TakeawaySpec[] = [...BOTH.map(byState), PREPARED, UNSTEADY, CAVEATS];

export const BY_DISTANCE: readonly TakeawaySpec[] = BOTH.map(([name, isPicked]) => ({
  figures: (found) =>
    rowsOf(found, 'distances', isPicked)
      .filter(({ cell }) => cell.params.state === numberOf('modified'))
      .flatMap((row) => found.figure(row, undefined, { label: distanceIn(found, row.cell) ?? 'unknown distance' }))
      .sort((a, b) => DISTANCES.indexOf(a.label ?? '') - DISTANCES.indexOf(b.label ?? '')),
  sentence: (figures) => `On a modified cache line, ${name} takes ${valuesOf(figures)}`,
}));

export const OVERLAP: readonly TakeawaySpec[] = BOTH.map(([name, subjects]) => ({
  notModelled: 'overlapping cache misses',
  figures: contrastOf(
    { section: 'overlap', subjects, params: inState('modified') },
    { params: inState('modified', 0) },
  ),
  sentence: (figures, found) =>
    `On a modified cache line, ${name} that depends on the previous one takes ${figureValue(figures[0])} as long as one that may overlap${confidence(figures[0], found)}: ${bothValues(figures)}`,
}));

function addIn(found: Findings, state: State, backend: Backend): SummaryRow | undefined {
  return found.select({ subjects: isAdd, params: inState(state) }, 'javascript', backend)[0];
}

export const IN_JAVASCRIPT: readonly TakeawaySpec[] = (['own', 'modified'] as const).map((state) => ({
  notModelled: 'JavaScript',
  figures: (found) => contrast(found, addIn(found, state, 'js'), addIn(found, state, 'wasm')),
  sentence: (figures, found) =>
    `On a ${state === 'own' ? 'local' : state} cache line, an atomic add takes ${figureValue(figures[0])} as long in JavaScript as in WebAssembly${confidence(figures[0], found)}: ${bothValues(figures)}`,
}));

/** JavaScript's slowdown on a local cache line over that on a modified one. */
export function slowdownOnLocalLines(found: Findings): Figure[] {
  const rows = (['own', 'modified'] as const).flatMap((state) =>
    (['wasm', 'js'] as const).flatMap((backend) => addIn(found, state, backend) ?? []),
  );
  const ratio = rows.length === 4 && found.relativeGain([rows[0], rows[1]], [rows[2], rows[3]]);
  if (!ratio) return [];
  const cells = rows.slice(0, 2).map(({ cell }) => cell.id);
  const label = 'slowdown in JavaScript, local / modified';
  return [{ cells, label, quantity: 'speed-up', unit: 'x', ...ratio, required: { above: 1 + found.floor } }];
}
