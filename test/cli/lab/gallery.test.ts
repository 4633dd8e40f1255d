import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { labPaths, samplesIn } from '../../../src/cli/lab/gallery.ts';
import { REPORTS } from '../../../src/cli/terminal/caller-folder.ts';

test('the index of the project has the runs of the gallery, other folders do not', () => {
  expect(labPaths().length).toBeGreaterThan(10);
  expect(samplesIn(REPORTS).map((path) => join(REPORTS, path))).toEqual(
    expect.arrayContaining(labPaths().map((path) => join(dirname(REPORTS), path))),
  );
  expect(samplesIn(dirname(REPORTS))).toEqual([]);
});
