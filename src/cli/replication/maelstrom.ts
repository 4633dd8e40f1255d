/** `npm run maelstrom`: tests a node in any language, or with `node`, runs one of ours for such a test. */
import { join } from 'node:path';
import { counted, listed } from '../../io/counted.ts';
import { LOG } from '../../io/file-formats.ts';
import { table } from '../../io/table.ts';
import { printable } from '../../io/text-width.ts';
import { writeMarked } from '../../io/write.ts';
import { excerpt } from '../../replication/maelstrom/messages.ts';
import { type Tested, testNodes, UNSUPPORTED_WORKLOADS, WORKLOADS } from '../../replication/maelstrom/test-nodes.ts';
import { type Arguments, type Flags, knownName, wholeNumber } from '../terminal/arguments.ts';
import { fromCaller, REPORTS, toCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { writableFolder } from '../terminal/writable-folder.ts';
import node from './maelstrom-node.ts';

const FLAGS = {
  nodes: { type: 'string', what: 'the number of processes, from 1 to 25 (default: 3)' },
  seconds: { type: 'string', what: 'how long the clients work, at least (default: 10)' },
  'no-partitions': { type: 'boolean', what: 'never partition the network' },
  timeout: { type: 'string', what: 'seconds that a node may take to start, or to answer at all (default: 10)' },
  recovery: {
    type: 'string',
    what: 'seconds that the nodes may take to elect a leader, and to recover at the end (default: 10)',
  },
  out: { type: 'string', what: 'the folder for the standard error of each node (default: reports/maelstrom)' },
  json: { type: 'boolean', what: 'print the result as JSON on stdout, everything else on stderr' },
} as const satisfies Flags;

const CODES = {
  pass: EXIT.done,
  fail: EXIT.incorrect,
  inconclusive: EXIT.inconclusive,
  unsupported: EXIT.inconclusive,
  interrupted: EXIT.interrupted,
};
const HEADINGS = {
  pass: ['Passed.', 'green'],
  fail: ['Failed.', 'red'],
  unsupported: ['Not supported.', 'yellow'],
  inconclusive: null,
  interrupted: null,
} as const;
const NAMES = Object.keys(WORKLOADS);
const OUTCOMES = ['ok', 'fail', 'unknown'] as const;
const MAX_LOG_LINES = 10;

export default {
  usage: 'WORKLOAD [flags] -- COMMAND…',
  flags: FLAGS,
  examples: ['echo -- ./echo', 'broadcast --nodes 5 -- python3 gossip.py', 'lin-kv -- ./my-raft', 'node --help'],
  notes: [
    `WORKLOAD is one of ${NAMES.join(', ')}. COMMAND starts one node, which speaks Maelstrom's protocol on ` +
      'standard input and output. The test runs in real time and cannot be replayed. See docs/guide/replication.md.',
    'Exit codes: 0 passed, 2 invalid command line or COMMAND cannot be started, 4 failed, 5 inconclusive or the node needs a service, 130 interrupted.',
  ],
  subcommands: new Map([['node', node]]),
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const [typed, ...command] = args.words;
  if (UNSUPPORTED_WORKLOADS.includes(typed))
    throw new UsageError(`Maelstrom's workload ${typed} is not supported. crosscore has ${listed(NAMES)}.`);
  const workload = typed === undefined ? undefined : knownName('workload', typed, NAMES);
  if (workload === undefined || !command[0])
    throw new UsageError('Give a workload and the command that starts a node, such as: broadcast -- python3 gossip.py');
  const msOf = (flag: string, most: number): number => 1000 * wholeNumber(flag, args.text(flag) ?? '10', 1, most);
  const nodes = wholeNumber('nodes', args.text('nodes') ?? '3', 1, 25);
  const hasPartitions = nodes > 1 && !args.has('no-partitions');
  const timing = {
    durationMs: msOf('seconds', 300),
    timeoutMs: msOf('timeout', 3600),
    recoveryMs: msOf('recovery', 3600),
  };
  const folder = writableFolder(fromCaller(args.text('out') ?? join(REPORTS, 'maelstrom')));
  const stop = new AbortController();
  const output = new Output(args.has('json'), stop);
  output.handleInterrupts('the logs');
  const faults = hasPartitions ? 'with two partitions' : 'without partitions';
  output.line(
    `Testing ${counted(nodes, 'node')} on ${workload} for at least ${timing.durationMs / 1000} s, ${faults}.`,
  );

  const test = { workload: WORKLOADS[workload], command, cwd: fromCaller('.'), nodes, hasPartitions, ...timing };
  const tested = await testNodes(test, stop.signal);
  const { verdict, sentence, node, messages, logs } = tested;
  const operations = operationsOf(tested);
  output.line();
  const heading = HEADINGS[verdict];
  if (heading) paragraph(output, heading[0], heading[1]);
  paragraph(output, sentence);
  if (operations.length > 0) {
    const rows = operations.map((counts) => [counts.operation, ...OUTCOMES.map((outcome) => `${counts[outcome]}`)]);
    output.line();
    for (const line of table([['operation', 'completed', 'failed', 'unknown'], ...rows])) output.line(line);
    output.line(`${counted(messages, 'message')} between nodes.`);
  }
  const log = node === null ? '' : (logs.get(node) ?? '').trimEnd();
  if (log !== '') output.line(`\nThe standard error of ${node} ends with:`);
  for (const line of log === '' ? [] : log.split(/\r?\n/).slice(-MAX_LOG_LINES))
    output.line(`  ${printable(excerpt(line))}`);
  output.event('result', { workload, verdict, sentence, node, operations, messages });
  for (const [name, text] of logs) writeMarked(join(folder, `${name}.log`), text, LOG);
  output.line(`Logs: ${toCaller(folder) || '.'}`);
  await output.flush();
  return CODES[verdict];
}

function operationsOf({ outcomes }: Tested): { operation: string; ok: number; fail: number; unknown: number }[] {
  return [...Map.groupBy(outcomes, ({ type }) => type)]
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([operation, all]) => {
      const [ok, fail, unknown] = OUTCOMES.map((one) => all.filter(({ outcome }) => outcome === one).length);
      return { operation, ok, fail, unknown };
    });
}
