import { expect, test } from 'vitest';
import { ended, start } from '../cli/lab-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { callsBeside, LOCK, save } from './spied-files.ts';

test('stress calls only the methods of a user’s lock', async () => {
  const file = save(LOCK);
  const { code, stderr } = await ended(start('stress', file, '--minutes', '0.002', '--out', temporaryFolder()));
  expect([callsBeside(file), code], stderr).toEqual(['', 0]);
});
