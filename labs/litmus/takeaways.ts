/** The lab's main finding, and the answer to each section's question. */
import { listed } from '../../src/io/counted.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Cell, Figure } from '../../src/results/format/schema.ts';
import { backendName } from '../../src/results/text/series-style.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import { countText, outcomesOf, reorderedOf, type SeenOutcome, shareText } from '../../src/results/values/outcomes.ts';
import { casesOf } from './figures.ts';

/** @param figures - the share of reordered outcomes in each case, the largest first. */
export function overtakingSentence([{ cells }]: readonly Figure[], found: Findings): string {
  const cell = cellsOf(found.record).get(cells[0]) as Cell;
  const seen = reorderedOf(cell);
  if (seen?.times)
    return `A plain load overtook an earlier store (store buffering) in ${shareText(seen)} of the runs of the litmus test ${cell.subject} in ${backendName(cell)}`;
  const where = found.cpus < 2 ? 'on this single CPU' : 'in this run';
  return `No plain load overtook an earlier store ${where}. The language allows it all the same`;
}

interface Reordered {
  readonly cell: Cell;
  readonly seen: SeenOutcome;
}

/** Which tests of a section had an outcome that no interleaving explains. */
export function reorderings(section: string): TakeawaySpec {
  return {
    notModelled: 'memory reordering',
    figures: (found) => outcomeCount(found, section),
    sentence([total], found) {
      const reordered = reorderedIn(found, section);
      if (reordered.length > 0) return reorderedSentence(reordered);
      const caveat = found.cpus < 2 ? ', but on one CPU the threads never overlap' : '';
      return `No reordering showed in ${countText(total.estimate)} outcomes${caveat}`;
    },
  };
}

/** Returns `reorderings` with a cause, which is stated only if the run shows as many reorderings as expected. */
export function explainedReorderings(section: string, expected: 'some' | 'none', cause: string): TakeawaySpec[] {
  const takeaway = reorderings(section);
  const figures = (found: Findings): Figure[] => {
    const seen = reorderedIn(found, section).length > 0 ? 'some' : 'none';
    return seen === expected ? outcomeCount(found, section) : [];
  };
  return [{ ...takeaway, figures, cause }, takeaway];
}

function outcomeCount(found: Findings, section: string): Figure[] {
  const total = casesOf(found, section)
    .flatMap(outcomesOf)
    .reduce((sum, { times }) => sum + times, 0);
  const count = { estimate: total, low: total, high: total };
  return total === 0 ? [] : [{ cells: [], label: 'outcomes', quantity: 'outcomes', unit: '', ...count }];
}

/** Returns the cases with a reordered outcome, the most frequent first. */
export function reorderedIn(found: Findings, section: string): Reordered[] {
  return casesOf(found, section)
    .flatMap((cell): Reordered[] => {
      const seen = reorderedOf(cell);
      return seen?.times ? [{ cell, seen }] : [];
    })
    .sort((a, b) => b.seen.times / b.seen.total - a.seen.times / a.seen.total);
}

function reorderedSentence(reordered: readonly Reordered[]): string {
  const forbidden = reordered.filter(({ seen }) => seen.grade === 'forbidden');
  const names = new Set((forbidden.length > 0 ? forbidden : reordered).map(({ cell }) => cell.label ?? cell.subject));
  return `Accesses were reordered in ${listed([...names])}, which the language ${forbidden.length > 0 ? 'forbids' : 'allows'}`;
}
