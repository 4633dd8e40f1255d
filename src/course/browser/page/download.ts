/** The learner's work as a zip file, in the layout of a workspace, which `exercise grade` takes. */

import { strToU8, zipSync } from 'fflate';
import { counted, listed } from '../../../io/counted.ts';
import { STATE_FILE, writtenIn } from '../../written-answers.ts';
import type { CourseData } from '../data.ts';
import { store } from './store.ts';
import { begunWork } from './work.ts';

const ARCHIVE = 'crosscore-answers.zip';
/** Has the rest of the store: the name, progress, earlier versions and written answers. */
export const STATE = `workspace/${STATE_FILE}`;
export const STATE_KEY = /^(?:name$|(?:version|result|hints|prediction|revealed|written|question)\/)/;

/** The download has all that Clear work deletes, from every page of the course. Returns what to tell the learner. */
export function download({ exercises, fileNames }: CourseData): string {
  const begun = begunWork(exercises);
  const state = store.keys().filter((key) => STATE_KEY.test(key));
  if (begun.length + state.length === 0) return 'There is nothing to download yet: you have not changed a file.';
  // This page does not know the name of a teacher's own exercise on another page. A workspace finds a file by its id.
  const pathOf = (id: string): string => `workspace/${fileNames[id] ?? `${id}-exercise`}.ts`;
  const archive = zipSync({
    ...Object.fromEntries(begun.map(({ exercise, text }) => [pathOf(exercise.id), strToU8(text)])),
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
  const contents = [
    ...(begun.length > 0 ? [`your files for ${counted(begun.length, 'exercise')}`] : []),
    ...(answers.length > 0 ? [counted(answers.length, 'written answer')] : []),
  ];
  return `${ARCHIVE} has ${listed(contents) || 'no code and no answers yet'}.${warning}${reminder}`;
}
