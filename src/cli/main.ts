/** The entry point and the table of all commands. A command's module is loaded only when it runs. */

import { readFileSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { join } from 'node:path';
import { Command as Parser } from 'commander';
import { commandLine } from '../io/command-line.ts';
import { cacheFolder, PROJECT } from '../io/paths.mjs';
import { nearestName } from '../machine/nearest-name.ts';
import { type Command, execute } from './terminal/command.ts';
import { EXIT, runCommand, UsageError } from './terminal/failure.ts';
import { examplesText, helpOf, noteText } from './terminal/help.ts';

interface Entry {
  readonly name: string;
  /** The heading in the help. Without one, the command is not listed. */
  readonly group?: string;
  readonly summary: string;
  readonly load: () => Promise<{ readonly default: Command }>;
}

const MEASURE = 'Measure:';
const MACHINE = 'Inspect the machine:';
const RESULTS = 'Work with results:';
const CHECK = 'Check algorithms:';
const LEARN = 'Learn:';

const COMMANDS: readonly Entry[] = [
  {
    name: 'lab',
    group: MEASURE,
    summary: 'run a lab and write its report, or list the labs',
    load: () => import('./lab/lab.ts'),
  },
  {
    name: 'calibrate',
    group: MEASURE,
    summary: "measure this machine's noise floor, which labs then use",
    load: () => import('./calibrate/calibrate.ts'),
  },
  {
    name: 'fleet',
    group: MEASURE,
    summary: 'run one lab on many machines, with Slurm or ssh',
    load: () => import('./results/fleet.ts'),
  },
  {
    name: 'kernels',
    group: MEASURE,
    summary: 'compile all kernels now, so that labs start faster',
    load: () => import('./lab/kernels.ts'),
  },
  {
    name: 'topology',
    group: MACHINE,
    summary: 'show the CPUs, their caches, packages and NUMA nodes',
    load: () => import('./machine/topology.ts'),
  },
  {
    name: 'doctor',
    group: MACHINE,
    summary: 'find what disturbs measurements, and how to fix it',
    load: () => import('./machine/doctor.ts'),
  },
  {
    name: 'machines',
    group: MACHINE,
    summary: 'list the simulated machines, or show one',
    load: () => import('./machine/machines.ts'),
  },
  {
    name: 'compare',
    group: RESULTS,
    summary: 'compare result files, or folders of them',
    load: () => import('./results/compare.ts'),
  },
  {
    name: 'collect',
    group: RESULTS,
    summary: 'put the runs of many machines on one page',
    load: () => import('./results/collect.ts'),
  },
  {
    name: 'report',
    group: RESULTS,
    summary: 'render result files again, each beside itself',
    load: () => import('./results/report.ts'),
  },
  {
    name: 'selfcheck:stats',
    group: RESULTS,
    summary: 'show how often verdicts between runs are wrong',
    load: () => import('./results/selfcheck-stats.ts'),
  },
  {
    name: 'explore',
    group: CHECK,
    summary: 'run small programs in all possible interleavings',
    load: () => import('./check/explore.ts'),
  },
  {
    name: 'stress',
    group: CHECK,
    summary: 'run algorithms on real threads and check all results',
    load: () => import('./check/stress.ts'),
  },
  {
    name: 'mutants',
    group: CHECK,
    summary: 'break algorithms on purpose to test the checks',
    load: () => import('./check/mutants.ts'),
  },
  {
    name: 'exercise',
    group: LEARN,
    summary: 'list the exercises, start one, or check your solution',
    load: () => import('./exercise/exercise.ts'),
  },
  {
    name: 'play',
    group: LEARN,
    summary: 'write a page on which you are the scheduler',
    load: () => import('./check/play.ts'),
  },
  {
    name: 'lab-turn',
    summary: 'one run of a series; lab --runs starts it',
    load: () => import('./lab/turn.ts'),
  },
  {
    name: 'calibrate-turn',
    summary: 'one run of a calibration; calibrate --runs starts it',
    load: () => import('./calibrate/turn.ts'),
  },
];

const EXAMPLES = [
  commandLine('lab:ringbuf', '--quick'),
  commandLine('compare', 'before/ after/'),
  commandLine('explore', 'mcs'),
  commandLine('exercise', '0.1 --start'),
];

// A command loads a hundred files. Where the cache cannot be written, it goes on without one.
const cache = cacheFolder();
if (cache !== null) enableCompileCache(join(cache, 'code'));

await runCommand(() => main(process.argv.slice(2)));

async function main(typed: readonly string[]): Promise<number> {
  const argv = withoutAliases(typed);
  const { version } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
  let code: number = EXIT.done;
  const program = new Parser('crosscore')
    .description('A multicore concurrency laboratory for Node.js.')
    .option('-V, --version', 'show the version')
    .option('-h, --help', 'show this help')
    .helpOption(false)
    .helpCommand(false)
    .passThroughOptions()
    .allowUnknownOption()
    .allowExcessArguments()
    .action((options: { version?: true }) => {
      if (program.args.length > 0) throw unknownCommand(program.args[0]);
      process.stdout.write(options.version ? `${version}\n` : help(program));
    });
  for (const { name, group, summary, load } of COMMANDS)
    program
      .command(name, { hidden: group === undefined })
      .summary(summary)
      .helpGroup(group ?? '')
      .allowUnknownOption() // its flags are known once its module is loaded
      .action(async () => {
        code = await execute(name, summary, (await load()).default, argv.toSpliced(argv.indexOf(name), 1));
      });
  await program.parseAsync(argv, { from: 'user' });
  return code;
}

/** `help X` is `X --help`, and `lab:X` is `lab X`. The `--` that `npm run` needs before flags may be typed here too. */
function withoutAliases(argv: readonly string[]): string[] {
  const [name, ...rest] = argv;
  if (name === undefined) return [];
  if (name === 'help') return [...withoutAliases(rest), '--help'];
  const args = rest[0] === '--' ? rest.slice(1) : rest;
  return name.startsWith('lab:') ? ['lab', name.slice('lab:'.length), ...args] : [name, ...args];
}

function help(program: Parser): string {
  return [
    helpOf(program, commandLine('COMMAND', '[flags]')),
    examplesText(EXAMPLES),
    noteText(`${commandLine('COMMAND', '--help')} lists the flags of a command.`),
  ].join('\n');
}

function unknownCommand(typed: string): UsageError {
  const names = COMMANDS.filter(({ group }) => group !== undefined).map(({ name }) => name);
  const near = nearestName(typed, typed.startsWith('-') ? ['--help', '--version'] : names);
  const hint = near ? `did you mean ${near}?` : 'see npx crosscore --help.';
  return new UsageError(`Expected a command, found '${typed}': ${hint}`);
}
