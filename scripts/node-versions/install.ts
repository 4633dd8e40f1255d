import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

/** Installs a version of Node.js for Linux below `prefix`, and returns the path of the program. */
export function installNode(version: string, prefix: string): string {
  const name = `node-linux-${process.arch}`;
  execFileSync('npm', ['install', '--prefix', prefix, '--no-audit', '--no-fund', `${name}@${version}`]);
  return join(prefix, 'node_modules', name, 'bin/node');
}
