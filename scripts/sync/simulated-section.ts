/** The section of docs/results.md about simulated machines: what distance costs, and links to the other runs. */

import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { counted } from '../../src/io/counted.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { MODEL_MARGIN } from '../../src/results/caveats/model-error.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { renderFirstTable } from './lab-screen.ts';

/** No real machine of the gallery can answer its question. */
const SHOWN_LAB = 'numa';

const MEANING = `On *simulated* machines, a [cache-coherence model](reference/simulated.md) times the same algorithms on many more CPUs. Compare simulated values only
with each other. Core-to-core latencies are inputs of the model, not results.`;

const ACCURACY = `A ratio is within [the model's error](reference/simulated.md#accuracy) unless its whole confidence interval is above ${MODEL_MARGIN.distance}x.`;

/** @param titles - of the labs, by name. */
export function renderSimulated(simulated: readonly GalleryRecord[], titles: ReadonlyMap<string, string>): string {
  const shown = simulated.filter(({ record }) => record.lab.name === SHOWN_LAB);
  const links = simulated.map(({ path, record: { lab, command, machine } }) => [
    titles.get(lab.name) ?? lab.name,
    machineText(machine),
    `[\`${command}\`](../${path})`,
  ]);
  return [
    '## Simulated machines',
    MEANING,
    ...shown.flatMap(({ record }) => [
      `This table is for a machine with ${machineText(record.machine)}:`,
      renderFirstTable(record),
      ACCURACY,
    ]),
    '`npm run report -- FILE` draws the tables and scaling curves of each run:',
    markdownTable(['simulated lab', 'machine', 'command and result file'], links),
  ].join('\n\n');
}

function machineText({ topology: { packages, cores, cpus } }: LabResult['machine']): string {
  return `${counted(packages ?? 1, 'socket')}, ${cores} cores and ${cpus} CPUs`;
}
