/** What a channel's write stream delivers when its thread exits. */
import { execFile } from 'node:child_process';
import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';
import { describe, expect, test } from 'vitest';
import { type Channel, channel } from '../../src/library/index.ts';
import { inProcess } from './in-process.ts';
import { inWorker } from './in-worker.ts';

const INDEX = new URL('../../src/library/index.ts', import.meta.url).href;
const numbers = (length: number): string => Array.from({ length }, (_, at) => `${at},`).join('');

/** `fill` writes the next 1,000 numbers, which overflow the channel. */
const WRITER = `
  let count = 0;
  const next = (length = 1) => Array.from({ length }, () => count++ + ',').join('');
  const create = () => log.createWriteStream({ objectMode: false });
  const stream = create();
  const fill = (into = stream) => { into.write(next(900)); for (let i = 0; i < 100; i++) into.write(next()); };
  const close = () => log.close();`;

/** It lets a receiver start in time on any machine. */
const SLOW_CLOCK = 'const { uptime } = process; process.uptime = () => uptime() / 20;';

/** Runs a main thread, in which `receive` starts a worker that prints a channel's text. */
function runMain(code: string, preamble = ''): Promise<{ text: string; exitCode: number; errors?: string }> {
  const reader = `const { log, done, max } = (await import('${INDEX}')).open((await import('node:worker_threads')).workerData);
    let text = '';
    process.on('exit', () => done.countDown());
    for (const bytes of log) {
      text += Buffer.from(bytes);
      if (text.length >= max) process.exit();
    }
    (await import('node:fs')).writeSync(1, text);`;
  const program = `import { Worker } from 'node:worker_threads';
    ${preamble}
    const { channel, latch } = await import('${INDEX}');
    const [log, done] = [channel({ capacity: 1024 }), latch(1)];
    const receive = (options) => new Worker(${JSON.stringify(reader)}, { eval: true, workerData: { log, done, ...options } }).unref();
    ${WRITER} ${code}`;
  return new Promise((resolve) =>
    execFile(process.execPath, ['--input-type=module', '-e', program], (error, text, errors) =>
      resolve({ text, exitCode: Number(error?.code ?? 0), ...(errors.includes('lost chunks') && { errors }) }),
    ),
  );
}

/** `preamble` runs before the library is loaded. */
function startWorker(code: string, requireClose: boolean, preamble = ''): Channel<Uint8Array> {
  const log = channel<Uint8Array>({ capacity: 1024, requireClose });
  const program = `(async () => {
    ${preamble}
    const { open } = await import('${INDEX}');
    const log = open(require('node:worker_threads').workerData);
    ${WRITER} ${code} })()`;
  new Worker(program, { eval: true, workerData: log }).on('error', () => {});
  return log;
}

async function runWorker(code: string, requireClose: boolean, preamble = ''): Promise<string> {
  return Buffer.concat(await Array.fromAsync(startWorker(code, requireClose, preamble))).toString();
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
      'a listener that is prepended during a backlog, and exits',
      `fill(); process.prependListener('exit', () => process.exit()); stream.end(); process.exit()`,
      1000,
    ],
    [
      'a listener that is prepended between two backlogs, and exits',
      `stream.cork(); stream.write(next()); stream.uncork();
      process.prependListener('exit', () => process.exit()); fill(); stream.end(); process.exit()`,
      1001,
    ],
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
      for (const message of [1, Symbol(), 2]) stream.write(message);
    }
    destroyed.destroy();
    process.on('exit', () => invalid.write(3));
  });
  expect(log.receive()).toBe(1);
  expect(() => log.receive()).toThrow(expect.objectContaining({ code: 'ERR_CROSSCORE_ABORTED' }));
});

test('a main thread that crashes waits for a receiver that is starting, and runs no callback', async () => {
  const code = `${SLOW_CLOCK}
    receive(); fill(); stream.write(next(), () => process.exit(0));
    process.prependListener('exit', () => { close(); done.wait(); });
    throw new Error();`;
  expect(await runMain(code)).toEqual({ text: numbers(1001), exitCode: 1 });
});

const SIGNAL_EXIT = JSON.stringify(createRequire(import.meta.url).resolve('signal-exit'));
const LOAD_SIGNAL_EXIT = `const { onExit } = (await import('node:module')).createRequire(${SIGNAL_EXIT})(${SIGNAL_EXIT});`;

