/** The answer to each section's question. */
import type { CallSpec } from '../../src/contract.ts';
import { listed } from '../../src/io/counted.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { backendOfFigure, bothValues, confidence, contrastOf } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { figureValue } from '../../src/results/text/figure-text.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';

/** The states of a line in bench/operation/line-state.ts: what another core has of it. */
export const OWN = 0;
export const MODIFIED = 3;

const CALLEES: Readonly<Record<CallSpec['callee'], string>> = {
  'same-thread': 'a function',
  'other-thread': 'a thread pool',
  'new-thread': 'a new worker',
  socket: 'a server on 127.0.0.1',
};

/** The JavaScript rows of a section, fastest first. */
function rowsOf(section: string, nameOf: (row: SummaryRow, found: Findings) => string): (found: Findings) => Figure[] {
  return (found) =>
    found.rows(section, 'js').flatMap((row) => found.figure(row, undefined, { label: nameOf(row, found) }));
}

export const CALLS: TakeawaySpec = {
  figures: rowsOf('calls', (row, found) => CALLEES[(found.subject(row) as CallSpec).callee]),
  sentence: (figures) =>
    `The reply takes ${listed(figures.map((one) => `${figureValue(one)} from ${one.label}`))}. These calls run back to back on unpinned threads, which may share a CPU or not yet be asleep, so a round trip can take less than two wake-ups`,
};

export const WAKE_UPS: TakeawaySpec = {
  figures: rowsOf('wake-ups', ({ label }) => label),
  sentence: (figures) =>
    `To a thread that has slept for 100 µs, a message takes ${listed(figures.map((one) => `${figureValue(one)} (${one.label})`))}, one way`,
};

/** For a section with one case. */
export function timeOf(section: string, what: string): TakeawaySpec {
  return {
    figures: rowsOf(section, ({ label }) => label),
    sentence: ([time], found) => `In JavaScript, ${what} takes ${figureValue(time)}${confidence(time, found)}`,
  };
}

export const ATOMICS: readonly TakeawaySpec[] = (['js', 'wasm'] as const).map((backend) => ({
  figures: contrastOf({ section: 'atomics', params: { state: MODIFIED } }, { params: { state: OWN } }, [backend]),
  sentence: (figures, found) =>
    `In ${backendOfFigure(figures[0], found)}, an atomic add takes ${figureValue(figures[0])} as long on a cache line that another core has modified as on a local one${confidence(figures[0], found)}: ${bothValues(figures)}`,
}));
