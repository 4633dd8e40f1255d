import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { importUrl, PROJECT } from '../../src/io/paths.mjs';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { profile, startProfile } from './run.ts';

const THREADS =
  "import { isMainThread, parentPort, postMessageToThread, threadId, Worker, workerData } from 'node:worker_threads';\n";
const LIBRARY = `import { barrier, mutex, open, rwlock } from '${importUrl(join(PROJECT, 'src/library/index.ts'))}';\n`;
const READY = "(await import('node:fs')).writeFileSync('ready', String(process.pid));\n";
const isLinux = process.platform === 'linux';

/** Starts the profiler, and waits until the program has written the file `ready`. */
async function startUntilReady(files: Record<string, string>, args: string[]) {
  const folder = temporaryFolder(files);
  const started = startProfile(folder, args);
  const pid = await vi.waitUntil(
    () => existsSync(join(folder, 'ready')) && Number(readFileSync(join(folder, 'ready'), 'utf8')),
    TIMEOUT_MS,
  );
  return { ...started, pid };
}

async function interrupted(files: Record<string, string>, args = ['app.mjs']) {
  const { child, result } = await startUntilReady(files, args);
  child.kill('SIGINT');
  return result;
}

describe('the program runs as it would alone', () => {
  test('with its arguments, input, output and exit code', async () => {
    const app = "console.log(process.argv.slice(2).join(), require('fs').readFileSync(0, 'utf8')); process.exit(7);";
    const { code, stdout, screen } = await profile(
      temporaryFolder({ 'app.cjs': app }),
      ['app.cjs', '--help', '--json', 'a b'],
      'input',
    );
    expect([code, stdout]).toEqual([7, '--help,--json,a b input\n']);
    expect(screen).toContain('exited with code 7');
    expect(screen.includes('interrupts native sleeps')).toBe(process.platform !== 'win32');
    expect(screen).toContain('--json went to the program');
  });

  test('with its thread ids, also for postMessageToThread', async () => {
    const app = `${THREADS}
      if (isMainThread) {
        const receiver = () => new Worker(new URL(import.meta.url));
        const [first, second] = [receiver(), receiver()];
        console.log(first.threadId, second.threadId);
        second.once('message', () => first.postMessage('go'));
      } else if (threadId === 2) {
        const alive = setInterval(() => {}, 1000);
        process.on('workerMessage', (text, source) => (console.log(text, source), clearInterval(alive)));
        parentPort.postMessage('listening');
      } else parentPort.once('message', async () => {
        const alive = setInterval(() => {}, 1000);
        await postMessageToThread(2, 'from');
        clearInterval(alive);
      });`;
    expect((await profile(temporaryFolder({ 'app.mjs': app }), ['app.mjs'])).stdout).toBe('1 2\nfrom 1\n');
  });

  test('a worker with its own env and execArgv, and a forked process, are seen; another program is named', async () => {
    const app = `${THREADS} import { execSync, fork } from 'node:child_process';
      new Worker('1', { eval: true, env: {}, execArgv: [] });
      fork('child.mjs', { env: {} });
      execSync('echo');`;
    const { use, unseen } = (
      await profile(temporaryFolder({ 'app.mjs': app, 'child.mjs': '' }), ['--json', 'app.mjs'])
    ).json();
    expect(use?.workers).toBe(2);
    expect(unseen).toEqual([{ name: 'echo', reason: 'foreign', cpuMs: null }]);
  });
});

describe('the page, the trace and the JSON have no argument', () => {
  const BUSY = 'for (const end = Date.now() + 100; Date.now() < end; );';
  const shell = `try { require('child_process').execSync('TOKEN=secret-1 hostname'); } catch {}
    require('child_process').spawnSync('hostname --secret-2', { shell: true });`;

  test.each([
    [['app.cjs', '--password', 'secret-1', 'secret.js'], ['app.cjs']],
    [
      ['node', '--title', 'secret-1', '-r', './secret.js', 'app.cjs', 'secret.js'],
      ['node', 'app.cjs'],
    ],
    [['node', '-e', `/* secret-1 */ ${BUSY}`, 'secret.js'], ['node']],
    [['shell.cjs'], ['shell.cjs']],
  ])('%j', async (words, command) => {
    const folder = temporaryFolder({ 'app.cjs': BUSY, 'secret.js': '', 'shell.cjs': `${BUSY}\n${shell}` });
    const { json } = await profile(folder, ['--json', ...words]);
    const { files, use, ...rest } = json();
    expect(rest.command).toEqual(command);
    expect(JSON.stringify(rest)).not.toContain('secret');
    for (const path of [files.page, files.trace]) expect(readFileSync(path, 'utf8')).not.toMatch(/secret-\d/);
  });
});

