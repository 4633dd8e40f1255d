/** Finds the files of a submission that may have written answers, but that only the teacher can read. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../io/paths.mjs';
import type { Student, StudentFile } from './class-files.ts';

/** Answers come in any format, from Markdown to a photo, so this lists what cannot have them. */
const WITHOUT_ANSWERS: readonly RegExp[] = [
  /(?:^|\/)$/, // an empty folder
  /\.(?:[cm]?[jt]s|jsonc?|ndjson)(?:~|\.(?:gz|map|bak|orig|damaged[-\d]*))?$/i, // code, data, and their backups
  /\.(?:ya?ml|lock|log|ini|db|wasm|sh|cmd)$/i, // files of tools
  /(?:^|\/)LICENSE$/,
  /(?:^|\/)reports\/(?:index\.html|.+\/.+\.(?:html|png|svg|csv))$/, // what labs and graders write
  /^\.txt$/, // Blackboard's receipt for each attempt
];

/** Each of these matches a file that shows a folder to be a checkout or a template repository. The match is that folder. */
const CHECKOUT = /^(?:.*\/)?(?=src\/cli\/crosscore\.mjs$)/;
const TEMPLATE = /^(?:.*\/)?(?=(?:handouts\/\d[^/]*\.md|exercises\/[^/]+\/exercise\.ts)$)/;
/** The folder of a teacher's own exercise in a template repository. Those of a checkout are below `labs`. */
const OWN_EXERCISE = /^(?!(?:.*\/)?labs\/)(?:.*\/)?exercises\/[^/]+\/(?=exercise\.ts$)/;

const TEMPLATE_FILE = /^(?:README\.md$|handouts\/(?:figures\/|\d[^/]*\.md$)|exercises\/[^/]+\/README\.md$)/;

/** What was handed out counts only if it has changed. */
export function answerDocuments({ files }: Student): StudentFile[] {
  const roots = (marker: RegExp): string[] => [...new Set(files.flatMap(({ path }) => marker.exec(path)?.[0] ?? []))];
  const checkouts = roots(CHECKOUT);
  const templates = roots(TEMPLATE);
  const ownExercises = roots(OWN_EXERCISE);
  const isInTemplate = (path: string): boolean =>
    ownExercises.some((folder) => path.startsWith(folder)) ||
    relativePaths(templates, path).some((relative) => TEMPLATE_FILE.test(relative));
  const isHandedOut = ({ path, isEditedHandout = false }: StudentFile): boolean =>
    relativePaths(checkouts, path).some((relative) => isCheckoutFile(relative, isEditedHandout)) ||
    (!isEditedHandout && isInTemplate(path));
  return files
    .filter(({ content, written }) => content === null && written === undefined)
    .filter(({ path }) => !WITHOUT_ANSWERS.some((pattern) => pattern.test(path)))
    .filter((file) => !isHandedOut(file));
}

function relativePaths(roots: readonly string[], path: string): string[] {
  return roots.filter((root) => path.startsWith(root)).map((root) => path.slice(root.length));
}

function isCheckoutFile(path: string, isEditedHandout: boolean): boolean {
  if (isEditedHandout && path.startsWith('labs/')) return false;
  // A student may save answers beside a handout or a report.
  if (/^(?:labs|docs|reports)\//.test(path)) return existsSync(join(PROJECT, path));
  return /^(?:(?:src|bench|dist|scripts|test)\/|(?:README|CHANGELOG|CONTRIBUTING)\.md$)/.test(path);
}
