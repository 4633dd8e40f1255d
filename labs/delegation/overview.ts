import {
  type Advice,
  atValues,
  cellsOf,
  clearGain,
  type Decision,
  type Findings,
  named,
  type OverviewSpec,
  objectUsage,
  pick,
  statedValue,
  takeoverOf,
  takeoverText,
} from '../../src/lab.ts';
import { outcomeOf, whyKept } from '../../src/results/text/advice-text.ts';

const MUTEX = 'inside-futex';
const rows = [
  { subject: MUTEX, name: `mutex (${MUTEX})` },
  { subject: 'flat-combining' },
  { subject: 'ffwd', name: 'server thread (ffwd)' },
];

export const overview: OverviewSpec = {
  tables: [
    { name: 'Time per 50 ns critical section', rows, columns: [{ section: 'choosing' }] },
    { name: 'Empty critical sections', section: 'threads', rows, byThreads: true },
    {
      name: 'By length, in a tight loop',
      section: 'section-length',
      rows,
      columns: atValues('insideNs', [0, 100, 1000, 10_000]),
    },
    { name: 'Empty critical sections, oversubscribed', rows, columns: [{ section: 'crowded' }] },
  ],
  decide,
};

function decide(found: Findings, advice: readonly Advice[]): Decision | undefined {
  const mutex = pick(found, { section: 'choosing', subject: MUTEX });
  const choice = advice.find(({ section }) => section === 'choosing');
  const gain = choice?.gain ?? choice?.closest;
  if (!mutex || !gain) return undefined;
  const cells = cellsOf(found.record);
  const subject = cells.get(gain.cells[0])?.subject ?? '';
  const loss = clearGain(
    found,
    pick(found, { section: 'crowded', subject: MUTEX }),
    pick(found, { section: 'crowded', subject }),
  );
  const takeover = takeoverOf(found, {
    usual: { section: 'threads', subject: MUTEX },
    rivals: named(...rows.map((row) => row.subject)),
  });
  const { threads, simulated } = mutex.cell;
  const pays = outcomeOf(gain) === 'faster';
  return {
    headline: pays
      ? `Use a mutex unless it is the bottleneck: with ${threads} threads and short critical sections, ${subject} is ${statedValue(gain)} as fast`
      : `With ${threads} threads, use a mutex for short critical sections: ${whyKept(gain, cells)}`,
    figures: [...found.figure(mutex), gain],
    notes: [
      pays && choice?.note,
      takeover && `For empty critical sections, use ${takeoverText(takeover, 'the mutex')}.`,
      loss &&
        `Do not delegate when threads share CPUs: ${subject} then takes ${statedValue(loss)} as long as the mutex.`,
      !pays && !simulated && 'Delegation is made for many contending threads: try --machine xeon-2s.',
    ],
    code: objectUsage('mutex', 'lock'),
  };
}
