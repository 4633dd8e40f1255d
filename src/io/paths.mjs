/**
 * Where crosscore's own files are. A checkout runs its TypeScript sources. The package runs what tsc has written to dist/,
 * and has the sources too: the compiler, the model checker and the code hashes read them. Everywhere, the path of the source
 * is what names a file. In plain JavaScript, so that a measured thread need not start the type stripper.
 */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** The folder with the running src/. */
const RUNNING = fileURLToPath(new URL('../..', import.meta.url));

/** Whether the running code is tsc's output. */
export const IS_BUILT = !existsSync(join(RUNNING, 'package.json'));

/** The root folder of the checkout or the package. */
export const PROJECT = resolve(RUNNING, IS_BUILT ? '..' : '.');

const DIST = join(PROJECT, 'dist');
const PROJECT_URL = importUrl(PROJECT + sep);

/**
 * `path` relative to `folder`, or `null` if it is outside, which includes another drive.
 *
 * @param {string} folder
 * @param {string} path
 * @returns {string | null}
 */
export function pathWithin(folder, path) {
  const inside = relative(folder, path);
  return isAbsolute(inside) || inside.split(sep)[0] === '..' ? null : inside;
}

/**
 * How a module in any folder, on any drive, imports a file. It may be put in single quotes.
 *
 * @param {string} path
 * @returns {string}
 */
export function importUrl(path) {
  return pathToFileURL(path).href.replaceAll("'", '%27');
}

/**
 * The source of a file or folder that was found from `import.meta`.
 *
 * @param {string} path
 * @returns {string}
 */
export function sourcePath(path) {
  return IS_BUILT && path.startsWith(DIST + sep) ? PROJECT + path.slice(DIST.length) : path;
}

/**
 * What Node.js runs for a TypeScript file: tsc's output in the package, else the file itself.
 *
 * @param {URL} url
 * @returns {URL}
 */
export function moduleUrl(url) {
  if (!IS_BUILT || url.protocol !== 'file:' || !url.pathname.endsWith('.ts')) return url;
  const source = sourcePath(fileURLToPath(url));
  if (!source.startsWith(PROJECT + sep)) return url;
  const built = DIST + source.slice(PROJECT.length).replace(/\.ts$/, '.js');
  return existsSync(built) ? Object.assign(pathToFileURL(built), { search: url.search }) : url;
}

/** The folders from which a user may have copied a file. A workspace that was started in a checkout was in the first. */
const ORIGINS = [
  'workspace',
  ...['locks', 'ringbuf', 'structures', 'registers', 'delegation', 'dispatch'].map((folder) => `src/${folder}`),
  ...['counters', 'barriers', 'eventcounts', 'synchronizers'].map((folder) => `src/atomics/${folder}`),
];

/**
 * The source of crosscore that a user's file imports: as `crosscore/atomics/layout`, by its `importUrl`, or by a relative
 * path that led to it before the file was copied or moved, such as `../atomics/layout.ts`. `null` for any other import.
 *
 * @param {string} specifier
 * @param {string} importer - the path of the importing file.
 * @returns {string | null}
 */
export function ownSource(specifier, importer) {
  const sources = join(PROJECT, 'src') + sep;
  if (specifier === 'crosscore') return join(sources, 'library/index.ts');
  if (specifier.startsWith('crosscore/')) {
    const path = join(sources, `${specifier.slice('crosscore/'.length)}.ts`);
    return existsSync(path) ? path : null;
  }
  if (specifier.startsWith(PROJECT_URL) && /^[^?#]*\.ts$/.test(specifier)) return fileURLToPath(specifier);
  if (!specifier.startsWith('.') || importer.startsWith(sources)) return null;
  const named = resolve(dirname(importer), specifier);
  if (existsSync(named)) return null;
  const candidates = [...new Set(ORIGINS.map((folder) => join(PROJECT, folder, specifier)))].filter(
    (path) => path.startsWith(sources) && existsSync(path),
  );
  if (candidates.length < 2) return candidates[0] ?? null;
  // Several folders have a file of this name: take the one with the imported names.
  const statement = readFileSync(importer, 'utf8').split(`from '${specifier}'`)[0].split('import').at(-1) ?? '';
  const names = statement.match(/\w+(?=\s*[,}])/g) ?? [];
  return candidates.find((path) => names.every((name) => readFileSync(path, 'utf8').includes(name))) ?? candidates[0];
}

/**
 * The source that a relative, absolute or `crosscore/…` import names.
 *
 * @param {string} specifier
 * @param {string} importer - the path of the importing file.
 * @returns {string}
 */
export function importedPath(specifier, importer) {
  return ownSource(specifier, importer) ?? resolve(dirname(importer), specifier);
}

/**
 * The folder for files that can be made again: the user's cache folder, or in a checkout the usual one of its tools. `null`
 * for a user without a home.
 *
 * @returns {string | null}
 */
export function cacheFolder() {
  if (!IS_BUILT) return join(PROJECT, 'node_modules/.cache/crosscore');
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env;
  if (XDG_CACHE_HOME && isAbsolute(XDG_CACHE_HOME)) return join(XDG_CACHE_HOME, 'crosscore');
  if (process.platform === 'win32' && LOCALAPPDATA) return join(LOCALAPPDATA, 'crosscore/Cache');
  try {
    const home = homedir(); // throws for a uid without a passwd entry if HOME is not set
    return isAbsolute(home)
      ? join(home, process.platform === 'darwin' ? 'Library/Caches' : '.cache', 'crosscore')
      : null;
  } catch {
    return null;
  }
}
