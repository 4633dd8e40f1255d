/** The threads of pools and teams finish accepted work, at `close()` and when the program has run out of work. */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const INDEX = new URL('../../src/library/index.ts', import.meta.url);

/** Runs a one-file program in an empty folder. Its exports are the tasks, and `url` is its URL. */
async function run(tasks: string, main: string, ...args: string[]) {
  const program = `import * as fs from 'node:fs';
    import { setTimeout as sleep } from 'node:timers/promises';
    import { isMainThread } from 'node:worker_threads';
    import { pool, team, transfer } from '${INDEX}';
    const url = import.meta.url;
    ${tasks}
    if (isMainThread) void (async () => { ${main} })();`;
  const cwd = temporaryFolder({ 'program.mjs': program });
  const outcome = await new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
    execFile(process.execPath, ['program.mjs', ...args], { cwd, timeout: TIMEOUT_MS }, (error, stdout, stderr) =>
      resolve({ code: error ? error.code : 0, stdout, stderr }),
    );
  });
  return { ...outcome, file: existsSync(join(cwd, 'out')) ? readFileSync(join(cwd, 'out')) : Buffer.alloc(0) };
}

const CLEAN = { code: 0, stderr: '' };
/** Each write starts when the one before has finished. */
const WRITING = `export default function write() {
  const log = fs.createWriteStream('out', { flags: 'a' });
  void (async () => { for (let line = 0; line < 300; line++) await new Promise((done) => log.write('x', done)); })();
}`;
const STARTS = {
  pool: 'const threads = pool({ threads: 2 }); await threads.broadcast(0, url, { replay: false });',
  team: "const threads = await team(url, { threads: 2 }); await threads.forAsync('default', { to: 2, schedule: 'static' });",
};

const KINDS = ['pool', 'team'] as const;
const CALLS = {
  pool: 'await threads.run(0, url)',
  team: "threads.collect('default', { to: 2, schedule: 'static' })[1]",
};
const CLOSE = 'await threads.close();';
const PROGRAMS = KINDS.flatMap((kind) => [STARTS[kind], STARTS[kind] + CLOSE]);

test.for(PROGRAMS)('%# threads finish their writes', async (main) => {
  const outcome = await run(WRITING, main);
  expect(outcome).toMatchObject(CLEAN);
  expect(outcome.file).toHaveLength(600);
});

test('a thread that stays alive causes one warning, and still finishes its work', async () => {
  // The threads flush only once the program has got the warning.
  const tasks = `export default function () {
    const server = process.getBuiltinModule('node:net').createServer().listen(0, '127.0.0.1');
    const flush = setInterval(() => {
      if (!fs.existsSync('warned')) return;
      fs.appendFileSync('out', 'x');
      clearInterval(flush);
      server.close();
    }, 100);
  }`;
  const listen = "process.on('warning', () => fs.writeFileSync('warned', ''));";
  const idle =
    'globalThis.kept = pool({ threads: 2, idleTimeoutMs: 0 }); await kept.broadcast(0, url, { replay: false });';
  // An unreferenced timer that goes on using the pool must not put the warning off.
  const calling = `${STARTS.pool} setInterval(() => threads.run(0, 'data:text/javascript,export default () => 0'), 200).unref();`;
  const programs = [...PROGRAMS, idle, calling];
  for (const outcome of await Promise.all(programs.map((main) => run(tasks, listen + main)))) {
    expect([outcome.code, String(outcome.file)]).toEqual([0, 'xx']);
    expect(outcome.stderr.match(/KEPT_ALIVE.*/g)).toEqual([
      expect.stringMatching(/TCPServerWrap, Timeout\..*unref.*force/),
    ]);
  }
});

