import { Piscina } from 'piscina';
import { tuned } from '../piscina-options.ts';
import { LENGTH, THREADS } from './length.ts';
import { applyLoad, type Load } from './load.ts';

export default async function ask(load: Load, take: (result: unknown) => void): Promise<void> {
  const pool = new Piscina({ filename: LENGTH, ...tuned(THREADS) });
  await applyLoad(load, (argument) => pool.run(argument), take);
  await pool.destroy();
}
