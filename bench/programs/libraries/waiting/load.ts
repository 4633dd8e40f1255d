/** The calling thread's work, the same for every library. */
import { callAll } from '../calls/in-flight.ts';
import type { Messages } from '../messages/payloads.ts';
import { LARGE_ARGUMENTS } from '../messages/sized.ts';
import { IN_FLIGHT } from './length.ts';

export interface Load extends Messages {
  /** Other work in each turn of the event loop. It stands for a server's busy route that does not use the pool. */
  readonly busyMs?: number;
}

export async function applyLoad(
  { payload, count, busyMs = 0 }: Load,
  call: (argument: unknown) => Promise<unknown>,
  take: (result: unknown) => void,
): Promise<void> {
  const { make } = LARGE_ARGUMENTS[payload];
  let nextTurn: NodeJS.Immediate | undefined;

  function serveOtherRoute(): void {
    const endMs = performance.now() + busyMs;
    while (performance.now() < endMs);
    nextTurn = setImmediate(serveOtherRoute);
  }

  if (busyMs > 0) serveOtherRoute();
  try {
    await callAll(count, (index) => call(make(index)), take, IN_FLIGHT);
  } finally {
    clearImmediate(nextTurn);
  }
}
