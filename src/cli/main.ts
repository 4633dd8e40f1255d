/** The entry point. A command's module is loaded only when it runs. */

import { enableCompileCache } from 'node:module';
import { join } from 'node:path';
import { Command as Parser } from 'commander';
import { commandLine } from '../io/command-line.ts';
import { cacheFolder } from '../io/paths.mjs';
import { versionOf } from '../io/version.ts';
import { nearestName } from '../machine/nearest-name.ts';
import { COMMANDS } from './commands.ts';
import { execute } from './terminal/command.ts';
import { EXIT, runCommand, UsageError } from './terminal/failure.ts';
import { rejectModule } from './terminal/file-hint.ts';

const EXAMPLES = [
  commandLine('lab:ringbuf', '--quick'),
  commandLine('suite', '--label laptop'),
  commandLine('compare', 'laptop.json server.json'),
  commandLine('exercise', '0.1 --start'),
];

// A command loads a hundred files. Where the cache cannot be written, it goes on without one.
const cache = cacheFolder();
if (cache !== null) enableCompileCache(join(cache, 'code'));

await runCommand(() => main(process.argv.slice(2)));

async function main(typed: readonly string[]): Promise<number> {
  const argv = withoutAliases(typed);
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
    .action(async (options: { version?: true }) => {
      rejectModule('a command', program.args[0] ?? '');
      if (program.args.length > 0) throw unknownCommand(program.args[0]);
      process.stdout.write(options.version ? `${versionOf()}\n` : await help(program));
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

async function help(program: Parser): Promise<string> {
  const { examplesText, helpOf, noteText } = await import('./terminal/help.ts');
  return [
    helpOf(program, commandLine('COMMAND', '[flags]')),
    examplesText(EXAMPLES),
    noteText(`${commandLine('COMMAND', '--help')} lists the flags of a command.`),
  ].join('\n');
}

function unknownCommand(typed: string): UsageError {
  const names = COMMANDS.filter(({ group }) => group !== undefined).map(({ name }) => name);
  const near = nearestName(typed, typed.startsWith('-') ? ['--help', '--version'] : names);
  const hint = near ? `did you mean ${near}?` : `use one of ${names.join(', ')}.`;
  return new UsageError(`Expected a command, found '${typed}': ${hint}`);
}
