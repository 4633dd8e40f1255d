/**
 * Bugs that are easy to miss, explored with the programs that every subject of the kind gets: kernels in `published`
 * (bug-*.ts fail, ok-*.ts pass), and changes of our own kernels.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { examine } from '../../src/check/examine.ts';
import type { Planned } from '../../src/check/plan.ts';
import type { Sources } from '../../src/check/program.ts';
import { programsFor } from '../../src/check/programs-for.ts';
import { PROJECT, subjectAt } from '../../src/kernel/registry.ts';

const FOLDER = join(import.meta.dirname, 'published');
const files = readdirSync(FOLDER).sort();

interface Change {
  readonly bug: string;
  readonly path: string;
  /** Each text, and what replaces it everywhere. */
  readonly texts: Readonly<Record<string, string>>;
}

const CHANGES: readonly Change[] = [
  {
    bug: 'a ring whose slots mirror at the wrap',
    path: 'src/ringbuf/spsc-lamport.ts',
    texts: {
      'tail & mask': '(tail < 0 ? (-tail) | 0 : tail) & mask',
      'head & words[MASK]': '(head < 0 ? (-head) | 0 : head) & words[MASK]',
    },
  },
  {
    bug: 'a deque whose slots mirror at the wrap',
    path: 'src/structures/chase-lev.ts',
    texts: {
      'bottom & mask': '(bottom < 0 ? (-bottom) | 0 : bottom) & mask',
      'last & words[MASK]': '(last < 0 ? (-last) | 0 : last) & words[MASK]',
      'top & words[MASK]': '(top < 0 ? (-top) | 0 : top) & words[MASK]',
    },
  },
  {
    bug: 'a stack that reports empty after four lost races',
    path: 'src/structures/treiber.ts',
    texts: {
      '    node = tryUnlink(words, TOP, POOL, into, at);':
        '    if (failed === 4) return REFUSED;\n    node = tryUnlink(words, TOP, POOL, into, at);',
    },
  },
];

async function plansOf(path: string): Promise<readonly Planned[]> {
  const plans = await programsFor(await subjectAt(path));
  if (typeof plans === 'string') throw new Error(plans);
  return plans;
}

/** The first failure that a quick program finds. */
function firstFailure(plans: readonly Planned[], sources: Sources = new Map()): string | undefined {
  for (const plan of plans.filter(({ tier }) => tier === 'quick')) {
    const { failure } = examine(plan, { seed: 1, sources }).exploration;
    if (failure) return failure.kind;
  }
  return undefined;
}

test.for(files.filter((file) => file.startsWith('bug-')))('%s is found', async (file) => {
  expect(['deadlock', 'livelock']).toContain(firstFailure(await plansOf(join(FOLDER, file))));
});

test.for(CHANGES)('$bug is found', async ({ path, texts }) => {
  const file = join(PROJECT, path);
  let text = readFileSync(file, 'utf8');
  for (const [from, to] of Object.entries(texts)) {
    expect(text).toContain(from);
    text = text.replaceAll(from, to);
  }
  expect(firstFailure(await plansOf(file), new Map([[file, text]]))).toBe('not-linearizable');
});

test.for(files.filter((file) => file.startsWith('ok-')))('%s passes', async (file) => {
  for (const plan of await plansOf(join(FOLDER, file)))
    if (plan.demands !== 'sampled') expect(examine(plan, { seed: 1 }).complaint, plan.program.name).toBe(null);
});
