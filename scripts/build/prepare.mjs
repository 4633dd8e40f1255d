/**
 * npm runs this after an install in the checkout, and before it packs one, also for an install from a git URL. An install
 * without development dependencies has no compiler.
 */
import { existsSync } from 'node:fs';

if (existsSync('node_modules/typescript')) await import('./build.mjs');
