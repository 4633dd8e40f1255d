/** Comparisons of machines whose labs open with a curve by thread count. */
import { describe, expect, test } from 'vitest';
import { curveSlide } from '../../src/compare/files/main-slide.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { onMachines } from './lab-screens.ts';

const PINNED = ['--pin', 'cores'];
const plans = {
  two: await plannedFor(['locks'], { coresPerL3: 2 }, PINNED),
  eight: await plannedFor(['locks'], { coresPerL3: 8 }, PINNED),
  sockets: await plannedFor(['locks'], { packages: 2, coresPerL3: 6 } as never, PINNED),
};

/** The time of the collapsing lock grows with its threads. All others take `ns`, and the winner a quarter of that. */
function runOn(machine: keyof typeof plans, ns: number, winner: string, collapsing: string) {
  return concludedFrom(plans[machine], (name, { threads }) =>
    name === winner ? ns / 4 : ns * (name === collapsing ? threads : 1),
  );
}

describe('8 CPUs against two sockets with 12', async () => {
  const shown = await onMachines(runOn('eight', 100, 'adaptive', 'tas'), runOn('sockets', 400, 'mcs', 'ticket'));
  const slide = curveSlide(shown.answer)!;

  test('each machine has a panel with its own counts and boundaries, and a lock has one colour', () => {
    const [small, large] = slide.curves.panels;
    const tas = [small, large].map(({ lines }) => lines.find(({ name }) => name === 'tas')!);
    expect(tas.map(({ points }) => points.at(-1)!.count)).toEqual([8, 12]);
    expect(tas[0].points.map(({ value }) => value.estimate)).toEqual(
      [10, 5, 2.5, 1.25].map((rate) => expect.closeTo(rate, 1)),
    );
    expect(tas[0].style).toBe(tas[1].style);
    expect(large.boundaries).toContainEqual({ count: 6, name: 'one socket' });
    expect(shown.page()).toContain('curve-panels');
  });

  test('the slide names and emphasizes both winners', () => {
    expect(slide.cause).toContain('adaptive on m0, but mcs on m1');
    const emphasized = slide.curves.panels[0].lines.filter(({ isEmphasized }) => isEmphasized);
    expect(emphasized.map(({ name }) => name).sort()).toEqual(['adaptive', 'mcs']);
  });

  test('the headline gives the thread counts at which it compares the machines', () => {
    expect(slide.headline).toMatch(/with most locks at 1, 2(, 4)? and \d threads\./);
  });

  test('a loss of throughput is compared for one lock, between equal thread counts', () => {
    const { factors } = shown.findings.find(({ sentence }) => sentence.startsWith('tas is N times as fast with'))!;
    const [small, large] = factors.map((factor) => factor!.cases.map(([{ cell }]) => [cell.subject, cell.threads]));
    expect(large).toEqual(small);
    expect(factors[1]!.estimate).toBeCloseTo(1, 1);
  });

  test('no title claims the thread count of only one machine', () => {
    expect(shown.labs[0].tables.map(({ title }) => title).join()).not.toMatch(/with \d+ threads/);
  });
});

test('beside a machine with two CPUs, the slide has bars, and the page has the curves of the larger machines', async () => {
  const [two, eight, sockets] = (['two', 'eight', 'sockets'] as const).map((machine) =>
    runOn(machine, 100, 'mcs', 'tas'),
  );
  const pair = await onMachines(eight, two);
  expect([curveSlide(pair.answer), pair.labs[0].curves]).toEqual([undefined, undefined]);
  expect(pair.table!.title).not.toMatch(/with \d+ threads/);
  const all = await onMachines(eight, two, sockets);
  expect(curveSlide(all.answer)).toBeUndefined();
  expect(all.page()).toContain('m1 has no such curve.');
});

test('a workload that only the smaller machine ran with all its CPUs gives its thread count', async () => {
  const sizes = [8, 2].map((coresPerL3) => plannedFor(['counters'], { coresPerL3 }, PINNED));
  const { table } = await onMachines(...(await Promise.all(sizes)).map((plan) => concludedFrom(plan, () => 100)));
  const withTwo = table!.rows.filter(({ runs }) => runs.every((own) => own[0]?.cell.threads === 2));
  expect(new Set(withTwo.map(({ group }) => group))).toEqual(new Set(['tight loop, 2 threads']));
});
