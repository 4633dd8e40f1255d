/** The handouts also hold on the other machines of a class. */
import { describe, expect, test } from 'vitest';
import { findLabs } from '../../src/lab/find.ts';
import { checkHandout } from './handout-checks.ts';
import { OTHER_MACHINES, runOf, TWO_CPUS } from './handout-runs.ts';

const labs = await findLabs();

describe.for(OTHER_MACHINES)('on $name', (machine) => {
  test.for([...labs.values()])('$name', (lab) => checkHandout(lab, machine));
});

test.for([TWO_CPUS, ...OTHER_MACHINES])(
  'on $name, a quick run of pinning shows five workloads of a pair',
  (machine) => {
    const { screen } = runOf(labs.get('pinning')!, 'npm run lab:pinning -- --quick', machine);
    expect(screen.match(/^ {2}(?!Mandelbrot)\w.*, 2 threads .* [\d.]+ [nµ]s$/gm)).toHaveLength(5);
  },
);
