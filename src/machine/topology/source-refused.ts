/**
 * The given machine cannot be read. `name` is the command line's own error name, so commands print only the message.
 */
export class SourceRefused extends Error {
  override name = 'UsageError';
}
