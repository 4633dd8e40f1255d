/** `npm run wine`: runs a command in a Windows clone of the checkout, with the Windows build of Node.js under Wine. */

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, realpathSync } from 'node:fs';
import { createServer } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Arguments } from '../../src/cli/terminal/arguments.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT, UsageError } from '../../src/cli/terminal/failure.ts';
import { checkAll } from './check.ts';
import { cloneInto, installNode, installPackages } from './install.ts';
import { Wine } from './wine.ts';

/** As in `timeout` and `docker run`: the wrapper failed, not the command. */
const SETUP_FAILED = 125;

await runTool('wine', 'run a command in a Windows clone of this checkout, under Wine', {
  usage: '[-- COMMAND…]',
  flags: {},
  examples: ['-- npx vitest run test/io', '-- npm run lab:latency -- --quick'],
  notes: [
    "Without a command, it runs the main lab and the suite, compares that with a Linux run, and then runs an exercise, the manual's first program, profile with Ctrl-C and the fast tests. That takes about 15 minutes on two CPUs.",
    'The command gets your environment variables, but no standard input, terminal or shell: use cmd /c.',
    'The clone is C:\\crosscore, with CRLF line endings, and the temporary folder is on drive D. Tests that need Git or links are skipped.',
    `The clone has your uncommitted changes, and is kept until the next run. The exit code is the command's, or ${SETUP_FAILED} if the setup failed.`,
    'Needs Linux on x86-64 with Wine 10 or newer (the packages wine and wine64 of Debian 13), on the PATH or named by the variable WINE. The first run downloads Node.js and the packages for Windows to $XDG_CACHE_HOME/crosscore/wine (default: under ~/.cache), where drive_c/crosscore has the clone and its reports.',
  ],
  run: underWine,
});

async function underWine({ words }: Arguments): Promise<number> {
  const prefix = prefixFolder();
  const wine = new Wine(prefix);
  wine.requireVersion();
  const npm = process.env.npm_execpath;
  if (!npm?.endsWith('npm-cli.js'))
    throw new UsageError('Expected to be started by npm, found another program: write npm run wine.');
  await lock(prefix);

  const stop = new AbortController();
  const { signal } = stop;
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => stop.abort());
  const clone = join(wine.driveC, 'crosscore');
  try {
    await wine.prepare(signal);
    await installNode(wine, npm, signal);
    process.stderr.write(`Cloning to ${clone}.\n`);
    await cloneInto(clone, signal);
    await installPackages(wine, clone, npm, signal);
    return await (words.length > 0 ? wine.run(words, clone, signal) : checkAll(wine, clone, signal));
  } catch (error) {
    if (signal.aborted) return EXIT.interrupted;
    process.stderr.write(`${(error as Error).message}\n`);
    return SETUP_FAILED;
  }
}

function prefixFolder(): string {
  try {
    const folder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'crosscore/wine');
    mkdirSync(folder, { recursive: true });
    return realpathSync(folder);
  } catch (error) {
    throw new UsageError(`The cache folder is not writable (${(error as Error).message}). Set XDG_CACHE_HOME.`);
  }
}

/** A second run would replace the clone of the first. Linux frees an abstract socket's name however the process ends. */
async function lock(prefix: string): Promise<void> {
  const name = `\0crosscore-wine-${createHash('sha256').update(prefix).digest('hex')}`;
  await once(createServer().listen(name).unref(), 'listening').catch(() => {
    throw new UsageError(`Another run is using ${prefix}. Wait for it, or set XDG_CACHE_HOME to another folder.`);
  });
}
