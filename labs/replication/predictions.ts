import type { Rows } from '../../src/lab/conclude/findings.ts';
import { eachOf, type Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST, medianOf } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';

/** The points are orders of magnitude apart. */
const within = 3;
const backend = 'js';

const raft = (section: string, params = {}): Rows => ({ section, subjects: named('raft'), params, backend });
const MESSAGES = medianOf('messages-per-operation', '', ({ figures }) => figures?.messagesPerOp ?? Number.NaN);

export default {
  1: [{ asks: 'time', within, of: { rows: raft('threads') } }],
  2: [{ asks: 'number', within: 1.25, of: { rows: raft('threads'), quantity: MESSAGES } }],
  3: [{ asks: 'time', of: { rows: raft('links', { continents: 3 }) } }],
  4: [{ asks: 'time', of: { rows: raft('faults', { fault: 1 }) } }],
  5: [{ asks: 'number', within: 1.25, of: { rows: raft('throughput'), quantity: MESSAGES } }],
  6: [
    {
      asks: 'ranking',
      among: eachOf(['dynamo', 'abd', 'chain'], { section: 'links', params: { continents: 3 }, backend }),
    },
  ],
  7: [
    {
      asks: 'factor',
      within,
      of: { rows: raft('faults', { fault: 1 }), than: { subjects: named('abd') }, quantity: COST },
    },
  ],
} satisfies Predictions;
