/** `npm run numa-guest`: runs a command on a copy of the checkout, in an emulated Linux guest with several NUMA nodes. */

import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Arguments } from '../../src/cli/terminal/arguments.ts';
import { type Flags, knownName } from '../../src/cli/terminal/arguments.ts';
import { fromCaller, toCaller } from '../../src/cli/terminal/caller-folder.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT } from '../../src/cli/terminal/failure.ts';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { writableFolder } from '../../src/cli/terminal/writable-folder.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { run } from '../run-program.ts';
import { requirePrograms } from './host.ts';
import { hostFolders, type Job, writeDisk, writeInitramfs } from './images.ts';
import { fetchKernel } from './kernel.ts';
import { boot, SHAPES } from './qemu.ts';

/** As in `timeout` and `docker run`: the wrapper failed, not the command. */
const GUEST_FAILED = 125;
const CHECK = ['node', '--import', './src/cli/preload.mjs', 'scripts/numa-guest/check.ts'];

const FLAGS = {
  shape: {
    type: 'string',
    what: 'two (default): two nodes with CPUs and memory; memoryless: node 1 has no memory; odd: node 1 has no memory, node 2 no CPUs',
  },
  balancing: { type: 'string', what: "Linux's automatic NUMA balancing: on (default) or off" },
  out: { type: 'string', what: "folder for the guest's reports (default: a new one in reports/numa-guest/)" },
} as const satisfies Flags;

await runTool('numa-guest', 'run a command on a copy of this checkout, in an emulated Linux guest', {
  usage: '[flags] [-- COMMAND…]',
  flags: FLAGS,
  examples: ['--shape odd -- npm run lab:numa -- --quick'],
  notes: [
    'The guest has 8 CPUs (2 sockets × 2 cores × 2 threads), several NUMA nodes and no network. Timings in it mean nothing.',
    'Without a command, it checks pinning, mbind, a pinned team, and where labs place memory and threads.',
    "The command runs as root, with the host's /usr mounted read-only. It gets no input, shell or environment: use sh -c or env.",
    `Files that the command writes to reports/ are copied back, except after Ctrl-C; other changes are discarded. The exit code is the command's, or ${GUEST_FAILED} if the guest failed.`,
    "Needs Debian on x86-64 with the packages qemu-system-x86 and e2fsprogs. The first run downloads Debian's kernel and BusyBox (72 MB) to $XDG_CACHE_HOME/crosscore/numa-guest (default: under ~/.cache). Delete that folder to update them.",
  ],
  run: numaGuest,
});

async function numaGuest(args: Arguments): Promise<number> {
  const shape = knownName('--shape', args.text('shape') ?? 'two', Object.keys(SHAPES));
  const balancing = knownName('--balancing', args.text('balancing') ?? 'on', ['on', 'off']) === 'on';
  requirePrograms();
  const askedOut = args.text('out');
  const out =
    askedOut === undefined
      ? join(
          PROJECT,
          'reports/numa-guest',
          `${new Date().toISOString().slice(0, 19).replaceAll(':', '')}-${process.pid}`,
        )
      : writableFolder(fromCaller(askedOut));

  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => stop.abort());
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-guest-'));
  try {
    const job = { command: args.words.length > 0 ? args.words : CHECK, balancing, folders: await hostFolders() };
    await runInGuest(job, shape, folder, stop.signal);
    return collect(join(folder, 'share'), out);
  } catch (error) {
    if (stop.signal.aborted) return EXIT.interrupted;
    process.stderr.write(`${(error as Error).message}\n`);
    return GUEST_FAILED;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runInGuest(job: Job, shape: string, folder: string, signal: AbortSignal): Promise<void> {
  const kernel = await fetchKernel(signal);
  process.stderr.write('Compiling the WebAssembly kernels and copying the checkout.\n');
  // The compiler would take many times as long under emulation.
  const compile = [LAUNCHER, 'kernels'];
  await run(process.execPath, compile, { cwd: PROJECT, signal });
  const share = join(folder, 'share');
  mkdirSync(share);
  const initramfs = await writeInitramfs(folder, kernel, job, signal);
  const disk = await writeDisk(folder, signal);
  process.stderr.write(`Booting the guest (shape ${shape}, NUMA balancing ${job.balancing ? 'on' : 'off'}).\n`);
  const log = join(folder, 'console.log');
  await boot({ shape, kernel: kernel.image, initramfs, disk, share, log, folders: job.folders }, signal);
  if (!existsSync(join(share, 'status')))
    throw new Error(`The guest stopped before the command ended. Its console:\n${readFileSync(log, 'utf8')}`);
}

/** Copies the reports that init.sh left in `share` to `out`, and returns the command's exit code. */
function collect(share: string, out: string): number {
  if (existsSync(join(share, 'reports'))) {
    cpSync(join(share, 'reports'), out, { recursive: true });
    process.stderr.write(`The guest's reports are in ${toCaller(out)}.\n`);
  }
  return Number.parseInt(readFileSync(join(share, 'status'), 'utf8'), 10);
}
