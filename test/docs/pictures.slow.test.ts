import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SCREENSHOTS } from '../../scripts/sync/screenshots.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { withSlashes } from '../on-this-system.ts';

test('every screenshot of the manual and the course is one that sync takes', () => {
  const found = globSync('{docs,labs}/**/*.{png,jpg,jpeg,gif,webp}', { cwd: PROJECT }).map(withSlashes);
  expect(found.sort()).toEqual(SCREENSHOTS.map(({ name }) => `docs/images/${name}.png`).sort());
});
