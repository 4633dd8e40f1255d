import { expect, test } from 'vitest';
import { claimOf, labs, runsOf } from './twin-runs.ts';

test.for([...labs.keys()])('%s: a claim that only JavaScript decides is not modelled', (name) => {
  const { real, simulated } = runsOf(name);
  const lost = simulated.claims.filter(
    ({ id, figures }) => figures?.length === 0 && claimOf(real, id)?.figures?.length,
  );
  // A lab without a simulated case has no simulated run.
  const undeclared = simulated.cells.length === 0 ? [] : lost.filter(({ notModelled }) => !notModelled);
  expect(undeclared.map(({ id }) => id)).toEqual([]);
});
