/** What the command line of a fleet asks for, checked before anything is started. */

import { dirname, join, relative, sep } from 'node:path';
import type { Measurement } from '../../compare/fleet/machine-script.ts';
import { PROJECT } from '../../io/paths.mjs';
import { posixWord } from '../../io/shell-word.ts';
import { findLab, labNames } from '../../lab/find.ts';
import { createRunId } from '../../lab/measure/run-id.ts';
import { SUITE_FOLDER } from '../../results/format/suite-result.ts';
import { givenFlags } from '../lab/command-text.ts';
import { FLAGS as LAB_FLAGS, readRequest } from '../lab/request.ts';
import { readSuiteRequest, FLAGS as SUITE_FLAGS } from '../suite/request.ts';
import { type Arguments, type Flags, knownName, pathList } from '../terminal/arguments.ts';
import { REPORTS, WORK_FOLDER } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';
import { LAUNCHER } from '../terminal/launcher.ts';

/** Each machine has a label of its own, and no person watches it. */
const { label, json, open, strict, out, ...MEASURING } = LAB_FLAGS;

/** The default fanout of pdsh. */
export const DEFAULT_PARALLEL = 32;

export const FLAGS = {
  lab: { type: 'string', what: 'the lab that every machine runs, for example ringbuf' },
  suite: { type: 'boolean', what: 'run the suite instead of one lab' },
  labs: { ...SUITE_FLAGS.labs, what: `with --suite: ${SUITE_FLAGS.labs.what}` },
  nodes: { type: 'list', what: 'Slurm nodes, for example n[1-4],n7 (default: one that Slurm chooses)' },
  submit: {
    type: 'boolean',
    what: 'start the runs, wait for them and collect the results (default: only write the script)',
  },
  out: { type: 'string', what: 'folder for results (default reports/fleet/); Slurm nodes must share it' },
  checkout: { type: 'string', what: "crosscore's folder on the machines (default: the same path as here)" },
  parallel: { type: 'string', what: `ssh connections that are open at a time (default ${DEFAULT_PARALLEL})` },
  ...MEASURING,
} as const satisfies Flags;

/** What the machines run. */
interface Task extends Pick<Measurement, 'lab' | 'runs' | 'out'> {
  /** The command's name, words and flags. */
  readonly words: readonly string[];
}

/** @throws UsageError, or an error of the registry, in one sentence. */
export async function readMeasurement(args: Arguments): Promise<Measurement> {
  const shared = args.text('out') ?? join(REPORTS, 'fleet');
  const own: Arguments = { ...args, words: [], text: (flag) => (flag === 'out' ? shared : args.text(flag)) };
  const { words, ...task } = await (args.has('suite') ? readSuite(own) : readLab(own));
  const checkout = args.text('checkout');
  const launcher = checkout === undefined ? LAUNCHER : relative(PROJECT, LAUNCHER).replaceAll(sep, '/');
  return {
    ...task,
    command: ['node', posixWord(launcher), ...words].join(' '),
    checkout: checkout ?? WORK_FOLDER,
    id: `${task.lab}-${createRunId()}`,
  };
}

async function readLab(args: Arguments): Promise<Task> {
  const name = args.text('lab');
  if (name === undefined) throw new UsageError('Name a lab, for example --lab ringbuf, or add --suite.');
  if (args.text('labs') !== undefined)
    throw new UsageError('--labs chooses the labs of the suite. Use --suite instead of --lab.');
  const lab = await findLab(knownName('lab', name, labNames()));
  const { seed, runs, out } = await readRequest(lab, args);
  const also = pathList(args.text('also')).map((path) => `--also ${posixWord(path)}`);
  const flags = [...givenFlags(MEASURING, args, ['seed', 'also'], posixWord), `--seed ${seed}`, ...also];
  return { lab: lab.name, runs, out: dirname(out), words: ['lab', lab.name, ...flags] };
}

async function readSuite(args: Arguments): Promise<Task> {
  const flags = { lab: FLAGS.lab, labs: FLAGS.labs, ...MEASURING };
  const [foreign] = givenFlags(flags, args, Object.keys(SUITE_FLAGS));
  if (foreign !== undefined) throw new UsageError(`The suite does not take ${foreign}: leave out that or --suite.`);
  const { seed, runs, out } = await readSuiteRequest(args);
  const words = ['suite', ...givenFlags(flags, args, ['seed'], posixWord), `--seed ${seed}`];
  return { lab: SUITE_FOLDER, runs, out: dirname(out), words };
}