test('a forced close() says that it waits for a synchronous native call', async () => {
  const waiting = "setInterval(() => fs.existsSync('warned') && process.exit(), 100); fs.appendFileSync('out', 'x')";
  const tasks = `export default () => void process.getBuiltinModule('node:child_process')
    .execFileSync(process.execPath, ['-e', ${JSON.stringify(waiting)}]);`;
  const starts = [
    'const threads = pool(); threads.run(0, url).catch(() => {});',
    "const threads = await team(url, { threads: 1 }); threads.forAsync('default', 1).catch(() => {});",
  ];
  const end = `while (!fs.existsSync('out')) await sleep(5);
    process.on('warning', () => fs.writeFileSync('warned', ''));
    await threads.close({ force: true });`;
  for (const outcome of await Promise.all(starts.map((start) => run(tasks, start + end))))
    expect(outcome).toMatchObject({ code: 0, stderr: expect.stringContaining('synchronous native call') });
});

const SERVER = `const received = [];
  const server = process.getBuiltinModule('node:net').createServer((socket) => socket.on('data', (data) => {
    received.push(String(data));
    socket.end();
  }));
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve).unref());
  fs.writeFileSync('port', String(server.address().port));`;
const CLIENT = `const send = (text) => new Promise((resolve) => {
  const port = Number(fs.readFileSync('port', 'utf8'));
  process.getBuiltinModule('node:net').connect(port, '127.0.0.1').on('close', resolve).resume().write(text);
});`;

test.for(KINDS)("a %s's threads reach a server in the main thread, before the program's beforeExit", async (kind) => {
  const tasks = `${CLIENT} export default () => void sleep(20).then(() => send('a')).then(() => send('a'));`;
  const main = `${SERVER} ${STARTS[kind]} process.on('beforeExit', () => console.log(received.join('')));`;
  expect(await run(tasks, main)).toMatchObject({ ...CLEAN, stdout: 'aaaa\n' });
});

test.for(KINDS)("a %s's beforeExit listeners run as in a Worker, and reach that server too", async (kind) => {
  const tasks = `${CLIENT} export default function () {
    const batches = ['a', 'a'];
    process.on('beforeExit', () => (batches.length > 0 ? send(batches.pop()) : fs.appendFileSync('out', 'x')));
  }`;
  const outcome = await run(
    tasks,
    `${SERVER} ${STARTS[kind]} process.on('exit', () => console.log(received.join('')));`,
  );
  expect({ ...outcome, file: String(outcome.file) }).toEqual({ ...CLEAN, stdout: 'aaaa\n', file: 'xx' });
});

test.for(KINDS)("a %s keeps its state for the program's beforeExit listeners, and flushes after them", async (kind) => {
  const tasks = `let calls = 0;
    if (!isMainThread) process.once('beforeExit', () => calls > 0 && fs.appendFileSync('out', calls + ' '));
    export default () => ++calls;`;
  const later = `async () => { await sleep(20); console.log(String(${CALLS[kind]})); }`;
  const outcome = await run(tasks, `${STARTS[kind]} process.once('beforeExit', ${later});`);
  expect(outcome).toMatchObject({ ...CLEAN, stdout: '2\n' });
  expect(String(outcome.file).trim().split(' ').sort()).toEqual(['1', '2']);
});

test("a team finishes the writes of a loop in the program's last beforeExit listener", async () => {
  const main = `const threads = await team(url, { threads: 2 });
    process.on('beforeExit', () => threads.for('default', { from: 0, to: 2, schedule: 'static' }));`;
  const outcome = await run("export default (from) => void (from && fs.promises.writeFile('out', 'x'));", main);
  expect({ ...outcome, file: String(outcome.file) }).toMatchObject({ ...CLEAN, file: 'x' });
});

test.for(KINDS)('an unreferenced timer may use a %s while its threads finish', async (kind) => {
  const tasks = `let calls = 0;
    export default () => { if (++calls === 1 && !isMainThread) setTimeout(() => fs.appendFileSync('out', 'x'), 100); };`;
  const outcome = await run(tasks, `${STARTS[kind]} setInterval(async () => ${CALLS[kind]}, 5).unref();`);
  expect({ ...outcome, file: String(outcome.file) }).toMatchObject({ ...CLEAN, file: 'xx' });
});

