/** The takeaway of the section that a large machine adds for the oversubscribed cases of a curve. */
import { cpusOf } from '../../results/values/usable-cpus.ts';
import type { TakeawaySpec } from './claims.ts';
import { COST } from './quantities.ts';

/** The cases that lose least and most against a thread on each of their CPUs; the cases' times where the run lacks those. */
export function oversubscriptionCost(section: string): TakeawaySpec {
  return {
    figures(found) {
      const rows =
        (['wasm', 'js'] as const).map((backend) => found.rows(section, backend)).find(({ length }) => length > 0) ?? [];
      const most = Math.max(...rows.map(({ cell }) => cell.threads));
      const crowded = rows.filter(({ cell }) => cell.threads === most && most > cpusOf(cell, found.record));
      const costs = crowded
        .flatMap((row) => {
          const seated = found.counterpart(row, {}, { threads: 'same-cpus' }, section);
          return seated ? found.figure(row, seated, {}, COST) : [];
        })
        .sort((a, b) => a.estimate - b.estimate);
      if (costs.length === 0) return crowded.flatMap((row) => found.figure(row));
      return costs.filter((_, at) => at === 0 || at === costs.length - 1);
    },
  };
}
