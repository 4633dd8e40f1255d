import { Piscina } from 'piscina';
import { callAll } from '../calls/in-flight.ts';
import type { Messages } from '../messages/payloads.ts';
import { LARGE_ARGUMENTS } from '../messages/sized.ts';
import { tuned } from '../piscina-options.ts';
import { IN_FLIGHT, LENGTH, THREADS } from './length.ts';

export default async function ask({ payload, count }: Messages, take: (result: unknown) => void): Promise<void> {
  const { make } = LARGE_ARGUMENTS[payload];
  const pool = new Piscina({ filename: LENGTH, ...tuned(THREADS) });
  await callAll(count, (index) => pool.run(make(index)), take, IN_FLIGHT);
  await pool.destroy();
}
