import { availableParallelism } from 'node:os';
import { Piscina } from 'piscina';
import { tuned } from '../piscina-options.ts';
import { type Numbers, PARTS, sharedCopyOf, waves } from './wave.ts';

export default async function map({ numbers, count }: Numbers, take: (results: Float64Array) => void): Promise<void> {
  const pool = new Piscina({ filename: import.meta.url, name: 'mapPart', ...tuned(availableParallelism()) });
  const arrays = [sharedCopyOf(numbers), sharedCopyOf(numbers)];
  const length = Math.ceil(numbers.length / PARTS);
  const parts = Array.from({ length: PARTS }, (_, nth) =>
    arrays.map((all) => all.subarray(nth * length, (nth + 1) * length)),
  );
  for (let i = 0; i < count; i++) {
    const into = arrays[1].fill(0);
    await Promise.all(parts.map((part) => pool.run(part)));
    take(into);
  }
  await pool.destroy();
}

export const mapPart = ([items, into]: Float64Array[]): void => void waves(items, into);
