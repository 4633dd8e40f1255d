import { stepsText } from '../check/explore/failure-text.ts';
import { printable, wrapWidth } from '../io/text-width.ts';
import { runColumns } from '../net/columns.ts';
import { countEvents } from '../net/trace-events.ts';
import type { Story } from './exercise.ts';

const FLAG = '--full-trace';
/** As much as a terminal shows unasked. */
const MAX_EVENTS = { network: 50, threads: 80 } as const;
export const MAX_PRINTED_LINES = 20;
const CONTINUED = '    ';

/** How it came to a failure, a column for each node or thread. A longer trace is cut, and says how to see all of it. */
export function storyText(story: Story, columns: number, maxEvents: number = MAX_EVENTS[story.kind]): string[] {
  if (story.kind === 'threads') return stepsText(story.failure, columns, maxEvents / 2, FLAG);
  const lines = runColumns(story, columns, maxEvents);
  return countEvents(story.trace) > maxEvents ? [...lines, `${FLAG} shows the earlier events.`] : lines;
}

/** The trace of calls that have no place in a story: the last `maxLines` of `Failed.printed`. */
export function printedText(
  printed: readonly string[],
  columns: number,
  maxLines: number = MAX_PRINTED_LINES,
): string[] {
  const rows = printed.slice(-maxLines).flatMap((line) => {
    const indent = line.slice(0, line.length - line.trimStart().length);
    const parts = wrapWidth(printable(line.trimStart()), columns - CONTINUED.length);
    return parts.map((part, at) => (at === 0 ? indent : CONTINUED) + part);
  });
  return printed.length > maxLines ? ['…', ...rows] : rows;
}
