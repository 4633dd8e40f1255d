/** Scenarios that fill or fake the address space, so each has a process of its own: see in-process.ts. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { channel, mutex, ring } from '../../../src/library/index.ts';
import { inWorker, start } from '../in-worker.ts';

type System = 'this' | '39 bits' | 'no /proc' | 'no /proc, 39 bits';

/** Too large to share a block, however much blocks have grown. Its pages are never touched. */
const withOwnMemory = () => channel({ capacity: 2 ** 27 });
const ownMemory = () => new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });

function pretend(system: System): void {
  const read = fs.readFileSync;
  fs.readFileSync = ((path: string, options: never) => {
    if (system.startsWith('no /proc') && String(path).startsWith('/proc/')) throw new Error('ENOENT');
    if (system === '39 bits' && path === '/proc/self/stat') return `1 (a) b) S${' 0'.repeat(24)} ${2 ** 39 - 4096} 0`;
    return read(path, options);
  }) as never;
  syncBuiltinESMExports();
  if (system !== 'no /proc, 39 bits') return;
  Object.defineProperties(process, { arch: { value: 'arm64' }, platform: { value: 'linux' } });
}

function recordWarnings(): unknown[] {
  const codes: unknown[] = [];
  process.removeAllListeners('warning').on('warning', (warning) => codes.push(Reflect.get(warning, 'code')));
  return codes;
}

async function collect(): Promise<void> {
  for (let round = 0; round < 4; round++) await sleep(10).then(() => gc!());
}

export function liveChannels(system: System): void {
  pretend(system);
  const channels = Array.from({ length: 1000 }, () => channel());
  assert.equal(channels.filter(({ memory }) => !memory).length, 0);
  assert.ok(mutex().memory && ring().memory);
}

export function besideOtherMemories(): void {
  const memories = Array.from({ length: 300 }, ownMemory);
  assert.ok(ring().memory, `no memory beside ${memories.length} others`);
}

export function underUlimit(limitGib: number, isCompiled: boolean): void {
  const read = fs.readFileSync;
  fs.readFileSync = ((path: string, options: never) => {
    if (path === '/proc/self/limits') return `Max address space  ${limitGib * 2 ** 30}`;
    return path === '/proc/self/status' ? `VmSize: ${2 ** 20} kB` : read(path, options);
  }) as never;
  syncBuiltinESMExports();
  assert.equal(mutex().memory !== undefined, isCompiled);
}

export async function limitAndRecovery(system: System): Promise<void> {
  pretend(system);
  const warnings = recordWarnings();
  const channels = Array.from({ length: 40 }, withOwnMemory);
  const compiled = channels.filter(({ memory }) => memory).length;
  assert.ok(compiled >= 20 && compiled <= 32, `${compiled} memories in half of 512 GiB`);
  assert.deepEqual([channels[39].send('a'), channels[39].receive()], [true, 'a']);
  await turn();
  assert.deepEqual(warnings, ['CROSSCORE_NOT_COMPILED']);
  channels.length = 0;
  await collect();
  assert.ok(withOwnMemory().memory, 'freed memories still count');
}

export async function oneWarningForAllThreads(): Promise<void> {
  const countWarnings = () =>
    inWorker(null, (_, { mutex }) => {
      let warnings = 0;
      process.emitWarning = () => void warnings++;
      Reflect.set(WebAssembly, 'Memory', undefined);
      mutex().run(() => {});
      return warnings;
    });
  assert.deepEqual([await countWarnings(), await countWarnings()], [1, 0]);
}

export async function channelPerRequest(system: System): Promise<void> {
  pretend(system);
  for (let request = 0; request < 100_000; request++) {
    const replies = channel();
    assert.ok(replies.memory, `request ${request} runs in JavaScript`);
    replies.send(request);
    assert.equal(replies.receive(), request);
    if (request % 10 === 0) await turn();
  }
}

export async function mutexPerWorker(): Promise<void> {
  for (let count = 0; count < 128; count++) {
    const worker = start(null, (_, { mutex }) => {
      setInterval(() => {}, 1000);
      return mutex().memory !== undefined;
    });
    assert.deepEqual(await once(worker, 'message'), [true], `worker ${count} runs in JavaScript`);
    worker.unref();
  }
}

export async function fewSurvivors(): Promise<void> {
  const survivors = [];
  for (let count = 1; count <= 300_000; count++) {
    const lock = mutex();
    lock.run(() => {});
    if (count % 1000 === 0) survivors.push(lock);
    if (count % 2000 === 0) await turn();
  }
  await collect();
  const blocks = new Set(survivors.map(({ words }) => words.buffer));
  const retainedBytes = [...blocks].reduce((sum, { byteLength }) => sum + byteLength, 0);
  assert.ok(retainedBytes < 2 ** 26, `the survivors retain ${retainedBytes} bytes`);
  assert.ok(process.memoryUsage.rss() < 2 ** 29, `${process.memoryUsage.rss()} bytes are resident`);
}
