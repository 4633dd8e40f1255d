/** Pages are shared, so they name a user's files without the folders above them. */
import type { LabResult } from '../../results/format/schema.ts';
import { publicCommand } from '../../results/format/stored-command.ts';

/** The folders of an absolute path or a file URL that ends in a module or a JSON file. A folder's name may have single spaces. */
const FOLDERS =
  /(?<=^|[\s'"(])(?:file:\/\/)?(?:\/?[A-Z]:)?[\\/](?:[^\s\\/'"():]+(?: [^\s\\/'"():]+)*[\\/])+(?=[^\\/'"]*\.(?:[cm]?[jt]s|json|wasm)\b)/g;

/** Error messages reach the conclusions too. The raw trials have no text, and are too large to copy. */
export function shareable({ cells, command, ...record }: LabResult): LabResult {
  return {
    ...withoutFolders(record),
    command: publicCommand(command),
    cells: cells.map((cell) => (cell.error === undefined ? cell : { ...cell, error: withoutFolders(cell.error) })),
  };
}

function withoutFolders<Json>(json: Json): Json {
  return JSON.parse(JSON.stringify(json), (_key, value: unknown) =>
    typeof value === 'string' ? value.replaceAll(FOLDERS, './') : value,
  );
}