test("a beforeExit listener that exits waits for the threads, also after signal-exit's wrapper has come and gone", async () => {
  const main = `const { onExit } = await import('${import.meta.resolve('signal-exit')}');
    process.once('beforeExit', () => process.exit());
    ${STARTS.pool}
    onExit(() => {})();`;
  const outcome = await run("export default () => void setTimeout(() => fs.appendFileSync('out', 'x'), 500);", main);
  expect([outcome.code, String(outcome.file)]).toEqual([0, 'xx']);
});

test('the threads finish although the program has replaced process.emit', async () => {
  const outcome = await run(WRITING, `const { emit } = process; ${STARTS.pool} process.emit = emit;`);
  expect([outcome.code, outcome.file.length]).toEqual([0, 600]);
});

test('the work of a call in a beforeExit listener finishes, although its reply needs no turn of the event loop', async () => {
  const tasks = `export default function (isLast) {
    if (isLast) setTimeout(() => fs.writeFileSync('out', 'x'), 300);
  }`;
  // Blocking lets the reply arrive before the pool first looks for it.
  const main = `const threads = pool({ threads: 1 });
    await threads.run(0, url);
    process.once('beforeExit', () => {
      threads.run(1, url);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 0.3); // has no partner: it times out
    });`;
  for (const outcome of await Promise.all([1, 2, 3, 4].map(() => run(tasks, main))))
    expect({ ...outcome, file: String(outcome.file) }).toMatchObject({ ...CLEAN, file: 'x' });
});

test("a thread may wait for another one's end", async () => {
  const tasks = `export const hold = (port) => void (globalThis.port = port);
    export const watch = (port) => void port.on('message', () => {}).on('close', () => fs.writeFileSync('out', 'x'));`;
  const main = `const { port1, port2 } = new MessageChannel();
    globalThis.pools = [pool(), pool()];
    await pools[0].module(url).run('hold', transfer(port1, [port1]));
    await pools[1].module(url).run('watch', transfer(port2, [port2]));`;
  const outcome = await run(tasks, main);
  expect({ ...outcome, file: String(outcome.file) }).toMatchObject({ ...CLEAN, file: 'x' });
});

test.for(PROGRAMS)("%# an error in a thread's exit listener fails the program", async (main) => {
  const outcome = await run(
    "export default () => void process.on('exit', () => fs.writeFileSync('no/folder', ''));",
    main,
  );
  expect(outcome).toMatchObject({ code: 1, stderr: expect.stringContaining('ENOENT') });
});

test('a program ends although a thread prints before its reply to a chunk that was taken from it', async () => {
  // The first item lasts until the other thread has taken all others.
  const tasks = `export default function (_, index) {
    if (index > 0) return void fs.appendFileSync('out', 'x');
    while (!fs.existsSync('out') || fs.statSync('out').size < 7);
    for (const end = performance.now() + 5; performance.now() < end; );
    setImmediate(() => { console.log('late'); console.log('later'); });
  }`;
  const outcome = await run(tasks, 'await pool({ threads: 2 }).map(Array(8).fill(0), url, { chunk: 1 });');
  expect(outcome).toMatchObject({ ...CLEAN, stdout: 'late\nlater\n' });
});

test.for(PROGRAMS)('%# closeTimeoutMs fails the program only if it cuts something off', async (program) => {
  const main = program.replace('threads: 2', 'threads: 2, closeTimeoutMs: 0');
  expect(await run('export default () => {};', main)).toMatchObject(CLEAN);
  const outcome = await run('export default () => void setInterval(() => {}, 1000);', main);
  expect(outcome).toMatchObject({ code: 1, stderr: expect.stringContaining('ERR_CROSSCORE_TIMEOUT') });
});

test('an idle thread finishes its writes, however long they take', async () => {
  const main = `process.on('worker', (worker) => worker.on('exit', () => process.exit()));
    setInterval(() => {}, 1000);
    globalThis.kept = pool({ threads: 1, idleTimeoutMs: 0, closeTimeoutMs: 1 });
    await kept.run(0, url);`;
  const outcome = await run(WRITING, main);
  expect(outcome).toMatchObject(CLEAN);
  expect(outcome.file).toHaveLength(300);
});

