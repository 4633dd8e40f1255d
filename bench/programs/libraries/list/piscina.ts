import { availableParallelism } from 'node:os';
import { Piscina } from 'piscina';
import type { Lists } from './lists.ts';

export default async function map({ module, list, count }: Lists, take: (results: number[]) => void): Promise<void> {
  const pool = new Piscina({ filename: module, maxThreads: availableParallelism() });
  for (let i = 0; i < count; i++) take(await Promise.all(list.map((item) => pool.run(item))));
  await pool.destroy();
}
