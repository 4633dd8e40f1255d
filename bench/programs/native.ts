/** `npm run bench:native`: rings, locks, counters and barriers against the best C++ libraries, on the same two CPUs. */

import { join } from 'node:path';
import { commandText } from '../../src/cli/lab/command-text.ts';
import { type Arguments, pathList, seedOf } from '../../src/cli/terminal/arguments.ts';
import { fromCaller, REPORTS, toCaller } from '../../src/cli/terminal/caller-folder.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT, UsageError } from '../../src/cli/terminal/failure.ts';
import { Output } from '../../src/cli/terminal/output.ts';
import { writableFolder } from '../../src/cli/terminal/writable-folder.ts';
import { commandLine } from '../../src/io/command-line.ts';
import { wrapWidth } from '../../src/io/text-width.ts';
import { updateFile, writeBeforeAnalysis } from '../../src/io/write.ts';
import { discover } from '../../src/kernel/registry.ts';
import { createRunId } from '../../src/lab/measure/run-id.ts';
import { objectsOf } from '../../src/lab/objects.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import { place } from '../../src/machine/placement.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { builtWith } from '../../src/report/terminal/native-text.ts';
import { createRandom } from '../../src/stats/random.ts';
import { conclude } from './native/conclude.ts';
import { type Cell, cellsOf, withPeers } from './native/entries.ts';
import { buildPeers } from './native/peers.ts';
import { recordRun } from './native/record.ts';
import { measureRounds } from './native/rounds.ts';
import { type NativeRow, ROWS } from './native/rows.ts';
import { LEGEND, nativeTable } from './native/table.ts';

const FLAGS = {
  quick: { type: 'boolean', what: 'fewer rows and shorter trials; takes at most 40 seconds' },
  only: { type: 'list', what: 'only these subjects, or rows with these words in their titles' },
  also: { type: 'list', what: 'a file or folder with subjects of your own' },
  pin: { type: 'string', what: 'two CPUs such as 0,1, or a policy of the labs (default cores)' },
  seed: { type: 'string', what: 'seed of the order' },
  out: { type: 'string', what: 'folder for results (default reports/)' },
  json: { type: 'boolean', what: 'print the results as JSON on stdout, everything else on stderr' },
} as const;

/** A confidence interval needs six rounds, and a round takes up to 35 s with all C++ libraries installed. */
const DEFAULT = { trialMs: 50, mostRounds: 14, mostMs: 220_000 };
const QUICK = { trialMs: 25, mostRounds: 6, mostMs: 36_000 };
/** What a trial may take with all that goes with it, on a busy machine. */
const MOST_VISIT_MS = 600;
const CONTROL_MS = 4;

await runTool('bench:native', 'compare the algorithms with native code', {
  usage: '[flags]',
  flags: FLAGS,
  run,
});

async function run(args: Arguments): Promise<number> {
  if (args.words.length > 0)
    throw new UsageError(
      `Expected only flags, found '${args.words[0]}': see ${commandLine('bench:native', '--help')}.`,
    );
  const startedAt = new Date();
  const startMs = performance.now();
  const seed = seedOf(args);
  const topology = readTopology();
  const cpus = place(topology, args.text('pin') ?? 'cores', 2).cpus.filter((cpu) => cpu !== null);
  const cells = await wantedCells(args);

  const stop = new AbortController();
  const output = new Output(args.has('json'), stop);
  const say = (text: string) => output.line(wrapWidth(text, 80).join('\n'));
  const peers = buildPeers(() => output.progress.step(0, 1, 'compiling the C++ peers'));
  if (new Set(cpus).size < 2)
    throw new UsageError(
      `Expected two CPUs to pin threads to, found ${cpus[0] ?? 'none'}: name them, as in --pin 0,1.`,
    );
  const out = writableFolder(join(fromCaller(args.text('out') ?? REPORTS), 'native'));
  const { trialMs, mostRounds, mostMs } = args.has('quick') ? QUICK : DEFAULT;
  const rows = await withPeers(cells, peers, { trialMs, cpus }, (built, total) =>
    output.progress.step(built, total, 'kernels'),
  );
  output.progress.end();
  const trials = mostRounds * rows.reduce((sum, { entries }) => sum + entries.length, 0);
  const settings = { trialMs, mostRounds, budgetMs: Math.min(mostMs, trials * MOST_VISIT_MS) };
  say(`CPUs ${cpus.join(' and ')}; ${builtWith(peers).join(', ')}.`);
  if (peers.missing.length > 0) say(`Some peers are missing; their Debian packages: ${peers.missing.join(' ')}.`);
  say(`Takes at most ${Math.ceil(settings.budgetMs / 1000)} s.\n`);

  const control = () => peers.measure('round-trip/release stores', { trialMs: CONTROL_MS, pauses: 0 }, cpus);
  const onVisit = (done: number, total: number, { title }: NativeRow) => output.progress.step(done, total, title);
  const measured = await output.interruptible(
    () => measureRounds(rows, control, settings, createRandom(seed), onVisit, stop.signal),
    'finished trials',
  );
  output.progress.end();
  const run = {
    startedAt: startedAt.toISOString(),
    durationMs: Math.round(performance.now() - startMs),
    complete: !stop.signal.aborted,
    command: commandText('bench:native', FLAGS, args, seed),
    machine: describeMachine(topology),
    ...{ seed, trialMs, cpus, phases: [] },
  };
  const trialsOnly = recordRun(run, peers, measured);
  const path = join(out, `${createRunId(startedAt.getTime())}.json`);
  writeBeforeAnalysis(path, `${JSON.stringify(trialsOnly)}\n`);
  const phases = conclude(rows, measured.visits);
  output.line(`${nativeTable(phases)}\n`);
  for (const failure of measured.failures) say(failure);
  say(LEGEND);
  const record = { ...trialsOnly, phases };
  output.event('result', { ...record });
  updateFile(path, `${JSON.stringify(record)}\n`);
  output.line(`\nResult: ${toCaller(path)}`);
  await output.flush();
  if (stop.signal.aborted) return EXIT.interrupted;
  return measured.failures.length > 0 ? EXIT.incorrect : EXIT.done;
}

/** What `--quick`, `--only` and `--also` leave or add. */
async function wantedCells(args: Arguments): Promise<Cell[]> {
  const usual = new Set((await discover()).subjects.map(({ spec }) => spec.name));
  const registry = await discover(pathList(args.text('also')));
  const own = new Set(registry.subjects.map(({ spec }) => spec.name).filter((name) => !usual.has(name)));
  const words = args.text('only')?.toLowerCase().split(',');
  const objects = await objectsOf(...ROWS.map(({ kind }) => kind));
  const cells = cellsOf(ROWS, registry, own, objects.subjects);
  if (words === undefined) return cells.filter(({ row }) => row.quick || !args.has('quick'));
  const wanted = cells.filter(({ row, subject }) =>
    words.some((word) => subject.spec.name === word || row.title.toLowerCase().includes(word)),
  );
  if (wanted.length > 0) return wanted;
  throw new UsageError(
    `Expected --only to name a subject or a word of a title, found '${words}': use ring, queue, round, mutex, spin, counter or barrier.`,
  );
}
