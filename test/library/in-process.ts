/**
 * Runs scenarios as programs of their own: for those that need a real main thread, wait for seconds, or might block forever.
 * A scenario is an exported function that throws if it fails. Its process must then end by itself.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { TIMEOUT_MS } from '../timeout.ts';

/** `args` are sent as JSON. */
export async function inProcess(
  module: URL,
  scenario: string,
  args: unknown[] = [],
  timeout = TIMEOUT_MS,
): Promise<void> {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--expose-gc', import.meta.filename, module.href, scenario, JSON.stringify(args)],
    { timeout },
  );
  if (stdout) console.log(stdout.trim());
}

if (import.meta.main) {
  const [module, scenario, args = '[]'] = process.argv.slice(2);
  // Not awaited: a module with a scenario may import this one.
  process.exitCode = 13; // as for an unsettled top-level await
  import(module).then(async (scenarios) => {
    await scenarios[scenario](...JSON.parse(args));
    process.exitCode = 0;
  });
}
