import { expect, test } from 'vitest';
import { shareable } from '../../../src/report/page/shareable.ts';
import { scriptedRun } from './scripted-run.ts';

test('only the terminal gets the results that differ on threads', async () => {
  const record = await scriptedRun({ ns: () => 1000, wrong: ({ method }) => Number(method === 'pool') });
  expect(record.headline).toContain('For item 3, it returned 2 instead of 1');
  const shared = shareable(record);
  expect(shared.headline).toMatch(/returned other results, for example for item 3$/);
  expect(JSON.stringify(shared)).not.toContain('2 instead of 1');
});
