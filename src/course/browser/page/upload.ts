/** Loads downloads and single source files into the store. */

import { unzipSync } from 'fflate';
import { listed } from '../../../io/counted.ts';
import { MAX_DATA_BYTES, MAX_PAGE_STATE_BYTES, MAX_SOURCE_BYTES, sizeAboveLimit } from '../../../io/limits.ts';
import { decodeText, UnreadableFile } from '../../../io/user-file.ts';
import { isNamedFor, isWorkspaceFile, SOURCE } from '../../grade/file-names.ts';
import { NAME_KEY, stateIn } from '../../written-answers.ts';
import type { CourseData } from '../data.ts';
import { STATE } from './download.ts';
import { areOtherNames, mergeState } from './merge-state.ts';
import { store } from './store.ts';
import { workOn } from './work.ts';

/** Once it is unzipped, it has no folder, and a browser may number its name. */
const UNZIPPED_STATE = /^page[^/]*\.json$/i;
/** A download's files begin with their ids, also for a teacher's own exercise of another week, which this page does not know. */
const LEADING_ID = /^(\d+(?:\.\d+)+|[^-]+(?=-exercise\.ts$))-.+\.ts$/;
const DAMAGED_STATE = 'The progress in this download is damaged. Run each exercise again to restore it.';

interface Source {
  readonly id: string;
  readonly path: string;
  readonly text: string;
}

/** What one of the chosen files holds. */
interface Contents {
  readonly sources: Source[];
  readonly states: ReadonlyMap<string, string>[];
  /** Why a part of it cannot be loaded. */
  readonly notes: string[];
}

/** A file that is replaced stays as an earlier version. Returns what to tell the learner. */
export async function upload(files: readonly File[], course: CourseData): Promise<string> {
  const contents = await Promise.all(files.map((file) => contentsOf(file, course)));
  const states = contents.flatMap((content) => content.states);
  if (!confirmNames(states)) return 'Nothing was loaded.';
  const notes = new Set([...states.flatMap(mergeState), ...contents.flatMap((content) => content.notes)]);
  const loaded = new Set<string>();
  const replaced = new Set<string>();
  for (const [index, { sources }] of contents.entries()) {
    const chosen = chooseSources(sources, course, notes);
    const declined = confirmReplacing(chosen, files[index].name, course);
    if (declined.length > 0) notes.add(`Your code for ${listed(declined)} was kept.`);
    for (const { id, text } of chosen) {
      if (declined.includes(id)) continue;
      loaded.add(id);
      if (workOn(id, course.exercises).replace(text)) replaced.add(id);
    }
  }
  const withoutSources =
    states.length > 0 ? 'Loaded your progress and written answers, but no code.' : 'No exercise was loaded.';
  const done = loaded.size > 0 ? `Loaded ${listed([...loaded])}.` : withoutSources;
  const kept = replaced.size > 0 ? `What you had for ${listed([...replaced])} is under Earlier versions.` : '';
  return [done, kept, ...notes].filter(Boolean).join(' ');
}

/** Returns one source for each exercise. Where that is ambiguous, it adds a note instead. */
function chooseSources(sources: readonly Source[], { fileNames }: CourseData, notes: Set<string>): Source[] {
  return [...Map.groupBy(sources, ({ id }) => id)].flatMap(([id, candidates]) => {
    const preferred = preferredSources(candidates, fileNames[id]);
    if (preferred.every(({ text }) => text === preferred[0].text)) return preferred[0];
    const paths = listed(preferred.map(({ path }) => path));
    notes.add(`${id} was not loaded: ${paths} differ. Load one of them by itself.`);
    return [];
  });
}

/** Asks before the learner's code is replaced, because the next download would hand in the other code. Returns the ids to keep. */
function confirmReplacing(sources: readonly Source[], fileName: string, { exercises }: CourseData): string[] {
  const differing = sources.filter(({ id, text }) => workOn(id, exercises).differsFrom(text)).map(({ id }) => id);
  if (differing.length === 0) return [];
  const passed = differing.filter((id) => {
    const work = workOn(id, exercises);
    return work.hasPassed && !work.isChanged;
  });
  const warning = passed.length > 0 ? ` Your code for ${listed(passed)} has passed.` : '';
  const question = `The code for ${listed(differing)} in ${fileName} differs from yours.${warning} Replace yours? If you cancel, your code stays, and everything else is loaded.`;
  return confirm(question) ? [] : differing;
}

