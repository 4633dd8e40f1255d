/** Decodes what a student has written, and makes it safe to show. */
import { printable } from '../../io/printable.ts';
import { decodeText, UnreadableFile } from '../../io/user-file.ts';

/** Returns the text of a student's file or of a marking sheet, or why it has none. One such file must not stop the grading. */
export function studentText(content: Buffer | UnreadableFile): string | UnreadableFile {
  if (content instanceof UnreadableFile) return content;
  try {
    return decodeText(content, { allowsWindows1252: true });
  } catch (error) {
    if (error instanceof UnreadableFile) return error;
    throw error;
  }
}

/** Returns a sentence with the cause, such as the limit that the file exceeds. */
export function cannotRead(origin: string, { message, fix }: UnreadableFile): string {
  return `Cannot read ${origin}: found ${message}${fix ? `; ${fix}` : ''}.`;
}

/** Replaces control characters, but keeps tabs and line breaks. Drops the direction marks that pasted text often has. */
export function printableText(text: string): string {
  return text
    .replaceAll(/\r\n|[\r\v\f]/g, '\n')
    .replaceAll(/\p{Bidi_Control}/gu, '')
    .replaceAll(/[^\t\n]+/g, printable);
}
