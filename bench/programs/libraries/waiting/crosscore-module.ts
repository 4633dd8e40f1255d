import { pool } from '../../../../src/library/index.ts';
import { LENGTH, THREADS } from './length.ts';
import { applyLoad, type Load } from './load.ts';

export default async function ask(load: Load, take: (result: unknown) => void): Promise<void> {
  await using workers = pool({ threads: THREADS });
  const tasks = workers.module(LENGTH);
  await applyLoad(load, (argument) => tasks.run('default', argument), take);
}
