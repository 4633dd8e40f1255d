/** The control repeats a trial that may have been interrupted, since its value decides the distance between the CPUs. */
import { expect, test, vi } from 'vitest';
import { type PlannedControl, RoundTrip } from '../../src/lab/measure/round-trip.ts';

const host = vi.hoisted(() => ({ roundTripsNs: [] as number[] }));
vi.mock('../../src/lab/harness/cell.ts', () => ({
  OpenCell: class {
    trial = async () => host.roundTripsNs.shift();
  },
}));
// No thread has a run delay, as with steal time.
vi.mock('../../src/lab/measure/measured.ts', () => ({
  measured: (durationNs: number) => ({ durationNs, ops: 2, threads: [{ times: { runDelayNs: 0n } }] }),
}));

test.for([
  { next: [62, 1], ns: 62, unused: 1 },
  { next: [450, 61, 1], ns: 61, unused: 1 },
  { next: [450, 460, 455], ns: 450, unused: 0 },
])('after 60 ns, trials of $next give $ns ns', async ({ next, ns, unused }) => {
  const control = new RoundTrip({} as PlannedControl, {} as WebAssembly.Module);
  host.roundTripsNs = [60, 60, 60];
  await control.measure();
  host.roundTripsNs = [...next];
  expect([await control.measure(), host.roundTripsNs.length]).toEqual([ns, unused]);
});
