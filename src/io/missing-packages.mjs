/** Explains errors that come from an incomplete installation. Plain JavaScript, because it also runs before the build. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from './paths.mjs';

/** As Node.js and esbuild say it. Errors that wrap theirs, or come from a worker thread, keep only the message. */
const UNRESOLVED = /(?:Cannot find (?:package|module)|Could not resolve) ['"]((?:@[\w.-]+\/)?[\w.-]+)/;

/**
 * Returns the optional dependencies that are not installed.
 *
 * @returns {string[]}
 */
export function missingPackages() {
  const { optionalDependencies = {} } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
  return Object.keys(optionalDependencies).filter((name) => !isInstalled(name));
}

/**
 * Returns a message for the user if the error's cause is a missing optional dependency.
 *
 * @param {unknown} error
 * @returns {string | undefined}
 */
export function missingPackageText(error) {
  const name = error instanceof Error ? UNRESOLVED.exec(error.message)?.[1] : undefined;
  if (name === undefined || !missingPackages().includes(name)) return undefined;
  const install = existsSync(join(PROJECT, 'tsconfig.json')) ? 'npm ci' : 'npm install'; // the package has no tsconfig.json
  return `The packages that the commands need are not installed: ${name} is missing. Run ${install} --include=optional.`;
}

/** @param {string} name */
function isInstalled(name) {
  try {
    import.meta.resolve(`${name}/package.json`);
    return true;
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'ERR_PACKAGE_PATH_NOT_EXPORTED';
  }
}
