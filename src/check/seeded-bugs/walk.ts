import type { SeededBug } from '../seeded-bug.ts';

export default [
  // Even, so that no odd number follows an even one.
  {
    of: 'pointer-chase',
    name: 'chase-in-several-cycles',
    replace: [['const INCREMENT: i32 = 1013904223;', 'const INCREMENT: i32 = 1013904222;']],
    caughtBy: 'line',
  },
  {
    of: 'sequential-copy',
    name: 'copy-half-the-room',
    replace: [['sizeWords: (lines) => 2 * lines', 'sizeWords: (lines) => lines']],
    caughtBy: 'words',
  },
  {
    of: 'sequential-read',
    name: 'read-without-looking',
    replace: [['  return marks;', '  return count;']],
    caughtBy: 'the line after',
  },
] satisfies readonly SeededBug[];
