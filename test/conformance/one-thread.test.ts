/** Every subject in one thread does what the model of its kind does. The slow file adds WebAssembly and other seeds. */
import { test } from 'vitest';
import { STARTS } from '../../src/check/caller.ts';
import { discover } from '../../src/kernel/registry.ts';
import { createRandom } from '../../src/stats/random.ts';
import { callAlone } from './calls-alone.ts';

const { subjects } = await discover();
const inJavaScript = subjects.filter(({ spec }) => !spec.peer && (spec.backends?.includes('js') ?? true));

test.for(inJavaScript)('$spec.name, $spec.kind', async (subject) => {
  const random = createRandom(1);
  for (const start of STARTS) await callAlone(subject, ['js'], start, random);
});
