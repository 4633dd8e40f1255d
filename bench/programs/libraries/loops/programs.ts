/** The ways to run a loop. Each keeps its threads for all kernels and lengths. */
import { availableParallelism } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { Piscina } from 'piscina';
import { pool, team } from '../../../../src/library/index.ts';
import { tuned } from '../piscina-options.ts';
import { WrongResult } from '../trial.ts';
import * as kernels from './kernels.ts';
import type { Kernel, Part } from './task.ts';

export interface Trial {
  readonly kernel: Kernel;
  readonly length: number;
  readonly trialMs: number;
  /** Before each loop. */
  readonly pauseMs: number;
}

/** Resolves to the milliseconds per loop. */
export type Program = (trial: Trial) => Promise<number>;

/** The programs of one language, with the plain loop that their speedups refer to. */
export interface Language {
  readonly plain: Program;
  readonly parallel: Readonly<Record<string, Program>>;
}

export const MAX_LENGTH = 2 ** 23;

const bodies = { ...kernels };
const TASK = new URL('./task.ts', import.meta.url);
const PARTS_PER_THREAD: Readonly<Record<Kernel, number>> = { stencil: 1, mandelbrot: 4, dot: 1 };

export async function startJavaScript(stack: AsyncDisposableStack): Promise<Language> {
  const [a, b, out] = [7, 5, 1].map((period) => {
    const array = new Float64Array(new SharedArrayBuffer(8 * (MAX_LENGTH + 2)));
    for (let i = 0; i < array.length; i++) array[i] = ((i % period) + 0.5) / 4;
    return array;
  });
  const data = { a, b, out };
  const size = availableParallelism();
  const threads = stack.use(await team<typeof kernels>(new URL('./kernels.ts', import.meta.url), { data }));
  const workers = stack.use(pool({ workerData: data }));
  const piscina = stack.use(new Piscina({ ...tuned(size), filename: TASK.href, workerData: data }));
  const inParts = (run: (part: Part) => Promise<number>): Program =>
    timed(data, async (kernel, length) => {
      const parts = size * PARTS_PER_THREAD[kernel];
      const start = (part: number): number => Math.floor((part * length) / parts);
      const tasks = Array.from({ length: parts }, (_, part) => run([kernel, start(part), start(part + 1), length]));
      return (await Promise.all(tasks)).reduce((sum, one) => sum + one);
    });
  // A call for each kernel, so that V8 compiles it for these very arrays, as in a program.
  const plain: Record<Kernel, (length: number) => number> = {
    stencil: (length) => kernels.stencil(0, length, data, length),
    mandelbrot: (length) => kernels.mandelbrot(0, length, data, length),
    dot: (length) => kernels.dot(0, length, data, length),
  };
  return {
    plain: timed(data, (kernel, length) => plain[kernel](length)),
    parallel: {
      '`team()`': timed(data, (kernel, length) =>
        kernel === 'dot' ? threads.sum(kernel, length, length) : threads.for(kernel, length, length),
      ),
      '`pool()`': inParts((part) => workers.run(part, TASK)),
      Piscina: inParts((part) => piscina.run(part)),
    },
  };
}

/** The inputs are small multiples of 1/8, so every order of additions gives the same sum. */
function timed(data: kernels.Arrays, loop: (kernel: Kernel, length: number) => unknown): Program {
  return async ({ kernel, length, trialMs, pauseMs }) => {
    const out = data.out.subarray(0, length).fill(0);
    let [ms, loops] = [0, 0];
    let result: unknown;
    for (const endMs = performance.now() + trialMs; performance.now() < endMs || loops === 0; loops++) {
      if (pauseMs > 0) await sleep(pauseMs);
      const startMs = performance.now();
      result = loop(kernel, length);
      if (result instanceof Promise) result = await result;
      ms += performance.now() - startMs;
    }
    const found = Buffer.from(out.slice().buffer);
    const isCorrect =
      bodies[kernel](0, length, data, length) === (result ?? 0) &&
      found.equals(Buffer.from(out.buffer, 0, out.byteLength));
    if (!isCorrect) throw new WrongResult(`A parallel ${kernel} of ${length} elements differs from the plain loop.`);
    return ms / loops;
  };
}
