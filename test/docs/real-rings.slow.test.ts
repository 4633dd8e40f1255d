/** What the slides and the teachers' answers say about our real machines holds for the gallery's runs. */
import { expect, test } from 'vitest';
import { realRings, slowdown } from '../../scripts/sync/lessons/real-rings.ts';

const machines = await realRings();
const withTwoDistances = machines.filter(({ far }) => far !== undefined);

test('padding and caching gain on every machine, and less between its distant cores', () => {
  expect(withTwoDistances.length).toBeGreaterThan(1);
  for (const { machine, near, far = near } of machines) expect(far.speedup, machine).toBeGreaterThan(1.5);
  for (const { machine, near, far } of withTwoDistances) expect(far!.speedup, machine).toBeLessThan(near.speedup);
});

test('distance slows a stream, and a round trip more', () => {
  const withBoth = withTwoDistances.filter((rings) => slowdown(rings, 'roundTripNs') && slowdown(rings, 'streamNs'));
  expect(withBoth.length).toBeGreaterThan(1);
  for (const rings of withBoth) {
    expect(slowdown(rings, 'streamNs'), rings.machine).toBeGreaterThan(1.2);
    expect(slowdown(rings, 'roundTripNs'), rings.machine).toBeGreaterThan(slowdown(rings, 'streamNs')!);
  }
});
