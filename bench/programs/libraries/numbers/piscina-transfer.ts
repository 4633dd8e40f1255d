import { availableParallelism } from 'node:os';
import { move, Piscina } from 'piscina';
import { tuned } from '../piscina-options.ts';
import { type Numbers, PARTS, waves } from './wave.ts';

export default async function map({ numbers, count }: Numbers, take: (results: Float64Array) => void): Promise<void> {
  const pool = new Piscina({ filename: import.meta.url, name: 'mapPart', ...tuned(availableParallelism()) });
  const length = Math.ceil(numbers.length / PARTS);
  for (let i = 0; i < count; i++) {
    const into = new Float64Array(numbers.length);
    const parts = Array.from({ length: PARTS }, async (_, nth) => {
      const part = numbers.slice(nth * length, (nth + 1) * length);
      into.set(await pool.run(move(part)), nth * length);
    });
    await Promise.all(parts);
    take(into);
  }
  await pool.destroy();
}

export const mapPart = (part: Float64Array): unknown => move(waves(part));
