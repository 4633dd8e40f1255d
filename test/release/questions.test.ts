/** A workspace stores each prediction under the text of its question: a rewording must be listed in reworded.ts. */
import { expect, test } from 'vitest';
import { currentWording } from '../../src/course/predict/reworded.ts';
import { predictionKeys } from './questions.ts';
import { readTable, releasesChanging } from './releases.ts';

test.for(releasesChanging('questions.json'))(
  'an answer to any question of %s still finds its question',
  async (release) => {
    const now = await predictionKeys();
    for (const [lab, keys] of readTable<string[][]>(release, 'questions.json'))
      for (const [question, part] of keys) expect(now[lab], lab).toContainEqual([currentWording(question), part]);
  },
);
