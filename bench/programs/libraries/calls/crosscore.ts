import { pool } from '../../../../src/library/index.ts';
import { callAll, DOUBLE } from './in-flight.ts';

export default async function ask(count: number, take: (result: number) => void): Promise<void> {
  await using workers = pool({ threads: 1 });
  await callAll(count, (number) => workers.run<number>(number, DOUBLE), take);
}
