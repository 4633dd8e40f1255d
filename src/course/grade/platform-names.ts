/** How course platforms name the files and folders of a bulk download. */

export interface PlatformName {
  readonly student: string;
  /** The name that the student gave it. */
  readonly file: string | undefined;
}

/** Canvas's are from lib/content_zipper.rb in instructure/canvas-lms. */
const PATTERNS = [
  /^(?<student>.+_\d+)_assignsubmission_[a-z]+_?(?<file>.*)$/, // Moodle
  /^[^_]+_(?<student>.+)_attempt_\d{4}(?:-\d\d){5}_?(?<file>.*)$/, // Blackboard
  /^(?<student>\d+-\d+ - .+?) - .+?\d{4}.*?(?: - (?<file>.+))?$/, // Brightspace, with the date in any locale
  /^(?<student>(?:LATE_)?anon_[A-Za-z\d]{5})_\d+_(?<file>.+)$/, // Canvas, anonymous grading
  /^(?<student>[^_]+(?:_LATE)?_\d{3,})_\d{3,}_(?<file>.+)$/, // Canvas
  /^(?<student>(?:LATE_)?anon_[A-Za-z\d]{5}|.*_\d+)_(?<file>(?:text|link)\.html)$/, // Canvas, a text entry or URL
];

/** Canvas with any name and short IDs. Other names look like this too, such as `ada_3_1_link.ts`. */
const ANY_CANVAS = /^(?<student>.*?_\d+)_(?<attachment>\d+)_(?<file>.+\.[a-z]+)$/i;

/** Whether these names, which are all that hold a submission, have Canvas's form, each with its own attachment ID. */
export function areFromCanvas(names: ReadonlySet<string>): boolean {
  const ids = new Set([...names].map((name) => ANY_CANVAS.exec(name)?.groups?.attachment));
  return !ids.has(undefined) && ids.size === names.size;
}

export function platformName(name: string, isCanvas = false): PlatformName | undefined {
  const patterns = isCanvas ? [...PATTERNS, ANY_CANVAS] : PATTERNS;
  const groups = patterns.map((pattern) => pattern.exec(name)?.groups).find(Boolean);
  return groups && { student: groups.student.replace(/(?<=^|_)LATE_/, ''), file: groups.file };
}
