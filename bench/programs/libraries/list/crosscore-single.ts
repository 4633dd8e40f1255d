import { pool } from '../../../../src/library/index.ts';
import type { Lists } from './lists.ts';

export default async function map({ module, list, count }: Lists, take: (results: number[]) => void): Promise<void> {
  await using workers = pool();
  for (let i = 0; i < count; i++) take(await workers.map(list, module, { chunk: 1 }));
}
