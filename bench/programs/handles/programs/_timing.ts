/** How the programs of this folder time their work. Each file exports a table of them as `programs`. */
import { median } from '../../../../src/stats/median.ts';

/** Each program checks its results, and returns nanoseconds per operation. */
export type Programs = Readonly<Record<string, () => Promise<number>>>;

/** `BENCH_SCALE=10` multiplies the size of the data in the groups `copies`, `team` and `values`. */
export const SCALE = Number(process.env.BENCH_SCALE ?? 1);

/** While V8 compiles, its threads take CPUs from the program's. */
const WARM_UP_MS = 300;
/** A slice is long enough to include frequent garbage collections. */
const SLICE_MS = 40;
const SLICES = 5;

/** Times a fixed amount of work, for programs whose memory depends on that amount. */
export async function timeOnce(operations: number, work: () => unknown): Promise<number> {
  const start = performance.now();
  await work();
  return ((performance.now() - start) * 1e6) / operations;
}

/** Repeats a batch of operations, and returns their mean time in the median slice after a warm-up. */
export async function timeWarm(operations: number, batch: () => unknown): Promise<number> {
  await repeatFor(WARM_UP_MS, batch);
  const batchMs: number[] = [];
  while (batchMs.length < SLICES) batchMs.push(await repeatFor(SLICE_MS, batch));
  return (median(batchMs) * 1e6) / operations;
}

async function repeatFor(durationMs: number, batch: () => unknown): Promise<number> {
  const start = performance.now();
  let batches = 0;
  do {
    await batch();
    batches++;
  } while (performance.now() - start < durationMs);
  return (performance.now() - start) / batches;
}

/** Returns live objects such as an application has. A full garbage collection must visit them all. */
export function applicationHeap(): object[] {
  return Array.from({ length: 50_000 }, (_, id) => ({ id, name: `item ${id}` }));
}
