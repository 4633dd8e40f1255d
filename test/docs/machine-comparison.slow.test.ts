import { expect, test } from 'vitest';
import { machineSuites, renderMachineComparison } from '../../scripts/sync/machine-comparison.ts';
import { recordedPath } from '../results/recorded-runs.ts';

test('the README cannot show a basic cost that was measured in another phase than the rest of its suite', () => {
  // Its round trip took 488 ns during the latency lab, and about 77 ns otherwise.
  const shifted = recordedPath('epyc.suite');
  expect(() => renderMachineComparison([shifted, machineSuites()[1]])).toThrow(/latency lab/);
});
