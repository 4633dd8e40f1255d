import { vi } from 'vitest';
import { type Command, execute } from '../../src/cli/terminal/command.ts';

/** Runs a command from its arguments on, without the cost of a process. Returns what it has written to stdout. */
export async function outputOf(command: Command, ...argv: string[]): Promise<string> {
  return (await streamsOf(command, ...argv)).stdout;
}

export async function streamsOf(command: Command, ...argv: string[]): Promise<{ stdout: string; stderr: string }> {
  const written = { stdout: '', stderr: '' };
  const spies = (['stdout', 'stderr'] as const).map((name) =>
    vi.spyOn(process[name], 'write').mockImplementation((text) => {
      written[name] += text;
      return true;
    }),
  );
  try {
    await execute('command', 'a command', command, argv);
    return written;
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
