/** `exercise ID --threads`, with real threads. On a loaded machine a run may be inconclusive, but never a failure. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runExerciseOnThreads } from '../../src/cli/exercise/threads.ts';
import { EXIT } from '../../src/cli/terminal/failure.ts';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { findExercises } from '../../src/course/find.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { folderWith } from './grade/tree.ts';

const LONG = { timeout: 3 * TIMEOUT_MS };
const exercises = await findExercises();
const withId = (id: string) => exercises.find(({ exercise }) => exercise.id === id)!;

async function onThreads(id: string, path: string) {
  const lines: string[] = [];
  const output = { line: (text = '') => void lines.push(text), columns: 1000, colour: false };
  return { code: await runExerciseOnThreads(output, withId(id), path), text: lines.join('\n') };
}

function command(files: Record<string, string>, ...words: string[]) {
  const { INIT_CWD, ...env } = process.env;
  const options = { cwd: folderWith(files), env, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [LAUNCHER, 'exercise', ...words], options);
  return { status, text: (stdout + stderr).replace(/\s+/g, ' ') };
}

const tokenRing = (hops: string, head = ''): string => `${head}
export default {
  init(context) { context.state = { hops: null }; },
  onMessage(context, _, token) {
    context.state.hops = token.hops;
    context.send(context.peers[0], { type: 'token', hops: ${hops} });
  },
};`;

test.each(exercises.filter(({ exercise }) => exercise.threads).map(({ exercise }) => exercise.id))(
  'the solution of %s keeps its property on threads',
  LONG,
  async (id) => {
    const { code, text } = await onThreads(id, withId(id).solution);
    expect([EXIT.done, EXIT.inconclusive], text).toContain(code);
    expect(text).toMatch(code === EXIT.done ? /versubscribed: .*\nHeld: [\s\S]*measured.*\n.*\d/ : /Inconclusive: /);
  },
);

test("a learner's file may use an enum and a module of its own", LONG, () => {
  const files = {
    'mine.ts': tokenRing('next(token.hops)', "import { next } from './next';\nenum Unused { A }"),
    'next.ts': 'enum Step { One = 1 }\nexport const next = (hops: number) => hops + Step.One;',
  };
  const { text } = command(files, '0.1', '--quick', '--threads', '--file', 'mine.ts');
  expect(text).toMatch(/Passed\..*On real threads.*(Held: The token counts|no hop within|has not answered)/);
});

test('a file that fails is not run on threads', LONG, () => {
  const { status, text } = command({ 'mine.ts': tokenRing('7') }, '0.1', '--threads', '--file', 'mine.ts');
  expect(text).toContain('not run on real threads');
  expect(status).toBe(EXIT.incorrect);
});

test('an error on a thread names its line', LONG, async () => {
  const path = join(folderWith({ 'mine.ts': tokenRing('token.no.such') }), 'mine.ts');
  expect(await onThreads('0.1', path)).toEqual({ code: EXIT.incorrect, text: expect.stringContaining('mine.ts:6:') });
});

test('a store that returns a wrong value violates the property', LONG, async () => {
  const source = `export default { init() {}, onMessage(context, from, { type, msg_id }) {
    context.send(from, { type: type + '_ok', in_reply_to: msg_id, value: -1 });
  } };`;
  const { code, text } = await onThreads('12.1', join(folderWith({ 'mine.ts': source }), 'mine.ts'));
  expect(text).toMatch(/Violated: .*\nThe history is not linearizable/);
  expect(code).toBe(EXIT.incorrect);
});

test('nodes of 11.2 that decide their own inputs violate agreement', LONG, async () => {
  const source = `export default { benOr: { init() {}, onMessage(context, from, { value, msg_id }) {
    context.send(from, { type: 'decided', in_reply_to: msg_id, value });
  } } };`;
  const { text } = await onThreads('11.2', join(folderWith({ 'mine.ts': source }), 'mine.ts'));
  expect(text).toMatch(/Violated: .*\nAgreement is violated|Inconclusive: /);
});

test.each([
  [['5.1'], 'exercise 5.1 is about shared memory'],
  [['4.3'], 'exercise 4.3 runs only in the simulator'],
  [['0.1', '--watch'], 'cannot be combined'],
])('--threads with %j is a usage error', LONG, (words, sentence) => {
  expect(command({}, ...words, '--threads')).toEqual({ status: 2, text: expect.stringContaining(sentence) });
});

test('a pass names the next exercise and the command that begins it', LONG, () => {
  const { text } = command({ 'mine.ts': tokenRing('token.hops + 1') }, '0.1', '--file', 'mine.ts');
  expect(text).toMatch(/Next: +6\.1 You are the scheduler .* 6\.1 --play/);
});
