import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/io/paths.mjs';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLab } from '../../src/lab/find.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import { atOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { subjects } from '../labs/invented-runs.ts';
import { narrowedRun } from '../labs/narrowed-runs.ts';
import { comparedIn } from './invented-experiments.ts';

test.for(['ringbuf', 'locks', 'counters', 'barriers', 'rwlocks', 'structures', 'delegation', 'waiting'])(
  'the headline of %s compares any two named algorithms that did the same work',
  async (name) => {
    const lab = await findLab(name);
    const [run] = readResults(readResultFile(join(PROJECT, `reports/gallery/xeon-kvm-2c/${name}.json.gz`))).runs;
    const pairs = new Map<string, string[]>();
    const current = run.sections.filter(({ id }) => !lab.retiredSections?.includes(id));
    for (const section of current.filter(({ views }) => !views.includes('load'))) {
      const cells = run.cells.filter(({ id }) => section.cells.includes(id));
      for (const one of cells)
        for (const other of cells.filter(({ subject, backend }) => subject > one.subject && backend === one.backend))
          pairs.set(`${one.subject} ${other.subject}`, [one.subject, other.subject]);
    }
    expect(pairs.size).toBeGreaterThan(10);
    for (const pair of pairs.values())
      expect.soft(comparedIn(concluded(lab, narrowedRun(atOneDistance(run), pair), subjects))).toEqual(pair);
  },
);
