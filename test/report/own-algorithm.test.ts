/** With `--also`, the headline and the slide are about the user's algorithm. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/io/paths.mjs';
import { renderReport } from '../../src/report/page/page.ts';
import { comparedIn, concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const SOURCE = readFileSync(join(PROJECT, 'src/locks/ttas.ts'), 'utf8').replace("name: 'ttas'", "name: 'mine'");
/** The user's lock is the slowest, so that no ranking puts it first. */
const TIMES_NS: Readonly<Record<string, number>> = { mcs: 100, ticket: 200, mine: 5000 };

test.for([
  '',
  '--subjects mine,mcs,ticket --threads 1,2,4,8',
  '--subjects mine,mcs,ticket --param outsideNs=0,100,1us,10us',
  '--subjects mine,mcs,ticket,tas,ttas,clh,futex,adaptive --param outsideNs=0,100,1us,10us',
])('locks --also mine.ts %s', async (flags) => {
  const also = ['--also', join(temporaryFolder({ 'mine.ts': SOURCE }), 'mine.ts')];
  const planned = await plannedFor(['locks', ...also, ...flags.split(' ').filter(Boolean)], { coresPerL3: 8 });
  const record = concludedFrom(planned, (name, { threads }) => (TIMES_NS[name] ?? 400) * (1 + threads / 8));
  expect(comparedIn(record)).toEqual(['mcs', 'mine']);

  const { curves, table, chart } = await renderReport(record, { fileName: 'run.json', sha256: '' });
  expect(curves?.headline ?? table?.headline ?? chart?.findings?.[0]).toContain('mine');
  if (chart !== null) {
    const own = chart.chart.data.datasets.filter(({ label }) => String(label).startsWith('mine'));
    expect(own).not.toEqual([]);
    for (const { borderColor } of own) expect(borderColor).toMatch(/--series-/);
  }
});
