/** What a channel's write stream delivers when its thread exits. */
import { execFile } from 'node:child_process';
import { Worker } from 'node:worker_threads';
import { describe, expect, test } from 'vitest';
import { channel } from '../../src/handles/index.ts';
import { inProcess } from './in-process.ts';
import { inWorker } from './in-worker.ts';

const INDEX = new URL('../../src/handles/index.ts', import.meta.url).href;
const numbers = (length: number): string => Array.from({ length }, (_, at) => `${at},`).join('');

/** `fill` writes the next 1,000 numbers, which overflow the channel. */
const WRITER = `
  let count = 0;
  const next = (length = 1) => Array.from({ length }, () => count++ + ',').join('');
  const create = () => log.createWriteStream({ objectMode: false });
  const stream = create();
  const fill = (into = stream) => { into.write(next(900)); for (let i = 0; i < 100; i++) into.write(next()); };
  const close = () => log.close();`;

/** Runs a main thread, in which `receive` starts a worker that prints a channel's text. */
function runMain(code: string): Promise<{ text: string; exitCode: number }> {
  const reader = `const { log, done, max } = (await import('${INDEX}')).open((await import('node:worker_threads')).workerData);
    let text = '';
    process.on('exit', () => done.countDown());
    for (const bytes of log) {
      text += Buffer.from(bytes);
      if (text.length >= max) process.exit();
    }
    (await import('node:fs')).writeSync(1, text);`;
  const program = `import { Worker } from 'node:worker_threads';
    import { channel, latch } from '${INDEX}';
    const [log, done] = [channel({ capacity: 1024 }), latch(1)];
    const receive = (options) => new Worker(${JSON.stringify(reader)}, { eval: true, workerData: { log, done, ...options } }).unref();
    ${WRITER} ${code}`;
  return new Promise((resolve) =>
    execFile(process.execPath, ['--input-type=module', '-e', program], (error, text) =>
      resolve({ text, exitCode: Number(error?.code ?? 0) }),
    ),
  );
}

async function runWorker(code: string, requireClose: boolean): Promise<string> {
  const log = channel<Uint8Array>({ capacity: 1024, requireClose });
  const program = `import('${INDEX}').then(({ open }) => {
    const log = open(require('node:worker_threads').workerData);
    ${WRITER} ${code} })`;
  new Worker(program, { eval: true, workerData: log }).on('error', () => {});
  return Buffer.concat(await Array.fromAsync(log)).toString();
}

describe.for([true, false])('a worker, with requireClose: %s', (requireClose) => {
  test.for([
    ['an ended stream', 'fill(); stream.end(next()); process.exit()', 1001],
    ['a crash', "process.on('exit', close); fill(); throw new Error()", 1000],
    [
      'a corked stream',
      "stream.cork(); fill(); process.on('exit', () => { stream.uncork(); fill(); stream.end(); })",
      2000,
    ],
    [
      'listeners on both sides',
      "fill(); process.prependListener('exit', () => fill()); process.on('exit', () => stream.end(next(900))); process.exit()",
      2900,
    ],
    ['a stream that a listener creates', "process.on('exit', () => { fill(create()); close(); })", 1000],
    ['a stream that a listener ends', "process.on('exit', () => stream.end(next())); process.exit()", 1],
    [
      'a replaced process.emit',
      'const { emit } = process; fill(); stream.end(); process.emit = emit; process.exit()',
      1000,
    ],
  ] as const)('delivers all with %s', async ([, code, count]) => {
    expect(await runWorker(code, requireClose)).toBe(numbers(count));
  });
});

test('an exit right after a waiting write has found room repeats nothing', async () => {
  const code = `stream.write(next(20_000)); stream.end();
    const { waitAsync } = Atomics;
    Atomics.waitAsync = (...args) => {
      const wait = waitAsync(...args);
      queueMicrotask(() => Promise.resolve(wait.value).then(() => process.exit()));
      return wait;
    };`;
  expect(await runWorker(code, true)).toBe(numbers(20_000));
});

test.for(['', 'throw new Error()', 'process.exit()'])(
  'requireClose still holds after a listener with { %s }',
  async (body) => {
    await expect(runWorker(`stream.write('a'); process.on('exit', () => { ${body} })`, true)).rejects.toMatchObject({
      code: 'ERR_CROSSCORE_THREAD_ENDED',
    });
  },
);

