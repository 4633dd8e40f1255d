/** The schedules in a learner's file: one function each, `'flag-lock'() { return '0 1'; }`. */
import { EVENT_LETTERS } from '../check/play/event-letters.ts';
import { escapeRegExp } from '../io/escape-regexp.ts';
import { OPEN_HOLE } from './hole-marker.ts';

/** The answer for a program that no schedule breaks. */
export const HOLDS = 'holds';

export interface Move {
  readonly letter: string;
  readonly thread: number;
}

export function movesIn(schedule: string): Move[] {
  return [...schedule.matchAll(/([st]?)(\d)/g)].map(([, letter, digit]) => ({ letter, thread: Number(digit) }));
}

/** The move as a choice of the model checker's machine. */
export function choiceOf({ letter, thread }: Move): number {
  return EVENT_LETTERS[letter] + thread;
}

/** The machine's choices as a learner writes them. */
export function answerOf(path: readonly number[]): string {
  const letters = new Map(Object.entries(EVENT_LETTERS).map(([letter, event]) => [event, letter]));
  return path.map((choice) => `${letters.get(choice & ~7)}${choice & 7}`).join('');
}

/** A string, or a comment. Strings match too, because a pasted link has `//`. */
const STRING_OR_COMMENT = /(['"`])(?:\\.|(?!\1)[^\\\n])*\1|\/\/.*|\/\*[\s\S]*?\*\//g;
const RETURNED_STRING = /(?<=\breturn\s*)(['"`])[^'"`\n]*\1(?=\s*(?:;|$))/;
const ARROW_STRING = /(?<=^\s*)(['"`])[^'"`\n]*\1(?=\s*(?:,|$))/;

interface Body {
  /** Where it begins in the file: after the brace, or after the arrow. */
  readonly start: number;
  /** Up to the next closing brace, with spaces in place of comments. */
  readonly code: string;
  readonly isBlock: boolean;
  /** The string literal that it returns. */
  readonly literal: RegExpExecArray | null;
}

/** Finds a method, a function expression or an arrow function. No parser is used, because the file may be half edited. */
function bodyOf(text: string, name: string): Body | null {
  const uncommented = text.replaceAll(STRING_OR_COMMENT, (token, quote) => (quote ? token : ' '.repeat(token.length)));
  const key = `(?<=[{,]\\s*)(['"]?)${escapeRegExp(name)}\\1`;
  const signature = '\\s*(?::\\s*(?:function\\s*)?)?\\(\\)[^{=\\n]*';
  const match = new RegExp(`${key}${signature}(?:(?:=>)?\\s*(\\{)|=>)([^}]*)`).exec(uncommented);
  if (match === null) return null;
  const [whole, , brace, code] = match;
  const isBlock = brace !== undefined;
  const literal = (isBlock ? RETURNED_STRING : ARROW_STRING).exec(code);
  return { start: match.index + whole.length - code.length, code, isBlock, literal };
}

/** What the function returns; null: there is no such function, or it returns no string literal. */
export function answerIn(text: string, name: string): string | null {
  return bodyOf(text, name)?.literal?.[0].slice(1, -1) ?? null;
}

/** The file with another answer, and with all of the learner's comments and code; null: it has no such function. */
export function withAnswer(text: string, name: string, answer: string): string | null {
  const body = bodyOf(text, name);
  if (body === null) return null;
  const { start, code, isBlock, literal } = body;
  const replace = (offset: number, length: number, replacement: string): string =>
    text.slice(0, start + offset) + replacement + text.slice(start + offset + length);
  if (literal !== null) return replace(literal.index, literal[0].length, `'${answer}'`);
  if (!isBlock) return null;
  const [hole] = code.matchAll(OPEN_HOLE);
  if (hole) return replace(hole.index, hole[0].trimEnd().length, `return '${answer}';`);
  const newline = text.includes('\r\n') ? '\r\n' : '\n';
  return replace(0, 0, `${newline}    return '${answer}';`);
}
