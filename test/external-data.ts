import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

/** The reason for skipping a test without its data. */
export const NEEDS_DATA = 'needs TEST_DATA_DIR';

/**
 * Returns a folder of data that is not distributed (docs/development.md), or `null` if TEST_DATA_DIR is not set.
 *
 * @throws if TEST_DATA_DIR lacks the folder, so that a wrong path skips no test.
 */
export function externalData(name: string): string | null {
  const root = process.env.TEST_DATA_DIR;
  if (!root) return null;
  const folder = resolve(root, name);
  if (!existsSync(folder)) throw new Error(`There is no folder ${folder}. Correct or unset TEST_DATA_DIR.`);
  return folder;
}
