/** Reads the versioned JSON files that crosscore writes. */

import type { z } from 'zod';
import { parseJson } from '../../io/json.ts';
import { MAX_DATA_BYTES } from '../../io/limits.ts';
import { decodeText, readUserFile, UnreadableFile } from '../../io/user-file.ts';

/** A file or a text that is no result this version can read. The message is one sentence. */
export class InvalidResult extends Error {
  override name = 'InvalidResult';
}

/**
 * The bytes of a result file, as they are on disk.
 *
 * @throws InvalidResult with what is there instead.
 */
export function readResultFile(path: string): Buffer {
  return orInvalidResult(() => readUserFile(path, MAX_DATA_BYTES));
}

/** @throws UnreadableFile */
export function resultText(bytes: Buffer): string {
  return decodeText(bytes, { maxBytes: MAX_DATA_BYTES });
}

function orInvalidResult<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof UnreadableFile)) throw cause;
    const fix = cause.fix ?? 'name a .json file that a lab has written';
    throw new InvalidResult(`Expected a result file, found ${cause.message}: ${fix}.`, { cause });
  }
}

/**
 * Parses a text, or its bytes in any encoding of `decodeText`, and checks `schema` and `schemaVersion`.
 *
 * @param versions - the current version of each format, by its name. A file may have any version up to the end of that major one.
 * @param writer - completes "a file that … wrote".
 * @throws InvalidResult
 */
export function parseResult(
  content: string | Buffer,
  versions: Readonly<Record<string, string>>,
  writer: string,
): Record<string, unknown> {
  const value = parse(typeof content === 'string' ? content : orInvalidResult(() => resultText(content)), writer);
  const schemaNames = Object.keys(versions);
  if (
    typeof value !== 'object' ||
    value === null ||
    !('schema' in value) ||
    !schemaNames.some((name) => name === value.schema)
  ) {
    const found = typeof value === 'object' && value !== null && 'schema' in value ? quote(value.schema) : 'none';
    throw new InvalidResult(
      `Expected a result file with "schema": ${schemaNames.map(quote).join(' or ')}, found ${found}; give a file that ${writer} wrote.`,
    );
  }
  const version = 'schemaVersion' in value ? value.schemaVersion : undefined;
  const latest = Number.parseInt(versions[String(value.schema)], 10);
  const [, major] = /^([1-9]\d*)\.\d+$/.exec(typeof version === 'string' ? version : '') ?? [];
  if (major === undefined || Number(major) > latest) {
    const accepted = Array.from({ length: latest }, (_, at) => `${at + 1}.x`);
    throw new InvalidResult(
      `Expected schemaVersion ${accepted.join(' or ')}, found ${quote(version)}; read the file with the version of crosscore that wrote it.`,
    );
  }
  return value;
}

/** @throws InvalidResult naming the first key that is wrong. */
export function validResult<T>(value: unknown, schema: z.ZodType<T>): T {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const [first, ...more] = parsed.error.issues;
  const others = more.length > 0 ? ` (and ${more.length} more)` : '';
  throw new InvalidResult(
    `Expected a valid result file, but ${pathText(first.path)}: ${first.message}${others}; measure again or repair the file.`,
  );
}

function parse(text: string, writer: string): unknown {
  if (/^\s*<(?:!doctype )?html/i.test(text))
    throw new InvalidResult(`Expected a result file, found an HTML report: name the .json file that ${writer} wrote.`);
  try {
    return parseJson(text);
  } catch (error) {
    const reason = (error as Error).message;
    throw new InvalidResult(`Expected JSON, found ${reason}; name a file as ${writer} wrote it.`);
  }
}

/** `cells[3].trials[0].ops` */
function pathText(path: readonly PropertyKey[]): string {
  if (path.length === 0) return 'the top level';
  return path.map((key, i) => (typeof key === 'number' ? `[${key}]` : `${i === 0 ? '' : '.'}${String(key)}`)).join('');
}

function quote(value: unknown): string {
  return value === undefined ? 'none' : JSON.stringify(value).slice(0, 80);
}
