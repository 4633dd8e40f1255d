import { pool } from '../../../src/handles/index.ts';
import { callAll } from '../calls/in-flight.ts';
import type { Messages } from '../messages/payloads.ts';
import { LARGE_ARGUMENTS } from '../messages/sized.ts';
import { IN_FLIGHT, LENGTH, THREADS } from './length.ts';

export default async function ask({ payload, count }: Messages, take: (result: unknown) => void): Promise<void> {
  const { make } = LARGE_ARGUMENTS[payload];
  await using workers = pool({ threads: THREADS });
  await callAll(count, (index) => workers.run(make(index), LENGTH), take, IN_FLIGHT);
}
