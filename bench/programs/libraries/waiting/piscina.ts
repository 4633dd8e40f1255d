import { Piscina } from 'piscina';
import { LENGTH, THREADS } from './length.ts';
import { applyLoad, type Load } from './load.ts';

export default async function ask(load: Load, take: (result: unknown) => void): Promise<void> {
  const pool = new Piscina({ filename: LENGTH, minThreads: THREADS, maxThreads: THREADS });
  await applyLoad(load, (argument) => pool.run(argument), take);
  await pool.destroy();
}
