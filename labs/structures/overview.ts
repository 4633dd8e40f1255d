import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Decision, OverviewSpec } from '../../src/lab/conclude/overview.ts';
import { clearGain, pick } from '../../src/lab/conclude/pick.ts';
import { RATE } from '../../src/lab/conclude/quantities.ts';
import { objectUsage } from '../../src/lab/conclude/usage.ts';
import type { Advice } from '../../src/results/format/schema.ts';
import { adviceSentence } from '../../src/results/text/advice-text.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import { cellsOf } from '../../src/results/text/words.ts';

const CHOICE = { quantity: RATE, columns: [{}] };

export const overview: OverviewSpec = {
  tables: [
    { ...CHOICE, name: 'Queue: half push, half pop', section: 'choosing-queue' },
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
  const [gain, rawGain] = [clearGain(found, usual, locked), clearGain(found, raw, usual)];
  const reason = gain
    ? `its mpmc-vyukov is ${statedValue(gain)} as fast as a mutex`
    : 'a mutex is not significantly faster';
  return {
    headline: `Use ring() for several producers or consumers: with ${usual.cell.threads} threads, ${reason}`,
    figures: found.figure(usual, locked),
    notes: [
      rawGain && `The raw mpmc-vyukov is ${statedValue(rawGain)} as fast as ring(), but cannot wait or close.`,
      ...advice.filter((one) => one.section !== section).map((one) => adviceSentence(one, cellsOf(found.record))),
    ],
    code: objectUsage('ring', 'queue', '{ producers: 2, consumers: 2 }'),
  };
}
