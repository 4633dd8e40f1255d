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
export function headlineOf([{ cells }]: readonly Figure[], found: Findings): string {
  const cell = cellsOf(found.record).get(cells[0]) as Cell;
  const seen = reorderedOf(cell);
  if (seen?.times)
    return `Use atomics to order accesses between threads: a plain load visibly overtook an earlier store in ${shareText(seen)} of the runs of the test ${cell.subject} in ${backendName(cell)}`;
  const where = found.cpus < 2 ? 'on this single CPU' : 'in this run';
  return `No plain load overtook an earlier store ${where}. The language allows it, so use atomics anyway`;
}

interface Reordered {
  readonly cell: Cell;
  readonly seen: SeenOutcome;
}

/**
 * Which tests of a section had an outcome that no interleaving explains, and how often.
 * @param ifNone - answers the section's question where there was none.
 */
export function reorderings(section: string, ifNone: string = 'None occurred'): TakeawaySpec {
  return {
    notModelled: 'memory reordering',
    figures(found) {
      const total = casesOf(found, section)
        .flatMap(outcomesOf)
        .reduce((sum, { times }) => sum + times, 0);
      const count = { estimate: total, low: total, high: total };
      return total === 0 ? [] : [{ cells: [], label: 'outcomes', quantity: 'outcomes', unit: '', ...count }];
    },
    sentence([total], found) {
      const reordered = casesOf(found, section)
        .flatMap((cell): Reordered[] => {
          const seen = reorderedOf(cell);
          return seen?.times ? [{ cell, seen }] : [];
        })
        .sort((a, b) => b.seen.times / b.seen.total - a.seen.times / a.seen.total);
      if (reordered.length > 0) return `${reorderedSentence(reordered)}${compilerNote(reordered, found)}`;
      const caveat = found.cpus < 2 ? '. On one CPU the threads never overlap, so that proves little' : '';
      return `${ifNone}: an interleaving of the accesses explains each of the ${countText(total.estimate)} outcomes${caveat}`;
    },
  };
}

/** x86 is TSO: of two accesses to memory, it reorders only a store and a later load. */
function compilerNote(reordered: readonly Reordered[], { record }: Findings): string {
  const [arch] = record.machine.profile.split('|');
  if (arch !== 'x64') return '';
  // A forbidden outcome may be a fault of the test.
  const allowed = new Set(reordered.filter(({ seen }) => seen.grade === 'interesting').map(({ cell }) => cell.subject));
  const names = [...allowed].filter((name) =>
    record.subjects.some((test) => test.name === name && test.facts.reorders !== 'store-load'),
  );
  return names.length === 0
    ? ''
    : `. The only reordering that an x86 CPU shows is a load before an earlier store, so the compiler reordered ${listed(names)}`;
}

function reorderedSentence(reordered: readonly Reordered[]): string {
  const tests = [...Map.groupBy(reordered, ({ cell }) => cell.label ?? cell.subject)].map(
    ([name, cases]) =>
      `${name} (${cases.map(({ cell, seen }) => `${shareText(seen)} in ${backendName(cell)}`).join(', ')})`,
  );
  const forbidden = reordered.filter(({ cell }) =>
    outcomesOf(cell).some(({ grade, times }) => grade === 'forbidden' && times > 0),
  );
  const names = [...new Set(forbidden.map(({ cell }) => cell.label ?? cell.subject))];
  const verdict =
    names.length > 0
      ? `The language forbids those of ${listed(names)}`
      : 'The language allows them; the report grades them “interesting”';
  return `Outcomes that no interleaving explains occurred in ${listed(tests)}. ${verdict}`;
}