describe('what cannot be profiled gets a sentence', () => {
  test.each([
    [['absent.js'], 2, "There is no script or command 'absent.js'."],
    [[], 2, 'Name a program'],
    [['--timeout', 'soon', 'app.mjs'], 2, "found 'soon'"],
    [['--timout', '1', 'app.mjs'], 2, 'did you mean --timeout?'],
    [['--timeout', 'app.mjs'], 2, "found 'app.mjs'"],
    [['empty.mjs'], 0, 'The program started no workers'],
    [['app.mjs'], 1, 'The program exited with code 1'],
  ])('%j', async (args, code, sentence) => {
    const result = await profile(temporaryFolder({ 'app.mjs': 'throw new Error("broken");', 'empty.mjs': '' }), args);
    expect(result).toMatchObject({ code, screen: expect.stringContaining(sentence) });
  });

  test('a crash, and a command that is not Node.js', async ({ skip }) => {
    skip(process.platform === 'win32', 'It needs signals and sh.');
    const folder = temporaryFolder({
      'app.mjs': "(await import('node:child_process')).execSync('kill -9 ' + process.pid);",
    });
    expect(await profile(folder, ['app.mjs'])).toMatchObject({
      code: 137,
      screen: expect.stringContaining('SIGKILL ended'),
    });
    expect(await profile(folder, ['sh', '-c', 'exit 3'])).toMatchObject({
      code: 3,
      screen: expect.stringContaining('no Node.js program started'),
    });
  });
});

