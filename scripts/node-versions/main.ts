/** Runs the library's fast tests and the copy benchmark on older versions of Node.js: those of the arguments, or all. Linux only. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installNode } from './install.ts';
import { transpileInto } from './transpile.ts';

const versions = process.argv.length > 2 ? process.argv.slice(2) : ['20', '22', '24'];
const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));
try {
  const sources = join(folder, 'sources');
  transpileInto(sources);
  for (const version of versions) test(installNode(version, join(folder, version)), sources);
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function test(node: string, sources: string): void {
  const version = execFileSync(node, ['--version'], { encoding: 'utf8' }).trim();
  const polyfills = JSON.stringify(join(import.meta.dirname, 'polyfills.cjs'));
  const env = { ...process.env, NODE_UNDER_TEST: node, NODE_OPTIONS: `--require ${polyfills}` };
  const steps = [
    { name: 'tests', program: process.execPath, args: ['node_modules/vitest/vitest.mjs', 'run'] },
    { name: 'copy benchmark', program: node, args: ['bench/programs/libraries.js', '--only', 'copies'] },
  ];
  for (const { name, program, args } of steps) {
    process.stdout.write(`\nNode.js ${version}: ${name}\n`);
    if (spawnSync(program, args, { cwd: sources, env, stdio: 'inherit' }).status === 0) continue;
    process.stderr.write(`The ${name} failed on Node.js ${version}.\n`);
    process.exitCode = 1;
  }
}
