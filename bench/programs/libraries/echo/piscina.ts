import { Piscina } from 'piscina';
import { callAll } from '../calls/in-flight.ts';
import type { Messages } from '../messages/payloads.ts';
import { ARGUMENTS } from '../messages/sized.ts';
import { tuned } from '../piscina-options.ts';
import { ECHO, IN_FLIGHT } from './echo.ts';

export default async function ask({ payload, count }: Messages, take: (result: unknown) => void): Promise<void> {
  const { make } = ARGUMENTS[payload];
  const pool = new Piscina({ filename: ECHO, ...tuned(1), concurrentTasksPerWorker: IN_FLIGHT });
  await callAll(count, (index) => pool.run(make(index)), take, IN_FLIGHT);
  await pool.destroy();
}