describe.skipIf(!isLinux)('a hang (needs Linux, for signals and /proc)', () => {
  test('shows where each thread is, keeps the profile and leaves no process', async () => {
    const app = `${THREADS}
      const arrived = isMainThread ? new Int32Array(new SharedArrayBuffer(8)) : workerData;
      function search() { for (Atomics.add(arrived, 0, 1); ; ); }
      function sleep() { Atomics.add(arrived, 0, 1); Atomics.wait(arrived, 1, 0); }
      if (isMainThread) {
        for (let count = 0; count < 2; count++) new Worker(new URL(import.meta.url), { workerData: arrived });
        while (Atomics.load(arrived, 0) < 2);
        setInterval(() => {}, 1e6);
        ${READY}
      } else [search, sleep][threadId - 1]();`;
    const { child, result, pid } = await startUntilReady({ 'app.mjs': app }, ['app.mjs']);
    const descriptors = readdirSync(`/proc/${pid}/fd`).map((fd) => `/proc/${pid}/fd/${fd}`);
    const sockets = descriptors
      .filter(existsSync)
      .flatMap((path) => /^socket:\[(\d+)/.exec(readlinkSync(path))?.[1] ?? []);
    const networkSockets = readFileSync('/proc/net/tcp', 'utf8').split(/\s+/);
    expect(sockets.filter((inode) => networkSockets.includes(inode))).toEqual([]);

    child.kill('SIGINT');
    const { code, screen } = await result;
    expect(code).toBe(130);
    expect(screen).toContain('main: idle, kept alive by a timer worker 1');
    expect(screen).toContain('worker 1: running search (app.mjs:4)');
    expect(screen).toContain('worker 2: blocked in Atomics.wait sleep (app.mjs:5)');
    expect(screen).toMatch(/with 2 workers.* useful work/);
    expect(screen).not.toMatch(/debugger|wrote no samples/i);
    expect(existsSync(`/proc/${pid}`)).toBe(false);
  });

  test('names the holders of a mutex and a rwlock, and their cycle', async () => {
    const app = `${THREADS}${LIBRARY}
      const { a, b, all } = isMainThread ? { a: mutex(), b: rwlock(), all: barrier(3) } : open(workerData);
      if (isMainThread) {
        for (let count = 0; count < 2; count++) new Worker(new URL(import.meta.url), { workerData: { a, b, all } });
        await all.waitAsync();
        await new Promise((resolve) => setTimeout(resolve, 1000));
        ${READY}
      } else if (threadId === 1) a.run(() => (all.wait(), b.write(() => {})));
      else b.read(() => (all.wait(), a.lock()));`;
    const { screen } = await interrupted({ 'app.mjs': app });
    expect(screen).toContain(
      'Deadlock: worker 1 waits for a lock held by worker 2, which waits for one held by worker 1.',
    );
    expect(screen).toContain('worker 1: blocked in write(); waits for a rwlock held by worker 2');
    expect(screen).toContain('worker 2: blocked in lock(); waits for a mutex held by worker 1');
  });

  test.for([
    { when: 'is between two timed waits at its first answer', stallsAt: 0, answersMs: [] },
    { when: 'is between two timed waits at its second answer', stallsAt: 1, answersMs: [200] },
    { when: 'gives its second answer late', stallsAt: -1, answersMs: [0, 2000] },
  ])('finds a cycle although a thread $when', async ({ stallsAt, answersMs }) => {
    const app = `${THREADS}${LIBRARY}
      const { a, b, all } = isMainThread ? { a: mutex(), b: mutex(), all: barrier(3) } : open(workerData);
      function addDelays() {
        const answers = new Int32Array(1);
        // Each answer calls this. A slow one outlasts the timeout of the wait that it interrupts.
        process.getActiveResourcesInfo = () => {
          for (const end = Date.now() + ([${answersMs}][answers[0]++] ?? 0); Date.now() < end; );
          return [];
        };
        const { wait } = Atomics;
        Atomics.wait = (...args) => {
          const outcome = wait(...args);
          while (outcome === 'timed-out' && Atomics.load(answers, 0) === ${stallsAt});
          return outcome;
        };
      }
      if (isMainThread) {
        for (let count = 0; count < 2; count++) new Worker(new URL(import.meta.url), { workerData: { a, b, all } });
        await all.waitAsync();
        await new Promise((resolve) => setTimeout(resolve, 1000));
        ${READY}
      } else if (threadId === 1) a.run(() => (all.wait(), addDelays(), b.lock()));
      else b.run(() => (all.wait(), a.lock()));`;
    const { screen } = await interrupted({ 'app.mjs': app });
    expect(screen).toContain('Deadlock: worker 1 waits for a lock held by worker 2');
  });

  test('names a worker that has ended, with the error that its blocked parent never got', async () => {
    const app = `${THREADS}
      if (isMainThread) {
        new Worker(new URL(import.meta.url));
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
      }
      const { spawn } = await import('node:child_process');
      process.on('exit', () => spawn('sh', ['-c', 'sleep 1; echo 1 > ready']));
      throw new RangeError('bad input');`;
    const { screen } = await interrupted({ 'app.mjs': app });
    expect(screen).toContain('worker 1: had ended after an uncaught error: RangeError: bad input');
  });

  test('shows a script and the one process that it has forked', async () => {
    const files = {
      'app.mjs': "(await import('node:child_process')).fork('child.mjs');",
      'child.mjs': `${READY} for (;;);`,
    };
    expect((await interrupted(files)).screen).toMatch(
      /main: idle, kept alive by .*a child process.* process \d+: running child.mjs:2/,
    );
  });

  test('has the lines of TypeScript under tsx', async () => {
    const app = `interface Unused {\n  field: number;\n}\nfunction search(): void {\n  for (;;);\n}\n${READY}search();`;
    const { screen } = await interrupted({ 'app.mts': app }, [join(PROJECT, 'node_modules/.bin/tsx'), 'app.mts']);
    expect(screen).toContain('main: running search (app.mts:5) for (;;);');
  });

  test('shows the line of execSync, and ends its child', async () => {
    const app = "(await import('node:child_process')).execSync('echo $$ > ready; exec sleep 1000');";
    const { child, result, pid } = await startUntilReady({ 'app.mjs': app }, ['app.mjs']);
    child.kill('SIGINT');
    expect((await result).screen).toMatch(/^ When.* main: blocked until a child process ends app\.mjs:1 /);
    expect(existsSync(`/proc/${pid}/cwd`)).toBe(false);
  });

  test('a program that handles the signal shuts down by itself, although its child does not', async () => {
    const app = `import cluster from 'node:cluster';
      if (cluster.isPrimary) {
        process.on('SIGINT', () => (console.log('saved'), process.exit(3)));
        setInterval(() => {}, 1e6);
        cluster.fork();
      } else ${READY}`;
    expect(await interrupted({ 'app.mjs': app })).toMatchObject({ code: 3, stdout: 'saved\n' });
  });

  test('shows a test of node --test, whose runner has no inspector', async () => {
    const files = { 'a.test.mjs': `${READY} for (;;);` };
    const { screen } = await interrupted(files, [process.execPath, '--test']);
    expect(screen).toMatch(/^ When.* process \d+: running a\.test\.mjs:2.* with 1 worker/);
  });

  test('--timeout exits with 124', async () => {
    expect((await profile(temporaryFolder({ 'app.mjs': 'for (;;);' }), ['--timeout', '1', 'app.mjs'])).code).toBe(124);
  });

  test('the program ends if the profiler is killed', async () => {
    const { child, pid } = await startUntilReady({ 'app.mjs': `${READY} for (;;);` }, ['app.mjs']);
    child.kill('SIGKILL');
    await vi.waitFor(() => expect(existsSync(`/proc/${pid}/cwd`)).toBe(false), TIMEOUT_MS);
  });
});

test('the page and the trace have a lane for each thread, and keep names as text', async () => {
  const app = `${THREADS}
    const named = { '<img src=x>\\x1b[2J'() { let sum = 0; for (let i = 0; i < 3e8; i++) sum ^= i; return sum; } }; // </pre><script>
    if (isMainThread) new Worker(new URL(import.meta.url));
    else Object.values(named)[0]();`;
  const { json, screen } = await profile(temporaryFolder({ 'app.mjs': app }), ['--json', 'app.mjs']);
  const { files } = json();
  const page = readFileSync(files.page, 'utf8');
  expect(page).toContain('&lt;img src=x&gt;');
  expect(page).not.toMatch(/<img|<script/);
  expect(page.match(/(?<=<title>)(?:main|worker 1)(?=:)/g)).toEqual(['main', 'worker 1']);
  expect(screen).not.toContain('\x1b');
  const { traceEvents } = JSON.parse(readFileSync(files.trace, 'utf8'));
  const threadNames = traceEvents.filter(({ name }: { name: string }) => name === 'thread_name');
  expect(threadNames).toMatchObject([{ args: { name: 'main' } }, { args: { name: 'worker 1' } }]);
  expect(traceEvents).toContainEqual(expect.objectContaining({ ph: 'X', tid: 2, cat: 'work' }));
});
