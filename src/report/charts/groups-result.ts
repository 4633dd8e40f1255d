/** The groups of CPUs in a latency matrix, as a sentence and a table. */
import { significant } from '../../io/quantity.ts';
import { formatList } from '../../machine/parse-list.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { canCountGroups, levelName, topologyText, whyNoGroups } from '../../results/text/group-text.ts';
import { cpusOf, inferLevels, type Latency, type Level } from '../../results/values/latency-groups.ts';
import { median } from '../../stats/median.ts';
import type { ViewResult } from './view.ts';

const MAX_GROUPS_LISTED = 16;

/** @param topology - what the machine reports; `null`: only the matrix is known. */
export function groupsResult(pairs: readonly Latency[], topology: LabResult['machine']['topology'] | null): ViewResult {
  const why = whyNoGroups(pairs);
  if (why !== null) return { sentence: why, chart: null, table: null };
  const levels = inferLevels(pairs, topology);
  const sentence = topologyText(pairs, levels, topology);
  const isComplete = canCountGroups(pairs);
  const rows = levels.map((level, at) => [
    isComplete ? levelName(level) : `level ${at + 1}`,
    significant(level.withinNs),
    isComplete ? membersOf(level) : '–',
  ]);
  const outermostNs = levels.at(-1)?.betweenNs ?? median(pairs.map(({ ns }) => ns));
  const whole = ['the whole machine', significant(outermostNs), isComplete ? formatList(cpusOf(pairs)) : '–'];
  return {
    sentence,
    chart: null,
    table: { head: ['nearest common group', 'median, ns', 'CPUs'], rows: [...rows, whole] },
  };
}

function membersOf({ groups }: Level): string {
  const lists = groups.slice(0, MAX_GROUPS_LISTED).map(formatList);
  return [...lists, ...(groups.length > lists.length ? ['…'] : [])].join(' | ');
}
