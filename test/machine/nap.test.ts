import { expect, test } from 'vitest';
import { settingsFor } from '../../src/lab/plan/budget.ts';
import { costsOf } from '../../src/lab/plan/costs.ts';
import { slicesOf, stopsOf } from '../../src/lab/plan/settings.ts';
import { napNs } from '../../src/machine/environment/nap.ts';
import { napWarnings, tickMsOf } from '../../src/results/caveats/coarse-timer.ts';

test('a nap is measured once', () => {
  expect(napNs()).toBeGreaterThan(0);
  expect(napNs()).toBe(napNs());
});

test('a nap shows the tick of the timer', () => {
  expect([undefined, null, 60e3, 0.9e6, 2e6, 10e6, 15.6e6].map(tickMsOf)).toEqual([0, 0, 0, 1, 1, 16, 16]);
});

test('only a coarse timer gets a warning, with the length of its nap', () => {
  expect(napWarnings(60e3)).toEqual([]);
  expect(napWarnings(15.6e6)).toMatchObject([{ code: 'machine/coarse-timer', evidence: { napNs: 15.6e6 } }]);
});

test('with a 15.6 ms tick, a run plans fewer slices and stops, and expects longer visits', () => {
  const cells = [{ threads: 2, backend: 'js' }] as const;
  const [precise, coarse] = [0, 16].map((tickMs) => settingsFor('quick', cells, 2, undefined, tickMs));
  expect(precise).not.toHaveProperty('tickMs');
  expect([precise, coarse].map(slicesOf)).toEqual([13, 4]);
  expect([precise, coarse].map((settings) => stopsOf(settings, 1))).toEqual([35, 3]);
  expect(costsOf(coarse, cells[0], 2).openMs).toBeGreaterThan(costsOf(precise, cells[0], 2).openMs + 12 * 13);
});
