import { Piscina } from 'piscina';

export default async function ask(count: number, take: (answer: number) => void): Promise<void> {
  const pool = new Piscina({ filename: new URL('double.ts', import.meta.url).href, maxThreads: 1 });
  for (let i = 0; i < count; i++) take(await pool.run(i));
  await pool.destroy();
}
