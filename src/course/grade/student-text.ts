/** Decodes what a student has written, and makes it safe to show. */
import { isUtf8 } from 'node:buffer';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { printable } from '../../io/printable.ts';

/** Excel saves a marking sheet in Windows-1252 unless it is told otherwise, and such a sheet must keep its notes. */
export function studentText(content: Buffer): string {
  return legacyHookDecode(content, isUtf8(content) ? 'utf-8' : 'windows-1252');
}

/** Replaces control characters, but keeps tabs and line breaks. Drops the direction marks that pasted text often has. */
export function printableText(text: string): string {
  return text
    .replaceAll(/\r\n|[\r\v\f]/g, '\n')
    .replaceAll(/\p{Bidi_Control}/gu, '')
    .replaceAll(/[^\t\n]+/g, printable);
}
