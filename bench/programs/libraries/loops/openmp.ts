/** Runs the loops of openmp.cpp with each OpenMP runtime that is installed. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Language, MAX_LENGTH, type Program } from './programs.ts';

/** The first selects the compiler's own runtime. The second selects LLVM's, which also runs GCC's programs. */
const LINK_FLAGS = [[], ['-lomp5']];

/** OpenMP's threads spin for some milliseconds after a loop, which must not slow the next program. */
const SETTLE_MS = 20;
/** By default, libomp would spin for 200 ms. */
const SPINNING = { KMP_BLOCKTIME: String(SETTLE_MS / 2) };
/** On busy CPUs, a thread that spins uses up the time slice of the thread that it waits for. */
const SLEEPING = { OMP_WAIT_POLICY: 'passive' };

/** Returns one language per runtime, and none without a C++ compiler that has OpenMP. */
export function startOpenMp(stack: AsyncDisposableStack, areCpusBusy: boolean): Language[] {
  const folder = stack.adopt(mkdtempSync(join(tmpdir(), 'crosscore-')), (path) => rmSync(path, { recursive: true }));
  const env = { ...(areCpusBusy ? SLEEPING : SPINNING), ...process.env };
  return [...compile(folder)].map(([runtime, executable]) => {
    const child = stack.use(spawn(executable, [String(MAX_LENGTH + 2)], { env, stdio: ['pipe', 'pipe', 'inherit'] }));
    const lines = createInterface(child.stdout);
    const program =
      (isParallel: boolean): Program =>
      async ({ kernel, length, trialMs, pauseMs }) => {
        child.stdin.write(`${kernel} ${length} ${Number(isParallel)} ${trialMs} ${pauseMs}\n`);
        const [line] = await once(lines, 'line');
        if (isParallel) await sleep(SETTLE_MS);
        return Number(line);
      };
    return { plain: program(false), parallel: { [`OpenMP (${runtime})`]: program(true) } };
  });
}

/** Returns the paths of the executables, by the name of their runtime. */
function compile(folder: string): Map<string, string> {
  const executables = new Map<string, string>();
  for (const [index, link] of LINK_FLAGS.entries()) {
    const executable = join(folder, `openmp-${index}`);
    const flags = ['-O2', '-fopenmp', join(import.meta.dirname, 'openmp.cpp'), '-o', executable, ...link];
    if (spawnSync(process.env.CXX ?? 'c++', flags).status !== 0) continue;
    const { status, stdout } = spawnSync(executable, { encoding: 'utf8' });
    if (status === 0) executables.set(stdout.trim(), executable);
  }
  return executables;
}
