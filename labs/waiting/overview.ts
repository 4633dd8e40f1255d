import {
  atValues,
  clearGain,
  type Decision,
  type Figure,
  type Filter,
  type Findings,
  type OverviewSpec,
  pick,
  statedValue,
} from '../../src/lab.ts';
import { CPU_TIME } from './cpu-time.ts';

const DEFAULT = 'spin-then-park';
const rows = [{ subject: 'pause', name: 'spin (pause)' }, { subject: DEFAULT }, { subject: 'park' }];
const BY_WAIT = { section: 'gap', rows, columns: atValues('gapUs', [3, 10, 30, 100, 1000]), bars: 'none' } as const;

export const overview: OverviewSpec = {
  tables: [
    {
      name: 'After a wait of 100 µs',
      section: 'wake-up',
      rows: [
        ...rows,
        { subject: 'wait-async', name: 'Atomics.waitAsync' },
        { subject: 'message-event', name: 'postMessage' },
      ],
      columns: [{ name: 'latency' }, { name: 'CPU time', quantity: CPU_TIME }],
    },
    { ...BY_WAIT, name: 'Latency, by length of the wait' },
    { ...BY_WAIT, name: 'CPU time, by length of the wait', quantity: CPU_TIME },
    { name: 'Latency of waking the others', section: 'crowded', rows, byThreads: true },
  ],
  decide,
};

function decide(found: Findings): Decision | undefined {
  const gainOf = (filter: Filter, subject: string, than: string): Figure | undefined =>
    clearGain(found, pick(found, { ...filter, subject }), pick(found, { ...filter, subject: than }));
  const [time] = found.figure(pick(found, { section: 'wake-up', subject: DEFAULT }));
  if (!time) return undefined;
  const short = gainOf({ section: 'gap', params: { gapUs: 3 } }, DEFAULT, 'park');
  const parking = gainOf({ section: 'gap', params: { gapUs: 3 } }, 'park', DEFAULT);
  if (parking)
    return {
      headline: `Park at once: even after a wait of 3 µs, that wakes ${statedValue(parking)} as fast as spinning first`,
      figures: [parking],
      notes: [],
    };
  const spinning = gainOf({ section: 'wake-up' }, 'pause', DEFAULT);
  const crowded = gainOf({ section: 'crowded', threads: 'oversubscribed' }, 'park', 'pause');
  const reason = short
    ? `after a wait of 3 µs it wakes ${statedValue(short)} as fast as parking at once`
    : `waking up then takes ${statedValue(time)}`;
  return {
    headline: `Spin briefly, then park: that frees the CPU in long waits, and ${reason}`,
    figures: [time],
    notes: [
      spinning &&
        `Keep spinning only if latency is worth a whole CPU: after 100 µs, that wakes ${statedValue(spinning)} as fast.`,
      crowded && `Park when threads share CPUs: spinning then takes ${statedValue(crowded)} as long.`,
    ],
  };
}
