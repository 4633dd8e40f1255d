/** Predictions of a handout can be checked: the run that it names measures the subjects and sections that it speaks of. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { numberList } from '../../src/cli/terminal/arguments.ts';
import { discover, PROJECT } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { planRun } from '../../src/lab/plan/plan.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { loadView } from '../../src/report/page/view-folder.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';

const registry = await discover();
const labs = [...(await findLabs()).values()];

test.for(labs)('the handout of $name speaks of what its runs measure', async (lab) => {
  const kinds = new Set(lab.sections.map(({ kind }) => kind));
  const names = registry.subjects.filter(({ spec }) => kinds.has(spec.kind)).map(({ spec }) => spec.name);
  const parts = readFileSync(join(PROJECT, 'labs', lab.name, 'README.md'), 'utf8').split('**Look**');
  let runs = 0;
  for (const [at, part] of parts.slice(1).entries()) {
    const [, flags, questions] = /[\s\S]*npm run lab:[\w-]+([^`\n]*)([\s\S]*)/.exec(parts[at]) ?? [];
    if (questions === undefined) continue; // a program of its own
    runs++;
    const { subjects, titles } = await measured(lab, flags, questions.includes('With two NUMA nodes') ? 2 : 1);
    const asked = [...questions.matchAll(/`([\w-]+)`/g)].map(([, word]) => word).filter((word) => names.includes(word));
    expect(asked.filter((name) => !subjects.has(name))).toEqual([]);
    const [places] = part.split('\n\n');
    const shown = [...places.matchAll(/\*([^*]+)\*/g)].map(([, title]) => title.replace(/\s+/g, ' '));
    expect(shown).not.toEqual([]);
    expect(shown.filter((title) => !titles.some((one) => one.startsWith(title)))).toEqual([]);
  }
  expect(runs).toBeGreaterThan(0);
});

/** What a run with these flags measures on two CPUs per package, and the titles of its sections, charts and claims. */
async function measured(lab: LabSpec, flags: string, packages: number) {
  const threads = /--threads (\S+)/.exec(flags);
  const { sections } = planRun(lab, registry, syntheticTopology({ packages, coresPerL3: 2 }), {
    effort: flags.includes('--quick') ? 'quick' : 'default',
    subjects: null,
    backends: ['js', 'wasm'],
    threads: threads && numberList('threads', threads[1], 1, 1024),
    pin: 'cores',
    capacitySlots: 1024,
  });
  const shown = sections.filter(({ cells }) => cells.length > 0);
  const views = await Promise.all(shown.flatMap(({ spec }) => (spec.views ?? []).map(loadView)));
  const claims = shown.flatMap(({ spec }) => spec.claims ?? []);
  return {
    subjects: new Set(shown.flatMap(({ cells }) => cells.map(({ subject }) => subject.spec.name))),
    titles: [...shown.map(({ spec }) => spec), ...views, ...claims].map(({ title }) => title),
  };
}
