/** How long a thread waits when it finds the ring full or empty. That decides how much a cached index gains. */

import { shortDuration } from '../../src/io/quantity.ts';
import { isCachedPair } from '../../src/lab/subject-predicates.ts';
import {
  counted,
  type FindingSpec,
  type Findings,
  named,
  outcomeClause,
  pick,
  RATE,
  RETRIES,
  type SectionSpec,
  type SummaryRow,
  sectionFor,
  type TableSpec,
  versus,
} from '../../src/lab.ts';
import { pauseNsOf } from '../../src/results/values/pause-time.ts';
import { inBackend, remarkOnJavaScript } from './javascript.ts';
import { USUAL_PAUSES } from './singles.ts';
import { TEXTBOOK_RING } from './versus-lock.ts';

const section = 'stay-away';
const AT_ONCE = { pauses: 1 };
const USUAL = { pauses: USUAL_PAUSES };

const isTextbook = named(TEXTBOOK_RING);

const WHY = {
  cause:
    'A thread that retries at once finds only a few items or free slots, so few items share each cache-line transfer.',
  count: RETRIES,
};

export const backoff: SectionSpec = sectionFor('ring', {
  id: section,
  title: 'Backoff after a failed attempt',
  question: 'A push finds the ring full, or a pop finds it empty: how long should the thread pause before it retries?',
  setup:
    'A producer and a consumer pass single integers, and each executes a number of pause instructions when it finds the ring full or empty.',
  scenario: 'throughput',
  subjects: (ring) => isCachedPair(ring) || isTextbook(ring),
  backends: { js: 'default' },
  sweep: ({ effort }) => (effort === 'thorough' ? [AT_ONCE, { pauses: 8 }, USUAL, { pauses: 128 }] : [AT_ONCE, USUAL]),
  views: ['sweep'],
  x: 'pauses',
  workload: { over: isCachedPair },
  takeaways: [{ ...WHY, figures: [{ rows: { subjects: isCachedPair, params: USUAL }, than: { params: AT_ONCE } }] }],
});

export const BACKOFF_TABLE: TableSpec = {
  name: 'With and without backoff',
  section,
  quantity: RATE,
  prefersWasm: true,
  bars: 'none',
  rows: [{ subject: TEXTBOOK_RING }, { subject: 'spsc-cached' }],
  columns: [
    { name: 'retrying after 1 pause', params: AT_ONCE },
    { name: `backing off for ${USUAL_PAUSES} pauses`, params: USUAL },
  ],
  isInReportOnly: () => true,
};

/** @param table - it shows spsc-cached with the usual backoff. */
export function backoffFinding(table: TableSpec): FindingSpec {
  return {
    ...WHY,
    table,
    of: 'spsc-cached',
    than: {
      table: BACKOFF_TABLE,
      subject: 'spsc-cached',
      fits: ({ row }) => row.cell.params.pauses === AT_ONCE.pauses,
    },
    compares: (of) => inBackend(of, { change: 'Backoff', of: 'spsc-cached' }),
    remarks: (found) => [gainInJavaScript(found)],
  };
}

function gainInJavaScript(found: Findings): string | undefined {
  const cached = { section, subject: 'spsc-cached' };
  return remarkOnJavaScript(found, { ...cached, params: USUAL }, { ...cached, params: AT_ONCE });
}

/** Says so if the cached ring beats the textbook ring with the backoff, but loses its lead or half of it without. */
export function needsBackoff(found: Findings): string | undefined {
  const [usual, atOnce] = [USUAL, AT_ONCE].map((params) => {
    const [cached, textbook] = ['spsc-cached', TEXTBOOK_RING].map((subject) =>
      pick(found, { section, subject, params, backend: 'wasm' }),
    );
    return versus(found, cached, textbook);
  });
  if (usual?.kind !== 'gain' || atOnce === undefined) return undefined;
  if (atOnce.kind === 'gain' && atOnce.ratio.estimate >= usual.ratio.estimate / 2) return undefined;
  const compared = { setting: 'Without backoff', subject: 'spsc-cached', than: 'the textbook ring' };
  return `${outcomeClause(atOnce, compared)}.`;
}

/** @param home - the section whose raw rings back off. */
export function backoffNote(found: Findings, home: string): string | undefined {
  const raw = { section: home, where: ({ cell }: SummaryRow): boolean => 'pauses' in cell.params };
  const cell = (pick(found, { ...raw, backend: 'wasm' }) ?? pick(found, raw))?.cell;
  if (cell === undefined) return undefined;
  const pauseNs = pauseNsOf(found.record, cell.backend);
  const { pauses } = cell.params;
  const length = pauseNs === undefined ? counted(pauses, 'pause') : shortDuration(pauses * pauseNs);
  return `A thread that finds the ring full or empty backs off for ${length}.`;
}
