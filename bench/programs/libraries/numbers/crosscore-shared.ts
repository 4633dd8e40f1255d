import { pool } from '../../../../src/library/index.ts';
import { type Numbers, sharedCopyOf } from './wave.ts';

export default async function map({ numbers, count }: Numbers, take: (results: Float64Array) => void): Promise<void> {
  const wave = new URL('wave.ts', import.meta.url);
  const [items, into] = [sharedCopyOf(numbers), sharedCopyOf(numbers)];
  await using workers = pool();
  for (let i = 0; i < count; i++) take(await workers.map(items, wave, { into: into.fill(0) }));
}