test('a thread finishes a compressed file, and prints from its exit listener', async () => {
  const tasks = `export default function () {
    const gzip = process.getBuiltinModule('node:zlib').createGzip();
    gzip.pipe(fs.createWriteStream('out'));
    gzip.end(process.getBuiltinModule('node:crypto').randomBytes(2 ** 22));
    process.on('exit', () => console.log('ended'));
  }`;
  const outcome = await run(tasks, 'await pool({ threads: 1 }).run(0, url);');
  expect(outcome).toMatchObject({ ...CLEAN, stdout: 'ended\n' });
  expect(gunzipSync(outcome.file).length).toBe(2 ** 22);
});

test.for([
  ['I/O that never ends', "(async () => { for (;;) await fs.promises.stat('.'); })()"],
  ['a callback that never returns', 'setTimeout(() => { for (;;); }, 1)'],
])('%s is an error, at close() and at the end of the program', async ([, work]) => {
  const starts = [
    'const threads = pool({ closeTimeoutMs: 100 }); await threads.run(0, url);',
    "const threads = await team(url, { threads: 1, closeTimeoutMs: 100 }); await threads.forAsync('default', 1);",
  ];
  const programs = starts.flatMap((start) => [start, `${start} await threads.close();`]);
  const outcomes = await Promise.all(programs.map((main) => run(`export default () => void ${work};`, main)));
  for (const outcome of outcomes)
    expect(outcome).toMatchObject({ code: 1, stderr: expect.stringContaining('writes may be lost') });
});

test.for(['await threads.close();', ''])('%# a write that a nested pool loses fails the program', async (end) => {
  const tasks = `const inner = 'data:text/javascript,import fs from "node:fs"; export default () => void fs.createWriteStream("no/such/folder")';
    export default () => pool({ threads: 1 }).run(0, inner);`;
  const outcome = await run(tasks, `const threads = pool({ threads: 1 }); await threads.run(0, url); ${end}`);
  expect(outcome).toMatchObject({ code: 1, stderr: expect.stringContaining('writes may be lost') });
});

test("the program's signal listeners run during the wait at its end", async ({ skip }) => {
  skip(process.platform === 'win32', 'process.kill() delivers no signal there');
  const tasks = "export default () => void setInterval(() => process.kill(process.pid, 'SIGINT'), 100);";
  const main = "process.on('SIGINT', () => process.exit(130)); await pool().run(0, url);";
  expect(await run(tasks, main)).toMatchObject({ code: 130, stderr: '' });
});

test("a team's write that fails rejects close()", async () => {
  const tasks = "export default () => void fs.createWriteStream('no/such/folder').write('x');";
  const { stdout } = await run(
    tasks,
    `${STARTS.team} await threads.close().catch(({ cause }) => console.log(cause.code));`,
  );
  expect(stdout).toBe('ENOENT\n');
});

test.for([
  ['at close()', 'await threads.close().catch(({ cause }) => console.log(cause.code));', 0, 'ENOENT\n'],
  [
    'before close()',
    'await exited; await threads.close().catch(({ cause }) => console.log(cause.code));',
    0,
    'ENOENT\n',
  ],
  ['at the end of the program', '', 1, ''],
  ['before the end of the program', 'await exited;', 1, ''],
] as const)("a pool's write that fails %s is an error", async ([when, end, code, stdout]) => {
  // The first writes delay the failure until the thread is ending.
  const tasks = `export default () => void (async () => {
    for (let line = 0; line < 300; line++) await fs.promises.appendFile('out', 'x');
    fs.createWriteStream('no/such/folder').write('x');
  })();`;
  const main = `const exited = new Promise((resolve) => process.on('worker', (worker) => worker.on('exit', resolve)));
    const alive = setInterval(() => {}, 1000);
    const threads = pool({ threads: 1 });
    await threads.run(0, url);
    ${end}
    clearInterval(alive);`;
  const outcome = await run(tasks, main);
  expect(outcome, when).toMatchObject({ code, stdout });
  expect(outcome.stdout + outcome.stderr).toContain('ENOENT');
});

