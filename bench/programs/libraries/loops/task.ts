/** A part of a loop as the task of a pool, whose threads have got the arrays at their start. */
import { workerData } from 'node:worker_threads';
import * as kernels from './kernels.ts';

export type Kernel = keyof typeof kernels;
export type Part = [kernel: Kernel, from: number, to: number, length: number];

const data: kernels.Arrays = workerData;
/** A call for each kernel, so that V8 compiles it for these very arrays. */
const bodies: Record<Kernel, (from: number, to: number, length: number) => number> = {
  stencil: (from, to, length) => kernels.stencil(from, to, data, length),
  mandelbrot: (from, to, length) => kernels.mandelbrot(from, to, data, length),
  dot: (from, to, length) => kernels.dot(from, to, data, length),
};

export default function runPart([kernel, from, to, length]: Part): number {
  return bodies[kernel](from | 0, to | 0, length);
}
