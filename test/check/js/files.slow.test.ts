/** The file system that the code under test sees. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { check } from '../../../src/check/js/index.ts';
import { moduleFile } from './modules.ts';
import { verdictsOf } from './verdicts.ts';

const HEAD = `import assert, { deepEqual as same } from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import fsp from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
const at = (name) => import.meta.dirname + '/' + name;
const text = (name) => fs.readFileSync(at(name), 'utf8');
const start = (code) => new Worker('const fs = require("fs"), log = require("worker_threads").workerData;' + code, { eval: true, workerData: at('log') });`;

test('files behave as in Node.js, and the disk stays as it was', async () => {
  const source = `${HEAD}
    fs.appendFileSync(at('old.txt'), 'er');
    same([text('old.txt'), fs.statSync(at('old.txt')).size], ['older', 5]);
    await fsp.mkdir(at('a/b'), { recursive: true });
    await pipeline(fs.createReadStream(at('old.txt'), { start: 1 }), fs.createWriteStream(at('a/b/copy')));
    same(await promisify(fs.readFile)(at('a/b/copy'), 'utf8'), 'lder');
    await fsp.writeFile(at('data/new'), Uint8Array.of(65));
    fs.renameSync(at('data'), at('moved'));
    same([fs.readdirSync(at('moved')).sort(), text('moved/kept'), fs.existsSync(at('data/kept'))], [['kept', 'new'], 'k', false]);
    const handle = await fsp.open(at('moved/new'), 'r+');
    same((await handle.write('BC', 1)).bytesWritten, 2);
    same(String((await handle.read(Buffer.alloc(2), 0, 2, 0)).buffer), 'AB');
    await handle.close();
    assert.throws(() => fs.openSync(at('old.txt'), 'wx'), { code: 'EEXIST' });
    same([fs.readFileSync(at('old.txt'), { flag: 'w+' }).length, text('old.txt')], [0, '']);
    same([(await fsp.readFile(at('created'), { flag: 'a+' })).length, fs.existsSync(at('created'))], [0, true]);
    fs.unlinkSync(at('old.txt'));
    await assert.rejects(fsp.readFile(at('old.txt')), { code: 'ENOENT' });
    const folder = fs.mkdtempSync(at('t'));
    fs.copyFileSync(at('moved/kept'), folder + '/c');
    fs.rmSync(folder, { recursive: true });
    same((await new Promise((done) => fs.stat(folder, done))).code, 'ENOENT');`;
  const file = moduleFile(source, 'app.mjs', { 'old.txt': 'old', 'data/kept': 'k' });
  const before = readdirSync(dirname(file));
  await check(file);
  expect(readdirSync(dirname(file))).toEqual(before);
  expect(readFileSync(join(dirname(file), 'old.txt'), 'utf8')).toBe('old');
  execFileSync(process.execPath, [file]);
});

test('threads share the files, and their accesses are interleaved', async () => {
  const cases = {
    "await once(start('fs.appendFile(log, `b`, () => {})'), 'exit'); same(text('log'), 'ab')": 'ok',
    "start('fs.unlinkSync(log)'); while (fs.existsSync(at('log')));": 'ok',
    "await start('fs.appendFile(log, `b`, () => {})').terminate(); same(text('log'), 'ab')": 'AssertionError',
    "start('fs.writeFileSync(log, `b`)'); assert.notEqual(text('log'), '')": 'AssertionError',
    "fs.writeFileSync(at('made.js'), ''); new Worker(at('made.js'))": 'a module that it has written',
  };
  const scenarios = Object.keys(cases).map((body) => `{ async main() { ${body} } }`);
  expect(await verdictsOf(scenarios, HEAD, { log: 'a' })).toEqual(
    Object.values(cases).map((one) => (one === 'ok' ? one : expect.stringContaining(one))),
  );
});
