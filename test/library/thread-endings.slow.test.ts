/** The threads of pools and teams finish accepted work, at `close()` and when the program has run out of work. */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { type PoolOptions, pool } from '../../src/library/index.ts';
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
const LINGERING = `if (!isMainThread) {
  setInterval(() => {}, 1000);
  process.getBuiltinModule('node:net').createServer().listen(0, '127.0.0.1');
}`;
/** Each write starts when the one before has finished. */
const WRITING = `export default function write() {
  const log = fs.createWriteStream('out', { flags: 'a' });
  void (async () => { for (let line = 0; line < 300; line++) await new Promise((done) => log.write('x', done)); })();
}`;
const STARTS = {
  pool: 'const threads = pool({ threads: 2, closeTimeoutMs: 3000 }); await threads.broadcast(0, url, { replay: false });',
  team: "const threads = await team(url, { threads: 2, closeTimeoutMs: 3000 }); await threads.forAsync('default', { to: 2, schedule: 'static' });",
};

test.for([
  ['pool', 'await threads.close(); process.exit();', ''],
  ['pool', 'await threads.close(); process.exit();', LINGERING],
  ['pool', '', ''],
  ['pool', '', LINGERING],
  ['team', 'await threads.close(); process.exit();', LINGERING],
  ['team', '', ''],
  ['team', '', LINGERING],
] as const)('%# a %s finishes its writes, and warns once of what stays open', async ([kind, end, lingering]) => {
  const outcome = await run(WRITING + lingering, STARTS[kind] + end);
  expect(outcome.code).toBe(0);
  expect(outcome.stderr.match(/because .*? still/g)).toEqual(lingering ? ['because a timer and a server still'] : null);
  expect(outcome.file).toHaveLength(600);
});

