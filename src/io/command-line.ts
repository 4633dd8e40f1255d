import { IS_BUILT } from './paths.mjs';

/**
 * What the user types to run a command: `npm run lab:locks -- --quick` in a checkout, and
 * `npx crosscore lab locks --quick` with the installed package.
 *
 * @param name - the name of the npm script.
 * @param args - quoted for a shell.
 */
export function commandLine(name: string, args = '', isInstalled = IS_BUILT): string {
  if (!isInstalled) return args === '' ? `npm run ${name}` : `npm run ${name} -- ${args}`;
  return `npx crosscore ${name.replace(/^lab:/, 'lab ')} ${args}`.trimEnd();
}
