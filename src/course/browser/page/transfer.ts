/** The learner's work as a zip file, in the layout of a workspace, which `exercise grade` takes. */
import { strToU8, unzipSync, zipSync } from 'fflate';
import { counted, listed } from '../../../io/counted.ts';
import { isNamedFor, isWorkspaceFile, SOURCE } from '../../grade/file-names.ts';
import type { PageExercise } from '../data.ts';
import { store } from './store.ts';
import { Work } from './work.ts';

const ARCHIVE = 'crosscore-answers.zip';
/** Has the rest of the store: progress, earlier versions and predictions. */
const STATE = 'workspace/page.json';
const STATE_KEY = /^(?:version|hints|prediction|revealed)\//;
/** As for `exercise grade`. */
const MAX_SOURCE_BYTES = 2 ** 20;
const MAX_STATE_BYTES = 2 ** 24;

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
  return `${ARCHIVE} has your files for ${counted(begun.length, 'exercise')}.${warning}`;
}

/** Loads downloads and single source files. A file that is replaced stays as an earlier version. Returns what to tell the learner. */
export async function upload(files: readonly File[], exercises: readonly PageExercise[]): Promise<string> {
  const loaded = new Set<string>();
  const replaced = new Set<string>();
  const notes: string[] = [];
  for (const file of files) {
    const entries = await entriesOf(file).catch(() => []);
    if (entries.length === 0)
      notes.push(`${file.name} is no download of this page and no TypeScript file, or it is damaged.`);
    const sources: Source[] = [];
    for (const [path, bytes] of entries) {
      const name = path.slice(path.lastIndexOf('/') + 1);
      const exercise = exercises.find((one) => isNamedFor({ exercise: one, name: one.name }, name));
      if (bytes === null) notes.push(`${name} is too large.`);
      else if (path.endsWith(STATE)) notes.push(mergeState(textOf(bytes)));
      else if (!exercise) notes.push(`${name} was not loaded: its name is not that of an exercise on this page.`);
      else sources.push({ exercise, path, text: textOf(bytes) });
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
  const done = loaded.size > 0 ? `Loaded ${listed([...loaded])}.` : 'No exercise was loaded.';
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
  if (SOURCE.test(file.name))
    return [[file.name, isSmall(file.name, file.size) ? new Uint8Array(await file.arrayBuffer()) : null]];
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

/** Adds what this browser lacks, and overwrites nothing. Returns a complaint, or ''. */
function mergeState(json: string): string {
  try {
    for (const [key, value] of Object.entries(JSON.parse(json)))
      if (STATE_KEY.test(key) && typeof value === 'string' && store.get(key) === null) store.set(key, value);
    return '';
  } catch {
    return 'The progress in this download is damaged. Run each exercise again to restore it.';
  }
}

/** With the line breaks that the editor uses. */
function textOf(bytes: Uint8Array): string {
  const marked = { 65534: 'utf-16le', 65279: 'utf-16be' }[256 * bytes[0] + bytes[1]];
  return new TextDecoder(marked ?? 'utf-8').decode(bytes).replaceAll(/\r\n?/g, '\n');
}
