/** `npm run nemesis`: tests replication protocols under random faults on the simulated network. */

import { join } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import { writePage } from '../../io/write-page.ts';
import { failurePage, faultLines } from '../../nemesis/page.ts';
import { type Finding, type Search, type SearchRequest, search } from '../../nemesis/search.ts';
import { findProtocols } from '../../replication/find.ts';
import { SIZES } from '../../replication/mix.ts';
import { publicCommand } from '../../results/format/stored-command.ts';
import { type Arguments, type Flags, knownName, seedOf, wholeNumber } from '../terminal/arguments.ts';
import { fromCaller, REPORTS, toCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { writableFolder } from '../terminal/writable-folder.ts';
import { printFinding, printVerdict, type Verdict } from './nemesis-print.ts';
import { type NamedProtocol, protocolNamed } from './protocol-named.ts';

const [SEEDS, TIMEOUT_S] = [1500, 10];
const [MIN_SIZE, MAX_SIZE] = [Math.min(...SIZES), Math.max(...SIZES)];
/** Fewer seeds take so little time that a log needs no progress. */
const MIN_SEEDS_FOR_PROGRESS = 200;

const FLAGS = {
  seeds: { type: 'string', what: `the number of seeds (default: ${SEEDS}; 1 with --seed)` },
  seed: { type: 'string', what: 'repeat this seed, or start from it with --seeds (default: 1)' },
  bug: { type: 'string', what: 'run the protocol with this seeded bug' },
  replicas: { type: 'string', what: `from 3 to 9 (default: ${MIN_SIZE} to ${MAX_SIZE}, by seed)` },
  timeout: { type: 'string', what: `seconds of CPU time that one seed may take (default: ${TIMEOUT_S})` },
  out: { type: 'string', what: 'the folder for the page of a failure (default: reports/nemesis)' },
  json: { type: 'boolean', what: 'print events as NDJSON on stdout, everything else on stderr' },
} as const satisfies Flags;

export default {
  usage: '[PROTOCOL|FILE…] [flags]',
  flags: FLAGS,
  examples: ['raft --seeds 10000', 'raft --bug leader-reads-locally', 'mine.ts'],
  notes: [
    'Each seed is one simulated run with its own cluster size, clients and faults. Without a PROTOCOL, all protocols are tested. ' +
      'The test of a protocol stops at its first failure, which is shrunk. See docs/guide/replication.md.',
    'Exit codes: 0 all passed, 2 invalid command line or file, 4 failure found, 5 inconclusive, 130 interrupted.',
  ],
  run,
} satisfies Command;

type Task = NamedProtocol & SearchRequest;

async function run(args: Arguments): Promise<number> {
  const tasks = await tasksOf(args);
  const maxSeconds = wholeNumber('timeout', args.text('timeout') ?? `${TIMEOUT_S}`, 1, 86_400);
  const out = args.text('out');
  const folder = out === undefined ? join(REPORTS, 'nemesis') : writableFolder(fromCaller(out));
  const stop = new AbortController();
  const output = new Output(args.has('json'), stop);
  output.handleInterrupts('finished seeds');
  const [{ firstSeed, seeds, replicas = MAX_SIZE, bug }] = tasks;
  output.event('start', { protocols: tasks.map(({ word }) => word), seed: firstSeed, seeds, replicas, bug: bug?.name });
  if (bug) paragraph(output, `The bug ${bug.name} is from ${bug.source}.`);

  const verdicts: Verdict[] = [];
  for (const task of tasks) {
    if (stop.signal.aborted) break;
    const found = await search(task, maxSeconds, stop.signal, (sofar) => {
      // Without a line that can be redrawn, the verdicts of several protocols show the progress.
      if (
        output.progress.isRedrawn ||
        (tasks.length === 1 && sofar.seeds >= seeds / 10 && seeds >= MIN_SEEDS_FOR_PROGRESS)
      )
        output.progress.step(sofar.seeds, seeds, task.word, 'seeds');
    });
    output.progress.end();
    if (found.consistency === null && found.failure) throw new UsageError(found.failure.sentence);
    verdicts.push(report(output, task, found, folder));
  }
  output.event('result', { verdicts, interrupted: stop.signal.aborted });
  await output.flush();
  if (verdicts.includes('fail')) return EXIT.incorrect;
  if (stop.signal.aborted) return EXIT.interrupted;
  return verdicts.includes('inconclusive') ? EXIT.inconclusive : EXIT.done;
}

async function tasksOf(args: Arguments): Promise<Task[]> {
  const known = await findProtocols();
  const words = args.words.length > 0 ? [...new Set(args.words)] : known.map(({ protocol }) => protocol.name);
  const named = words.map((word) => protocolNamed(word, known));
  const typed = args.text('bug');
  const [{ bugs, word }] = named;
  if (typed !== undefined && named.length > 1)
    throw new UsageError(`--bug needs one protocol. Write ${commandLine('nemesis', 'PROTOCOL --bug NAME')}.`);
  if (typed !== undefined && bugs.length === 0) throw new UsageError(`${word} has no seeded bugs. Remove --bug.`);
  const names = bugs.map(({ name }) => name);
  const bug = typed === undefined ? undefined : bugs[names.indexOf(knownName(`bug of ${word}`, typed, names))];
  const isReplay = args.text('seed') !== undefined;
  const seeds = wholeNumber('seeds', args.text('seeds') ?? `${isReplay ? 1 : SEEDS}`, 1, 1e9);
  const size = args.text('replicas');
  const replicas = size === undefined ? undefined : wholeNumber('replicas', size, 3, 9);
  return named.map((one) => ({ ...one, bug, replicas, seeds, firstSeed: isReplay ? seedOf(args) : 1 }));
}

function report(output: Output, task: Task, found: Search, folder: string): Verdict {
  const { word, name, bug, replicas } = task;
  const { failure, inconclusive, seeds, operations, coverage } = found;
  const verdict = failure
    ? 'fail'
    : inconclusive.length > 0
      ? 'inconclusive'
      : seeds < task.seeds
        ? 'interrupted'
        : 'pass';
  const commandOf = ({ seed }: Finding): string =>
    commandLine(
      'nemesis',
      `${shellWord(word)}${bug ? ` --bug ${bug.name}` : ''}${replicas ? ` --replicas ${replicas}` : ''} --seed ${seed}`,
    );
  printVerdict(output, word, verdict, found);
  if (bug && verdict === 'pass') output.line('These seeds did not show the bug. Try more with --seeds.');
  const shown = failure ?? inconclusive.at(-1);
  let page: string | null = null;
  if (shown) {
    printFinding(output, shown);
    output.line(`Repeat: ${commandOf(shown)}`);
  }
  if (failure?.shrunk) {
    const title = `${name}${bug ? ` with the bug ${bug.name}` : ''} fails with seed ${failure.seed}`;
    page = join(writableFolder(folder), `${name}${bug ? `-${bug.name}` : ''}-${failure.seed}.html`);
    writePage(page, failurePage(title, failure.shrunk, publicCommand(commandOf(failure))));
    output.line(`Diagram: ${toCaller(page)}`);
  }
  output.event('protocol', {
    protocol: word,
    verdict,
    seeds,
    operations,
    coverage,
    inconclusive: inconclusive.map(({ seed }) => seed),
    failure: failure && {
      ...{ seed: failure.seed, property: failure.property, sentence: failure.sentence },
      ...{ faults: failure.shrunk ? faultLines(failure.shrunk) : null, command: commandOf(failure), page },
    },
  });
  return verdict;
}
