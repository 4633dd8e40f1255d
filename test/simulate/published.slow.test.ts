import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { MODEL_MARGIN } from '../../src/results/caveats/model-error.ts';
import { agreementOf, factorOf, geometricMean } from '../../src/simulate/check/agreement.ts';
import { type ComparedCell, comparePublished } from '../../src/simulate/check/published.ts';
import { PUBLISHED_RATIOS, simulateRatio } from '../../src/simulate/check/published-ratios.ts';

test('simulated locks agree with published measurements', async () => {
  const cells: ComparedCell[] = [];
  for await (const cell of comparePublished(await discover(), [8])) cells.push(cell);
  expect(cells).toHaveLength(40); // two hosts, five ways to share, four lengths of work
  const { factor, pairs, inOrder } = agreementOf(cells);
  expect(factor).toBeLessThan(1.5);
  expect(inOrder / pairs).toBeGreaterThan(0.7);
});

test('the margin for far over near just exceeds the error against the published ratios of that kind', async () => {
  const registry = await discover();
  const factors: number[] = [];
  for (const ratio of PUBLISHED_RATIOS.filter(({ of, than }) => of.sockets > than.sockets))
    factors.push(factorOf(await simulateRatio(registry, ratio), ratio.published));
  expect(factors).toHaveLength(3);
  const error = geometricMean(factors);
  expect(MODEL_MARGIN.distance).toBeGreaterThan(error);
});
