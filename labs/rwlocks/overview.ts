import {
  type Advice,
  cellsOf,
  curveOf,
  type Decision,
  type Findings,
  type OverviewSpec,
  outcomeText,
  type Part,
  payingThreads,
  pick,
  type RegisterSpec,
  takeoverOf,
  takeoverText,
  versus,
} from '../../src/lab.ts';
import { adviceSentence, whyKept } from '../../src/results/text/advice-text.ts';

const MUTEX = 'under-futex';
const VALUE = { sections: ['shares', 'value-threads'], params: { readPercent: 99 } };
const LOCKS = { sections: ['choosing-lock', 'lock-threads'] };
/** A simulation cannot run the object. */
const RWLOCK = { ...LOCKS, subject: ['rwlock()', 'rw-ticket'] };

const isWhole = ({ values, control }: RegisterSpec): boolean => values === 'whole' && !control;
const SMALL_VALUE = { usual: { ...VALUE, subject: MUTEX }, rivals: isWhole };

export const overview: OverviewSpec = {
  tables: [
    { ...VALUE, name: 'Time per access to 32 bytes, 99 % reads', byThreads: true, rows: valueRows },
    { ...LOCKS, name: 'Time per 1 µs critical section, 90 % reads', byThreads: true },
  ],
  decide,
};

function valueRows(found: Findings): Part[] {
  const best = takeoverOf(found, SMALL_VALUE)?.rival.cell.subject ?? MUTEX;
  return [...new Set([MUTEX, 'seqlock', 'hazard', best])].map((subject) => ({ subject }));
}

function decide(found: Findings, advice: readonly Advice[]): Decision | undefined {
  const cells = cellsOf(found.record);
  const [reads, mixed] = [99, 50].map((readPercent) =>
    advice.find((one) => one.section === 'shares' && cells.get(one.use[0])?.params.readPercent === readPercent),
  );
  const gain = reads?.gain ?? reads?.closest;
  if (!gain || cells.get(gain.cells[1])?.subject !== MUTEX) return undefined;
  const takeover = takeoverOf(found, SMALL_VALUE);
  const rival = takeover?.rival.cell.subject;
  return {
    headline: takeover
      ? `For a small value that is read in a tight loop, use ${takeoverText(takeover, `a mutex (${MUTEX})`)}`
      : `Use a mutex (${MUTEX}) for a small value: even with 99 % reads, ${whyKept(gain, cells)}`,
    figures: [takeover?.gain ?? gain],
    notes: [
      rival && `${rival} holds a fixed number of integers, and each read or write copies them all.`,
      payingThreads(found, { ...VALUE, subject: rival ?? MUTEX }),
      mixed && adviceSentence(mixed, cells),
      lockAdvice(found),
      payingThreads(found, RWLOCK),
    ],
  };
}

function lockAdvice(found: Findings): string | undefined {
  const usual = curveOf(found, RWLOCK).at(-1);
  if (!usual) return undefined;
  const { subject, threads } = usual.cell;
  const takeover = takeoverOf(found, { usual: RWLOCK });
  if (takeover?.isAtEnd) return `For 1 µs critical sections, use ${takeoverText(takeover, subject)}.`;
  const outcome = versus(found, usual, pick(found, { ...LOCKS, subject: 'mutex()', threads }));
  if (outcome.kind === 'not measured') return undefined;
  const choice = outcome.kind === 'gain' ? subject : 'mutex()';
  return `For 1 µs critical sections, use ${choice}: with ${threads} threads, ${subject} ${outcomeText(outcome, 'mutex()')}. Other lengths: --section vs-mutex.`;
}
