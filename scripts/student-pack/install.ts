import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { StudentManifest } from './manifest.ts';
import type { Platform } from './platforms.ts';

/** npm could not install the packages. The message ends with what it said. */
class InstallFailed extends Error {
  override name = 'InstallFailed';
}

/**
 * Lets npm install into an empty folder what a pack for `platform` needs, in the versions of the project's lock file.
 *
 * @param npm - the path of npm-cli.js.
 * @throws InstallFailed.
 */
export async function installFor(
  { os, cpu, node }: Platform,
  { folder, manifest, lockFile, npm }: { folder: string; manifest: StudentManifest; lockFile: string; npm: string },
  nodeVersion: string,
  signal: AbortSignal,
): Promise<void> {
  copyFileSync(lockFile, join(folder, 'package-lock.json'));
  // npm installs only optional packages for another platform.
  const all = { ...manifest, optionalDependencies: { [node]: nodeVersion } };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(all));
  const platform = [`--os=${os}`, `--cpu=${cpu}`, ...(os === 'linux' ? ['--libc=glibc'] : [])];
  const quiet = ['--no-audit', '--no-fund', '--loglevel=error'];
  const options = [...platform, ...quiet, '--ignore-scripts', '--no-bin-links', '--prefer-offline'];
  await promisify(execFile)(process.execPath, [npm, 'install', '--prefix', folder, ...options], {
    env: { ...process.env, npm_config_allow_scripts: undefined }, // as in scripts/node-setup
    cwd: folder,
    signal,
  }).catch((error: Error & { stderr?: string }) => {
    if (signal.aborted) throw error;
    const said = error.stderr?.trim().split('\n', 3).join(' ') || error.message;
    throw new InstallFailed(`Expected npm to install packages, but it failed: connect to a network. It said: ${said}`);
  });
  if (!existsSync(join(folder, 'node_modules', node)))
    throw new InstallFailed(`npm could not install ${node} ${nodeVersion}. Connect to a network.`);
}
