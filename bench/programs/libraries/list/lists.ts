/** A function is mapped over the same list `count` times, by the same threads. */
export interface Lists {
  /** URL of the module whose default export is the function. */
  readonly module: string;
  readonly list: readonly number[];
  readonly count: number;
}

/** Programs that send chunks cut each list into this many. */
export const CHUNKS = 32;

export function chunksOf(list: readonly number[]): number[][] {
  const length = Math.ceil(list.length / CHUNKS);
  return Array.from({ length: CHUNKS }, (_, i) => list.slice(i * length, (i + 1) * length));
}

/** Faster than `flat()`, which visits each element. */
export function joined(chunks: readonly number[][]): number[] {
  return ([] as number[]).concat(...chunks);
}

export async function load(module: string): Promise<(item: number) => number> {
  return (await import(module)).default;
}

/** The results in the order of `tasks`. Each of `callers` takes the next task when it has finished one. */
export async function distribute<T>(tasks: readonly T[], callers: readonly ((task: T) => Promise<T>)[]): Promise<T[]> {
  const results: T[] = [];
  let next = 0;
  async function work(call: (task: T) => Promise<T>): Promise<void> {
    for (let at = next++; at < tasks.length; at = next++) results[at] = await call(tasks[at]);
  }
  await Promise.all(callers.map(work));
  return results;
}
