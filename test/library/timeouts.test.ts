import { expect, test } from 'vitest';
import { channel, once, ring } from '../../src/library/index.ts';

test.for([-1, Number.NaN, null, '5'])('the timeout %o is an error, also if the call need not wait', (wrong) => {
  const timeoutMs = wrong as number;
  const [numbers, floats, messages] = [ring(), ring({ type: Float64Array }), channel()];
  for (const queue of [numbers, floats]) queue.push(1);
  messages.send(1);
  const calls = [
    () => numbers.push(1, timeoutMs),
    () => numbers.pop(timeoutMs),
    () => numbers.pushMany(Int32Array.of(1), timeoutMs),
    () => numbers.popMany(new Int32Array(1), timeoutMs),
    () => floats.push(1, timeoutMs),
    () => floats.pop(timeoutMs),
    () => messages.send(1, timeoutMs),
    () => messages.receive(timeoutMs),
    () => once().run(() => {}, timeoutMs),
  ];
  for (const call of calls) expect(call).toThrow('Expected a timeout');
  expect([numbers.size, floats.size, messages.receiveMany()]).toEqual([1, 1, [1]]);
});
