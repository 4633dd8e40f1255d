import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import './src/cli/preload.mjs';
import { linkedTmpdir } from './test/linked-tmpdir.ts';
import { LongestFirst } from './test/longest-first.ts';
import { TIMEOUT_MS } from './test/timeout.ts';
import { watchdog } from './test/watchdog.ts';

/** Each worker keeps the modules of all its files, and starts threads and compilers. More would strain a laptop's memory. */
const MAX_WORKERS = 4;
const maxWorkers = Math.min(availableParallelism(), MAX_WORKERS);

/** Threads that pin themselves and spin must not compete for CPUs: one file at a time, after all others. */
const SERIAL = { pool: 'forks', fileParallelism: false, isolate: false, sequence: { groupOrder: 1 } } as const;
const PARALLEL = { pool: 'forks', maxWorkers, isolate: false, sequence: { groupOrder: 0 } } as const;
/** Each file needs a worker of its own, and threads start sooner than processes. */
const ISOLATED = { ...PARALLEL, pool: 'threads', isolate: true } as const;

const FAST = { env: linkedTmpdir(), testTimeout: TIMEOUT_MS, hookTimeout: TIMEOUT_MS };
/** The watchdog cannot see a hook's own timeout, and outside the fast suite some hooks take minutes. */
const SLOW_HANG_MS = 18 * TIMEOUT_MS;

/** A file's suffix alone chooses its project. `npm test` runs the projects whose names start with `fast`. */
const PROJECTS = [
  { name: 'fast', suffix: '', ...FAST, ...PARALLEL },
  { name: 'fast-serial', suffix: '.serial', ...FAST, ...SERIAL },
  { name: 'fast-isolated', suffix: '.isolated', ...FAST, ...ISOLATED },
  { name: 'slow', suffix: '.slow', ...PARALLEL },
  { name: 'slow-serial', suffix: '.slow.serial', ...SERIAL },
  { name: 'slow-isolated', suffix: '.slow.isolated', ...ISOLATED },
  { name: 'browser', suffix: '.browser', ...PARALLEL },
  { name: 'deep', suffix: '.deep', ...PARALLEL },
  { name: 'deep-serial', suffix: '.deep.serial', ...SERIAL },
  { name: 'deep-browser', suffix: '.deep.browser', ...PARALLEL },
];

// Inherited by every process and thread that a test starts, which then loads the sources three times sooner.
process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, 'node_modules/.cache/crosscore/code');

const filesWith = (suffix: string): string => `test/**/*${suffix}.test.ts`;

export default defineConfig({
  plugins: [watchdog(({ name }) => (name.startsWith('fast') ? TIMEOUT_MS : SLOW_HANG_MS))],
  test: {
    experimental: { viteModuleRunner: false },
    sequence: { sequencer: LongestFirst },
    // A test may wait several times, and some compute for a minute on a slow CPU.
    testTimeout: 4 * TIMEOUT_MS,
    hookTimeout: 4 * TIMEOUT_MS,
    projects: PROJECTS.map(({ suffix, ...options }): TestProjectInlineConfiguration => {
      // The longest suffix that matches wins, so every test file is in exactly one project.
      const longer = PROJECTS.map((other) => other.suffix).filter(
        (other) => other !== suffix && other.endsWith(suffix),
      );
      return { extends: true, test: { ...options, include: [filesWith(suffix)], exclude: longer.map(filesWith) } };
    }),
  },
});