test('an idle thread finishes its writes, however long they take', async () => {
  const main = `process.on('worker', (worker) => worker.on('exit', () => process.exit()));
    setInterval(() => {}, 1000);
    globalThis.kept = pool({ threads: 1, idleTimeoutMs: 0, closeTimeoutMs: 1 }); // A collected pool has no time limit.
    await kept.run(0, url);`;
  const outcome = await run(WRITING + LINGERING, main);
  expect(outcome).toMatchObject({ code: 0, stderr: expect.stringContaining('CROSSCORE_THREAD_KEPT_ALIVE') });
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

test("a pool keeps its state for the program's beforeExit listener", async () => {
  const main = `const threads = pool({ threads: 1 });
    await threads.run(0, url);
    process.once('beforeExit', async () => console.log(String(await sleep(20).then(() => threads.run(0, url)))));`;
  expect(await run('let calls = 0; export default () => ++calls;', main)).toMatchObject({ ...CLEAN, stdout: '2\n' });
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

test("a signal ends the wait at the program's end, although the program has a listener for it", async () => {
  const tasks = "export default () => void setInterval(() => process.kill(process.pid, 'SIGINT'), 100);";
  const main = "process.on('SIGINT', () => {}); await pool({ closeTimeoutMs: 20_000 }).run(0, url);";
  const { code, stderr } = await run(tasks, main);
  expect([code === 0, stderr]).toEqual([false, '']);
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

test.for(['await threads.close();', ''])('%# an endless item of a failed map ends with a warning', async (end) => {
  const main = 'const threads = pool({ threads: 2 }); await threads.map([1e9, undefined], url).catch(() => {});';
  const { code, stderr } = await run(SLOW_ITEM, main + end);
  expect([code, stderr]).toEqual([0, expect.stringContaining('raise closeTimeoutMs')]);
});

test('a thread prints each line once that it writes while the program ends', async () => {
  // The main thread blocks until the first line is on its way, so it never receives that line.
  const tasks = `export default (words) => void (async () => {
    while (Atomics.load(words, 0) === 0) await sleep(1); // [relaxed] pairs with the main thread's store
    for (const line of [1, 2]) console.log(String(line));
    Atomics.store(words, 1, 1); // [relaxed] pairs with the main thread's wait
    Atomics.notify(words, 1);
    await sleep(20);
    console.log('3');
  })();`;
  const main = `const words = new Int32Array(new SharedArrayBuffer(8));
    await pool({ threads: 1 }).run(words, url);
    process.once('beforeExit', () => Atomics.store(words, 0, 1) && Atomics.wait(words, 1, 0));`;
  expect(await run(tasks, main)).toMatchObject({ ...CLEAN, stdout: '1\n2\n3\n' });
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

const STREAMS = `data:text/javascript,${encodeURIComponent(`import { setTimeout as sleep } from 'node:timers/promises';
  import { transfer } from '${INDEX}';
  const moved = (stream) => transfer({ stream }, [stream]);
  export const exit = () => process.exit(1);
  export function rows(ended) {
    process.on('exit', () => Atomics.notify(ended.fill(1), 0));
    let row = 0;
    const pull = (controller) => sleep(10).then(() => (row < 10 ? controller.enqueue(row++) : controller.close()));
    return moved(new ReadableStream({ pull }));
  }
  export function sink(total) {
    const write = (amount) => sleep(60).then(() => void (total[1] += amount));
    return moved(new WritableStream({ write, close: () => void Atomics.notify(total.fill(1, 0, 1), 0) }));
  }`)}`;

async function streamOf<Stream = ReadableStream<number>>(name: string, options: PoolOptions = {}) {
  const workers = pool({ threads: 1, ...options });
  onTestFinished(() => workers.close({ force: true }));
  const words = new Int32Array(new SharedArrayBuffer(8));
  const { stream } = (await workers.module(STREAMS).run(name, words)) as { stream: Stream };
  // pairs with the notifies in STREAMS
  return { workers, stream, words, done: () => Atomics.waitAsync(words, 0, 0).value };
}

async function countOf(stream: ReadableStream<number>): Promise<number> {
  let count = 0;
  for await (const _ of stream) count++;
  return count;
}

test.for(['close', 'idle'])('a returned stream outlasts %s, and its thread ends after it', async (ending) => {
  const { workers, stream, done } = await streamOf(
    'rows',
    ending === 'idle' ? { idleTimeoutMs: 1 } : { closeTimeoutMs: 1 },
  );
  if (ending === 'close') await workers.close();
  await sleep(50);
  expect(await countOf(stream)).toBe(10);
  await done();
});

test('cancelling a returned stream lets its thread end', async () => {
  const { workers, stream, done, words } = await streamOf('rows');
  await stream.cancel();
  await workers.close();
  await done();
  expect(words[0]).toBe(1);
});

test('a returned writable stream gets its last chunks after close()', async () => {
  const { workers, stream, words, done } = await streamOf<WritableStream<number>>('sink');
  await workers.close();
  const writer = stream.getWriter();
  for (const amount of [1, 2, 3]) await writer.write(amount);
  await writer.close();
  await done();
  expect(words[1]).toBe(6);
});

const SLOW_SINK = `export default function () {
  const write = (chunk) => sleep(300).then(() => fs.appendFileSync('out', chunk));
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
  const outcome = await run(SLOW_SINK, main);
  expect({ ...outcome, file: String(outcome.file) }).toMatchObject({ ...CLEAN, file: 'ab' });
});

test.for(['await threads.close();', ''])('%# chunks that the deadline cuts off fail the program', async (closing) => {
  const main = `const threads = pool({ threads: 1, closeTimeoutMs: 20 });
    const writer = (await threads.run(0, url)).getWriter();
    ${closing} ${WRITE_ALL}`;
  expect(await run(SLOW_SINK, main)).toMatchObject({ code: 1, stderr: expect.stringContaining('writes may be lost') });
});

test.for([
  ['force', 'ERR_CROSSCORE_CLOSED'],
  ['exit', 'ERR_CROSSCORE_THREAD_ENDED'],
])('the reader of a stream that %s cuts gets an error', async ([ending, code]) => {
  const { workers, stream } = await streamOf('rows');
  if (ending === 'force') await workers.close({ force: true });
  else await expect(workers.module(STREAMS).run('exit')).rejects.toThrow();
  await expect(countOf(stream)).rejects.toMatchObject({ cause: { code } });
});

test('a stream that nobody reads does not keep the program alive', async () => {
  const tasks = `export default function () {
    const stream = new ReadableStream({ pull: (controller) => controller.enqueue(1) });
    return transfer(stream, [stream]);
  }`;
  expect(await run(tasks, 'await pool({ threads: 1 }).run(0, url);')).toMatchObject(CLEAN);
});
