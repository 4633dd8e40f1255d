/** The answer to each section's question. */

import type { SignalSpec } from '../../src/contract.ts';
import { listed } from '../../src/io/counted.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { COST, lacksSecondCore, outcomeClause, outcomeOf } from '../../src/lab.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import { topologyText, whyNoGroups } from '../../src/results/text/group-text.ts';
import { bestMatrix } from '../../src/results/values/best-matrix.ts';
import { inferLevels } from '../../src/results/values/latency-groups.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { distances } from './pairs.ts';

export const isCas = (signal: SignalSpec): boolean => signal.writes === 'compare-exchange';

/** Of one backend: WebAssembly, unless the run left it out. */
function rowsOf(found: Findings, section: string): SummaryRow[] {
  const compiled = found.rows(section, 'wasm');
  return compiled.length > 0 ? compiled : found.rows(section, 'js');
}

function casOrFastest(found: Findings, rows: readonly SummaryRow[]): SummaryRow | undefined {
  return rows.find((row) => isCas(found.subject(row) as SignalSpec)) ?? rows[0];
}

/** Compare-and-swap, the method of the published latencies. */
function referenceHandoff(found: Findings): SummaryRow | undefined {
  return casOrFastest(found, rowsOf(found, 'methods'));
}

/** Each differs from the one before in one thing: how a thread polls, then the number of cache lines. */
function methodSteps(found: Findings): (SummaryRow | undefined)[] {
  const rows = rowsOf(found, 'methods');
  return ['cas-one-line', 'store-one-line', 'store-two-lines'].map((name) =>
    rows.find(({ cell }) => cell.subject === name),
  );
}

export const METHODS: TakeawaySpec = {
  figures(found) {
    const [cas, oneLine, twoLines] = methodSteps(found);
    if (!cas || !oneLine || !twoLines || lacksSecondCore(found)) return [];
    const steps = [...found.figure(oneLine, cas, {}, COST), ...found.figure(twoLines, oneLine, {}, COST)];
    return steps.length === 2 ? steps : [];
  },
  sentence(steps, { record }) {
    const [polling, lines] = steps.map((ratio) => outcomeOf(record, ratio));
    return [
      outcomeClause(polling, { subject: 'A handoff by load and store', than: 'by compare-and-swap' }),
      outcomeClause(lines, { setting: 'On two cache lines', subject: 'it', than: 'on one' }),
    ].join('. ');
  },
  cause:
    'A load fetches a shared copy, so the store must still request ownership; compare-and-swap requests it at once.',
};

export const HANDOFF: TakeawaySpec = {
  figures: (found) => found.figure(referenceHandoff(found)),
  sentence([time], found) {
    const ends = lacksSecondCore(found) ? 'the two hardware threads of one core' : 'two spinning threads';
    return `A handoff between ${ends} takes ${statedValue(time)} (half a ping-pong round trip)`;
  },
};

export const GROUPS: TakeawaySpec = {
  figures: (found) => (whyNoGroups(bestMatrix(found.record.cells)) === null ? distances(found) : []),
  sentence(_, { record: { cells, machine } }) {
    const pairs = bestMatrix(cells);
    return topologyText(pairs, inferLevels(pairs, machine.topology), machine.topology).slice(0, -1);
  },
};

export const ALL_PAIRS: TakeawaySpec = {
  figures: distances,
  sentence: (figures) =>
    `The median handoff takes ${listed(figures.map((one) => `${statedValue(one)} (${one.label})`))}`,
};

export const PARKED: TakeawaySpec = {
  figures: [{ rows: {} }],
  sentence: ([trip]) => `A round trip, which is two handoffs, takes ${statedValue(trip)}`,
};
