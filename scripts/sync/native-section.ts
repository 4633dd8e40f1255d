/** The section of docs/results.md about `npm run bench:native`. */

import { reconclude } from '../../bench/programs/native/reconclude.ts';
import { notesOf, ROWS } from '../../bench/programs/native/rows.ts';
import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { percent, shortTimes, significant } from '../../src/io/quantity.ts';
import { builtWith } from '../../src/report/terminal/native-text.ts';
import type { Cost, NativeResult, Phase, RowResult } from '../../src/results/format/native-result.ts';
import { recordLink } from './record-origin.ts';

const MEANING = `The table has crosscore's speedup over the fastest C++ program on the same two CPUs, in JavaScript and WebAssembly.
A \`?\` means that the 95 % confidence interval includes 1x.`;

const FEW_ROUNDS = '†';

const PROGRAMS = `The C++ programs include Boost's \`spsc_queue\`, with and without a buffer, and a translation of \`spsc-cached\` with release stores.
"The same ring in C++" has JavaScript's sequentially consistent stores instead, so its row shows the overhead of the backend alone.
\`mailbox\` is a lower bound for rings: one shared word, without a queue.`;

const PHASES =
  'The core-to-core round trip [varies on virtual machines](reference/method.md#noise-on-virtual-machines), so the table has only the trials during which it was near its most common value:';

const ABSENT = '–';

export function renderNative(run: GalleryRecord<NativeResult>): string {
  const { record } = run;
  const phase = longestPhase(reconclude(record));
  // Only the stored tasks have their declared order.
  const { rows: stored } = longestPhase(record.phases);
  // A task whose C++ programs compete in another task would repeat a row of that one.
  const tasks = stored.filter(({ title }) => !ROWS.some(({ sharesPeersOf }) => sharesPeersOf === title));
  const head = ['task', 'algorithm', 'JavaScript', 'WebAssembly', 'fastest in C++', 'its ns per operation'];
  const table = markdownTable(
    head,
    tasks.flatMap((task) => taskLines(task, phase)),
  );
  const tools = [`Node.js ${record.machine.runtime.node}`, ...builtWith(record)];
  return [
    '## Against C++',
    MEANING,
    PROGRAMS,
    table,
    table.includes(FEW_ROUNDS) && `${FEW_ROUNDS} There were too few rounds for a confidence interval.`,
    renderNotes(tasks, record),
    phaseNote(phase),
    `${recordLink(run, run.record.crosscore.version)}, with ${tools.join(', ')}.`,
  ]
    .filter(Boolean)
    .join('\n\n');
}

function longestPhase(phases: readonly Phase[]): Phase {
  return phases.toSorted((a, b) => b.share - a.share)[0];
}

/** Returns nothing if the table has practically the whole run. */
function phaseNote({ roundTripNs, share }: Phase): string | undefined {
  if (percent(share) === percent(1)) return undefined;
  return `${PHASES} ${significant(roundTripNs)} ns, in ${percent(share)} of the run.`;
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
  if (low === null || high === null) return speedup + FEW_ROUNDS;
  return low <= 1 && high >= 1 ? `${speedup}?` : speedup;
}

/** Says what differs from the C++ programs. The stored notes would lack later corrections. */
function renderNotes(tasks: readonly RowResult[], { machine }: NativeResult): string {
  const [arch] = machine.profile.split('|');
  const lines = tasks.flatMap(({ title, subjects, peers }) => {
    const notes = notesOf(ROWS.find((row) => row.title === title) ?? {}, [...subjects, ...peers], arch);
    return notes.length > 0 ? `- **${title}:** ${notes.join(' ')}` : [];
  });
  return lines.join('\n');
}
