/** The hosts file of `fleet ssh`. */
import { countAboveLimit } from '../../io/limits.ts';
import { decodeText, readUserFile, UnreadableFile } from '../../io/user-file.ts';

/** As in a host file of mpirun: `n1 slots=4`. */
const OPTION = /^[\w-]+=/;

const MAX_LINES = 10_000;

/**
 * One ssh destination per line, each once. `#` starts a comment.
 *
 * @throws UnreadableFile
 */
export function readHosts(path: string): string[] {
  const lines = decodeText(readUserFile(path)).split(/\r\n?|\n/, MAX_LINES + 1);
  if (lines.length > MAX_LINES) throw new UnreadableFile(countAboveLimit(MAX_LINES, 'lines'));
  const hosts = lines.flatMap((line, at) => {
    const [host, ...rest] = line.split('#', 1)[0].trim().split(/\s+/);
    const extra = rest.find((word) => !OPTION.test(word));
    if (extra !== undefined)
      throw new UnreadableFile(`"${extra}" after ${host} on line ${at + 1}`, {
        fix: 'give each host its own line, and start comments with #',
      });
    return host === '' ? [] : [host];
  });
  return [...new Set(hosts)];
}
