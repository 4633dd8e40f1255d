/** How a barrier's cost grows with the number of threads, held against the two laws where they are furthest apart. */
import type { Backend, BarrierSpec } from '../../src/contract.ts';
import type { Bounds, TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import type { Cell, Figure } from '../../src/results/format/schema.ts';
import { answerSentence, cellsOf } from '../../src/results/text/words.ts';
import { cpusOf } from '../../src/results/values/usable-cpus.ts';
import { type Growth, whereLawsDiffer } from './laws.ts';

const BACKENDS: readonly Backend[] = ['wasm', 'js'];

type BoundsOf = (growth: Growth, floor: number) => Bounds;

/** Oversubscribed threads against one per CPU, which says nothing about the two laws. */
export function oversubscriptionOf(
  barriers: readonly ((barrier: BarrierSpec) => boolean)[],
): TakeawaySpec<BarrierSpec> {
  return {
    figures: barriers.map((subjects) => ({
      rows: { subjects, threads: 'oversubscribed' },
      than: { threads: 'same-cpus' },
      quantity: COST,
    })),
    sentence(figures, { record }) {
      const cells = cellsOf(record);
      const cell = cells.get(figures[0].cells[0]) as Cell;
      const factors = answerSentence({ question: '', answer: '', figures: [...figures] }, cells);
      return `${factors} The ${cell.threads} threads share ${cpusOf(cell, record)} CPUs, so this is the cost of oversubscription, not the growth that the model describes`;
    },
  };
}

/** From the fewer to the more threads, each with a CPU, in every barrier that fits. */
export function growthOf(found: Findings, fits: (barrier: BarrierSpec) => boolean, bounds: BoundsOf): Figure[] {
  return BACKENDS.flatMap((backend) => {
    const rows = found.rows<BarrierSpec>('episodes', backend, fits).filter(({ cell }) => cell.threads <= found.cpus);
    return [...Map.groupBy(rows, ({ cell }) => cell.subject).values()].flatMap((curve) => {
      const growth = whereLawsDiffer(curve.map(({ cell }) => cell.threads));
      if (growth === null) return [];
      const [few, many] = [growth.from, growth.to].map((count) => curve.find(({ cell }) => cell.threads === count));
      return found.figure(many, few, { required: bounds(growth, found.floor) }, COST);
    });
  });
}
