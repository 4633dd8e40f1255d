import { Piscina } from 'piscina';
import { tuned } from '../piscina-options.ts';

export default async function ask(count: number, take: (answer: number) => void): Promise<void> {
  const pool = new Piscina({ filename: new URL('double.ts', import.meta.url).href, ...tuned(1) });
  for (let i = 0; i < count; i++) take(await pool.run(i));
  await pool.destroy();
}
