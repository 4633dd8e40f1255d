/** What descriptors say of single words: `init` writes the tunables' defaults, and every named word and record is one of the structure's. */
import { expect, test } from 'vitest';
import { callerOf } from '../../src/check/caller.ts';
import { wordText } from '../../src/kernel/legend.ts';
import { discover } from '../../src/kernel/registry.ts';
import { footprint, setUp } from '../../src/kernel/set-up.ts';

const { subjects } = await discover();

test.for(subjects.filter(({ spec }) => !spec.peer))('$spec.name, $spec.kind', async ({ spec }) => {
  const { sizes } = await callerOf(spec);
  const words = new Int32Array(footprint(spec, sizes));
  setUp({ ...spec, tunables: {} }, words, sizes); // `init` alone, without the tunables that it writes itself
  for (const [tunable, { word, default: expected, min, max }] of Object.entries(spec.tunables ?? {})) {
    expect(expected, tunable).toBeGreaterThanOrEqual(min);
    expect(expected, tunable).toBeLessThanOrEqual(max);
    expect(words[word], `${tunable} after init`).toBe(expected);
  }
  for (const [word, at] of Object.entries(spec.layout)) {
    expect(at, word).toBeGreaterThanOrEqual(0);
    expect(at, word).toBeLessThan(words.length);
  }
  const described = { initial: words, names: spec.layout, legend: spec.legend };
  for (const [record, { at }] of Object.entries(spec.legend?.records ?? {})) {
    const first = typeof at === 'function' ? at(words) : at;
    expect(first, record).toBeLessThan(words.length);
    expect(wordText(described, first)).toMatch(new RegExp(`^${record} 0`));
  }
});