/** Asks before the work of two students is mixed, which cannot be undone. */
function confirmNames(states: readonly ReadonlyMap<string, string>[]): boolean {
  const names = [store, ...states].map((state) => state.get(NAME_KEY)?.trim() ?? '').filter((name) => name !== '');
  const other = names.find((name) => areOtherNames(names[0], name));
  if (other === undefined) return true;
  return confirm(
    `This download has the name ${other}. Merge it with the work of ${names[0]}? This cannot be undone. To keep them apart, cancel, and press Download answers and Clear work first.`,
  );
}

async function contentsOf(file: File, course: CourseData): Promise<Contents> {
  const contents: Contents = { sources: [], states: [], notes: [] };
  const { sources, states, notes } = contents;
  const entries = await entriesOf(file).catch(() => []);
  if (entries.length === 0)
    notes.push(`${file.name} is no download of this page and no TypeScript file, or it is damaged.`);
  for (const [path, bytes] of entries) {
    const name = path.slice(path.lastIndexOf('/') + 1);
    const id = exerciseIdOf(name, course);
    const text = bytes instanceof UnreadableFile ? bytes : textOf(bytes);
    if (text instanceof UnreadableFile) notes.push(`${name} was not loaded: found ${text.message}; ${text.fix}.`);
    else if (path.endsWith(STATE)) {
      const state = stateIn(text);
      if (state === null) notes.push(DAMAGED_STATE);
      else states.push(state);
    } else if (id === undefined) notes.push(`${name} was not loaded: its name is not that of an exercise.`);
    else sources.push({ id, path, text });
  }
  return contents;
}

function exerciseIdOf(fileName: string, { fileNames }: CourseData): string | undefined {
  const leadingId = LEADING_ID.exec(fileName)?.[1];
  return (
    leadingId ?? Object.entries(fileNames).find(([id, name]) => isNamedFor({ exercise: { id }, name }, fileName))?.[0]
  );
}

/** As for `exercise grade`, the workspace's file takes precedence over backups and copies. */
function preferredSources(candidates: readonly Source[], name: string | undefined): readonly Source[] {
  const inWorkspace = candidates.filter(({ path }) => name !== undefined && isWorkspaceFile({ name }, path));
  return inWorkspace.length > 0 ? inWorkspace : candidates;
}

async function entriesOf(file: File): Promise<[path: string, bytes: Uint8Array | UnreadableFile][]> {
  const path = UNZIPPED_STATE.test(file.name) ? STATE : file.name;
  if (path === STATE || SOURCE.test(path))
    return [[path, tooLarge(path, file.size) ?? new Uint8Array(await file.arrayBuffer())]];
  if (file.size > MAX_DATA_BYTES) return [[path, archiveTooLarge(file.size)]];
  const large: [string, UnreadableFile][] = [];
  let unpackedBytes = 0;
  const unpacked = unzipSync(new Uint8Array(await file.arrayBuffer()), {
    filter({ name, originalSize }) {
      // macOS adds a hidden `._` file for each one that it packs.
      if (!(SOURCE.test(name) || name.endsWith(STATE)) || /(?:^|\/)\._/.test(name)) return false;
      const fault = tooLarge(name, originalSize);
      if (fault) large.push([name, fault]);
      else unpackedBytes += originalSize;
      return fault === null && unpackedBytes <= MAX_DATA_BYTES;
    },
  });
  if (unpackedBytes > MAX_DATA_BYTES) return [[path, archiveTooLarge(unpackedBytes)]];
  return [...Object.entries(unpacked), ...large];
}

function archiveTooLarge(bytes: number): UnreadableFile {
  return new UnreadableFile(sizeAboveLimit(bytes, MAX_DATA_BYTES), { fix: 'pack only your workspace' });
}

function tooLarge(path: string, bytes: number): UnreadableFile | null {
  const maxBytes = path.endsWith(STATE) ? MAX_PAGE_STATE_BYTES : MAX_SOURCE_BYTES;
  return bytes > maxBytes ? new UnreadableFile(sizeAboveLimit(bytes, maxBytes), { fix: 'shorten it' }) : null;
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
