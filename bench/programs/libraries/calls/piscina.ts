import { Piscina } from 'piscina';
import { tuned } from '../piscina-options.ts';
import { callAll, DOUBLE, IN_FLIGHT } from './in-flight.ts';

export default async function ask(count: number, take: (result: number) => void): Promise<void> {
  const pool = new Piscina({ filename: DOUBLE, ...tuned(1), concurrentTasksPerWorker: IN_FLIGHT });
  await callAll(count, (number) => pool.run(number), take);
  await pool.destroy();
}
