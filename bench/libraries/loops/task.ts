/** A part of a loop as the task of a pool, whose threads have got the arrays at their start. */
import { workerData } from 'node:worker_threads';
import * as kernels from './kernels.ts';

export type Kernel = keyof typeof kernels;
export type Part = [kernel: Kernel, from: number, to: number, length: number];

const bodies = { ...kernels };

export default function runPart([kernel, from, to, length]: Part): number {
  return bodies[kernel](from, to, workerData, length);
}
