/** Spare copies, with which large calls go to busy threads. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { channel, open, pool, transfer } from '../../src/library/index.ts';
import { ValuePort } from '../../src/library/pool/pool-port.ts';
import { SparePolicy } from '../../src/library/pool/pool-spares.ts';
import { Posted } from '../../src/library/pool/pool-values.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import type * as Calls from './pool/calls.ts';

describe('on an invented event loop with two threads, where parking takes 1 ms', () => {
  function eventLoop() {
    let clockMs = 0;
    let onTurn = () => {};
    const policy = new SparePolicy(2, { nowMs: () => clockMs, takeTurn: async () => onTurn() });
    return async ({ msPerTurn = 0, msPerCall = 0, calls = 20_000 }) => {
      const counts = { calls: 0, spares: 0, turns: 0 };
      const call = () => {
        clockMs += 1 + msPerCall;
        counts.calls++;
        if (policy.wantsSpare(1)) counts.spares++;
      };
      while (counts.calls < calls) {
        call();
        // The clients that have had replies send their next requests during the measurement.
        let lateCalls = 3;
        onTurn = () => {
          counts.turns++;
          clockMs += msPerTurn;
          if (lateCalls-- > 0) call();
        };
        if (policy.isMeasurementDue) await policy.measureTurns();
      }
      return { spareShare: counts.spares / counts.calls, turnsPerCall: counts.turns / counts.calls };
    };
  }

  test.for([5, 100])(
    'beside %i ms of other work per turn, calls get spares, and replies seldom wait',
    async (msPerTurn) => {
      const { spareShare, turnsPerCall } = await eventLoop()({ msPerTurn });
      expect(spareShare).toBeGreaterThan(0.99);
      expect(turnsPerCall).toBeLessThan(0.01);
    },
  );

  test.for([{}, { msPerTurn: 3 }, { msPerCall: 50 }])('with %o, no call is copied twice', async (load) => {
    expect((await eventLoop()(load)).spareShare).toBe(0);
  });

  test('the decision follows a load that comes and goes', async () => {
    const run = eventLoop();
    expect((await run({ msPerTurn: 20 })).spareShare).toBeGreaterThan(0.99);
    expect((await run({})).spareShare).toBeLessThan(0.06);
    expect((await run({ msPerTurn: 20 })).spareShare).toBeGreaterThan(0.99);
  });
});

const rows = (length: number) => Array.from({ length }, (_, id) => ({ id, name: `user ${id}`, tags: ['a', 'b'] }));
const moduleOf = (source: string) => `data:text/javascript,export default ${source}`;
const NEVER_ENDS = moduleOf('() => new Promise(() => {})');

function poolWithSpares(threads: number) {
  const policy = vi.spyOn(SparePolicy.prototype, 'wantsSpare').mockReturnValue(true);
  const workers = pool({ threads });
  onTestFinished(async () => {
    policy.mockRestore();
    await workers.close({ force: true });
  });
  return { workers, policy, calls: workers.module<typeof Calls>(new URL('pool/calls.ts', import.meta.url)) };
}

test('a pool measures its event loop once it has parked many arguments', async () => {
  using measure = vi.spyOn(SparePolicy.prototype, 'measureTurns');
  await using workers = pool({ threads: 1 });
  const callMany = (argument: unknown) => Promise.all(rows(20).map(() => workers.run(argument, moduleOf('() => 1'))));
  await callMany(rows(20));
  expect(measure).not.toHaveBeenCalled();
  await callMany(rows(1000));
  expect(measure).toHaveBeenCalledOnce();
});

test('a large call starts behind another without a turn of the event loop', async () => {
  const { workers } = poolWithSpares(1);
  // The store and the notification pair with the wait below.
  const signal = moduleOf('({ word }) => word && Atomics.store(word, 0, 1) + Atomics.notify(word, 0)');
  await workers.run({}, signal);
  const word = new Int32Array(new SharedArrayBuffer(4));
  const results = [workers.run({}, signal), workers.run({ word, rows: rows(1000) }, signal)];
  expect(Atomics.wait(word, 0, 0, TIMEOUT_MS / 2)).not.toBe('timed-out'); // pairs with the store in `signal`
  await Promise.all(results);
});

test('a call behind an endless one moves, with its argument as it was at the call', async () => {
  const { workers, calls } = poolWithSpares(2);
  workers.run(0, NEVER_ENDS).catch(() => {});
  const argument = { id: 0, queue: channel(), bytes: Buffer.alloc(3, 7), rows: rows(1000) };
  const results = rows(8).map(({ id }) => calls.run('default', Object.assign(argument, { id })));
  for (const [id, result] of ((await Promise.all(results)) as (typeof argument)[]).entries()) {
    expect([result.id, result.bytes, result.rows]).toStrictEqual([id, argument.bytes, argument.rows]);
    expect(open(result.queue)).toBe(argument.queue);
  }
});

test.for([true, false])('calls survive a thread that never starts them (spare for the first: %s)', async (hasSpare) => {
  const { calls, policy } = poolWithSpares(1);
  using _warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const gate = new Int32Array(new SharedArrayBuffer(4));
  const last = calls.run('exitAfterReply', gate);
  policy.mockReturnValueOnce(hasSpare);
  const tables = [300, 301, 302].map(rows);
  const results = Promise.all(tables.map((table) => calls.run('default', table)));
  await last;
  Atomics.store(gate, 0, 1); // pairs with the wait in exitAfterReply
  Atomics.notify(gate, 0);
  expect(await results).toEqual(tables);
});

test('getters and transfers take effect once, and a deep value is not deserialized by the caller', async () => {
  const { workers } = poolWithSpares(1);
  using clone = vi.spyOn(Posted.prototype, 'snapshot');
  const get = vi.fn(() => 1);
  const moved = new ArrayBuffer(8);
  const values = [
    [],
    [rows(1000), Object.defineProperty({}, 'field', { get, enumerable: true })],
    transfer([rows(1000), moved], [moved]),
    [rows(1000), rows(2500).reduce<unknown>((inner) => [inner], 0)],
  ];
  const lengths = await Promise.all(values.map((value) => workers.run(value, moduleOf('(list) => list.length'))));
  expect([lengths, get.mock.calls.length, moved.byteLength]).toEqual([[0, 2, 2, 2], 1, 0]);
  expect(clone).not.toHaveBeenCalled();
});

test('the arguments of aborted calls do not pile up behind a task that never ends', async () => {
  const { workers } = poolWithSpares(1);
  workers.run(0, NEVER_ENDS).catch(() => {});
  using post = vi.spyOn(ValuePort.prototype, 'post');
  for (let call = 0; call < 10; call++) {
    const stop = new AbortController();
    const result = workers.run(rows(1000), NEVER_ENDS, { signal: stop.signal });
    stop.abort('stopped');
    await expect(result).rejects.toBe('stopped');
  }
  expect(post.mock.calls.length).toBe(1);
});
