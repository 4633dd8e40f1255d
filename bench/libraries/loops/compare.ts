/** The speedup of parallel loops over a plain loop of the same language, which is sized to take the same time in each. */
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { shortDuration } from '../../../src/io/quantity.ts';
import { createRandom, type Random } from '../../../src/stats/random.ts';
import { interleave, pairedRatioText } from '../../interleave.ts';
import { type Language, MAX_LENGTH, type Program, startJavaScript, startOpenMp, type Trial } from './programs.ts';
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
/** It ends with its parent. */
const BUSY = 'for (const parent = process.ppid; process.ppid === parent; ) for (let i = 0; i < 1e8; i++);';

/** A table in Markdown. */
export async function compareLoops(condition: Condition, rounds: number, seed: number): Promise<string> {
  await using stack = new AsyncDisposableStack();
  const openMp = startOpenMp(stack);
  const languages = [await startJavaScript(stack), ...(openMp ? [openMp] : [])];
  const heads = ['loop', ...languages.flatMap(({ parallel }) => Object.keys(parallel))];
  const rows = [heads, heads.map(() => '---')];
  const random = createRandom(seed);
  for (const kernel of KERNELS)
    for (const loopMs of LOOPS_MS) {
      const trials: Trial[] = [];
      for (const { plain } of languages)
        trials.push({ ...condition, kernel, length: await lengthFor(plain, kernel, loopMs) });
      using busy = new DisposableStack();
      for (let i = 0; i < condition.busyProcesses; i++) busy.use(spawn(process.execPath, ['-e', BUSY]));
      rows.push([`${kernel}, ${shortDuration(1e6 * loopMs)}`, ...(await speedups(languages, trials, rounds, random))]);
    }
  const lines = [
    `**${condition.title}:** speedup over a plain loop`,
    '',
    ...rows.map((row) => `| ${row.join(' | ')} |`),
  ];
  return [
    ...lines,
    ...(openMp ? [] : ['', 'OpenMP is left out: set CXX to a C++ compiler that accepts -fopenmp.']),
  ].join('\n');
}

async function lengthFor(plain: Program, kernel: Kernel, loopMs: number): Promise<number> {
  let length = 1000;
  for (let attempt = 0; attempt < 4; attempt++) {
    const ms = await plain({ kernel, length, trialMs: 20, pauseMs: 0 });
    length = Math.min(MAX_LENGTH, Math.ceil((length * loopMs) / ms));
  }
  return length;
}

/** @param trials - one for each language. */
async function speedups(
  languages: readonly Language[],
  trials: readonly Trial[],
  rounds: number,
  random: Random,
): Promise<string[]> {
  const entries = languages.flatMap(({ plain, parallel }, at) =>
    [plain, ...Object.values(parallel)].map((program) => ({ program, trial: trials[at] })),
  );
  await interleave(entries, 2, random, ({ program, trial }) => program({ ...trial, pauseMs: 0 })); // warm-up
  const times = await interleave(entries, rounds, random, ({ program, trial }) => program(trial));
  const timesOf = (one: Program): number[] => times[entries.findIndex(({ program }) => program === one)];
  return languages.flatMap(({ plain, parallel }) =>
    Object.values(parallel).map((program) => pairedRatioText(timesOf(plain), timesOf(program))),
  );
}
