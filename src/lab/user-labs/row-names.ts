/** What the tables call a user's files and their exports. */
import { basename, dirname, sep } from 'node:path';
import { distinctName } from '../../user-modules/distinct-name.ts';
import { EMPTY_FUNCTION_NAMES } from './empty-function.ts';
import type { ScenarioFile, ScenarioRow } from './subjects.ts';

interface File {
  readonly path: string;
  readonly name: string;
}

/** Files of the same name are told apart by the folders in which their paths differ, and else by their extensions. */
export function withDistinctNames<Found extends File>(files: readonly Found[]): Found[] {
  const foldersOf = ({ path }: File): string[] => dirname(path).split(sep);
  const named = files.map((file) => {
    const namesakes = files.filter((other) => other !== file && other.name === file.name);
    const folders = foldersOf(file).filter((folder, at) => namesakes.some((other) => foldersOf(other)[at] !== folder));
    const sharesFolder = namesakes.some(({ path }) => dirname(path) === dirname(file.path));
    // A slash would separate the parts of a case's id.
    return { ...file, name: [...folders, sharesFolder ? basename(file.path) : file.name].join('-') };
  });
  return numberNamesakes(named);
}

/** A row has the name of its export. A default export has that of its file, which also tells equal names apart. */
export function scenarioRows(files: readonly ScenarioFile[]): ScenarioRow[] {
  const rows = files.flatMap((file) =>
    file.scenarios.map((shape) => ({ file, shape, name: shape.name === 'default' ? file.name : shape.name })),
  );
  const named = rows.map((row) => {
    const isAmbiguous = rows.some((other) => other !== row && other.name === row.name);
    return isAmbiguous ? { ...row, name: `${row.file.name}.${row.shape.name}` } : row;
  });
  return numberNamesakes(named, EMPTY_FUNCTION_NAMES);
}

/** Names that were joined from different parts may still be equal. */
function numberNamesakes<Named extends { readonly name: string }>(
  all: readonly Named[],
  reserved: readonly string[] = [],
): Named[] {
  const taken = new Set(reserved);
  return all.map((named) => {
    const name = distinctName(named.name, (other) => taken.has(other));
    taken.add(name);
    return { ...named, name };
  });
}
