/** A thread of a pool or team ends as a Worker does, unless the user sets a limit. program-end.test.ts has the program's end. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { barrier, pool, team } from '../../src/library/index.ts';

const INDEX = new URL('../../src/library/index.ts', import.meta.url);
const moduleOf = (source: string) => `data:text/javascript,${encodeURIComponent(source)}`;
const TICKING = moduleOf('export default () => void setInterval(() => {}, 1000)');

/** Each calls the module's default export once on each of two other threads, and returns what closes them. */
const OWNERS = {
  async pool(module: string, closeTimeoutMs?: number, argument = 0) {
    const workers = pool({ threads: 2, closeTimeoutMs });
    await workers.broadcast(argument, module, { replay: false });
    return workers;
  },
  async team(module: string, closeTimeoutMs?: number, argument = 0) {
    const threads = await team(module, { threads: 2, closeTimeoutMs });
    await threads.forAsync('default', { to: 2, schedule: 'static' }, argument);
    return threads;
  },
};

function collectWarnings() {
  const warnings: Error[] = [];
  const onWarning = (warning: Error) => void warnings.push(warning);
  process.on('warning', onWarning);
  onTestFinished(() => void process.off('warning', onWarning));
  return warnings;
}

for (const [name, start] of Object.entries(OWNERS)) {
  test(`a ${name}'s close() waits for a client that sends each record after the last one's slow reply`, async () => {
    let received = 0;
    const server = createServer((socket) =>
      socket.on('data', () => {
        received++;
        setTimeout(() => socket.write('ok'), 60);
      }),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const client = moduleOf(`import { connect } from 'node:net';
      export default function (...args) {
        let left = 3;
        const socket = connect(args.at(-1), '127.0.0.1', () => socket.write('record'));
        socket.on('data', () => (--left > 0 ? socket.write('record') : socket.end()));
      }`);
    const warnings = collectWarnings();
    const owner = await start(client, undefined, (server.address() as { port: number }).port);
    await owner.close();
    expect([received, warnings]).toEqual([6, []]);
  });

  test(`a ${name}'s close() is rejected if closeTimeoutMs cuts a timer off`, async () => {
    const owner = await start(TICKING, 20);
    await expect(owner.close()).rejects.toHaveProperty('code', 'ERR_CROSSCORE_TIMEOUT');
  });

  test(`a ${name}'s close() is rejected if I/O is pending at the deadline`, async () => {
    const reading = moduleOf(`import { stat } from 'node:fs/promises';
      export default () => void (async () => { for (;;) await stat('.'); })();`);
    const owner = await start(reading, 20);
    await expect(owner.close()).rejects.toHaveProperty('code', 'ERR_CROSSCORE_TIMEOUT');
  });

  test(`force cuts a ${name}'s wait short, without a warning`, async () => {
    const [warnings, owner] = [collectWarnings(), await start(TICKING)];
    await expect(owner.close({ drain: true } as never)).rejects.toThrow('found drain');
    await Promise.all([owner.close(), owner.close({ force: true })]);
    expect(warnings).toEqual([]);
  });
}

test("force rejects a team's running and queued loops", async () => {
  const threads = await team(moduleOf('export default () => { for (;;); }'), { threads: 2 });
  const loops = Promise.allSettled([threads.forAsync('default', 2), threads.forAsync('default', 2)]);
  await threads.close({ force: true });
  expect(await loops).toMatchObject(Array(2).fill({ reason: { code: 'ERR_CROSSCORE_CLOSED' } }));
  await expect(team(TICKING, { closeTimeoutMs: -1 })).rejects.toThrow('closeTimeoutMs');
});

test('an item that waits for a failed one is terminated 5 s after close()', async () => {
  const parts = moduleOf(`import { open } from '${INDEX}';
    export default function (item, index) {
      open(item).wait();
      if (index === 1) throw new Error('bad input');
      open(item).wait();
    }`);
  const [workers, step] = [pool({ threads: 2 }), barrier(2)];
  await expect(workers.map([step, step], parts)).rejects.toThrow('bad input');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
  const closed = workers.close();
  vi.advanceTimersByTime(5000);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('raise closeTimeoutMs'));
  await closed;
});
