/** How crosscore recognizes its own files. They carry a checksum of their content, so no list of them is kept anywhere. */
import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';

export interface FileFormat {
  /** Adds the checksum where the programs that read this format ignore it. */
  add(content: Buffer, checksum: string): Buffer;
  /** Matches what `add` inserts, in the file's bytes as Latin-1. */
  readonly added: RegExp;
  /** Matches such a file from any release, even after an edit. If it is given, no other file is moved out of the way. */
  readonly mark?: RegExp;
}

export const PAGE: FileFormat = {
  add: (content, checksum) => Buffer.concat([content, Buffer.from(`<!-- ${checksum} -->\n`)]),
  added: /<!-- crosscore sha256:\w{64} -->\n$/,
  // Up to 0.16.0, pages had no checksum, but each had a kicker, the course's root or our security policy.
  mark: /<!-- crosscore sha256:|<p class="kicker">crosscore |<div id="crosscore-course">|base-uri &#39;none&#39;; form-action &#39;none&#39;">/,
};

/** The signature and the first chunk of a PNG have 33 bytes. Text chunks may follow them. */
const PNG_TEXT_AT = 33;

export const PICTURE: FileFormat = {
  add: (content, checksum) => insert(content, PNG_TEXT_AT, pngText('Software', checksum)),
  added: /.{4}tEXtSoftware\0crosscore sha256:\w{64}.{4}/s,
  mark: /tEXtSoftware\0crosscore /,
};

/** A JSON object with at least one field, whose opening brace stands alone on its line. */
export const JSON_OBJECT: FileFormat = {
  add: (content, checksum) => insert(content, '{\n'.length, Buffer.from(`  "checksum": "${checksum}",\n`)),
  added: / {2}"checksum": "crosscore sha256:\w{64}",\n/,
};

export const LOG: FileFormat = {
  add: (content, checksum) => Buffer.concat([content, Buffer.from(`\n# ${checksum}\n`)]),
  added: /\n# crosscore sha256:\w{64}\n$/,
};

export function checksumOf(content: Buffer | string): string {
  return `crosscore sha256:${createHash('sha256').update(content).digest('hex')}`;
}

export function withChecksum(content: Buffer, format: FileFormat): Buffer {
  return format.add(content, checksumOf(content));
}

/** Whether a file is exactly as `withChecksum` made it. */
export function isUnedited(file: Buffer, format: FileFormat): boolean {
  const content = Buffer.from(file.toString('latin1').replace(format.added, ''), 'latin1');
  return withChecksum(content, format).equals(file);
}

function insert(content: Buffer, at: number, part: Buffer): Buffer {
  return Buffer.concat([content.subarray(0, at), part, content.subarray(at)]);
}

function pngText(keyword: string, text: string): Buffer {
  const data = `${keyword}\0${text}`;
  const chunk = Buffer.alloc(12 + data.length);
  chunk.writeUInt32BE(data.length);
  chunk.write(`tEXt${data}`, 4, 'latin1');
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}
