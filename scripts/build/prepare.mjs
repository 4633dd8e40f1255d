/**
 * npm runs this after an install in the checkout, and before it packs one, also for an install from a git URL. An install
 * without development dependencies has no compiler.
 */
import { existsSync, readFileSync } from 'node:fs';

/** From scripts/node-setup, if the pinned Node.js is not in use. */
const NOTICE = 'node_modules/node/fallback.txt';

if (existsSync(NOTICE)) process.stderr.write(readFileSync(NOTICE));
if (existsSync('node_modules/typescript')) await import('./build.mjs');
