import { lstatSync, readFileSync } from 'node:fs';
import { WriteFailed, writeWhole } from './write.ts';

/** Reports and indexes of every released version contain it. */
const OWN = '<p class="kicker">crosscore laboratory';
/** A text chunk of every slide. */
export const SLIDE_MARK = 'Software\0crosscore laboratory';

/** Another program's file, or the user's, has the name. */
export class ForeignPage extends WriteFailed {}

/**
 * Writes a report, an index or a slide, but replaces no other file.
 *
 * @param own - what tells our files from others.
 * @throws ForeignPage, WriteFailed.
 */
export function writePage(path: string, page: string | Buffer, own = OWN): void {
  if (isForeign(path, own))
    throw new ForeignPage(
      `Cannot write ${path}: a file or folder that is not from crosscore is there. Move it or choose another path.`,
    );
  writeWhole(path, page);
}

/** Whether something that crosscore did not write has this name. */
export function isForeign(path: string, own: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined && !isOwnPage(path, own);
}

/** Whether crosscore wrote this file. */
export function isOwnPage(path: string, own = OWN): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isFile() === true && readFileSync(path).includes(own);
}
