import { confidence } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Decision, OverviewSpec } from '../../src/lab/conclude/overview.ts';
import { clearGain, pick } from '../../src/lab/conclude/pick.ts';
import { RATE } from '../../src/lab/conclude/quantities.ts';
import { objectUsage } from '../../src/lab/conclude/usage.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import { LOST_SHARE } from './lost-share.ts';

const SHARDED = { subject: ['counter()', 'per-thread'] };
const ONE_WORD = { subject: ['counter(fetch-add)', 'fetch-add'] };
const rows = [SHARDED, { subject: ['counter(striped)', 'striped'] }, ONE_WORD];
const ADDING = { section: 'adding', threads: 'one-per-cpu' } as const;
const READING = { section: 'read-heavy' };

export const overview: OverviewSpec = {
  tables: [
    { name: 'Additions', quantity: RATE, rows, columns: [ADDING, { ...ADDING, threads: 1 }] },
    { name: 'Calls, of which 99 % read', quantity: RATE, rows, columns: [READING] },
  ],
  decide,
};

function decide(found: Findings): Decision | undefined {
  const [sharded, oneWord] = [SHARDED, ONE_WORD].map((one) => pick(found, { ...ADDING, ...one }));
  if (!sharded || !oneWord) return undefined;
  const gain = clearGain(found, sharded, oneWord);
  const reading = clearGain(found, pick(found, { ...READING, ...ONE_WORD }), pick(found, { ...READING, ...SHARDED }));
  const [lost] = found.figure(pick(found, { ...ADDING, section: 'lost-updates' }), undefined, {}, LOST_SHARE);
  const reason = gain
    ? `its per-thread shards are ${statedValue(gain)} as fast as one atomic word${confidence(gain, found)}`
    : 'this run shows no clear gain over one atomic word';
  return {
    headline: `Use counter() if you almost never read it: with ${sharded.cell.threads} threads, ${reason}`,
    figures: found.figure(sharded, oneWord),
    notes: [
      reading
        ? `If you mostly read, use counter({ algorithm: 'fetch-add' }): it is ${statedValue(reading)} as fast as the default, whose reads sum all shards.`
        : 'Its reads sum all shards, so they cost more than its additions.',
      lost?.estimate > 0 && `Never count without atomics: ${statedValue(lost)} of the additions were lost.`,
    ],
    code: objectUsage('counter', 'hits'),
  };
}
