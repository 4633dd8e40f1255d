/** Scenarios of streams that need the garbage collector. */
import assert from 'node:assert/strict';
import type { Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { channel } from '../../src/library/index.ts';

async function usedStream(ending: 'drained' | 'destroyed'): Promise<WeakRef<Writable>> {
  const log = channel({ capacity: 256 });
  const stream = log.createWriteStream();
  for (let line = 0; line < 100; line++) stream.write(line);
  assert(stream.writableLength > 0);
  if (ending === 'destroyed') stream.destroy();
  else for (let line = 0; line < 100; line++) await log.receiveAsync();
  return new WeakRef(stream);
}

export async function streamsAreCollected(): Promise<void> {
  const streams = [await usedStream('drained'), await usedStream('destroyed')];
  for (let round = 0; streams.some((stream) => stream.deref()); round++) {
    assert(round < 100, 'A stream is still reachable.');
    await sleep(10);
    gc!();
  }
}
