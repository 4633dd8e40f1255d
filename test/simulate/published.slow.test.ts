import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { agreementOf } from '../../src/simulate/check/agreement.ts';
import { type ComparedCell, comparePublished } from '../../src/simulate/check/published.ts';

test('simulated locks agree with published measurements', async () => {
  const cells: ComparedCell[] = [];
  for await (const cell of comparePublished(await discover(), [8])) cells.push(cell);
  expect(cells).toHaveLength(40); // two hosts, five ways to share, four lengths of work
  const { factor, pairs, inOrder } = agreementOf(cells);
  expect(factor).toBeLessThan(1.5);
  expect(inOrder / pairs).toBeGreaterThan(0.7);
});
