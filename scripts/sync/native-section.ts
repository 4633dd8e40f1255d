/** The section of docs/results.md about `npm run bench:native`: one table for each machine. */

import { reconclude } from '../../bench/native/reconclude.ts';
import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { shortModel } from '../../src/compare/machines.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { percent, shortTimes, significant } from '../../src/io/quantity.ts';
import { builtWith } from '../../src/report/terminal/native-text.ts';
import type { Cost, NativeResult, Phase, RowResult } from '../../src/results/format/native-result.ts';
import { recordLink } from './record-origin.ts';

const MEANING = `The tables have crosscore's speedup over the fastest C++ program on the same two CPUs, in JavaScript and WebAssembly.
A \`?\` means that the 95 % confidence interval includes 1x, and a \`†\` that there were too few rounds for an interval.

The C++ programs include Boost's \`spsc_queue\`, with and without a buffer, and a translation of \`spsc-cached\`, "the same ring in C++". With JavaScript's sequentially consistent stores, the difference from it is the overhead of the backend. With
release stores, it also includes the cost of that stronger memory order. Each task is measured separately, so one ring's time differs between tasks.
\`mailbox\` is a lower bound for rings: one shared word, without a queue.`;

const PHASES =
  'The core-to-core round trip [varies on virtual machines](reference/method.md#noise-on-virtual-machines), so each table has only the trials during which it was near its most common value:';

const ABSENT = '–';

/** @param runs - one for each machine. The first determines the tasks, their order and their notes. */
export function renderNative(runs: readonly GalleryRecord<NativeResult>[]): string {
  const { rows: tasks } = longestPhase(runs[0].record.phases);
  const phases = runs.map(({ record }) => longestPhase(reconclude(record)));
  const machines = runs.map(({ record }) => shortModel(record.machine.cpu.model ?? 'unknown CPU'));
  const head = ['task', 'algorithm', 'JavaScript', 'WebAssembly', 'fastest in C++', 'its ns per operation'];
  const tables = phases.flatMap((phase, at) => [
    `### ${machines[at]}`,
    markdownTable(
      head,
      tasks.flatMap((task) => taskLines(task, phase)),
    ),
  ]);
  const origins = runs.map((run, at) => `- ${machines[at]}: ${phaseText(phases[at])}. ${recordLink(run)}.`);
  return [
    '## Against C++',
    MEANING,
    ...tables,
    renderNotes(tasks),
    PHASES,
    origins.join('\n'),
    renderTools(runs, machines),
  ]
    .filter(Boolean)
    .join('\n\n');
}

function longestPhase(phases: readonly Phase[]): Phase {
  return phases.toSorted((a, b) => b.share - a.share)[0];
}

function phaseText({ roundTripNs, share }: Phase): string {
  return `${significant(roundTripNs)} ns, in ${percent(share)} of the run`;
}

/** The title and the C++ program stand in the first line only. */
function taskLines({ title, subjects }: RowResult, { rows }: Phase): string[][] {
  const result = rows.find((row) => row.title === title);
  const peer = result?.peers.at(0);
  const fastest = peer ? [peer.name, significant(peer.ns)] : [ABSENT, ABSENT];
  return subjects.map(({ name }, at) => {
    const costs = result?.subjects.find((subject) => subject.name === name)?.costs;
    const speedups = [costs?.js, costs?.wasm].map(speedupText);
    return at === 0 ? [title, name, ...speedups, ...fastest] : ['', name, ...speedups, '', ''];
  });
}

function speedupText(cost: Cost | undefined): string {
  if (!cost?.ratio) return ABSENT;
  // This is the ratio of the times, which is the inverse of the speedup.
  const { estimate, low, high } = cost.ratio;
  const speedup = shortTimes(1 / estimate);
  if (low === null || high === null) return `${speedup}†`;
  return low <= 1 && high >= 1 ? `${speedup}?` : speedup;
}

/** What differs from the C++ programs. */
function renderNotes(tasks: readonly RowResult[]): string {
  return tasks
    .flatMap(({ title, notes = [] }) => (notes.length > 0 ? `- **${title}:** ${notes.join(' ')}` : []))
    .join('\n');
}

/** A library that one machine lacks can change its fastest program, so the page names it. */
function renderTools(runs: readonly GalleryRecord<NativeResult>[], machines: readonly string[]): string {
  const tools = runs.map(({ record }) => [`Node.js ${record.machine.runtime.node}`, ...builtWith(record)]);
  const texts = [...new Set(tools.flat())].map((tool) => {
    const users = machines.filter((_, at) => tools[at].includes(tool));
    return users.length === machines.length ? tool : `${tool} (${users.join(', ')} only)`;
  });
  return `The runs used ${texts.join(', ')}.`;
}
