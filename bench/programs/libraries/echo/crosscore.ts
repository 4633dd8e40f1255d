import { pool } from '../../../../src/library/index.ts';
import { callAll } from '../calls/in-flight.ts';
import type { Messages } from '../messages/payloads.ts';
import { ARGUMENTS } from '../messages/sized.ts';
import { ECHO, IN_FLIGHT } from './echo.ts';

export default async function ask({ payload, count }: Messages, take: (result: unknown) => void): Promise<void> {
  const { make } = ARGUMENTS[payload];
  await using workers = pool({ threads: 1 });
  await callAll(count, (index) => workers.run(make(index), ECHO), take, IN_FLIGHT);
}
