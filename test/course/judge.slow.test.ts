/** What a learner's file can do wrong. Each gives one sentence, with the line if there is one. */

import { once } from 'node:events';
import { join, sep } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { busyLine } from '../../src/course/busy-line.ts';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { judge } from '../../src/course/judge.ts';
import { judgeFile } from '../../src/course/judge-file.ts';
import { importUrl } from '../../src/io/paths.mjs';
import { temporaryFolder } from '../temporary-folder.ts';

const found = await exerciseIn(exerciseFolders()[0]);

/** A solution of exercise 0.1 in which `line` 5 comes first. */
const program = (line: string): string =>
  `export default {
  init(context) { context.state = { hops: null }; },
  onMessage(context, from, token) {
    context.state.hops = token.hops;
    ${line}
    context.send(context.peers[0], { type: 'token', hops: token.hops + 1 });
  },
};`;

async function sentenceFor(text: string | Buffer, others = {}): Promise<string> {
  const folder = temporaryFolder({ 'x.ts': text as string, ...others });
  const results = await Array.fromAsync(judgeFile(found, join(folder, 'x.ts'), { effort: 'quick' }));
  const { outcome } = results[results.length - 1];
  return outcome.verdict === 'pass' ? 'pass' : outcome.sentence;
}

test.for([
  ['', 'pass'],
  ['const hops = <number>token.hops;', 'pass'],
  ['const a: = 1;', /^x\.ts:5: this is not TypeScript: /],
  ["throw new Error('oops');", 'x.ts:5: oops'],
  ['throw { code: 3 };', 'x.ts: throws { code: 3 }: throw an Error, which knows its line.'],
  ['while (true);', /^x\.ts:5: this loop does not end/],
  ['this.onMessage(context, from, token);', /^x\.ts:\d: this function calls itself without end\.$/],
  ['token.hops++;', /^x\.ts:5: this changes 'hops' of an object that others also have/],
  ['token.seen = true;', /^x\.ts:5: this changes 'seen' /],
  ['context.send(from, { f() {} });', 'x.ts:5: Expected plain data, found a function.'],
  ['const now = Date.now();', 'x.ts:5: found Date: a node asks context.now().'],
] as const)('%s', async ([line, expected]) => {
  expect(await sentenceFor(program(line))).toMatch(expected);
});

