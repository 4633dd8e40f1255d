import { gte } from 'semver';
import { beforeAll, expect, test } from 'vitest';
import { type Planned, planAll, plansPath } from './plans.ts';
import { RELEASES, readRecorded } from './releases.ts';

/** Earlier releases had no `--section`, and their presets conflict with those of 0.4.0, which stay. */
const SINCE_0_4 = RELEASES.filter((release) => gte(release, '0.4.0'));

let today: Record<string, Planned | undefined>;
beforeAll(() => {
  today = planAll();
});

function lostSince(release: string, part: keyof Planned): string[] {
  const released = Object.entries<Planned>(JSON.parse(readRecorded(plansPath(release))));
  expect(released.flatMap(([, planned]) => planned[part])).not.toEqual([]);
  return released.flatMap(([run, planned]) => {
    const kept = new Set(today[run]?.[part]);
    return planned[part].filter((name) => !kept.has(name)).map((name) => `${run}: ${name}`);
  });
}

test.each(RELEASES)('--subjects measures every algorithm of %s, in each lab and preset', (release) => {
  expect(lostSince(release, 'subjects')).toEqual([]);
});

test.each(SINCE_0_4)('--section measures every section of %s, in each lab and preset', (release) => {
  expect(lostSince(release, 'sections')).toEqual([]);
});

test.each(SINCE_0_4)('each preset has the case ids of %s, by which stored baselines are matched', (release) => {
  expect(lostSince(release, 'cases')).toEqual([]);
});
