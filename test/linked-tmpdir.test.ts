import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { IS_WINDOWS } from './on-this-system.ts';

test("the fast suite's temporary folder is behind a symbolic link", ({ skip }) => {
  skip(IS_WINDOWS, 'links need a privilege on Windows');
  expect(realpathSync(tmpdir())).not.toBe(tmpdir());
});
