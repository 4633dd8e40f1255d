import { pool } from '../../../../src/library/index.ts';
import { LENGTH, THREADS } from './length.ts';
import { applyLoad, type Load } from './load.ts';

export default async function ask(load: Load, take: (result: unknown) => void): Promise<void> {
  await using workers = pool({ threads: THREADS });
  await applyLoad(load, (argument) => workers.run(argument, LENGTH), take);
}
