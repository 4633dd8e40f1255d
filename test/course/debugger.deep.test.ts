import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { MAX_SECONDS } from '../../src/course/judge.ts';
import { importUrl, PROJECT } from '../../src/io/paths.mjs';
import { temporaryFolder } from '../temporary-folder.ts';

/** Like a thread at a breakpoint, it uses no CPU time for longer than the grader's limit. */
const PAUSED = `Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${1000 * (MAX_SECONDS.quick + 2)});`;

/** The pause comes once, in a stage: only there does the clock begin without the CPU time of loading. */
const PROGRAM = `const pause = ((isFirst) => () => { if (isFirst.pop()) ${PAUSED} })([true]);
export default {
  init(context) { context.state = { hops: null }; },
  onMessage(context, from, { hops }) {
    pause();
    context.state.hops = hops;
    context.send(context.peers[0], { type: 'token', hops: hops + 1 });
  },
};`;

/** A checkout's workspace is not the test's to use, and a debugger cannot reach the process of --file. */
const JUDGE = `import { exerciseFolders, exerciseIn } from '${importUrl(join(PROJECT, 'src/course/find.ts'))}';
import { judge } from '${importUrl(join(PROJECT, 'src/course/judge.ts'))}';
const found = await exerciseIn(exerciseFolders()[0]);
const { results } = await judge(found, import.meta.dirname + '/mine.ts', { effort: 'quick' }, () => {});
console.log(results.at(-1).outcome.verdict);`;

test('with the inspector on, the grader waits for a thread that is paused', async () => {
  const cwd = temporaryFolder({ 'mine.ts': PROGRAM, 'judge.mjs': JUDGE });
  const { stdout } = await promisify(execFile)(process.execPath, ['--inspect=127.0.0.1:0', 'judge.mjs'], { cwd });
  expect(stdout.trim()).toBe('pass');
});
