import { commandLine } from '../../io/command-line.ts';
import { type Arguments, type Flags, parserOf, readArguments, UnknownFlag } from './arguments.ts';
import { EXIT, runCommand } from './failure.ts';
import { requireDashes } from './npm-flags.ts';

/** What the module of a command exports by default. Its name and summary are in the table of commands.ts. */
export interface Command {
  /** What follows the name, such as `[SUBJECT…] [flags]`. */
  readonly usage: string;
  /** It opens the help instead of the summary. */
  readonly description?: string;
  /** Besides `-h` and `--help`. */
  readonly flags: Flags;
  /** Whether its first word begins another command line, whose flags are not its own. */
  readonly wrapsCommand?: boolean;
  /** What follows the name in each. */
  readonly examples?: readonly string[];
  /** Paragraphs at the end of the help. */
  readonly notes?: readonly string[];
  /** First words that have flags of their own. */
  readonly subcommands?: ReadonlyMap<string, Command & { readonly summary: string }>;
  /** Returns a better error for a flag that the command lacks, if it knows one. */
  explainFlag?(error: UnknownFlag): Promise<Error | undefined>;
  /** Returns the help for what these words name, if that has its own. */
  helpFor?(words: readonly string[]): Promise<string | undefined>;
  /** @returns the exit code. */
  run(args: Arguments): Promise<number>;
}

/** Runs a command, or prints its help. @param argv - what follows its name. @returns the exit code. */
export async function execute(
  name: string,
  summary: string,
  command: Command,
  argv: readonly string[],
): Promise<number> {
  const subcommand = command.subcommands?.get(argv[0]);
  if (subcommand) return execute(name, subcommand.summary, subcommand, argv.slice(1));
  requireDashes(command.flags);
  let args: Arguments;
  try {
    args = readArguments(argv, command.flags, command.wrapsCommand);
  } catch (error) {
    if (!(error instanceof UnknownFlag)) throw error;
    throw (await command.explainFlag?.(error)) ?? error;
  }
  if (!args.has('help')) return command.run(args);
  process.stdout.write((await command.helpFor?.(args.words)) ?? (await commandHelp(name, summary, command)));
  return EXIT.done;
}

/** Runs a maintainer's tool of bench/ or scripts/. These are not in the package, and so not in the table of commands. */
export function runTool(name: string, summary: string, command: Command): Promise<void> {
  return runCommand(() => execute(name, summary, command, process.argv.slice(2)));
}

export async function commandHelp(name: string, summary: string, command: Command): Promise<string> {
  const { usage, description, flags, examples = [], notes = [] } = command;
  const { examplesText, helpOf, noteText } = await import('./help.ts'); // it takes 50 ms to load
  const parser = parserOf(flags).description(description ?? `${summary[0].toUpperCase()}${summary.slice(1)}.`);
  return [
    helpOf(parser, commandLine(name, usage)),
    ...(examples.length > 0 ? [examplesText(examples.map((args) => commandLine(name, args)))] : []),
    ...notes.map(noteText),
  ].join('\n');
}
