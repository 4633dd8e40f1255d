import { availableParallelism } from 'node:os';
import { Piscina } from 'piscina';
import { tuned } from '../piscina-options.ts';
import { chunksOf, joined, type Lists, load } from './lists.ts';

export default async function map({ module, list, count }: Lists, take: (results: number[]) => void): Promise<void> {
  const options = { filename: import.meta.url, name: 'mapChunk', workerData: module };
  const pool = new Piscina({ ...options, ...tuned(availableParallelism()) });
  for (let i = 0; i < count; i++) take(joined(await Promise.all(chunksOf(list).map((chunk) => pool.run(chunk)))));
  await pool.destroy();
}

const compute = Piscina.isWorkerThread ? await load(Piscina.workerData) : undefined;
export const mapChunk = (chunk: number[]): number[] => chunk.map(compute!);
