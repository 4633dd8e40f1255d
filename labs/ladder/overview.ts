import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { OverviewSpec, Part } from '../../src/lab/conclude/overview.ts';
import { eachCase } from '../../src/lab/conclude/overview.ts';
import { pick } from '../../src/lab/conclude/pick.ts';

const SECTIONS = ['calls', 'plain', 'atomics', 'hop', 'wake-ups'];

export const overview: OverviewSpec = {
  tables: [{ name: 'Latency', bars: 'log', rows: rungs }],
};

function rungs(found: Findings): Part[] {
  const timeOf = (part: Part): number => Number(pick(found, part)?.perOpNs);
  return SECTIONS.flatMap((section) => eachCase({ section })(found)).sort((a, b) => timeOf(a) - timeOf(b));
}