// signal-exit saves process.emit when it is loaded, and assigns it at its first handler and after its last.
describe.for([
  ['before', LOAD_SIGNAL_EXIT, 'fill();'],
  ['after', '', `fill(); ${LOAD_SIGNAL_EXIT}`],
])('with signal-exit loaded %s the library', ([, preamble, setUp]) => {
  test.for(['onExit(() => {})', 'onExit(() => {})()'])('a crash loses nothing after %s', async (use) => {
    const code = `${SLOW_CLOCK} process.on('exit', () => { close(); done.wait(); });
      ${setUp} ${use}; receive(); throw new Error();`;
    expect(await runMain(code, preamble)).toEqual({ text: numbers(1000), exitCode: 1 });
  });

  describe.for(['', 'throw new Error()', 'process.exit()'])('a worker that ends with { %s }', (ending) => {
    test.for([
      "onExit(() => {})(); process.on('exit', close)",
      "onExit(() => {}); process.prependListener('exit', close)",
      'onExit(close)',
    ])('delivers all and closes in time with %s', async (use) => {
      expect(await runWorker(`stream.cork(); ${setUp} ${use}; ${ending}`, true, preamble)).toBe(numbers(1000));
    });

    test('reports a missing close() to a parent that is blocked', () => {
      const log = startWorker(`stream.cork(); ${setUp} onExit(() => {})(); ${ending}`, true, preamble);
      let text = '';
      expect(() => {
        for (const bytes of log) text += Buffer.from(bytes);
      }).toThrow(expect.objectContaining({ code: 'ERR_CROSSCORE_THREAD_ENDED' }));
      expect(text).toBe(numbers(1000));
    });
  });
});

/** Each wait takes its timeout in virtual time, and then calls `onWait`. */
const VIRTUAL_TIME = `let ms = 0, onWait;
  process.uptime = () => (ms += 0.001) / 1000;
  Atomics.wait = (words, at, value, timeoutMs) => { ms += timeoutMs; onWait?.(); return 'timed-out'; };`;
const PRINT_SECONDS = "process.on('exit', () => console.log(String(Math.round(ms / 1000)))); process.exit();";
const LOSS = { exitCode: 1, errors: expect.stringContaining('has lost chunks') };
const hold = (data: string): string =>
  `new Worker('setInterval(() => {}, 1000)', { eval: true, workerData: ${data} });`;

test.for([
  ['does not exist', ''],
  ['is the same thread', `${hold('log')} log.tryReceive();`],
  ['has ended unnoticed', `${hold('log')} receive({ max: 1 }); stream.write('a'); done.wait();`],
])('a receiver that %s does not delay the exit', async ([, setUp]) => {
  expect(await runMain(`${setUp} ${VIRTUAL_TIME} fill(); ${PRINT_SECONDS}`)).toEqual({ text: '0\n', ...LOSS });
});

test.for([
  ['stream', 'process.exit()', 'ERR_CROSSCORE_ABORTED', 1],
  ['stream', 'process.exit(7)', 'ERR_CROSSCORE_ABORTED', 7],
  ['log.createWriteStream({ objectMode: false, autoClose: false })', 'process.exit()', 'closed', 1],
] as const)('%s reports the chunks that it drops at %s', async ([stream, exit, end, exitCode]) => {
  const code = `${hold('log')} ${VIRTUAL_TIME} fill(${stream});
    process.on('exit', () => { close(); try { [...log]; console.log('closed'); } catch ({ code }) { console.log(code); } });
    ${exit};`;
  expect(await runMain(code)).toEqual({ ...LOSS, text: `${end}\n`, exitCode });
});

test('a line that is written after an exit listener has closed the channel is reported', async () => {
  const code = "process.on('exit', () => { close(); stream.write('late'); });";
  expect(await runMain(code)).toEqual({ ...LOSS, text: '' });
});

test('stuck receivers share one timeout and one listener', async () => {
  const code = `const logs = Array.from({ length: 24 }, () => channel({ capacity: 1024 })); ${hold('logs')} ${VIRTUAL_TIME}
    const streams = logs.map((log) => log.createWriteStream({ objectMode: false }));
    const listeners = process.listenerCount('exit');
    streams.slice(0, 12).forEach(fill);
    console.log(String(process.listenerCount('exit') - listeners));
    process.on('exit', () => streams.forEach(fill)); ${PRINT_SECONDS}`;
  expect(await runMain(code)).toEqual({ text: '1\n3\n', ...LOSS });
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
  expect(await runMain(code)).toEqual({ text: numbers(1100), ...LOSS });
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
