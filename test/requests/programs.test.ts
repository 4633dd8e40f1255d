/** Runs every program that the lab can print for requests, from another folder than its own. */
import { execFile } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { printedProgram } from '../../bench/requests/program.ts';
import type { RequestWay } from '../../src/contract.ts';
import { kernelFiles, PROJECT, subjectAt } from '../../src/kernel/registry.ts';
import { userFiles } from './user-files.ts';

const { folder } = userFiles();
const found = await Promise.all((await kernelFiles(join(PROJECT, 'bench/requests/ways'))).map(subjectAt));
const ways = found.map(({ spec }) => spec as RequestWay);

const FILE = "it's #1 100%.mjs";
const BODY = `{
  if (message === 'throw') throw new RangeError('out of range');
  if (message === 'function') return () => {};
  if (message === 'exit') process.exit(1);
  if (message === 'crash') return new Promise(() => setImmediate(() => { throw new Error('crashed'); }));
  return 'for ' + message;
}`;

/** What a server's handlers might do. The program must go on after each of them, and end by itself. */
const SERVER = `
const outcomes = [];
for (const sent of ['throw', 'function', () => {}, 'exit', 'crash', 'x'.repeat(2 ** 23), 'last'])
  outcomes.push(await request(sent).then((reply) => reply.slice(0, 8), (error) => error instanceof Error && 'rejected: ' + error.message));
const reused = [0];
outcomes.push(await Promise.all([1, 2, 3].map((n) => ((reused[0] = n), request(reused)))));
console.log(JSON.stringify(outcomes));`;

function install(way: RequestWay, workers: number, isAsync: boolean): string {
  const project = mkdtempSync(join(folder, 'project-'));
  for (const [name, entry] of [
    ['crosscore', pathToFileURL(join(PROJECT, 'src/library/index.ts')).href],
    ['piscina', import.meta.resolve('piscina')],
  ]) {
    const own = join(project, 'node_modules', name);
    mkdirSync(own, { recursive: true });
    writeFileSync(join(own, 'package.json'), '{ "type": "module", "exports": "./index.js" }');
    writeFileSync(join(own, 'index.js'), `export * from ${JSON.stringify(entry)};`);
  }
  const reply = `export ${isAsync ? 'async ' : ''}function reply(message) ${BODY}`;
  writeFileSync(join(project, FILE), `export const message = (i) => i;\n${reply}`);
  const names = printedProgram(way, FILE, workers)
    .split(/^(?=\/\/ \S+\.mjs)/m)
    .map((text) => {
      const path = join(project, /[\w-]+\.mjs/.exec(text)![0]);
      writeFileSync(path, text);
      return path;
    });
  return names[0];
}

describe.for(ways)('the program of $name', (way) => {
  test.for([
    [1, false],
    [2, true],
  ] as const)(
    'with %d workers (async: %s) answers, and passes every failure to its caller',
    async ([workers, isAsync]) => {
      const main = install(way, workers, isAsync);
      appendFileSync(main, SERVER);
      const { stdout } = await promisify(execFile)(process.execPath, [main], { cwd: PROJECT });
      const [first, outcomes] = stdout.trim().split('\n');
      const rejected = expect.stringMatching(/^rejected: /);
      expect(first).toBe('for 0');
      expect(JSON.parse(outcomes)).toEqual([
        'rejected: out of range',
        rejected,
        rejected,
        rejected,
        rejected,
        'for xxxx',
        'for last',
        ['for 1', 'for 2', 'for 3'],
      ]);
    },
  );
});
