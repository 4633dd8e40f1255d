import type { Rows } from '../../src/lab/conclude/findings.ts';
import { eachOf, type Measured, nextOver, type Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import { LAN } from '../../src/results/values/network-latencies.ts';

const SECOND_NS = 1e9;
/** The reply from the other side of the Earth. */
const FAR_NS = 200e6;

/** Rungs are far apart: what counts is which one it is. */
const within = 3;
const notModelled = 'JavaScript';

const CALLS = { section: 'calls', backend: 'js' } as const;
const THREE = ['piscina-task', 'tcp-loopback', 'new-worker'];
const call = (name: string): Rows => ({ ...CALLS, subjects: named(name) });
const HOP: Measured = { rows: { section: 'hop', backend: 'js' } };

const farOverCall: Measured = (found) =>
  found.select(call('function-call'), '', 'js').flatMap((row) =>
    found.figure(row).map(({ estimate, low, high, ...figure }) => ({
      ...figure,
      unit: 'x',
      estimate: FAR_NS / estimate,
      low: high && FAR_NS / high,
      high: low && FAR_NS / low,
    })),
  );

export default {
  1: [{ asks: 'time', within, of: HOP }],
  2: [{ asks: 'time', within, of: { rows: { section: 'wake-ups', subjects: named('park'), backend: 'js' } } }],
  3: [
    { part: 'ranking', asks: 'ranking', among: eachOf(THREE, CALLS) },
    {
      part: 'second / first',
      asks: 'factor',
      within,
      of: nextOver({ ...CALLS, subjects: named(...THREE) }, 0),
      notModelled,
    },
    {
      part: 'third / second',
      asks: 'factor',
      within,
      of: nextOver({ ...CALLS, subjects: named(...THREE) }, 1),
      notModelled,
    },
  ],
  4: [
    {
      part: 'new worker',
      asks: 'time',
      within,
      times: SECOND_NS,
      of: { rows: call('new-worker'), than: call('function-call'), quantity: COST },
    },
    { part: 'reply', asks: 'time', within, times: SECOND_NS, of: farOverCall, notModelled },
  ],
  5: [
    {
      asks: 'factor',
      within,
      of: {
        rows: { section: 'atomics', params: { state: 3 }, backend: 'js' },
        than: { params: { state: 0 } },
        quantity: COST,
      },
    },
  ],
  6: [
    { part: 'spinning thread', asks: 'time', within, times: 9 * 2, of: HOP },
    { part: 'Piscina', asks: 'time', within, times: 9, of: { rows: call('piscina-task') } },
    {
      part: 'LAN',
      asks: 'time',
      within,
      times: 9,
      of: () => [
        { cells: [], label: LAN.name, quantity: 'cost', unit: 'ns', estimate: LAN.ns, low: LAN.ns, high: LAN.ns },
      ],
    },
  ],
} satisfies Predictions;