test('a destroyed stream sends nothing, and another stops at an invalid message', async () => {
  const log = channel();
  await inWorker(log, (log, { open }) => {
    const [destroyed, invalid] = [false, true].map((autoClose) => open(log).createWriteStream({ autoClose }));
    for (const stream of [destroyed, invalid]) {
      stream.cork();
      for (const message of [1, Number.NaN, 2]) stream.write(message);
    }
    destroyed.destroy();
    process.on('exit', () => invalid.write(3));
  });
  expect(log.receive()).toBe(1);
  expect(() => log.receive()).toThrow(expect.objectContaining({ code: 'ERR_CROSSCORE_ABORTED' }));
});

test('a main thread that crashes waits for a receiver that is starting, and runs no callback', async () => {
  // The clock is slowed, so that the worker starts in time on any machine.
  const code = `const { uptime } = process; process.uptime = () => uptime() / 20;
    receive(); fill(); stream.write(next(), () => process.exit(0));
    process.prependListener('exit', () => { close(); done.wait(); });
    throw new Error();`;
  expect(await runMain(code)).toEqual({ text: numbers(1001), exitCode: 1 });
});

/** Each wait takes its timeout in virtual time, and then calls `onWait`. */
const VIRTUAL_TIME = `let ms = 0, onWait;
  process.uptime = () => (ms += 0.001) / 1000;
  Atomics.wait = (words, at, value, timeoutMs) => { ms += timeoutMs; onWait?.(); return 'timed-out'; };`;
const PRINT_SECONDS = "process.on('exit', () => console.log(String(Math.round(ms / 1000)))); process.exit();";
const hold = (data: string): string =>
  `new Worker('setInterval(() => {}, 1000)', { eval: true, workerData: ${data} });`;

test.for([
  ['does not exist', ''],
  ['is the same thread', `${hold('log')} log.tryReceive();`],
  ['has ended unnoticed', `${hold('log')} receive({ max: 1 }); stream.write('a'); done.wait();`],
])('a receiver that %s does not delay the exit', async ([, setUp]) => {
  expect(await runMain(`${setUp} ${VIRTUAL_TIME} fill(); ${PRINT_SECONDS}`)).toEqual({ text: '0\n', exitCode: 0 });
});

test('stuck receivers share one timeout and one listener', async () => {
  const code = `const logs = Array.from({ length: 24 }, () => channel({ capacity: 1024 })); ${hold('logs')} ${VIRTUAL_TIME}
    const streams = logs.map((log) => log.createWriteStream({ objectMode: false }));
    const listeners = process.listenerCount('exit');
    streams.slice(0, 12).forEach(fill);
    console.log(String(process.listenerCount('exit') - listeners));
    process.on('exit', () => streams.forEach(fill)); ${PRINT_SECONDS}`;
  expect(await runMain(code)).toEqual({ text: '1\n3\n', exitCode: 0 });
});

test('a slow receiver gets everything, even beside a stuck one', async () => {
  // This thread plays the receiver: it takes a message every 1.5 s, which is often too little room for the next.
  const code = `const stuck = channel({ capacity: 1024 }); ${hold('[log, stuck]')} ${VIRTUAL_TIME}
    let text = '', dueMs = 1500;
    onWait = () => { if (ms > dueMs && log.size > 0) { dueMs += 1500; text += Buffer.from(log.tryReceive()); log.leave(); } };
    stuck.createWriteStream({ objectMode: false }).write('x'.repeat(5000));
    for (let i = 0; i < 100; i++) stream.write(next());
    fill(); stream.end();
    process.on('exit', () => process.stdout.write(text + Buffer.concat([...log])));
    process.exit();`;
  expect(await runMain(code)).toEqual({ text: numbers(1100), exitCode: 0 });
});

test('a receiver that slowly takes the messages of one record is not stuck', async () => {
  const code = `${hold('log')} ${VIRTUAL_TIME}
    let text = '', dueMs = 1500;
    onWait = () => { if (ms > dueMs) { dueMs += 1500; text += log.tryReceive(); log.leave(); } };
    const lines = log.createWriteStream();
    lines.cork();
    for (let i = 0; i < 200; i++) lines.write(next());
    lines.end();
    process.on('exit', () => process.stdout.write(text + [...log].join('')));
    process.exit();`;
  expect(await runMain(code)).toEqual({ text: numbers(200), exitCode: 0 });
});

test('a stream that holds nothing any more is collected', () =>
  inProcess(new URL('stream-process.ts', import.meta.url), 'streamsAreCollected'));
