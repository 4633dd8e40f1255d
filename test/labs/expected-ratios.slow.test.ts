/** The gallery's real and simulated runs show what we expect of the hardware and of the algorithms. */
import { describe, expect, test } from 'vitest';
import { referenceNames } from '../../src/compare/shared/runs/reference-runs.ts';
import { isSimulated } from '../../src/results/caveats/model-error.ts';
import { atOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { hasOnlySuite } from '../gallery/suite-only.ts';
import { outcomesIn } from './expectation.ts';
import { ALGORITHMS } from './expected-algorithms.ts';
import { HARDWARE } from './expected-hardware.ts';
import { storedRuns } from './stored-runs.ts';

/** The gallery has no machine for these. simulated-hardware and published-hardware check them. */
const CHECKED_ELSEWHERE = [
  'the latencies show no level that the topology lacks',
  'a round trip is faster on SMT siblings',
  'independent work is no faster on SMT siblings',
];

/** A contributed suite may contradict us: that is a result, and no reason to reject it. */
const gallery = referenceNames()
  .filter((name) => !hasOnlySuite(name))
  .flatMap((name) => storedRuns(`reports/gallery/${name}`).map(([file, run]) => [`${name}/${file}`, run] as const));

describe.for(Object.entries({ ...HARDWARE, ...ALGORITHMS }))('%s', ([lab, expectations]) => {
  const runs = gallery
    .filter(([, run]) => run.lab.name === lab)
    .map(([path, run]) => ({ path, record: atOneDistance(run) }));

  test.for(Object.keys(expectations).filter((name) => !CHECKED_ELSEWHERE.includes(name)))('%s', (name) => {
    const measured = runs
      .map(({ path, record }) => ({
        path,
        isSimulated: isSimulated(record),
        outcome: outcomesIn(record, { [name]: expectations[name] })[name],
      }))
      .filter(({ outcome }) => outcome !== undefined);
    expect(measured).not.toEqual([]);
    expect(measured.filter(({ outcome }) => outcome === 'contradicted')).toEqual([]);

    // Noise may leave every real run undecided, but a simulation is repeatable.
    const simulated = measured.filter((run) => run.isSimulated).map(({ outcome }) => outcome);
    if (simulated.length > 0) expect(simulated).toContain('confirmed');
  });
});
