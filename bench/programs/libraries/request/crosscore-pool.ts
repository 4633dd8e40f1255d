import { pool } from '../../../../src/library/index.ts';

export default async function ask(count: number, take: (answer: number) => void): Promise<void> {
  const double = new URL('double.ts', import.meta.url);
  await using workers = pool({ threads: 1 });
  for (let i = 0; i < count; i++) take(await workers.run<number>(i, double));
}
