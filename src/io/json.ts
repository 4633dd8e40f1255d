/** Parses JSON that users may have edited or damaged, and says where it is wrong. */
import { countAboveLimit, MAX_JSON_CONTAINERS, MAX_JSON_DEPTH, MAX_JSON_ENTRIES } from './limits.ts';
import { UnreadableFile } from './user-file.ts';

/** @throws UnreadableFile with the line and column of the first syntax error, or the limit that is passed. */
export function parseJson(text: string): unknown {
  requireWithinLimits(text);
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new UnreadableFile(syntaxError(text, (cause as Error).message), { cause });
  }
}

/** Counts brackets and commas outside strings, before `JSON.parse` would allocate a value for each. */
function requireWithinLimits(text: string): void {
  const check = (count: number, max: number, things: string): void => {
    if (count > max) throw new UnreadableFile(countAboveLimit(max, things));
  };
  /** The counts of the arrays and objects around the current one. */
  const outer: number[] = [];
  let entries = 1;
  let containers = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === '"') isInString = !isInString;
    else if (character === '\\') at++;
    else if (isInString) continue;
    else if (character === ',') check(++entries, MAX_JSON_ENTRIES, 'entries in one array or object');
    else if (character === ']' || character === '}') entries = outer.pop() ?? 1;
    else if (character === '[' || character === '{') {
      check(outer.push(entries), MAX_JSON_DEPTH, 'levels of nesting');
      check(++containers, MAX_JSON_CONTAINERS, 'objects and arrays');
      entries = 1;
    }
  }
}

function syntaxError(text: string, message: string): string {
  if (text.trim() === '') return 'an empty file';
  // A text that was meant as a JSON file begins with an object, an array or a comment.
  if (!/^\s*(?:[{[]|\/[/*])/.test(text)) return `plain text that begins with ${JSON.stringify(firstWords(text))}`;
  const offset = offsetIn(message, text) ?? searchOffset(text);
  const place = placeOf(text, offset);
  if (offset >= text.length) return `JSON that is cut off at ${place}`;
  const [character] = text.slice(offset, offset + 2);
  const isAfterComma = '}]'.includes(character) && text.slice(0, offset).trimEnd().endsWith(',');
  const what = isAfterComma ? `trailing comma before "${character}"` : `unexpected ${JSON.stringify(character)}`;
  return `a JSON syntax error at ${place} (${what})`;
}

function firstWords(text: string): string {
  return text
    .trim()
    .slice(0, 24)
    .split(/[\r\n]/)[0];
}

/** `null`: V8's message has no position, as for an unexpected token. */
function offsetIn(message: string, text: string): number | null {
  if (message.startsWith('Unexpected end of JSON')) return text.length;
  const [, offset] = /JSON at position (\d+)(?: \(line \d+ column \d+\))?$/.exec(message) ?? [];
  return offset === undefined ? null : Number(offset);
}

/** Bisects for the longest prefix that could still be continued to valid JSON. */
function searchOffset(text: string): number {
  let [valid, invalid] = [0, text.length];
  while (invalid - valid > 1) {
    const middle = (valid + invalid) >>> 1;
    if (canContinue(text.slice(0, middle))) valid = middle;
    else invalid = middle;
  }
  return valid;
}

function canContinue(prefix: string): boolean {
  try {
    JSON.parse(prefix);
    return true;
  } catch (error) {
    return (offsetIn((error as Error).message, prefix) ?? -1) >= prefix.length;
  }
}

function placeOf(text: string, offset: number): string {
  const lines = text.slice(0, offset).split('\n');
  return `line ${lines.length}, column ${lines[lines.length - 1].length + 1}`;
}

/** Windows and some upload forms change the case of an extension. */
export function isJsonName(name: string): boolean {
  return /\.json$/i.test(name);
}
