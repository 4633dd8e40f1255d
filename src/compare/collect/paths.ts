import { dirname, normalize, sep } from 'node:path';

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

/** Returns the names that lead from a folder or archive to a path in it. A path that is the root keeps its last name. */
export function partsBelow(path: string, root: string): string[] {
  const parts = path.split(sep).join('/').split('/');
  return parts.slice(Math.min(withSeparator(root).split(sep).length - 1, parts.length - 1));
}
