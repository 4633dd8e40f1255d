import { originOf } from './earlier-file.ts';
import { PAGE } from './file-formats.ts';
import { writeMarked } from './write.ts';

/** Writes an HTML page. @throws ForeignFile, WriteFailed. */
export function writePage(path: string, page: string): void {
  writeMarked(path, page, PAGE);
}

/** Whether crosscore wrote this page, which may have been edited since. */
export function isOwnPage(path: string): boolean {
  return ['unedited', 'unknown'].includes(originOf(path, PAGE));
}
