/** Paths and commands for files that are shared. The message of a user's error never reaches these files: see reason.ts. */
import { dirname, win32 } from 'node:path';
import { pathToFileURL } from 'node:url';
import { escapeRegExp } from './escape-regexp.ts';

/** The credentials of a URL end at the last @ before its path. */
const CREDENTIALS = /(?<=:\/\/)[^\s/?#]*(?=@)/g;
/** An option whose value is in the same argument, as in `--config=FILE` or `-IFOLDER`. */
const OPTION = /^(?:[\w.-]+=|-[A-Za-z])/;

/**
 * Returns one of crosscore's own texts, in which the working folder is `.` and the home folder is `~`.
 *
 * @param folders - further folders that become `.`.
 */
export function withoutFolders(text: string, folders: readonly string[] = []): string {
  const { HOME, USERPROFILE } = process.env;
  const known = shortened(shortened(text, process.cwd(), '.'), HOME ?? USERPROFILE, '~');
  return folders.reduce((result, folder) => shortened(result, folder, '.'), known);
}

/** Reduces an absolute path to its last name. The file may be from another system, and the rules of Windows accept both separators. */
export function publicPath(path: string): string {
  return win32.isAbsolute(path) || path.startsWith('file:') ? `./${win32.basename(path)}` : path;
}

/** Returns an argument of a command without its absolute paths, and without the credentials of a URL. */
export function publicArgument(argument: string): string {
  const [option = ''] = OPTION.exec(argument) ?? [];
  const value = argument.slice(option.length).replaceAll(CREDENTIALS, '***');
  return option + value.split(',').map(publicPath).join(',');
}

/** A known folder is found whatever characters its name has, also as the last name of a path. */
function shortened(text: string, folder: string | undefined, name: string): string {
  if (!folder || dirname(folder) === folder) return text;
  const forms = [pathToFileURL(folder).href, folder].map(escapeRegExp);
  return text.replaceAll(new RegExp(String.raw`(?<![\w./])(?:${forms.join('|')})(?![\w-]|\.\w)`, 'g'), name);
}