const SLOW_ITEM = `export default async function (ms) {
  if (ms === undefined) {
    while (!fs.existsSync('out')) await sleep(5);
    throw new Error('bad input');
  }
  fs.appendFileSync('out', 'head ');
  await sleep(ms);
  fs.appendFileSync('out', 'tail');
}`;

test('the running items of a failed map finish within closeTimeoutMs', async () => {
  const main = 'const threads = pool({ threads: 2 }); await threads.map([300, undefined], url).catch(() => {});';
  for (const outcome of await Promise.all(['await threads.close();', ''].map((end) => run(SLOW_ITEM, main + end))))
    expect({ ...outcome, file: String(outcome.file) }).toMatchObject({ ...CLEAN, file: 'head tail' });
});

test('an endless item of a failed map ends with a warning', async () => {
  const main = 'const threads = pool({ threads: 2 }); await threads.map([1e9, undefined], url).catch(() => {});';
  for (const { code, stderr } of await Promise.all([CLOSE, ''].map((end) => run(SLOW_ITEM, main + end))))
    expect([code, stderr]).toEqual([0, expect.stringContaining('raise closeTimeoutMs')]);
});

test.for([
  [300, 20_000, 'head tail', /^$/],
  [1e9, 50, 'head ', /raise closeTimeoutMs/],
] as const)(
  'an aborted call of %i ms keeps the program alive for up to %i ms',
  async ([ms, limitMs, text, warning]) => {
    const main = `const abort = new AbortController();
    pool({ closeTimeoutMs: ${limitMs} }).run(${ms}, url, { signal: abort.signal }).catch(() => {});
    while (!fs.existsSync('out')) await sleep(5);
    abort.abort();`;
    const { code, file, stderr } = await run(SLOW_ITEM, main);
    expect([code, String(file), stderr]).toEqual([0, text, expect.stringMatching(warning)]);
  },
);

test("the threads get the program's arguments, but do not take themselves for its main module", async () => {
  const tasks = `export default () => [process.argv[1] === import.meta.filename, ...process.argv.slice(2)];`;
  const main = `const threads = await team(url, { threads: 1 });
    console.log(JSON.stringify([await pool().run(0, url), ...(await threads.collectAsync('default', 1))]));`;
  const { stdout } = await run(tasks, main, '--rate', '3');
  expect(JSON.parse(stdout)).toEqual(Array(2).fill([false, '--rate', '3']));
});

const slowSink = (lastChunkMs: number): string => `export default function () {
  const write = (chunk) => sleep(chunk === 'b' ? ${lastChunkMs} : 300).then(() => fs.appendFileSync('out', chunk));
  const stream = new WritableStream({ write });
  return transfer(stream, [stream]);
}`;
const WRITE_ALL = "for (const chunk of 'ab') await writer.write(chunk); await writer.close();";

test('an idle thread writes all chunks that its stream has accepted, however long they take', async () => {
  const main = `globalThis.kept = pool({ threads: 1, idleTimeoutMs: 0, closeTimeoutMs: 20 });
    const exited = new Promise((resolve) => process.on('worker', (worker) => worker.on('exit', resolve)));
    const alive = setInterval(() => {}, 1000);
    const writer = (await kept.run(0, url)).getWriter();
    ${WRITE_ALL}
    await exited;
    clearInterval(alive);`;
  const outcome = await run(slowSink(300), main);
  expect({ ...outcome, file: String(outcome.file) }).toMatchObject({ ...CLEAN, file: 'ab' });
});

test.for(['await threads.close();', ''])('%# chunks that the deadline cuts off fail the program', async (closing) => {
  const main = `const threads = pool({ threads: 1, closeTimeoutMs: 20 });
    const writer = (await threads.run(0, url)).getWriter();
    ${closing} ${WRITE_ALL}`;
  // A chunk that ends could do so within the grace period of a thread that had nothing open at its deadline.
  expect(await run(slowSink(1e9), main)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('writes may be lost'),
  });
});

test('an unread stream does not keep the program alive', async () => {
  const tasks = `export default function () {
    const stream = new ReadableStream({ pull: (controller) => controller.enqueue(1) });
    return transfer(stream, [stream]);
  }`;
  expect(await run(tasks, 'await pool({ threads: 1 }).run(0, url);')).toMatchObject(CLEAN);
});

