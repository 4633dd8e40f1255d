/** The reference machine has several runs of the ring lab. The median one has the lab's name, and the docs show it. */
import { isDeepStrictEqual } from 'node:util';
import { type GalleryRecord, readRepeats } from '../../src/cli/lab/gallery.ts';
import { UsageError } from '../../src/cli/terminal/failure.ts';

/** The lab whose run gives the README its screen and its diagram. */
export const HEADLINE_LAB = 'ringbuf';

/** The cases that the lab's headline compares. */
const HEADLINE_CASES: readonly string[] = [
  'ringbuf/ring.throughput/spsc-cached/wasm/2/cores',
  'ringbuf/ring.throughput/spsc-lamport/wasm/2/cores',
];

/** The median run comes first. @throws UsageError if the gallery has no run of the README's lab. */
export function readHeadlineRuns(gallery: readonly GalleryRecord[]): Promise<GalleryRecord[]> {
  const found = gallery.find(({ record }) => record.lab.name === HEADLINE_LAB);
  if (found === undefined) throw new UsageError(`The gallery has no run of ${HEADLINE_LAB}: record one.`);
  return readRepeats(found);
}

/** Returns the run whose headline has the median speedup, or the lower of the two middle ones. */
export function medianRun(runs: readonly GalleryRecord[]): GalleryRecord {
  return runs.toSorted((a, b) => headlineSpeedup(a) - headlineSpeedup(b))[Math.floor((runs.length - 1) / 2)];
}

/** @throws UsageError if the run does not state that speedup. */
export function headlineSpeedup({ path, record }: GalleryRecord): number {
  const figures = record.overview.findings.map(({ figure }) => figure);
  const gain = figures.find((figure) => isDeepStrictEqual(figure?.cells, HEADLINE_CASES));
  if (!gain) throw new UsageError(`${path} has no finding on the gain over the textbook ring. Record it again.`);
  return gain.estimate;
}
