import { expect, test } from 'vitest';
import { pinWarnings } from '../../src/lab/measure/pin-warnings.ts';
import type { CellRun } from '../../src/lab/measure/run.ts';

const unpinned = [{ cell: { placement: { policy: 'none' } }, reports: [] }] as unknown as CellRun[];

test('a run without pinning advises to leave --pin none out only where threads are pinned by default', () => {
  expect(pinWarnings(unpinned, { trust: 'bare' }, 'none')).toMatchObject([{ cure: 'Leave --pin none out.' }]);
  expect(pinWarnings(unpinned, { trust: 'unknown' }, 'none')).toMatchObject([{ cure: null }]);
});

test('a section that is always unpinned does not blame a flag', () => {
  expect(pinWarnings(unpinned, { trust: 'bare' }, 'cores')).toMatchObject([{ cure: null }]);
});
