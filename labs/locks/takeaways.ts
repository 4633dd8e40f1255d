/** The findings of the lock lab that no generic one gives. */
import type { LockSpec } from '../../src/contract.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { bothValues, confidence, contrast } from '../../src/lab/conclude/contrast.ts';
import type { Findings, Rows } from '../../src/lab/conclude/findings.ts';
import { medianOf } from '../../src/lab/conclude/quantities.ts';
import { isObject, isPlainTicket } from '../../src/lab/subject-predicates.ts';
import type { Cell, Figure } from '../../src/results/format/schema.ts';
import { listed } from '../../src/results/text/advice-text.ts';
import { figureValue, statedValue } from '../../src/results/text/figure-text.ts';
import { exactDuration } from '../../src/results/text/param-text.ts';
import { backendName } from '../../src/results/text/series-style.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import { outcomeOfGain } from '../../src/results/values/contest.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { backsOff, isFutex } from './subjects.ts';

const CHANGED_HANDS = medianOf('changed-hands', 'share', ({ figures }) => figures?.changedHands ?? Number.NaN);
const CLOCK = medianOf('clock-read', 'ns', ({ figures }) => figures?.clockNs ?? Number.NaN);

function casesOf({ cells }: Figure, { record }: Findings): Cell[] {
  return cells.map((id) => cellsOf(record).get(id) as Cell);
}

/** The headline of the map. @param gains - over the baseline, one for each workload. */
export function mapHeadline(gains: readonly Figure[], found: Findings): string {
  const wins = gains.filter((gain) => outcomeOfGain(gain) === 'challenger');
  const [most] = (wins.length > 0 ? wins : gains).toSorted((a, b) => b.estimate - a.estimate);
  const [best, baseline] = casesOf(most, found);
  const [inside, outside] = [best.params.insideNs, best.params.outsideNs].map(exactDuration);
  const gain = `${best.subject} is ${statedValue(most)} as fast, with ${inside} inside the lock and ${outside} outside`;
  const open = gains.filter((one) => outcomeOfGain(one) === 'open').length;
  const undecided = open === 0 ? '' : `, but ${open} ${open === 1 ? 'is' : 'are'} inconclusive`;
  return wins.length === 0
    ? `No measured lock is significantly faster than ${baseline.subject} in any of ${gains.length} workloads${undecided}. At best, ${gain}`
    : `Another lock is significantly faster than ${baseline.subject} in ${wins.length} of ${gains.length} workloads. At best, ${gain}`;
}

/** The rows in the first backend that has one for each. */
function firstOf(found: Findings, section: string, ...wanted: readonly Rows<LockSpec>[]) {
  const backends = (['wasm', 'js'] as const).map((backend) =>
    wanted.flatMap((rows) => found.select(rows, section, backend)),
  );
  return backends.find(({ length }) => length === wanted.length) ?? [];
}

/** What FIFO order costs, beside the share of handoffs that explains it. */
export const handoffShares: TakeawaySpec<LockSpec> = {
  figures(found) {
    const rows = firstOf(found, 'contended', { subjects: isPlainTicket }, { subjects: isFutex });
    const shares = rows.flatMap((row) => found.figure(row, undefined, {}, CHANGED_HANDS));
    return shares.length === 2 ? shares : [];
  },
  sentence(shares, found) {
    const [one, other] = shares.map((share) => `${figureValue(share)} with ${casesOf(share, found)[0].subject}`);
    return `The share of acquisitions that change hands is ${one}, and ${other}`;
  },
};

/** The locks that back off and change hands in fewer than half of their acquisitions, fastest first. */
export function seldomHandedOver(found: Findings): SummaryRow[] {
  const [wasm, js] = (['wasm', 'js'] as const).map((backend) => found.rows('contended', backend, backsOff));
  return (wasm.length > 0 ? wasm : js).filter(
    (row) => (CHANGED_HANDS.measure(found, row, undefined)?.estimate ?? 0) < 0.5,
  );
}

export const uncontendedCost: TakeawaySpec<LockSpec> = {
  figures: [{ rows: { subjects: (lock) => isObject(lock) || isFutex(lock) || isPlainTicket(lock) } }],
  sentence(figures, found) {
    const byBackend = Map.groupBy(figures, (figure) => backendName(casesOf(figure, found)[0]));
    const parts = [...byBackend].toReversed().map(([backend, own]) => {
      const times = own.map((figure) => `${figureValue(figure)} with ${casesOf(figure, found)[0].subject}`);
      return `${listed(times)} in ${backend}`;
    });
    return `An acquisition and its release take ${parts.join('; ')}`;
  },
};

export const handoffLatency: TakeawaySpec<LockSpec> = {
  figures(found) {
    const [ticket] = firstOf(found, 'handover', { subjects: isPlainTicket });
    const figures = [...found.figure(ticket), ...found.figure(ticket, undefined, {}, CLOCK)];
    return figures.length === 2 ? figures : [];
  },
  sentence([latency, clock], found) {
    const [cell] = casesOf(latency, found);
    const handoff = `In ${backendName(cell)}, after a critical section of ${exactDuration(cell.params.insideNs)}, a handoff of ${cell.subject} takes ${figureValue(latency)}${confidence(latency, found)}`;
    return `${handoff}. Each of its samples contains one clock read of ${figureValue(clock)}, which is subtracted; its variation remains in the result`;
  },
};

/** The same two locks with the shortest and the longest critical section. */
export const lengthMatters: TakeawaySpec<LockSpec> = {
  figures(found) {
    const lengths = found.rows('section-length', 'wasm').map(({ cell }) => cell.params.insideNs);
    const [short, long] = [Math.min(...lengths), Math.max(...lengths)].map((insideNs) => {
      const rows = [isPlainTicket, isFutex].map((subjects) => ({ subjects, params: { insideNs } }));
      const [ticket, futex] = firstOf(found, 'section-length', ...rows);
      return contrast(found, ticket, futex);
    });
    return short.length > 0 && long.length > 0 ? [...short, ...long] : [];
  },
  sentence(figures, found) {
    const [short, long] = [figures.slice(0, 3), figures.slice(3)];
    const [ticket, futex] = casesOf(short[0], found);
    const at = ([ratio]: readonly Figure[]): string => exactDuration(casesOf(ratio, found)[0].params.insideNs);
    const first = `${ticket.subject} takes ${statedValue(short[0])} as long as ${futex.subject} (${bothValues(short)})`;
    return `In ${backendName(ticket)}, with a critical section of ${at(short)}, ${first}; with one of ${at(long)}, ${statedValue(long[0])} as long (${bothValues(long)})`;
  },
};
