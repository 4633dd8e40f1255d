/** A noisy estimate of a speedup over one thread may exceed the number of threads. The text that states it must say so. */
import { isDeepStrictEqual } from 'node:util';
import type { Cell, Figure } from '../format/schema.ts';
import type { Cells } from '../text/figure-text.ts';

/** A sentence to append before the final full stop; empty within the limit. */
export function superlinearCaveat({ estimate, low }: Figure, threads: number): string {
  if (Number(estimate.toPrecision(3)) <= threads) return '';
  const cause = (low ?? 0) <= threads ? 'is noise' : 'means that the single thread was slowed down, or had less cache';
  return `. The CPUs allow ${threads}x; the excess ${cause}`;
}

/** For figures of any kind: the caveat of the speedup with the highest lower bound, among those that need one. */
export function superlinearCaveatAmong(figures: readonly Figure[], cells: Cells): string {
  const caveats = figures
    .filter(({ quantity }) => quantity === 'speed')
    .sort((a, b) => (b.low ?? 0) - (a.low ?? 0))
    .map((figure) => {
      const [many, one] = figure.cells.map((id) => cells.get(id));
      return many && one && isSameOnOneThread(many, one) ? superlinearCaveat(figure, many.threads) : '';
    });
  return caveats.find((caveat) => caveat !== '') ?? '';
}

function isSameOnOneThread(many: Cell, one: Cell): boolean {
  const workOf = ({ scenario, subject, backend, params }: Cell): unknown[] => [
    scenario,
    subject,
    backend,
    { ...params, threads: 1 },
  ];
  return many.threads > 1 && one.threads === 1 && isDeepStrictEqual(workOf(many), workOf(one));
}