test.for(['./hops.ts', './hops.js', './hops'])('a module of the learner, %s, follows the same rules', async (name) => {
  const text = `import { Hops, next } from '${name}'; ${program('const hops: Hops = next(1);')}`;
  const withHelper = (body: string) =>
    sentenceFor(text, { 'hops.ts': `export type Hops = number;\nexport function next(hops: Hops) { ${body} }` });
  expect(await withHelper('return hops + 1;')).toBe('pass');
  expect(await withHelper("throw new Error('oops');")).toBe('hops.ts:2: oops');
  expect(await withHelper('for (;;);')).toMatch(/^hops\.ts:2: this loop does not end/);
  expect(await withHelper('return Date.now();')).toMatch(/^hops\.ts:2: found Date/);
  expect(await sentenceFor(text)).toMatch(/^x\.ts:1: found an import of '\.\/hops/);
});

const CLASSES = `enum Kind { Token = 'token' }
class Log {
  #seen = new Set<number>();
  constructor(public hops: number | null) {}
  add(hops: number) { this.#seen.add(hops); this.hops = hops; }
}
class Relay {
  init(context) { context.state = new Log(null); }
  onMessage(context, from, token) {
    context.state.add(token.hops); // line 10
    this.forward(context, token);
  }
  forward(context, token) { context.send(context.peers[0], { type: Kind.Token, hops: token.hops + 1 }); }
}
export default new Relay();`;

test('enums, classes and parameter properties are accepted, and lines keep their numbers', async () => {
  expect(await sentenceFor(CLASSES)).toBe('pass');
  expect(await sentenceFor(CLASSES.replace('// line 10', "throw new Error('oops');"))).toBe('x.ts:10: oops');
  expect(await sentenceFor(CLASSES.replace('// line 10', 'this.last = token;'))).toMatch(
    /^x\.ts:10: found a change of 'this', which all nodes share/,
  );
  expect(await sentenceFor(CLASSES.replace('new Relay()', 'Relay'))).toMatch(/export an instance, `new Relay\(\)`/);
});

test('the solution may not be imported, whatever the exercise asks for', async () => {
  for (const folder of [exerciseFolders()[0], exerciseFolders().find((one) => one.includes(`${sep}5.1-`)) as string]) {
    const { solution, ...exercise } = await exerciseIn(folder);
    const path = join(
      temporaryFolder({ 'x.ts': `\nimport { add } from '${importUrl(solution)}';\nexport default { add };\n` }),
      'x.ts',
    );
    const [{ outcome }] = await Array.fromAsync(judgeFile({ ...exercise, solution }, path, { effort: 'quick' }));
    expect(outcome).toMatchObject({ sentence: 'x.ts:2: found an import of the solution: write your own.' });
  }
});

test('a file without a default export, and files in other encodings', async () => {
  expect(await sentenceFor('')).toMatch(/^x\.ts: it has no `export default/);
  expect(await sentenceFor(Buffer.from('// \xe9\n', 'latin1'))).toMatch(
    /^x\.ts: .*not valid UTF-8: save it as UTF-8\.$/,
  );
  expect(await sentenceFor(Buffer.from(`\ufeff${program('')}`.replaceAll('\n', '\r\n'), 'utf16le'))).toBe('pass');
});

test('a thread of its own judges: it compares a pass with the solution', async () => {
  const folder = temporaryFolder({
    'good.ts': program("for (let i = 0; i < 1000; i++) console.log('hop', token.hops);"),
    'bad.ts': program("context.send('n9', token);"),
  });
  const rungs: string[] = [];
  const passed = await judge(found, join(folder, 'good.ts'), { effort: 'default' }, ({ rung }) => rungs.push(rung));
  expect(rungs).toEqual(found.exercise.rungs.map(({ name }) => name));
  expect(passed.hasPrinted).toBe(true);
  expect(passed.references[0].outcome).toEqual(passed.results[0].outcome);
  expect(passed.curves?.points[0]).toEqual({ x: 2, law: 200, reference: 200, own: 200, beside: [] });

  const { results } = await judge(found, join(folder, 'bad.ts'), { effort: 'quick' }, () => {});
  expect(results).toHaveLength(1);
  expect(results[0].outcome).toMatchObject({ verdict: 'fail', sentence: expect.stringMatching(/found 'n9'/) });
});

test.for([
  [
    'tick: () => null, merge() {}, compare() {}',
    'unknown',
    /^The grader could not handle what x\.ts returned or stored \(TypeError/,
  ],
  ['tick() {}', 'fail', /^x\.ts: tick\(\) returned nothing/],
  ['merge() {}', 'fail', /^x\.ts: `export default { … }` has no function tick\.$/],
] as const)(
  'an error inside the grader is a failure only if it is a diagnosis: %s',
  async ([methods, verdict, sentence]) => {
    const clocks = await exerciseIn(exerciseFolders().find((one) => one.includes('4.3-')) as string);
    const path = join(temporaryFolder({ 'x.ts': `export default { ${methods} };` }), 'x.ts');
    const { results } = await judge(clocks, path, { effort: 'quick' }, () => {});
    expect(results[0].outcome).toMatchObject({ verdict, sentence: expect.stringMatching(sentence) });
  },
);

test('the line at which a thread is busy is found from outside', async () => {
  const text = `import { parentPort } from 'node:worker_threads';
const hang = () =>
  /^(a+)+$/.test('a'.repeat(60) + 'b');
parentPort.postMessage('busy');
hang();`;
  const path = join(temporaryFolder({ 'busy.mjs': text }), 'busy.mjs');
  const worker = new Worker(path);
  await once(worker, 'message');
  expect(await busyLine(worker, path)).toBe(3);
  await worker.terminate();
});
