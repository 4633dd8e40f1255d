/** The learner's work as a zip file, in the layout of a workspace, which `exercise grade` takes. */

import { strToU8, unzipSync, zipSync } from 'fflate';
import { counted, listed } from '../../../io/counted.ts';
import { decodeText, UnreadableFile } from '../../../io/user-file.ts';
import { isNamedFor, isWorkspaceFile, SOURCE } from '../../grade/file-names.ts';
import { answerAt, answerKey, NAME_KEY, STATE_FILE, stateIn, writtenIn } from '../../written-answers.ts';
import type { PageExercise } from '../data.ts';
import { store } from './store.ts';
import { Work } from './work.ts';
import { saveAnswer } from './written-fields.ts';

const ARCHIVE = 'crosscore-answers.zip';
/** Has the rest of the store: the name, progress, earlier versions and written answers. */
const STATE = `workspace/${STATE_FILE}`;
/** Once it is unzipped, it has no folder, and a browser may number its name. */
const UNZIPPED_STATE = /^page[^/]*\.json$/i;
const STATE_KEY = /^(?:name$|(?:version|hints|prediction|revealed|written|question)\/)/;
/** As for `exercise grade`. */
const MAX_SOURCE_BYTES = 2 ** 20;
const MAX_STATE_BYTES = 2 ** 24;
const DAMAGED_STATE = 'The progress in this download is damaged. Run each exercise again to restore it.';

interface Source {
  readonly exercise: PageExercise;
  readonly path: string;
  readonly text: string;
}

/** Returns what to tell the learner. */
export function download(exercises: readonly PageExercise[]): string {
  const begun = exercises.map((exercise) => new Work(exercise)).filter(({ ownText }) => ownText !== null);
  const state = store.keys().filter((key) => STATE_KEY.test(key));
  if (begun.length + state.length === 0) return 'There is nothing to download yet: you have not changed a file.';
  const archive = zipSync({
    ...Object.fromEntries(begun.map(({ exercise, text }) => [`workspace/${exercise.name}.ts`, strToU8(text)])),
    [STATE]: strToU8(JSON.stringify(Object.fromEntries(state.map((key) => [key, store.get(key)])), null, 2)),
  });
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([archive as Uint8Array<ArrayBuffer>], { type: 'application/zip' }));
  link.download = ARCHIVE;
  link.click();
  const changed = begun.filter(({ isChanged }) => isChanged).map(({ exercise }) => exercise.id);
  const warning =
    changed.length > 0
      ? ` You changed ${listed(changed)} after the last pass: run it again before you hand it in.`
      : '';
  const { name, answers } = writtenIn(store);
  const isUnsigned = answers.length > 0 && name === '';
  const reminder = isUnsigned ? ' It does not have your name yet.' : '';
  return `${ARCHIVE} has your files for ${counted(begun.length, 'exercise')}.${warning}${reminder}`;
}

