/** Whose a file is, as far as its path tells. */
import { dirname, normalize, sep } from 'node:path';
import type { LabResult } from '../../results/format/schema.ts';
import { SUITE_FOLDER } from '../../results/format/suite-result.ts';

export const REPORTS_FOLDER = 'reports';
const CHECKOUT_FOLDER = 'crosscore';

export interface Student {
  readonly name: string;
  /** The platform's number, which tells namesakes apart. Empty without a platform. */
  readonly id: string;
}

/** A file among those that were handed in. */
export interface Origin {
  readonly path: string;
  /** Below the folder or zip file that was named, with `/`. */
  readonly file: string;
  readonly student: Student | null;
}

const PLATFORMS = [
  // Moodle, a folder or the start of a file name: Anna Müller_4711_assignsubmission_file. The default group has no number.
  /^(.+?)(?:_(\d+))?_assignsubmission_/,
  // Canvas with anonymous grading: LATE_anon_Xy3k9_80123_run.json
  /^(?:LATE_)?(anon_([A-Za-z\d]{5}))_(?:\d+_|(?:text|link)\.html$)/,
  // Canvas: mulleranna_LATE_4711_80123_run.json, and mulleranna_4711_text.html for a text entry. A name may contain _.
  /^(.+?)_(?:LATE_)?(\d{3,})_(?:\d{3,}_|(?:text|link)\.html$)/i,
];

/** The deepest path that all of `paths` are in or equal to. */
export function commonRoot(paths: readonly string[]): string {
  let [root] = paths;
  while (!paths.every((path) => isInside(path, root)) && dirname(root) !== root) root = dirname(root);
  return root;
}

/** A folder is also inside itself. */
export function isInside(path: string, folder: string): boolean {
  return withSeparator(normalize(path)).startsWith(withSeparator(folder));
}

/** The root of a file system already ends in one. */
function withSeparator(path: string): string {
  return path.endsWith(sep) ? path : path + sep;
}

export function originOf(path: string, root: string): Origin {
  const parts = path.split(sep).join('/').split('/');
  const inside = parts.slice(Math.min(withSeparator(root).split(sep).length - 1, parts.length - 1));
  // The root may be one student's folder.
  const candidates = parts.slice(Math.max(0, parts.length - inside.length - 1));
  const student = candidates.map(platformStudent).find((found) => found !== null) ?? null;
  return { path, file: inside.join('/'), student };
}

/** Returns the student after whom a course platform has named a file or folder. */
export function platformStudent(name: string): Student | null {
  const match = PLATFORMS.map((form) => form.exec(name)).find((found) => found !== null);
  return match ? { name: match[1], id: match[2] ?? '' } : null;
}

/**
 * The part of a file's path that a person chose: `anna` for `anna/reports/locks/ID.json` and for `anna.json`. Empty if
 * crosscore chose all of it.
 */
export function chosenName({ file }: Origin, { lab }: LabResult): string {
  return chosenParts(file.split('/'), [lab.name]).join('/');
}

/** Returns the names of folders and files without their extensions, and without those that crosscore gives for these labs. */
export function chosenParts(parts: readonly string[], labs: readonly string[]): string[] {
  const ours = [CHECKOUT_FOLDER, REPORTS_FOLDER, SUITE_FOLDER, ...labs];
  const names = parts.map((part) => part.replace(/(?:\.(?:json|gz|zip|tar|tgz|txt))+$/i, ''));
  return names.filter((name) => !ours.includes(name) && !/^\.\.?$/.test(name) && !RUN_ID.test(name));
}

/** As `chosenName`, without the name of the file itself. */
export function chosenFolder(origin: Origin, record: LabResult): string {
  return chosenName({ ...origin, file: origin.file.split('/').slice(0, -1).join('/') }, record);
}

/** With what a browser adds to the name of a second download. */
const RUN_ID = /^[0-9A-Z]{26}(?: ?\(\d+\)|-\d+)?$/;
