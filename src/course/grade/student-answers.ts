/** What a student has written, over all files of a submission. */
import { UnreadableFile } from '../../io/user-file.ts';
import type { WrittenAnswer } from '../written-answers.ts';
import type { Student } from './class-files.ts';
import { SOURCE } from './file-names.ts';
import { cannotRead, printableText } from './student-text.ts';

export function writtenAnswers({ files }: Student): WrittenAnswer[] {
  return files.flatMap(({ written }) => written?.answers ?? []);
}

/** Returns the names that the course platform gives. Otherwise it returns the one typed into the page, or all if the downloads differ. */
export function personalName({ submitters = [], files }: Student): string {
  const given = submitters.length > 0 ? submitters : files.map(({ written }) => written?.name ?? '');
  const names = given.flatMap((name) => name.replaceAll(/\s+/g, ' ').normalize() || []);
  return printableText([...new Set(names)].join(' / '));
}

/** Returns a sentence for each file or archive that may have written answers, but cannot be read. */
export function unreadableFiles({ files }: Student): string[] {
  return files.flatMap(({ path, origin, content, written, fault }) => {
    if (fault) return cannotRead(origin, fault);
    if (content instanceof UnreadableFile && !SOURCE.test(path)) return cannotRead(origin, content);
    return written === null || written?.isIncomplete ? `${origin} is damaged; ask for it again.` : [];
  });
}
