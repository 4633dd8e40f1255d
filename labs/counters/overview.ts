import {
  confidence,
  type Decision,
  type Findings,
  named,
  type OverviewSpec,
  objectUsage,
  outcomeText,
  payingThreads,
  pick,
  RATE,
  statedValue,
  takeoverOf,
  takeoverText,
  usageOf,
  versus,
} from '../../src/lab.ts';
import { LOST_SHARE } from './lost-share.ts';

const SHARDED = { subject: ['counter()', 'per-thread'] };
const ONE_WORD = { subject: ['counter(fetch-add)', 'fetch-add'] };
const rows = [SHARDED, { subject: ['counter(striped)', 'striped'] }, ONE_WORD];
const ADDING = { section: 'adding', threads: 'one-per-cpu' } as const;
const READING = { section: 'read-heavy' };

export const overview: OverviewSpec = {
  tables: [
    { name: 'Additions', section: 'adding', quantity: RATE, rows, byThreads: true },
    { name: 'Calls, of which 99 % read', quantity: RATE, rows, columns: [READING] },
  ],
  decide,
};

function decide(found: Findings): Decision | undefined {
  const [sharded, oneWord] = [SHARDED, ONE_WORD].map((one) => pick(found, { ...ADDING, ...one }));
  if (!sharded || !oneWord) return undefined;
  const usual = { section: 'adding', ...SHARDED };
  const takeover = takeoverOf(found, {
    usual,
    rivals: named(...rows.flatMap((row) => pick(found, { ...ADDING, ...row })?.cell.subject ?? [])),
  });
  const reading = versus(found, pick(found, { ...READING, ...ONE_WORD }), pick(found, { ...READING, ...SHARDED }));
  const [lost] = found.figure(pick(found, { ...ADDING, section: 'lost-updates' }), undefined, {}, LOST_SHARE);
  const notes = [
    payingThreads(found, usual),
    payingThreads(found, { section: 'adding', ...ONE_WORD }),
    reading.kind === 'gain'
      ? `If you mostly read, use counter({ algorithm: 'fetch-add' }): it ${outcomeText(reading, 'the default')}, whose reads sum all shards.`
      : 'The default’s reads sum all shards, so they cost more than its additions.',
    lost?.estimate > 0 && `Never count without atomics: ${statedValue(lost)} of the additions were lost.`,
  ];
  if (takeover?.isAtEnd)
    return {
      headline: `Use ${takeoverText(takeover, sharded.cell.subject)}`,
      figures: [takeover.gain],
      notes,
      code: usageOf(found.subject(takeover.rival), takeover.rival.cell) ?? undefined,
    };
  const adding = versus(found, sharded, oneWord);
  if (adding.kind === 'loss' || adding.kind === 'not measured') return undefined;
  const interval = adding.kind === 'gain' ? confidence(adding.figure, found) : '';
  return {
    headline: `Use counter() if you almost never read it: with ${sharded.cell.threads} threads, a shard per thread ${outcomeText(adding, 'one atomic word')}${interval}`,
    figures: found.figure(sharded, oneWord),
    notes,
    code: objectUsage('counter', 'hits'),
  };
}
