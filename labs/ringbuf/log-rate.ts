/** Log records at an ordinary rate, and the finding that sets this beside their highest rate. */
import { EXAMPLES } from '../../bench/messages/examples.ts';
import { loopFor } from '../../bench/messages/loops.ts';
import { supportsCause } from '../../src/lab/conclude/causes.ts';
import {
  counted,
  type Findings,
  named,
  outcomeClause,
  pick,
  type QuestionSpec,
  type SectionSpec,
  type Statement,
  type SummaryRow,
  sectionFor,
  type TableSpec,
} from '../../src/lab.ts';
import { isRankable } from '../../src/results/caveats/ranking-rule.ts';
import { LOG_RECORDS, MESSAGES_TABLE, sectionsFor } from './messages.ts';
import { BATCH_NS, caseName, TOTAL_CPU, workloadsIn } from './own-message/cases.ts';
import { costOutcome, overPostMessage } from './own-message/comparison.ts';
import { MEDIAN_LATENCY, unlessSaturated } from './own-message/tables.ts';

const section = 'log-rate';
const RECORDS_PER_SECOND = 50_000;
/** If a delay divides the CPU time by more than this, the wake-ups were most of it. */
const MIN_WAKE_UP_RATIO = 2;
const { shape } = EXAMPLES[LOG_RECORDS];
const takeaways = [overPostMessage(shape, { atRate: section })];

export const LOG_RATE_LOOP = await loopFor('load.ts', { name: section, source: LOG_RECORDS, shape });

export const logRate: SectionSpec = sectionFor('ring', {
  id: section,
  title: 'Log records at a fixed rate',
  question: 'How much CPU time does a log record cost far below full speed, and how long does it take to arrive?',
  setup: 'A producer sends evenly spaced log records, and a consumer receives them in its event loop.',
  scenario: section,
  effort: 'default',
  lacks: ({ tickMs }) => (tickMs ? 'a timer that can wait for 1 ms' : undefined),
  subjects: named('post-message', 'channel()'),
  sweep: () => [0, BATCH_NS].map((batchNs) => ({ itemsPerSecond: RECORDS_PER_SECOND, batchNs })),
  label: (params, way) => caseName({ subject: way.name, params }, shape),
  views: ['load'],
  takeaways,
  workload: { takeaways, views: ['load'], isPreferred: (typed) => typed.has('batchNs') },
});

const COSTS = {
  namesBackend: true,
  bars: 'none',
  columns: [
    { name: 'CPU time', quantity: TOTAL_CPU, isMain: true },
    { name: 'median latency', quantity: MEDIAN_LATENCY, text: unlessSaturated },
  ],
  valuesAre: 'per record',
  rows: (found: Findings) =>
    workloadsIn(found, section).flatMap(({ name, cases }) =>
      cases.map(({ cell }) => ({
        name: caseName(cell, shape),
        ...(name && { group: name }),
        where: (row: SummaryRow) => row.cell.id === cell.id,
      })),
    ),
  reportNote: () =>
    'The records are evenly spaced. The CPU time is that of both threads. Latency counts from when a record was due.',
} as const;

export const LOG_RATE_TABLE: TableSpec = {
  ...COSTS,
  id: 'log-rate',
  name: `${counted(RECORDS_PER_SECOND, 'log record')} per second`,
  section,
  namedParams: ['itemsPerSecond', 'batchNs', 'maxDelayNs'],
};

/** With the values of `--param`, which its title adds. */
export const CUSTOM_LOG_RATE_TABLE: TableSpec = {
  ...COSTS,
  name: logRate.title,
  section: sectionsFor(section).slice(1),
  namedParams: ['batchNs', 'maxDelayNs'],
};

export const LOG_RECORD_FINDING: QuestionSpec = {
  table: MESSAGES_TABLE,
  of: { subject: 'channel()', fits: isLogRecord },
  than: { subject: 'post-message', fits: isLogRecord },
  answer: ({ statement }, found) => ({
    ...statement({ setting: 'For log records at full speed', subject: 'channel()', than: 'postMessage' }),
    ...atRate(found),
  }),
};

function isLogRecord({ row }: { readonly row: SummaryRow }): boolean {
  return row.cell.scenario === LOG_RECORDS;
}

/** Runs before version 0.20.0 lack the section. */
function atRate(found: Findings): Partial<Statement> {
  const posted = caseOf(found, 'post-message', 0);
  const [single, delayed] = [0, BATCH_NS].map((batchNs) => caseOf(found, 'channel()', batchNs));
  const outcomes = [single, delayed].flatMap(
    (ours) => (ours && posted && costOutcome(found, [ours, posted], TOTAL_CPU)) ?? [],
  );
  const remarks = outcomes.map((outcome, at) => {
    const [where, than] = outcome.cases.map((cell) => `with ${caseName(cell, shape)}`);
    const setting = `At ${counted(RECORDS_PER_SECOND, 'record')} per second`;
    return outcomeClause(
      outcome,
      at === 0 ? { setting, subject: 'the CPU time', where, than } : { subject: 'It', where, than },
    );
  });
  const saving = single && delayed && found.figure(single, delayed, {}, TOTAL_CPU).at(0);
  const isWakeUp = saving && saving.estimate > MIN_WAKE_UP_RATIO && supportsCause(found, saving, {});
  return {
    remarks,
    furtherFigures: outcomes.map(({ figure }) => figure),
    ...(isWakeUp && {
      cause: 'At that rate, waking the receiver is most of a single message’s cost.',
      isCauseCounted: true,
    }),
  };
}

function caseOf(found: Findings, subject: string, batchNs: number): SummaryRow | undefined {
  const row = pick(found, { section, subject, params: { batchNs } });
  return row && isRankable(row.cell, found.record) ? row : undefined;
}
