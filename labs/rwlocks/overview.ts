import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Decision, OverviewSpec } from '../../src/lab/conclude/overview.ts';
import type { Advice } from '../../src/results/format/schema.ts';
import { adviceSentence, outcomeOf, whyKept } from '../../src/results/text/advice-text.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import { cellsOf } from '../../src/results/text/words.ts';

const MUTEX = 'under-futex';
const MOSTLY_READS = { name: '99 % reads', section: 'shares', params: { readPercent: 99 } };
const HALF_READS = { name: '50 % reads', section: 'shares', params: { readPercent: 50 } };

export const overview: OverviewSpec = {
  tables: [{ name: 'Time per access to a 32-byte value', columns: [MOSTLY_READS, HALF_READS] }],
  decide,
};

function decide(found: Findings, advice: readonly Advice[]): Decision | undefined {
  const cells = cellsOf(found.record);
  const [reads, mixed] = [MOSTLY_READS, HALF_READS].map(({ section, params }) =>
    advice.find((one) => one.section === section && cells.get(one.use[0])?.params.readPercent === params.readPercent),
  );
  const gain = reads?.gain ?? reads?.closest;
  if (!reads || !gain || cells.get(gain.cells[1])?.subject !== MUTEX) return undefined;
  const rival = cells.get(gain.cells[0])?.subject;
  const pays = outcomeOf(gain) === 'faster';
  return {
    headline: pays
      ? `Use a mutex (${MUTEX}) for a small value, unless reading it is your bottleneck: with 99 % reads of 32 bytes, ${rival} is ${statedValue(gain)} as fast`
      : `Use a mutex (${MUTEX}) for a small value: even with 99 % reads, ${whyKept(gain, cells)}`,
    figures: [gain],
    notes: [
      pays && `${rival} holds a fixed number of integers, and each read or write copies them all.`,
      mixed && adviceSentence(mixed, cells),
      'To choose between rwlock() and mutex() for longer critical sections, add --section vs-mutex.',
    ],
  };
}
