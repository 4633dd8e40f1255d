/** No built-in machine reverses an order of two algorithms on which all real machines of the gallery agree. */
import { expect, test } from 'vitest';
import { MAX_TIE_RATIO } from '../../src/results/values/contest.ts';
import { type GalleryCase, galleryCases } from '../../src/simulate/check/gallery-cases.ts';
import { presetNames, simulatedMachine } from '../../src/simulate/machine.ts';
import { simulateLoop } from './simulated-loop.ts';

/** The ring lab declares it as not modelled, and shows no simulated time for it. */
const NOT_MODELLED = 'spsc-adaptive';

const cases = galleryCases().filter(({ cell }) => cell.subject !== NOT_MODELLED);
const loopOf = ({ cell }: GalleryCase) => `${cell.kind}.${cell.scenario}`;

function areRivals(a: GalleryCase, b: GalleryCase): boolean {
  if (a.host !== b.host || a.isFar !== b.isFar || loopOf(a) !== loopOf(b)) return false;
  // A parameter that only one of them has belongs to its algorithm.
  return Object.entries(a.cell.params).every(([name, value]) => (b.cell.params[name] ?? value) === value);
}

const hosts = new Set(cases.map(({ host }) => host));
const pairs = cases.flatMap((a) => cases.filter((b) => areRivals(a, b)).map((b) => [a, b]));
/** The first of each pair is faster by more than a tie, on every machine and at every distance. */
const orders = [...Map.groupBy(pairs, ([a, b]) => `${a.cell.id} ${b.cell.id}`).values()]
  .filter((repeats) => new Set(repeats.map(([{ host }]) => host)).size === hosts.size)
  .filter((repeats) => repeats.every(([a, b]) => b.measuredNs > MAX_TIE_RATIO * a.measuredNs))
  .map(([order]) => order);

test('the real machines agree on orders in all four labs', () => {
  expect(new Set(orders.map(([{ cell }]) => cell.kind))).toEqual(new Set(['lock', 'counter', 'barrier', 'ring']));
  expect(orders.map((order) => order.map(({ cell }) => cell.subject))).toContainEqual(['ttas', 'ticket']);
});

test.each(presetNames())('%s reverses none of them by more than a tie', async (name) => {
  const machine = simulatedMachine(name);
  const timesNs: Record<string, number> = {};
  for (const measured of orders.flat()) {
    const { id, subject, params } = measured.cell;
    timesNs[id] ??= (await simulateLoop(loopOf(measured), subject, params, machine)).ns;
  }
  const ids = orders.map((order) => order.map(({ cell }) => cell.id));
  expect(ids.filter(([faster, slower]) => !(timesNs[faster] < MAX_TIE_RATIO * timesNs[slower]))).toEqual([]);
});
