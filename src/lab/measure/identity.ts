import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { versionOf } from '../../io/version.ts';
import { PROJECT } from '../../kernel/registry.ts';
import type { LabResult } from '../../results/format/schema.ts';

/** Version and commit of a checkout; no commit if the folder is none, even inside another repository. */
export function identity(project = PROJECT): Pick<LabResult['lab'], 'version' | 'commit' | 'dirty'> {
  // On a Mac without the developer tools, starting git offers to install them.
  if (!existsSync(join(project, '.git'))) return { version: versionOf(project), commit: null, dirty: null };
  const git = (...args: string[]) => {
    try {
      return execFileSync('git', [`--git-dir=${join(project, '.git')}`, `--work-tree=${project}`, ...args], {
        cwd: project,
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'ignore'],
      });
    } catch {
      return null;
    }
  };
  // Recording the gallery replaces its runs, which are no part of the code.
  const code = ['--', '.', ':!reports'];
  const status = git('status', '--porcelain', '--untracked-files=no', ...code);
  // A new file can be a subject or a lab, but the results that `--out` writes change nothing.
  const added = git('ls-files', '--others', '--exclude-standard', ...code, ':!*.json', ':!*.html');
  return {
    version: versionOf(project),
    commit: git('rev-parse', '--short', 'HEAD')?.trim() ?? null,
    dirty: status === null ? null : status !== '' || Boolean(added),
  };
}
