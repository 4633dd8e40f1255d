import { inspect } from 'node:util';
import { missingPackageText } from '../../io/missing-packages.mjs';
import { printable } from '../../io/printable.ts';
import { keepRealTimeToThisThread } from '../../machine/threads/real-time.ts';
import { survivesHangUp } from './hang-up.ts';

/** Exit codes of all commands (also in docs/reference/cli.md). */
export const EXIT = {
  done: 0,
  regression: 1,
  usage: 2,
  incomparable: 3,
  incorrect: 4,
  inconclusive: 5,
  /** As with timeout(1). */
  timedOut: 124,
  interrupted: 130,
} as const;

/** An invalid command line. The message says what is wrong and what to do. */
export class UsageError extends Error {
  override name = 'UsageError';
}

/** Errors with a message for the user. Any other error is a bug, and its stack is printed. */
const EXPECTED = new Set([
  'UsageError',
  'ContractError',
  'KernelError',
  'NothingToMeasure',
  'PlacementRefused',
  'SourceRefused',
  'WriteFailed',
  'InvalidResult',
  'InvalidText',
  'UnreadableClass',
  'Incomparable',
  'InstallFailed',
  'CannotStart',
]);

/**
 * Runs a command's body and turns errors, including a failed write to stdout, into one sentence on stderr and an exit
 * code. A closed pipe is not an error.
 */
export async function runCommand(body: () => Promise<number>): Promise<void> {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') return;
    process.stderr.write(`Cannot write to standard output (${error.code}).\n`);
    process.once('exit', () => {
      process.exitCode ||= EXIT.usage;
    });
  });
  process.stderr.on('error', () => {}); // nowhere to report it
  if (survivesHangUp()) process.on('SIGHUP', () => {});
  try {
    limitRealTime();
    process.exitCode = await body();
  } catch (error) {
    process.exitCode = error instanceof Error && error.name === 'Incomparable' ? EXIT.incomparable : EXIT.usage;
    process.stderr.write(`${failureText(error)}\n`);
  }
}

function limitRealTime(): void {
  const outcome = keepRealTimeToThisThread();
  if (typeof outcome === 'string')
    process.stderr.write(
      `With a real-time priority, threads that spin on all CPUs never stop. Run it without chrt. ${outcome}\n`,
    );
  else if (outcome)
    process.stderr.write('Only the main thread keeps its real-time priority: spinning workers would starve it.\n');
}

/** Returns what the user is told about an error that ends a command. */
export function failureText(error: unknown): string {
  const missing = missingPackageText(error);
  if (missing !== undefined) return missing;
  // The message may quote a file, so escape control characters.
  if (error instanceof Error && EXPECTED.has(error.name)) return error.message.split('\n').map(printable).join('\n');
  return `crosscore crashed. This is probably a bug in crosscore: please report it with the command and this error.\n${inspect(error)}`;
}
