import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { seedDigests } from './seeds.ts';

test('a seed of nemesis stands for what it did in 0.4.0', async () => {
  const released = JSON.parse(readFileSync(new URL('./seeds.json', import.meta.url), 'utf8'));
  expect(await seedDigests()).toMatchObject(released);
});
