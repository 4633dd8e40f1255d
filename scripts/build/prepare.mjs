/**
 * npm runs this after an install in the checkout, and before it packs one, also for an install from a git URL. An install
 * without development dependencies has no compiler.
 */
import { existsSync, readFileSync } from 'node:fs';
import { missingPackages } from '../../src/io/missing-packages.mjs';

/** From scripts/node-setup, if the pinned Node.js is not in use. */
const NOTICE = 'node_modules/node/fallback.txt';

if (existsSync(NOTICE)) process.stderr.write(readFileSync(NOTICE));
if (existsSync('node_modules/typescript')) await import('./build.mjs').catch(explain);

/** `--omit=optional` also omits the native binaries of the build's tools, whose own errors blame npm. */
function explain(error) {
  const [name] = missingPackages();
  if (name === undefined) throw error;
  process.stderr.write(
    `The build failed, and optional packages such as ${name} are missing. Run npm ci --include=optional.\n`,
  );
  process.exitCode = 1;
}
