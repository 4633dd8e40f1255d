/** The speedup of parallel loops over a plain loop of the same language, which is sized to take the same time in each. */

import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { shortDuration } from '../../../../src/io/quantity.ts';
import { median } from '../../../../src/stats/median.ts';
import { createRandom, type Random } from '../../../../src/stats/random.ts';
import { interleave, pairedRatioText, typicalOf } from '../../interleave.ts';
import { startOpenMp } from './openmp.ts';
import { type Language, MAX_LENGTH, type Program, startJavaScript, type Trial } from './programs.ts';
import type { Kernel } from './task.ts';

interface Condition {
  readonly title: string;
  readonly trialMs: number;
  readonly pauseMs: number;
  readonly busyProcesses: number;
}

/** By their names for `--only`. */
export const LOOP_TASKS: Readonly<Record<string, Condition>> = {
  loops: { title: 'Parallel loops, back to back', trialMs: 40, pauseMs: 0, busyProcesses: 0 },
  'paused-loops': { title: 'Parallel loops, each after a pause of 2 ms', trialMs: 40, pauseMs: 2, busyProcesses: 0 },
  // A trial must span many time slices.
  'busy-loops': {
    title: 'Parallel loops beside a busy process for each CPU',
    trialMs: 120,
    pauseMs: 0,
    busyProcesses: availableParallelism(),
  },
};

const KERNELS: readonly Kernel[] = ['stencil', 'mandelbrot', 'dot'];
const LOOPS_MS = [0.01, 0.1, 1];
const WARMUP_MS = 500;
const WARMUP_LENGTH = 256;
const CALIBRATIONS = 8;
/** It ends with its parent. */
const BUSY = 'for (const parent = process.ppid; process.ppid === parent; ) for (let i = 0; i < 1e8; i++);';

/** A table in Markdown. */
export async function compareLoops(condition: Condition, rounds: number, seed: number): Promise<string> {
  await using stack = new AsyncDisposableStack();
  const openMp = startOpenMp(stack, condition.busyProcesses > 0);
  const languages = [await startJavaScript(stack), ...openMp];
  const heads = ['loop', 'plain', ...languages.flatMap(({ parallel }) => Object.keys(parallel))];
  const rows = [heads, heads.map(() => '---')];
  const random = createRandom(seed);
  for (const kernel of KERNELS) await warmUp(languages, kernel);
  for (const kernel of KERNELS)
    for (const loopMs of LOOPS_MS) {
      const trials: Trial[] = [];
      for (const { plain } of languages)
        trials.push({ ...condition, kernel, length: await lengthFor(plain, kernel, loopMs) });
      using busy = new DisposableStack();
      for (let i = 0; i < condition.busyProcesses; i++) busy.use(spawn(process.execPath, ['-e', BUSY]));
      rows.push([kernel, ...(await speedups(languages, trials, rounds, random))]);
    }
  const lines = [
    `**${condition.title}:** speedup over a plain loop`,
    '',
    ...rows.map((row) => `| ${row.join(' | ')} |`),
  ];
  return [
    ...lines,
    ...(openMp.length > 0 ? [] : ['', 'OpenMP is left out: set CXX to a C++ compiler that accepts -fopenmp.']),
  ].join('\n');
}

/** With short loops, because V8 optimizes a caller only after many calls. */
async function warmUp(languages: readonly Language[], kernel: Kernel): Promise<void> {
  for (const program of languages.flatMap(programsOf))
    await program({ kernel, length: WARMUP_LENGTH, trialMs: WARMUP_MS, pauseMs: 0 });
}

function programsOf({ plain, parallel }: Language): Program[] {
  return [plain, ...Object.values(parallel)];
}

async function lengthFor(plain: Program, kernel: Kernel, loopMs: number): Promise<number> {
  const lengths = [WARMUP_LENGTH];
  for (let at = 0; at < CALIBRATIONS; at++) {
    const ms = await plain({ kernel, length: lengths[at], trialMs: 20, pauseMs: 0 });
    lengths.push(Math.min(MAX_LENGTH, Math.ceil((lengths[at] * loopMs) / ms)));
  }
  return Math.round(median(lengths));
}

/** The measured time of the plain loop in JavaScript, then the speedups. @param trials - one for each language. */
async function speedups(
  languages: readonly Language[],
  trials: readonly Trial[],
  rounds: number,
  random: Random,
): Promise<string[]> {
  const entries = languages.flatMap((language, at) =>
    programsOf(language).map((program) => ({ program, trial: trials[at] })),
  );
  const times = await interleave(entries, rounds, random, ({ program, trial }) => program(trial));
  const timesOf = (one: Program): number[] => times[entries.findIndex(({ program }) => program === one)];
  const ratios = languages.flatMap(({ plain, parallel }) =>
    Object.values(parallel).map((program) => pairedRatioText(timesOf(plain), timesOf(program))),
  );
  return [shortDuration(1e6 * typicalOf(times[0])), ...ratios];
}
