import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../../src/kernel/registry.ts';
import { NO_CONCLUSION } from '../../../src/lab/conclude/concluded.ts';
import { readResult } from '../../../src/results/format/read-result.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { atOneDistance } from '../../../src/results/values/trials-at-distance.ts';

const path = join(PROJECT, 'test/release/0.1.0/results/ringbuf.json');
const record: LabResult = atOneDistance(readResult(readFileSync(path)));
const cells = record.cells.filter(
  ({ backend, scenario }) => backend === 'js' && /^(throughput|ping-pong)$/.test(scenario),
);
const ids = new Set(cells.map(({ id }) => id));

/** What 0.1.0 measured for the first questions of the lab ringbuf: statistics of the whole result take a second. */
export const STORED: LabResult = {
  ...record,
  cells,
  sections: record.sections
    .filter(({ id }) => id === 'one-at-a-time' || id === 'round-trip')
    .map((section) => ({ ...section, cells: section.cells.filter((id) => ids.has(id)), baseline: null })),
  overview: NO_CONCLUSION.overview,
};