/** The listener passes on the code that it sees, and skips all later ones. */
const PASS_CODE =
  "process.on('exit', (code) => { console.log(String([code, process.exitCode])); process.exit(code); });";
const SEES_FAILURE = { code: 1, stdout: '1,1\n' };

test.for(KINDS)("the program's exit listeners see that a thread of a %s has failed", async (kind) => {
  const crashing = "export default () => void setTimeout(() => fs.writeFileSync('no/folder', ''), 50);";
  expect(await run(crashing, PASS_CODE + STARTS[kind])).toMatchObject(SEES_FAILURE);
  const limited = STARTS[kind].replace('threads: 2', 'threads: 2, closeTimeoutMs: 0');
  expect(await run('export default () => void setInterval(() => {}, 1000);', PASS_CODE + limited)).toMatchObject(
    SEES_FAILURE,
  );
});

test.for(KINDS)(
  "an exit listener that exits does not skip those of a %s's threads, or hide their errors",
  async (kind) => {
    const tasks = `export default () => void process.on('exit', () => {
    fs.appendFileSync('out', 'x');
    fs.writeFileSync('no/folder', '');
  });`;
    const outcome = await run(tasks, PASS_CODE + STARTS[kind]);
    expect([outcome.code, String(outcome.file)]).toEqual([1, 'xx']);
    expect(outcome.stdout).toBe(kind === 'pool' ? '1,1\n' : '0,\n');
  },
);

test('process.exit() after a crash of a thread fails, and keeps a failing code of its own', async () => {
  const tasks = "export default () => void setTimeout(() => fs.writeFileSync('no/folder', ''), 50);";
  const main = `${PASS_CODE} setInterval(() => {}, 1000);
    process.on('warning', () => setImmediate(() => process.exit(Number(process.argv[2]))));
    await pool({ threads: 1 }).run(0, url);`;
  expect(await run(tasks, main, '0')).toMatchObject(SEES_FAILURE);
  expect(await run(tasks, main, '7')).toMatchObject({ code: 7, stdout: '7,7\n' });
});

test("the program's exit listener can still run a team's loop", async () => {
  const main = `${STARTS.team} process.on('exit', () => console.log(String(${CALLS.team})));`;
  expect(await run('export default (from) => from;', main)).toMatchObject({ ...CLEAN, stdout: '1\n' });
});

const ENDLESS_ROWS = `export default function () {
  const stream = new ReadableStream({ pull: (controller) => controller.enqueue(1) });
  return transfer(stream, [stream]);
}`;
const READ_ONE = 'const reader = (await threads.run(0, url)).getReader(); await reader.read(); await threads.close();';

test('closeTimeoutMs ends the thread of a partly read stream, and fails the program', async () => {
  const main = `${PASS_CODE} const threads = pool({ closeTimeoutMs: 50 }); ${READ_ONE}`;
  expect(await run(ENDLESS_ROWS, main)).toMatchObject({ ...SEES_FAILURE, stderr: expect.stringContaining('TIMEOUT') });
});

test('a partly read stream causes one warning, and a thread that is back at work after its idle timeout none', async () => {
  const reading = `const threads = pool(); ${READ_ONE}
    process.on('warning', async () => { console.log(String((await reader.read()).value)); await reader.cancel(); });`;
  const tasks = `let timer;
    export default (ms) => (ms ? sleep(ms).then(() => clearInterval(timer)) : void (timer = setInterval(() => {}, 1000)));`;
  const working = `const threads = pool({ threads: 1, idleTimeoutMs: 0 });
    await threads.run(0, url); await sleep(20); await threads.run(5200, url);`;
  const [read, worked] = await Promise.all([run(ENDLESS_ROWS, reading), run(tasks, working)]);
  expect(read).toMatchObject({ code: 0, stdout: '1\n' });
  expect(read.stderr.match(/KEPT_ALIVE.*/g)).toEqual([expect.stringMatching(/stream.*cancel it.*force/)]);
  expect(worked).toMatchObject(CLEAN);
});