/** Loads downloads and single source files. A file that is replaced stays as an earlier version. Returns what to tell the learner. */
export async function upload(files: readonly File[], exercises: readonly PageExercise[]): Promise<string> {
  const loaded = new Set<string>();
  const replaced = new Set<string>();
  const notes: string[] = [];
  let hasState = false;
  for (const file of files) {
    const entries = await entriesOf(file).catch(() => []);
    if (entries.length === 0)
      notes.push(`${file.name} is no download of this page and no TypeScript file, or it is damaged.`);
    const sources: Source[] = [];
    for (const [path, bytes] of entries) {
      const name = path.slice(path.lastIndexOf('/') + 1);
      const exercise = exercises.find((one) => isNamedFor({ exercise: one, name: one.name }, name));
      const text = bytes && textOf(bytes);
      if (text === null) notes.push(`${name} is too large.`);
      else if (text instanceof UnreadableFile)
        notes.push(`${name} was not loaded: found ${text.message}; ${text.fix}.`);
      else if (path.endsWith(STATE)) {
        const state = stateIn(text);
        hasState ||= state !== null;
        notes.push(state === null ? DAMAGED_STATE : mergeState(state));
      } else if (!exercise) notes.push(`${name} was not loaded: its name is not that of an exercise on this page.`);
      else sources.push({ exercise, path, text });
    }
    for (const [exercise, candidates] of Map.groupBy(sources, (source) => source.exercise)) {
      const preferred = preferredSources(candidates);
      if (preferred.some(({ text }) => text !== preferred[0].text)) {
        const paths = listed(preferred.map(({ path }) => path));
        notes.push(`${exercise.id} was not loaded: ${paths} differ. Load one of them by itself.`);
        continue;
      }
      loaded.add(exercise.id);
      if (new Work(exercise).replace(preferred[0].text)) replaced.add(exercise.id);
    }
  }
  const withoutSources = hasState
    ? 'Loaded your progress and written answers, but no code.'
    : 'No exercise was loaded.';
  const done = loaded.size > 0 ? `Loaded ${listed([...loaded])}.` : withoutSources;
  const kept = replaced.size > 0 ? `What you had for ${listed([...replaced])} is under Earlier versions.` : '';
  return [done, kept, ...notes].filter(Boolean).join(' ');
}

/** As for `exercise grade`, the workspace's file takes precedence over backups and copies. */
function preferredSources(candidates: readonly Source[]): readonly Source[] {
  const inWorkspace = candidates.filter(({ exercise, path }) =>
    isWorkspaceFile({ exercise, name: exercise.name }, path),
  );
  return inWorkspace.length > 0 ? inWorkspace : candidates;
}

/** `null` in place of the bytes: the file is too large. */
async function entriesOf(file: File): Promise<[path: string, bytes: Uint8Array | null][]> {
  const isSmall = (path: string, size: number): boolean =>
    size <= (path.endsWith(STATE) ? MAX_STATE_BYTES : MAX_SOURCE_BYTES);
  const path = UNZIPPED_STATE.test(file.name) ? STATE : file.name;
  if (path === STATE || SOURCE.test(path))
    return [[path, isSmall(path, file.size) ? new Uint8Array(await file.arrayBuffer()) : null]];
  const large: [string, null][] = [];
  const unpacked = unzipSync(new Uint8Array(await file.arrayBuffer()), {
    filter({ name, originalSize }) {
      // macOS adds a hidden `._` file for each one that it packs.
      if (!(SOURCE.test(name) || name.endsWith(STATE)) || /(?:^|\/)\._/.test(name)) return false;
      if (!isSmall(name, originalSize)) large.push([name, null]);
      return isSmall(name, originalSize);
    },
  });
  return [...Object.entries(unpacked), ...large];
}

/** Adds what this browser lacks, and loses nothing that it has. Returns what to tell the learner, or ''. */
function mergeState(state: ReadonlyMap<string, string>): string {
  const notes = new Set<string>();
  for (const [key, loaded] of state) {
    // A question is saved with its answer, whose key may be another one here.
    if (!STATE_KEY.test(key) || key.startsWith('question/')) continue;
    const written = answerAt(state, key);
    const own = store.get(written ? answerKey(store, written) : key) ?? '';
    if (written) {
      if (own.includes(loaded)) continue;
      const isExtension = loaded.includes(own);
      saveAnswer(written, isExtension ? loaded : `${own}\n\n${loaded}`);
      if (!isExtension) notes.add('Where your written answers differed, the field now has both texts.');
    } else if (own === '') store.set(key, loaded);
    else if (key === NAME_KEY && loaded !== '' && loaded !== own)
      notes.add(`The download has the name ${loaded}, but this page keeps ${own}.`);
  }
  return [...notes].join(' ');
}

/** With the line breaks that the editor uses. */
function textOf(bytes: Uint8Array): string | UnreadableFile {
  try {
    return decodeText(bytes).replaceAll(/\r\n?/g, '\n');
  } catch (error) {
    if (error instanceof UnreadableFile) return error;
    throw error;
  }
}
