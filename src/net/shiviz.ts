/**
 * A run as a log for ShiViz, which draws it in any browser (https://bestchai.bitbucket.io/shiviz/). Its own pattern is in
 * use, so the first two lines, for others, are empty: each event takes two lines, `text` and `host {clock}`.
 */
import { printable } from '../io/text-width.ts';
import { eventText } from './diagram-steps.ts';
import { happensBefore } from './happens-before.ts';
import type { Trace } from './trace.ts';
import { endOf, repetitions } from './trace-events.ts';

/** @param most - only so many of the last events. */
export function shivizLog(whole: Trace, most: number): string {
  const trace = endOf(whole, most);
  const repeated = repetitions(trace.flights);
  const lines = happensBefore(trace, most).flatMap((event) => [
    printable(`${event.atMs.toFixed(1)} ms: ${eventText(event, repeated)}`),
    `${event.node} ${JSON.stringify(event.clock)}`,
  ]);
  return ['', '', ...lines, ''].join('\n');
}
