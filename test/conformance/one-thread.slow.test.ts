/** Every subject in one thread does what the model of its kind does, and the same in both backends. */
import { beforeAll, test } from 'vitest';
import { STARTS } from '../../src/check/caller.ts';
import { discover } from '../../src/kernel/registry.ts';
import { createRandom } from '../../src/stats/random.ts';
import { callAlone } from './calls-alone.ts';
import { compileSubjects } from './kernels.ts';

const SEED = Number(process.env.SEED ?? Date.now() % 1_000_000);
/** For each start, each with sizes of its own. */
const RUNS = 4;

const { subjects } = await discover(process.env.ALSO?.split(',') ?? []);
const shared = subjects.filter(({ spec }) => !spec.peer);
beforeAll(() => compileSubjects(shared));

test.for(shared)(`$spec.name, $spec.kind, seed ${SEED}`, async (found) => {
  const random = createRandom(SEED);
  for (const start of STARTS)
    for (let run = 0; run < RUNS; run++) await callAlone(found, found.spec.backends ?? ['js', 'wasm'], start, random);
});
