/** Comparisons as the command shows them: with the labs' own tables. */

import { printComparisonScreen } from '../../src/cli/results/compare-print.ts';
import { renderMarkdown } from '../../src/compare/ci/markdown.ts';
import { compareSides } from '../../src/compare/compare.ts';
import { withFunctionCases } from '../../src/compare/function-cases.ts';
import { openingOf } from '../../src/compare/opening.ts';
import { renderComparison } from '../../src/compare/page/page.ts';
import type { Side } from '../../src/compare/read-sides.ts';
import { comparedLabs } from '../../src/lab/conclude/machines/compared-labs.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { sideOf } from './series.ts';

export async function shownComparison(stored: readonly Side[]) {
  const sides = withFunctionCases(stored);
  const comparison = compareSides(sides, { reference: null, isSameMachine: false });
  const opening = openingOf(comparison, sides, await comparedLabs(sides, comparison));
  const screen = (columns = 80) => {
    const lines: string[] = [];
    printComparisonScreen({ columns, colour: false, line: (text = '') => lines.push(text) }, comparison, opening);
    return lines;
  };
  return {
    ...opening,
    comparison,
    screen,
    markdown: () => renderMarkdown(comparison, opening),
    page: () => renderComparison(comparison, sides, opening),
  };
}

/** Each argument becomes a machine: m0, m1 and so on. */
export function onMachines(...machines: (LabResult | LabResult[])[]) {
  const sides = machines.map((runs, side) => {
    const id = `m${side}`;
    const moved = ({ machine }: LabResult) => ({ ...machine, id, label: id, profile: `${machine.profile}|${id}` });
    return sideOf([runs].flat().map((run, nth) => ({ ...run, runId: `${id}-${nth}`, machine: moved(run) })));
  });
  return shownComparison(sides);
}
