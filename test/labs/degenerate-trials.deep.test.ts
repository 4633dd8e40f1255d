/** Whatever the trials are like, every lab concludes, its file can be read again, and every view shows it. */

import { expect, test } from 'vitest';
import { printResult } from '../../src/cli/lab/print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { labsWithQuestions, questionsOf } from '../../src/course/predict/find.ts';
import { formOf } from '../../src/course/predict/form.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import { overviewTables } from '../../src/lab/conclude/overview-tables.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { ThreadTrial } from '../../src/lab/harness/cell.ts';
import { CannotMeasure, CellFailed } from '../../src/lab/harness/errors.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { renderPage } from '../../src/report/page/page.ts';
import { loadView, viewNames } from '../../src/report/page/view-folder.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { shownTable } from '../../src/results/values/overview-table.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { createRandom } from '../../src/stats/random.ts';
import { subjects } from './invented-runs.ts';
import { statementsOf } from './outcomes.ts';
import { type Script, scriptedRun } from './scripted-machine.ts';

type Fault = (usual: ThreadTrial, nth: number) => ThreadTrial;

const empty: Fault = (usual) => ({ ...usual, ops: 0, items: 0, samples: Int32Array.of() });
const lasting = (usual: ThreadTrial, endNs: bigint) => ({ ...usual, times: { ...usual.times, endNs, cpuNs: endNs } });
const all = (usual: ThreadTrial, ops: number, sampleNs: number) => ({
  ...{ ...usual, ops, items: ops, failedTries: ops, sum: ops },
  samples: usual.samples.fill(sampleNs),
});
const once =
  (fault: Fault): Fault =>
  (usual, nth) =>
    nth === 2 ? fault(usual, nth) : usual;
const fail = (error: Error): never => {
  throw error;
};

const FAULTS: Readonly<Record<string, Fault>> = {
  'no operation': empty,
  'one trial without an operation': once(empty),
  'only one thread operates': (usual, nth) => (usual.rank === 0 ? usual : empty(usual, nth)),
  'all trials equal': (usual) => all(usual, 1000, 100),
  'one operation': (usual) => all(lasting(usual, 10n ** 12n), 1, 2 ** 31 - 1),
  'most operations': (usual) => all(lasting(usual, 1n), 2 ** 31 - 1, 1),
  'one extreme trial': once((usual) => all(lasting(usual, 10n ** 12n), 1, 2 ** 31 - 1)),
  'no time': (usual) => all(lasting(usual, 0n), 5, 0),
  'one trial of no time': once((usual) => all(lasting(usual, 0n), 5, 0)),
  'no samples': (usual) => ({ ...usual, samples: Int32Array.of() }),
  'overflowed samples': (usual) => ({ ...usual, samples: usual.samples.fill(-1) }),
  'no evidence from the OS': (usual) => ({
    ...usual,
    times: { ...usual.times, cpuNs: -1n, runDelayNs: -1n, voluntarySwitches: -1n, migrations: -1n },
  }),
  'broken invariant': once((usual) => ({ ...usual, errors: 1 })),
  crash: once(() => fail(new CellFailed('Thread 0 failed.'))),
  'missing cell': () => fail(new CannotMeasure('it does not fit')),
};

/** Successive seeds go through each fault alone, and a mix of all. */
const KINDS = [...Object.keys(FAULTS).map((name) => [name]), Object.keys(FAULTS), Object.keys(FAULTS)];

