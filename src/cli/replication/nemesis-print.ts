/** The terminal output of `nemesis`. */

import { printedText } from '../../course/story-text.ts';
import { counted } from '../../io/counted.ts';
import { printable } from '../../io/text-width.ts';
import { coverageText } from '../../nemesis/coverage.ts';
import { faultLines, shrunkText } from '../../nemesis/page.ts';
import type { Finding, Search } from '../../nemesis/search.ts';
import { runColumns } from '../../net/columns.ts';
import { paint, paragraph, type TextOutput } from '../terminal/output-text.ts';

export type Verdict = 'pass' | 'fail' | 'inconclusive' | 'interrupted';

const MARKS = {
  pass: ['green', 'ok  '],
  fail: ['red', 'FAIL'],
  inconclusive: ['yellow', '?   '],
  interrupted: ['yellow', '-   '],
} as const;
const CONSISTENT = {
  linearizable: 'linearizable',
  sequential: 'sequentially consistent',
  eventual: 'eventually consistent',
};
const MAX_COLUMNS = 120;
/** The page has more. */
const MAX_EVENTS = 24;

export function printVerdict(output: TextOutput, name: string, verdict: Verdict, found: Search): void {
  const { consistency, seeds, operations, coverage, failure, inconclusive } = found;
  const sizes = [...new Set([coverage.replicas[0] ?? 0, coverage.replicas.at(-1) ?? 0])].join(' to ');
  const amount = `${counted(seeds, 'seed')} (${sizes} replicas, ${counted(operations, 'operation')})`;
  const texts: Record<Verdict, string> = {
    pass: `${consistency && CONSISTENT[consistency]} in ${amount}`,
    fail: `seed ${failure?.seed} fails`,
    inconclusive: `inconclusive for ${counted(inconclusive.length, 'seed')}; no failure in ${amount}`,
    interrupted: `interrupted; no failure in ${amount}`,
  };
  const [colour, mark] = MARKS[verdict];
  output.line(`${paint(output, colour, mark)} ${printable(name)}: ${texts[verdict]}`);
  if (verdict !== 'fail' && seeds > 0)
    paragraph(output, coverageText(coverage), coverage.unavailableDuring.length > 0 ? 'yellow' : 'dim');
}

export function printFinding(output: TextOutput, { sentence, shrunk, printed = [] }: Finding): void {
  output.line();
  paragraph(output, sentence, 'bold');
  if (shrunk) {
    output.line();
    output.line(shrunkText(shrunk));
    for (const line of faultLines(shrunk)) output.line(`  ${line}`);
    output.line();
    for (const line of runColumns(shrunk.run, Math.min(output.columns, MAX_COLUMNS), MAX_EVENTS)) output.line(line);
  }
  for (const line of printedText(printed, output.columns)) output.line(line);
  output.line();
}
