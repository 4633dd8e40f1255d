import { type Arguments, type Flags, usage } from './arguments.ts';
import { readCommandLine } from './command-line.ts';
import { EXIT, runCommand } from './failure.ts';

/**
 * Runs a command with the arguments that were typed; `--help` prints how to call it instead.
 *
 * @param help - how to call it, and what it does; notes may follow, one paragraph each.
 */
export function command(
  help: string | readonly string[],
  flags: Flags,
  body: (args: Arguments) => Promise<number>,
): Promise<void> {
  const [call, ...notes] = [help].flat();
  return runCommand(async () => {
    const args = readCommandLine(process.argv.slice(2), flags);
    if (!args.has('help')) return body(args);
    process.stdout.write(usage(call, flags, notes));
    return EXIT.done;
  });
}
