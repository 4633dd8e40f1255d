/** Each extreme that a view's sentence names is the extreme of its own table, in every recorded run. */
import { expect, test } from 'vitest';
import type { TextTwin } from '../../../src/report/charts/view.ts';
import { loadView } from '../../../src/report/page/view-folder.ts';
import { cellName } from '../../../src/results/text/cell-name.ts';
import { type SectionSummary, summarize } from '../../../src/results/values/summary.ts';
import { RECORDED_LABS, recordedRun } from '../../results/recorded-runs.ts';

/** Names a row, which must have the largest size. */
type Claim = readonly [pattern: RegExp, sizeOf: (row: readonly string[], head: readonly string[]) => number];

const UNITS: Readonly<Record<string, number>> = { ns: 1, µs: 1e3, ms: 1e6, s: 1e9 };

function amount(text = ''): number {
  const [, number = 'none', unit = ''] = text.match(/^(?:≥ )?([\d.,]+) ?(\D*)$/) ?? [];
  return Number(number.replaceAll(',', '')) * (UNITS[unit] ?? 1);
}

const column = (name: string | RegExp) => (row: readonly string[], head: readonly string[]) =>
  amount(row[head.findIndex((one, at) => at > 0 && one.match(name) !== null)]);
const least =
  (size: Claim[1]): Claim[1] =>
  (row, head) =>
    -size(row, head);
const known = (texts: readonly string[]) => texts.map(amount).filter(Number.isFinite);
/** How many times the largest is the smallest, as a logarithm. */
const distance = (texts: readonly string[]) => Math.log(Math.max(...known(texts)) / Math.min(...known(texts)));
/** Without what a fit or a knee adds. */
const swept = (row: readonly string[], head: readonly string[]) =>
  row.slice(1, head.includes('a, ns') ? head.indexOf('a, ns') : undefined);

/** By view; patterns are for a single sentence. */
const CLAIMS: Readonly<Record<string, readonly Claim[]>> = {
  strategies: [[/^(.+) is fastest: /, least(column('ns'))]],
  backends: [
    [/x: .+x for (.+) to /, least(column('speedup'))],
    [/ to .+x for (.+)\.$/, column('speedup')],
  ],
  trials: [
    [
      /^Trial \d+ of (.+) is furthest off: /,
      ([, , lowest, , median, , highest]) => Math.max(...[lowest, highest].map((end) => distance([end, median]))),
    ],
  ],
  sweep: [
    [/^(.+) changes most: /, (row, head) => distance(swept(row, head))],
    [/^(.+) \(.+\) costs least: /, (row, head) => -Math.min(...known(swept(row, head)))],
  ],
  percentiles: [
    [/^(.+) has the lowest p99: /, least(column(/^p99$/))],
    [/^(.+) has the highest: /, column(/^p99$/)],
  ],
  scaling: [
    [/CPUs, (.+) scales best: /, column('speedup')],
    [/CPUs, (.+) has the highest throughput: /, column('2 threads')],
    [
      /threads, (.+) falls most: /,
      (row, head) =>
        column('2 threads')(row, head) / column(head.findLast((name) => / threads$/.test(name)) ?? '')(row, head),
    ],
  ],
  fairness: [
    [/^(.+) is least fair: /, least(column('Jain'))],
    [/^The longest sampled wait .*is .+, with (.+)\.$/, column('longest sampled wait')],
  ],
  breakdown: [
    [/^(.+) takes the least thread time /, least(column('thread time'))],
    [/^(.+) takes the most: /, column('thread time')],
  ],
  'lost-updates': [[/^(.+) loses the most: /, column('share lost')]],
  placements: [[/^Threads migrate most in (.+): /, column('migrations per second')]],
  cases: [
    [/^(.+) varies most: /, ([, ...costs]) => distance(costs)],
    [/^“(.+)” has the widest range: /, ([, ...costs]) => distance(costs)],
  ],
};
const SUPERLATIVES =
  /\b(?<!at )(?:most|least|lowest|highest|best|worst|fastest|slowest|cheapest|furthest|farthest|longest|largest|widest)\b/;

/** What scales is told of the others only: a control's threads do not coordinate, or it lacks what is compared. */
const OMIT_CONTROLS: ReadonlySet<string> = new Set(['scaling']);

/** The section's own table stands for views without one. */
function tableOf(summary: SectionSummary): TextTwin {
  return { head: ['', 'ns'], rows: summary.rows.map((row) => [cellName(row, summary), String(row.perOpNs)]) };
}

function turned({ head, rows }: TextTwin): TextTwin {
  return { head: [], rows: head.slice(1).map((name, at) => [name, ...rows.map((row) => row[at + 1])]) };
}

/** `In JavaScript with 8 threads, …` speaks of those rows only, and names them without these traits. */
function withinScope({ sentence, table }: { sentence: string; table: TextTwin | null }) {
  const [scope, backend, value] = sentence.match(/^(?=In |With )(?:In (\w+) ?)?(?:[Ww]ith (.+?))?, /) ?? [];
  if (scope === undefined || table === null) return { sentence, table };
  const rows = table.rows.flatMap(([name = '', ...rest]) => {
    const bare = backend ? name.replace(` in ${backend}`, '') : name;
    const own = value ? bare.replace(` (${value})`, '').replace(`, ${value})`, ')') : bare;
    return (backend && bare === name) || (value && own === bare) ? [] : [[own, ...rest]];
  });
  return { sentence: sentence.slice(scope.length), table: { ...table, rows } };
}

test.for(RECORDED_LABS)('%s', async (lab) => {
  const record = recordedRun(lab);
  const controls = new Set(record.subjects.flatMap(({ name, facts }) => (facts.control === undefined ? [] : name)));
  for (const summary of summarize(record)) {
    for (const name of summary.section.views) {
      const built = (await loadView(name)).build(record, summary.section, summary);
      const { sentence, table } = name === 'breakdown' ? withinScope(built) : built;
      for (const part of sentence.split(/(?<=\.) /)) {
        const claims = (CLAIMS[name] ?? []).filter(([pattern]) => pattern.test(part));
        if (claims.length === 0) expect(part, `${name} names an extreme that nothing checks`).not.toMatch(SUPERLATIVES);
        for (const [pattern, sizeOf] of claims) {
          const found = table ?? tableOf(summary);
          const { head, rows } = part.includes('varies most') ? turned(found) : found;
          const named = part.match(pattern)?.[1];
          const own = rows.find(([one]) => one === named);
          if (own === undefined) throw new Error(`${part} There is no row ${named}.`);
          const rivals = OMIT_CONTROLS.has(name) ? rows.filter(([one = '']) => !controls.has(one.split(' ')[0])) : rows;
          const most = Math.max(...rivals.map((row) => sizeOf(row, head)).filter(Number.isFinite));
          // Figures of a table have three digits.
          expect(sizeOf(own, head), part).toBeGreaterThanOrEqual(most - Math.abs(most) * 0.01);
        }
      }
    }
  }
});
