/** Texts for files that are shared. An error message or a command line may contain a user's folders and passwords. */
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';

const HIDDEN = '***';

const SECRET_NAME = String.raw`[\w.-]{0,40}?(?:pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|(?:api|access|account|private|secret)[_-]?key|sig(?:nature)?)`;
/** The group in each pattern is what stays. */
const SECRETS = [
  // The password of a URL may contain any character, so the match ends at the last @, or where the text was cut.
  /(\w:\/\/)[^\s:/@]*:(?!\d+(?:[/?]|\s|$))\S+(?=@|…)/g,
  /(\w:\/\/)[^\s:/@]+(?=@)/g,
  /(\b(?:Bearer|Basic) )(?=[a-z]*[^a-z\s])[\w.~+/=-]{8,}/g,
  // A small number is no secret: the course has fencing tokens.
  new RegExp(String.raw`(\b${SECRET_NAME}["']?(?:=|: ?(?=["'])))(?!\d{1,3}\b)(?:"[^"]*"|'[^']*'|[^\s&;,"')]+)`, 'gi'),
  new RegExp(String.raw`((?:(?:password|api[_-]?key)(?::| =) |--${SECRET_NAME} ))(?!-)\S+`, 'gi'),
  // The error of a child process quotes its command line, such as that of curl.
  /(\s(?:-u |--user[ =])[^\s:]+:)\S+/g,
  /(\b(?:mysql|mariadb)[\w-]*(?: \S+){0,20}? -p)\S+/g,
  // Go's form of a database address has no scheme.
  /((?<![^\s"'=])[\w.-]+:)\S{1,200}(?=@(?:tcp|unix)\()/g,
];
const SECRET_VARIABLE = new RegExp(String.raw`^(?!(?:OLD)?PWD$)(?:${SECRET_NAME}|\w+_KEY|\w*SECRET\w*)$`, 'i');
/** A shorter value, such as `true`, would match ordinary words. */
const MIN_SECRET_LENGTH = 6;

/** The start of an absolute path on any system, or of a URL without a host. The kernel's folders are nobody's secret. */
const ROOT = String.raw`(?:(?<![\w.~/\\*)\]}<%-])|(?<=\s-[A-Za-z]))(?:\w+://(?=/))?(?:/?[A-Za-z]:(?:\\+|/)|\\\\|/(?!(?:proc|sys|dev)/))`;
const NAME = String.raw`(?:[^\s\\/'"():,]|(?<=\w)'(?=\w))+`;
/** A folder's name may have single spaces, and end like `Program Files (x86)`. */
const FOLDERS = new RegExp(String.raw`${ROOT}(?:${NAME}(?: ${NAME})*(?: \(\w+\))?(?:\\+|/))+`, 'g');

/** Returns the text without passwords. An absolute path then starts with `.` or `~`, or keeps only its last name. */
export function publicText(text: string): string {
  return withoutFolders(withoutSecrets(text));
}

/** For a failure or a verdict, whose sentence may quote what a user's code has thrown. */
export function withPublicSentence<Told extends object>(told: Told): Told {
  return 'sentence' in told ? { ...told, sentence: publicText(String(told.sentence)) } : told;
}

function withoutSecrets(text: string): string {
  let result = text;
  for (const pattern of SECRETS) result = result.replaceAll(pattern, `$1${HIDDEN}`);
  for (const secret of secretsOfEnvironment()) result = result.replaceAll(secret, HIDDEN);
  return result;
}

function secretsOfEnvironment(): string[] {
  const values = Object.entries(process.env).map(([name, value = '']) =>
    SECRET_VARIABLE.test(name) ? value : (URL.parse(value)?.password ?? ''),
  );
  return values.filter(({ length }) => length >= MIN_SECRET_LENGTH).sort((a, b) => b.length - a.length);
}

function withoutFolders(text: string): string {
  const { HOME, USERPROFILE } = process.env;
  return shortened(shortened(text, process.cwd(), '.'), HOME ?? USERPROFILE, '~').replaceAll(FOLDERS, './');
}

/** A known folder is found whatever characters its name has, also as the last name of a path. */
function shortened(text: string, folder: string | undefined, name: string): string {
  if (!folder || dirname(folder) === folder) return text;
  const forms = [pathToFileURL(folder).href, folder].map((form) => form.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  return text.replaceAll(new RegExp(String.raw`(?<![\w./])(?:${forms.join('|')})(?![\w-]|\.\w)`, 'g'), name);
}
