import {
  type Advice,
  cellsOf,
  clearGain,
  type Decision,
  type Findings,
  type OverviewSpec,
  objectUsage,
  outcomeText,
  payingThreads,
  pick,
  RATE,
  statedValue,
  versus,
} from '../../src/lab.ts';
import { adviceSentence } from '../../src/results/text/advice-text.ts';

const QUEUES = { sections: ['choosing-queue', 'queue-threads', 'queue'] };
const CHOICE = { quantity: RATE, columns: [{}] };

export const overview: OverviewSpec = {
  tables: [
    { ...QUEUES, name: 'Queue: half push, half pop', quantity: RATE, byThreads: true },
    { ...CHOICE, name: 'Stack under constant load', section: 'choosing-stack' },
    { ...CHOICE, name: 'Deque under constant stealing', section: 'choosing-deque' },
    { ...CHOICE, name: 'Map with 90 % gets', section: 'choosing-map' },
  ],
  decide,
};

function decide(found: Findings, advice: readonly Advice[]): Decision | undefined {
  const section = 'choosing-queue';
  const [usual, locked, raw] = ['ring(mpmc-vyukov)', 'ring(mpmc-mutex)', 'mpmc-vyukov'].map((subject) =>
    pick(found, { section, subject }),
  );
  if (!usual || !locked || clearGain(found, locked, usual)) return undefined;
  const rawGain = clearGain(found, raw, usual);
  const reason = `its mpmc-vyukov ${outcomeText(versus(found, usual, locked), 'a mutex')}`;
  return {
    headline: `Use ring() for several producers or consumers: with ${usual.cell.threads} threads, ${reason}`,
    figures: found.figure(usual, locked),
    notes: [
      payingThreads(found, { ...QUEUES, subject: usual.cell.subject }, 'one ring'),
      rawGain && `The raw mpmc-vyukov is ${statedValue(rawGain)} as fast as ring(), but cannot wait or close.`,
      ...advice.filter((one) => one.section !== section).map((one) => adviceSentence(one, cellsOf(found.record))),
    ],
    code: objectUsage('ring', 'queue', '{ producers: 2, consumers: 2 }'),
  };
}
