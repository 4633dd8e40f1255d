import { expect, test } from 'vitest';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';

test.each([[[]], [['--quick']]])('the ring lab explains batch rates only where it shows them: %j', async (flags) => {
  const { overview } = concludedFrom(await plannedFor(['ringbuf'], undefined, flags), () => 100);
  const table = JSON.stringify(overview.tables.find(({ title }) => title.startsWith('Integers from JavaScript')));
  const hasBatches = flags.length === 0;
  expect(table.includes('batches of 256')).toBe(hasBatches);
  expect(table.includes('Batch rates')).toBe(hasBatches);
});
