import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';

export const MESSAGE = 'export const message = (i) => ({ id: i });';

/** A folder that is removed after the tests, and a function that writes a new file into it. */
export function userFiles() {
  const folder = mkdtempSync(join(tmpdir(), 'my requests-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  let files = 0;
  function fileWith(source: string, extension = 'mjs'): string {
    const path = join(folder, `request-${files++}.${extension}`);
    writeFileSync(path, source);
    return path;
  }
  return { folder, fileWith };
}
