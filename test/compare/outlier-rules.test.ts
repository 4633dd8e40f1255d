/** Which machine of a class `collect` calls unusual, with an example on both sides of each boundary. */
import { expect, test } from 'vitest';
import type { Machine } from '../../src/compare/collect/collection.ts';
import type { Column } from '../../src/compare/collect/columns.ts';
import { deviationsIn } from '../../src/compare/collect/deviations.ts';
import { fencesOf, outsideFences } from '../../src/compare/collect/fences.ts';
import { findOutliers } from '../../src/compare/collect/outliers.ts';
import type { Summary } from '../../src/compare/collect/summary.ts';
import { traitsOf } from '../../src/compare/collect/traits.ts';
import { outlierText } from '../../src/compare/collect/words.ts';
import { runOf } from './class.ts';

function machine(...traits: [string, string][]) {
  return {
    kind: 'x',
    isSimulated: false,
    roundTripsNs: [],
    traits: new Map([['locks', new Map(traits)]]),
  } as unknown as Machine;
}

function columnOf(machines: readonly Machine[], times: readonly number[], own: Partial<Column> = {}): Column {
  const byMachine = new Map(times.map((ns, at) => [machines[at], ns]));
  return { name: 'locks', kind: 'lab', lab: 'locks', times: byMachine, withOtherCode: [], ...own };
}

const deviationsOf = (times: readonly number[]) =>
  deviationsIn(
    columnOf(
      times.map(() => machine()),
      times,
    ),
  );

test('a median needs three machines, and fences need five', () => {
  expect([2, 3].map((count) => deviationsOf(Array(count).fill(100)).length)).toEqual([0, 3]);
  expect([4, 5].map((count) => fencesOf(Array(count).fill(100)) !== null)).toEqual([false, true]);
});

// Three standard deviations between runs are a factor of 1.81. The quartiles 80 and 125 put the fences at 21 and 477.
test.for([
  [[100, 100, 100, 100, 185], true],
  [[100, 100, 100, 100, 178], false],
  [[100, 100, 100, 100, 54], true],
  [[100, 100, 100, 100, 56], false],
  [[70, 80, 100, 125, 485], true],
  [[70, 80, 100, 125, 470], false],
  [[80, 100, 125, 130, 20.5], true],
  [[80, 100, 125, 130, 21.5], false],
] as const)('the last of %j is extreme: %s', ([times, isExtreme]) => {
  expect(deviationsOf(times).at(-1).isExtreme).toBe(isExtreme);
});

test.for([
  [[1.06, 2, 3], true],
  [[1.04, 2, 3], false],
  [[0.3, 0.5, 0.94], true],
  [[0.3, 0.5, 0.96], false],
] as const)('an interval of %j is outside the fences of equal machines: %s', ([[low, estimate, high], isOutside]) => {
  const figures = [...Array(4).fill({ estimate: 1, low: 1, high: 1 }), { low, estimate, high }];
  const line = { figures: new Map(figures.map((figure) => [machine(), figure])) };
  expect(outsideFences(line, { baseline: null })).toHaveLength(Number(isOutside));
});

/** The first machine has one of these ratios in each column, and the others have 1. */
function outliersOf(
  ratios: readonly number[],
  machines = [machine(), machine(), machine()],
  own: readonly Partial<Column>[] = [],
) {
  const columns = ratios.map((ratio, at) =>
    columnOf(machines, [ratio, ...Array(machines.length - 1).fill(1)], own[at]),
  );
  return findOutliers({ groups: [{ title: '', columns }], machines } as unknown as Summary);
}

test.for([
  [[2.05, 2.05, 2.05], 1],
  [[1.95, 1.95, 1.95], 0],
  [[3, 3], 0],
  [[3, 3, 1.22], 1],
  [[3, 3, 1.18], 0],
  [[0.3, 0.3, 1 / 1.22], 1],
  [[0.3, 0.3, 1 / 1.18], 0],
] as const)('among three machines, ratios of %j make %i outliers', ([ratios, count]) => {
  expect(outliersOf(ratios)).toHaveLength(count);
});

test.for([
  [[{}, {}], 1],
  [[{ kind: 'all-cpus' }, {}], 0],
  [[{ kind: 'basic', cost: 'far-handoff' }, {}], 0],
  [[{}, { kind: 'basic' }], 1],
] as const)('an extreme time in the first of the columns %j makes %i outliers', ([kinds, count]) => {
  const machines = Array.from({ length: 5 }, () => machine());
  expect(outliersOf([1.9, 1], machines, kinds)).toHaveLength(count);
});

test.for([
  [0, ['on battery']],
  [1, []],
] as const)('a trait that %i of 30 normal machines share is a reason: %j', ([sharing, reasons]) => {
  const machines = Array.from({ length: 31 }, (_, at) =>
    at <= sharing ? machine(['power', 'on battery']) : machine(),
  );
  expect(outliersOf([3], machines)).toMatchObject([{ reasons }]);
});

test('a trait is no reason if a normal machine of another kind shares it', () => {
  const onBattery = () => machine(['power', 'on battery']);
  const machines = [onBattery(), machine(), machine(), machine(), machine(), { ...onBattery(), kind: 'y' } as never];
  expect(outliersOf([3], machines)).toMatchObject([{ reasons: [] }]);
});

test.for([
  [2.5, 2.6, /^slower throughout.*basic costs\)\. /],
  [2.5, 12, /^slower throughout.*, but 12x in “locks”/],
  [1.3, 5, /^5\.0x the median time in “locks”/],
] as const)('basic costs of %dx and a lab of %dx are described as %s', ([basic, lab, text]) => {
  const machines = Array.from({ length: 5 }, () => machine());
  const [outlier] = outliersOf([basic, basic, basic, lab], machines, Array(3).fill({ kind: 'basic' }));
  expect(outlierText(outlier)).toMatch(text);
});

test('another generation of a processor with the same name is a reason', () => {
  const run = runOf('a');
  const machines = [26, 25, 25, 25, 25].map((family) => {
    const cpu = { ...run.machine.cpu, model: 'AMD EPYC', family, modelId: 1 };
    return machine(...traitsOf({ ...run, machine: { ...run.machine, cpu } }));
  });
  expect(outliersOf([0.4], machines)).toMatchObject([{ reasons: [expect.stringContaining('family 26')] }]);
});

test('a round trip that no other machine had is a reason', () => {
  const machines = [480, 60, 70].map((ns) => ({ ...machine(), roundTripsNs: [ns] }));
  const groups = [{ title: '', columns: [columnOf(machines, [800, 100, 110])] }];
  expect(findOutliers({ groups, machines }).map(({ reasons }) => reasons)).toEqual([
    ['core-to-core round trip 480 ns'],
  ]);
});