/** One fault or a mix, in some cells or all; some runs are interrupted, most of them in the first block. */
function drawScript(seed: number): { script: Script; story: string } {
  const random = createRandom(seed);
  const pick = <T>(among: readonly T[]): T => among[random.below(among.length)];
  const names = KINDS[seed % KINDS.length];
  const share = pick([0.1, 0.5, 1, 1]);
  const visits = pick([Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, pick([0, 1, 3, 20, 60, 150])]);
  const effort = pick(['quick', 'default', 'default'] as const);
  const faults = new Map<string, Fault>();
  const thread: Script['thread'] = (usual, { id, nth }) => {
    if (!faults.has(id)) faults.set(id, random.next() < share ? FAULTS[pick(names)] : (same) => same);
    return faults.get(id)!(usual, nth);
  };
  const story = `seed ${seed}: ${names.length > 1 ? 'all faults' : names[0]} in ${share} of the cells, ${visits} visits`;
  return { script: { thread, visits, choice: { effort } }, story };
}

function expectNumbers(text: string, story: string): void {
  const at = text.search(/NaN|Infinity|∞|undefined/);
  expect(at, `${story}: ${text.slice(0, 20)}…${text.slice(Math.max(0, at - 80), at + 40)}`).toBe(-1);
}

function expectConclusions({ warnings }: LabResult, story: string): void {
  const failure = warnings.find(({ code }) => code === 'analysis/failed');
  expect(failure, `${story}: ${failure?.evidence.stack}`).toBeUndefined();
}

/** All that a reader gets of a record, but for the page. */
async function textsOf(lab: LabSpec, record: LabResult): Promise<string[]> {
  const texts: string[] = [];
  const output = { columns: 100, colour: false, line: (text = '') => void texts.push(text) } as unknown as Output;
  const summaries = summarize(record);
  for (const tables of [[], overviewTables(lab.overview, new Findings(record, subjects))])
    printResult(
      output,
      record,
      { isWhole: tables.length === 0, tables: tables.map((table) => shownTable(record, table)) },
      {},
    );
  texts.push(record.headline, ...statementsOf(record));
  for (const summary of summaries)
    for (const name of summary.section.views)
      texts.push(`${name}: ${JSON.stringify((await loadView(name)).build(record, summary.section, summary))}`);
  if (!labsWithQuestions().includes(lab.name)) return texts;
  const found = new Findings(record, subjects);
  for (const { prediction } of (await questionsOf(lab.name)).rounds.flatMap(({ asked }) => asked))
    for (const answer of ['2x', '2 µs', '2']) texts.push(formOf(prediction).read(answer)?.(found).measured ?? '');
  return texts;
}

const labs = [...(await findLabs()).values()];
/** More: DEGENERATE_RUNS=100 npx vitest run degenerate-trials */
const RUNS = Number(process.env.DEGENERATE_RUNS ?? 4);

test.for(labs.flatMap((lab, at) => Array.from({ length: RUNS }, (_, run) => ({ lab, run, seed: 1001 * at + run }))))(
  '$lab.name, seed $seed',
  async ({ lab, run, seed }) => {
    const { script, story } = drawScript(seed);
    const record = await scriptedRun(lab, script);
    expectConclusions(record, story);
    expect(readResult(JSON.stringify(record)).cells).toHaveLength(record.cells.length);
    for (const text of await textsOf(lab, record)) expectNumbers(text, story);
    // A page takes a second, for its pictures.
    if (run % 4 !== 1) return;
    const page = await renderPage(record, { fileName: 'run.json', sha256: '' });
    expectNumbers(page.replaceAll(/<script.*?<\/script>|src="[^"]*"/gs, ''), story);
    expectConclusions(concluded(lab, mergeRuns([record, record]), subjects), story);
  },
);

test('batching, where no batch saves anything', async () => {
  const lab = labs.find(({ name }) => name === 'batching')!;
  const thread: Script['thread'] = (usual, { nth }) => FAULTS['all trials equal'](usual, nth);
  expectConclusions(await scriptedRun(lab, { thread, visits: 60, choice: { effort: 'default' } }), 'all trials equal');
});

test('the labs use every view, except companions and those of simulated machines and of lab function', () => {
  const used = new Set(labs.flatMap(({ sections }) => sections.flatMap(({ views = [] }) => views)));
  expect(viewNames().filter((name) => !used.has(name))).toEqual(['copying', 'lines', 'speedup']);
});
