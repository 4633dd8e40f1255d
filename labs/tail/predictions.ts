import type { Params } from '../../src/contract.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Measured, Prediction, Predictions } from '../../src/lab/conclude/predictions.ts';
import { type Quantity, TAIL } from '../../src/lab/conclude/quantities.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { EXTRA_LOAD, MEAN_OF_P99S, SLOW_SHARE } from './laws.ts';
import { lackedPreciseTimer, lackedFinerTimer as lacks } from './timer.ts';

const HEDGED = { backups: 1, copyAfterUs: 1460 };
const DOUBLED = { backups: 1, copyAfterUs: 0 };

const of = (section: string, params: Params, quantity: Quantity): Measured => ({ rows: { section, params }, quantity });
const slow = (servers: number): Measured => of('fan-out', { servers }, SLOW_SHARE);

const p99 = (part: string, params: Params): Prediction => ({
  part,
  asks: 'time',
  lacks,
  of: of('hedging', params, TAIL),
});
const more = (params: Params): Prediction => ({
  part: 'more requests, in 100',
  asks: 'of 100',
  lacks: params.copyAfterUs > 0 ? lackedPreciseTimer : lacks,
  of: of('hedging', params, EXTRA_LOAD),
});

export default {
  1: [{ asks: 'of 100', within: 3, lacks, of: slow(4) }],
  2: [p99('p99 without copies', { backups: 0 }), p99('p99 with copies', HEDGED), more(HEDGED)],
  3: [{ asks: 'time', within: 5, of: of('omission', { waits: 1, fromSchedule: 0 }, TAIL) }],
  4: [
    { part: '32 servers', asks: 'of 100', within: 1.5, lacks, of: slow(32) },
    { part: 'servers for half', asks: 'number', within: 1.5, lacks, of: serversForHalf },
  ],
  5: [p99('p99 with both at once', DOUBLED), more(DOUBLED)],
  6: [
    { asks: 'choice', lacks, of: of('averages', {}, MEAN_OF_P99S), among: { more: { above: 1 }, less: { below: 1 } } },
  ],
} satisfies Predictions;

/** By the law, from the share of single replies that were slow. */
function serversForHalf(found: Findings): Figure[] {
  return found.select({ params: { servers: 1 } }, 'fan-out', 'js').flatMap((row) =>
    found.figure(row, undefined, {}, SLOW_SHARE).map(({ estimate, low, high, ...figure }) => {
      const servers = (share: number) => Math.log(0.5) / Math.log(1 - share);
      return {
        ...figure,
        unit: '',
        estimate: servers(estimate),
        low: high && servers(high),
        high: low && servers(low),
      };
    }),
  );
}
