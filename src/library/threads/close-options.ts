/** The options that pools and teams have for their end. */
import { typeError } from '../memory/errors.ts';
import { quoted } from '../memory/quoted.ts';
import { isPlain, requireOptions } from '../options.ts';

export interface CloseOptions {
  /**
   * Reject the pending work and terminate all threads now. Their `finally` blocks do not run, so locks stay held. `close` still
   * waits for a thread in a synchronous native call, such as `execSync`, which Node.js cannot interrupt.
   */
  readonly force?: boolean | undefined;
}

/** `close` may be a listener or a callback, so arguments such as a signal's name or an event are no options. */
export function isForced(options: CloseOptions): boolean {
  if (typeof options !== 'boolean' && options?.force === undefined && !isPlain(options)) return false;
  requireOptions('close', options, 'force');
  const { force = false } = options;
  if (typeof force !== 'boolean')
    throw typeError(`Expected force to be a boolean, found ${quoted(force)}: write close({ force: true }).`);
  return force;
}
