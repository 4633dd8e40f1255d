import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * An environment whose temporary folder is behind a symbolic link, as on macOS (/var is /private/var). Node.js names
 * modules and the working directory by their real paths. The folder is removed when this process exits.
 */
export function linkedTmpdir(): { TMPDIR?: string } {
  if (process.platform === 'win32' || realpathSync(tmpdir()) !== tmpdir()) return {};
  const root = mkdtempSync(join(tmpdir(), 'crosscore-'));
  process.once('exit', () => rmSync(root, { recursive: true, force: true }));
  mkdirSync(join(root, 'private/var'), { recursive: true });
  symlinkSync('private/var', join(root, 'var'));
  return { TMPDIR: join(root, 'var') };
}
