import { defineConfig } from 'vitest/config';
import './src/cli/preload.mjs';
import { IS_QUICK } from './test/quick.ts';
import { TIMEOUT_MS } from './test/timeout.ts';

/** Tests that compute, or wait for programs that do. They may share the CPUs, and modules. */
const COMPUTING = [
  'test/{architecture,bench,browser,cli,dispatch,docs,kernel,labs,machine,package}/**/*.test.ts',
  'test/{course,io,memory,net,registers,release,report,results,ringbuf,scripts,seeded-bugs,stats,structures}/**/*.test.ts',
  'test/*.test.ts',
  'test/check/*.test.ts',
  'test/check/play/*.test.ts',
  'test/check/stress/{command,judge*}.test.ts',
  'test/compare/*.test.ts',
  'test/compare/index-page/*.test.ts',
  'test/handles/patience.test.ts',
  'test/conformance/{delegation-scenarios,one-thread}.test.ts',
  'test/faults/{command-lines,failed-analysis,hostile-texts,one-cpu,out-of-memory,result-files,signals}.test.ts',
  'test/lab/{budget,code-hash,conclude,merge-runs,sites,tour}.test.ts',
  'test/lab/calibration/*.test.ts',
];
/** Of these, the ones that need modules of their own: they mock one, or draw from the generator in test/report/thread-cells.ts. */
const ISOLATED = [
  'test/conformance/walk-trials.test.ts',
  'test/registers/epoch.test.ts',
  'test/report/views/*.test.ts',
  'test/results/thread-time.test.ts',
];

/** Tests in a browser take half a minute. A quick run leaves them to CI, unless the command line names them. */
const UNNAMED = IS_QUICK && !process.argv.some((word) => word.includes('browser')) ? ['test/browser/**'] : [];
if (UNNAMED.length > 0) console.log('Tests in a browser are skipped: CI runs them, and npx vitest run test/browser.');

/** Threads begin sooner than processes. */
const SHARING = { pool: 'threads', maxWorkers: '100%', sequence: { groupOrder: 0 } } as const;

export default defineConfig({
  test: {
    pool: 'forks',
    experimental: { viteModuleRunner: false },
    testTimeout: TIMEOUT_MS + 10_000,
    hookTimeout: TIMEOUT_MS + 10_000,
    projects: [
      { extends: true, test: { name: 'isolated', include: ISOLATED, ...SHARING } },
      {
        extends: true,
        test: { name: 'computing', include: COMPUTING, exclude: [...ISOLATED, ...UNNAMED], ...SHARING, isolate: false },
      },
      {
        // Worker threads that pin themselves and spin must not meet each other: one test file at a time, all in one process.
        extends: true,
        test: {
          name: 'threads',
          include: ['test/**/*.test.ts'],
          exclude: [...COMPUTING, ...ISOLATED],
          fileParallelism: false,
          isolate: false,
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
});
