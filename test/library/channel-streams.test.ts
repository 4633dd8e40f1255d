import { once } from 'node:events';
import { Readable, Writable } from 'node:stream';
import { finished, pipeline } from 'node:stream/promises';
import { ReadableStream as WebStream } from 'node:stream/web';
import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { type Channel, Closed, channel, type WebStreamOptions } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

const LINES = Array.from({ length: 2000 }, (_, i) => `line ${i}`);
const FAILURE = new Error('disk full');

/** Both kinds of stream, as a pipe from an iterable and as an iterable. */
interface Kind {
  write(to: Channel, from: Iterable<unknown> | AsyncIterable<unknown>, options?: WebStreamOptions): Promise<void>;
  read(from: Channel, options?: WebStreamOptions): AsyncIterable<unknown>;
}

const KINDS: Record<string, Kind> = {
  'Node.js': {
    write: (to, from, options) => pipeline(Readable.from(from), to.createWriteStream(options)),
    read: (from, options) => from.createReadStream(options),
  },
  web: {
    write: (to, from, options) => WebStream.from(from).pipeTo(to.writableWebStream(options) as never),
    read: (from, options) => from.readableWebStream(options),
  },
};

function* endless(counter = { count: 0 }): Generator<string> {
  for (;;) yield `line ${counter.count++}`;
}

async function turns(count: number): Promise<void> {
  for (let i = 0; i < count; i++) await turn();
}

describe.for(Object.entries(KINDS))('%s streams', ([, { write, read }]) => {
  test('carry more than fits through another thread, and end', async () => {
    const shared = { there: channel({ capacity: 1024 }), back: channel({ capacity: 1024 }) };
    const echo = inWorker(shared, async (shared, { open }) => {
      const { there, back } = open(shared);
      const { pipeline } = process.getBuiltinModule('node:stream/promises');
      await pipeline(there.createReadStream(), back.createWriteStream());
    });
    const messages = [...LINES, { id: 1 }, Float32Array.of(0.5), '', 0];
    const [received] = await Promise.all([Array.fromAsync(read(shared.back)), write(shared.there, messages), echo]);
    expect(received).toStrictEqual(messages);
  });

  test('stop their source while the reader is idle, and fail it when the reader gives up', async () => {
    const mine = channel({ capacity: 1024 });
    const made = { count: 0 };
    const writing = write(mine, endless(made)).catch((error) => error);
    for await (const _ of read(mine)) {
      await turns(100);
      break;
    }
    expect(made.count).toBeLessThan(300);
    expect(await writing).toBeInstanceOf(Closed);
    expect((await writing).message).toContain('aborted');
  });

  test("deliver what was accepted to a slow reader, and then the writer's error", async () => {
    const mine = channel();
    async function* failing() {
      yield* LINES.slice(0, 100);
      await turns(300);
      throw FAILURE;
    }
    await expect(write(mine, failing())).rejects.toBe(FAILURE);
    const received: unknown[] = [];
    await expect(async () => {
      for await (const line of read(mine)) received.push(await turn(line));
    }).rejects.toThrow('The channel was aborted: disk full');
    expect(received).toEqual(LINES.slice(0, 100));
  });

  test('fail on a value that cannot be copied, after those before it', async () => {
    const mine = channel();
    await expect(write(mine, ['a', 'b', { at() {} }, 'c'])).rejects.toThrow("Function in 'at'");
    expect(mine.receiveMany()).toEqual(['a', 'b']);
    expect(() => mine.receive()).toThrow("Function in 'at'");
  });

  test('leave the channel open with autoClose: false', async () => {
    const mine = channel({ consumers: 2 });
    await write(mine, ['a', 'b', 'c'], { autoClose: false });
    await expect(write(mine, [Symbol()], { autoClose: false })).rejects.toThrow('Symbol');
    for await (const _ of read(mine, { autoClose: false })) break;
    expect(mine.closed).toBe(false);
    expect(mine.receiveMany().at(-1)).toBe('c');
  });

  test('do not finish if the reader has failed after the last write', async () => {
    const mine = channel();
    async function* source() {
      yield 'a';
      await mine.receiveAsync();
      mine.abort(FAILURE);
    }
    await expect(write(mine, source())).rejects.toThrow('disk full');
  });

  test('reject wrong options', () => {
    for (const options of [{ autoclose: false }, { autoClose: 0 }]) {
      expect(() => read(channel(), options as never)).toThrow('autoClose');
      expect(() => write(channel(), [], options as never)).toThrow('autoClose');
    }
  });
});

test('a stream of bytes splits long chunks, skips empty ones and yields Buffers', async () => {
  const mine = channel({ capacity: 1024 });
  const text = LINES.join('語');
  mine.sendMany(['', new Uint8Array(0)]);
  const [chunks] = await Promise.all([
    mine.createReadStream({ objectMode: false }).toArray(),
    pipeline([text, Buffer.alloc(0), Buffer.from(text)], mine.createWriteStream({ objectMode: false })),
  ]);
  expect(chunks.every(Buffer.isBuffer)).toBe(true);
  expect(Buffer.concat(chunks).toString()).toBe(text + text);
});

test("a destination's error reaches the sender", async () => {
  const mine = channel();
  mine.send('a');
  const disk = new Writable({ write: (_chunk, _encoding, done) => done(FAILURE) });
  await expect(pipeline(mine.createReadStream(), disk)).rejects.toBe(FAILURE);
  expect(() => mine.send('b')).toThrow('The channel was aborted: disk full');
});

test('null does not end a Node.js stream silently, and passes a web stream', async () => {
  const [node, web] = [channel(), channel()];
  for (const mine of [node, web]) {
    mine.sendMany([1, null, 2]);
    mine.close();
  }
  await expect(node.createReadStream().toArray()).rejects.toThrow('null');
  expect(await Array.fromAsync(web.readableWebStream())).toEqual([1, null, 2]);
});

test.for([[[null]], [[1, 2, null, 3]]])('a Node.js stream delivers what precedes null in %j', async ([messages]) => {
  const mine = channel();
  mine.sendMany(messages);
  const received: unknown[] = [];
  const reading = async () => {
    for await (const message of mine.createReadStream()) received.push(await turn(message));
  };
  await expect(reading()).rejects.toThrow('null');
  expect(received).toEqual(messages.slice(0, messages.indexOf(null)));
});

test.for(Object.keys(KINDS))(
  'a %s reader without autoClose leaves the unread messages in the channel',
  async (kind) => {
    const mine = channel();
    mine.sendMany([1, 2, 3, 4]);
    for await (const message of KINDS[kind].read(mine, { autoClose: false })) if ((await turn(message)) === 2) break;
    expect(mine.receiveMany(10, 0)).toEqual([3, 4]);
  },
);

test('a reader that is ended while it waits takes nothing more', async () => {
  const mine = channel();
  const controller = new AbortController();
  const stream = mine.createReadStream({ autoClose: false, signal: controller.signal }).resume();
  await turns(2);
  controller.abort();
  await expect(finished(stream)).rejects.toThrow('aborted');
  const reader = mine.readableWebStream({ autoClose: false }).getReader();
  const reading = reader.read();
  await turns(2);
  await reader.cancel();
  expect((await reading).done).toBe(true);
  mine.send('kept');
  await turns(2);
  expect(mine.tryReceive()).toBe('kept');
});

test('a writer that is ended while it waits sends nothing more', async () => {
  const mine = channel({ capacity: 64 });
  while (mine.trySend('full'));
  const stream = mine.createWriteStream({ autoClose: false });
  const written = new Promise((resolve) => stream.write('node', resolve));
  await turns(2);
  await once(stream.destroy(FAILURE), 'error');
  expect(await written).toBe(FAILURE);
  const writer = mine.writableWebStream({ autoClose: false }).getWriter();
  const writing = writer.write('web').catch((error) => error);
  await turns(2);
  await writer.abort(FAILURE);
  expect(await writing).toBe(FAILURE);
  expect(new Set(mine.receiveMany())).toEqual(new Set(['full']));
  await turns(2);
  expect(mine.size).toBe(0);
});

test.for([true, false])('what fits is in the channel when write() returns; objectMode: %s', (objectMode) => {
  const mine = channel();
  const stream = mine.createWriteStream({ objectMode });
  for (const line of LINES) stream.write(line);
  expect(mine.receiveMany(LINES.length + 1).length).toBe(LINES.length);
});

test('a source that never waits lets the event loop go on', async () => {
  const mine = channel({ capacity: 2 ** 28 });
  const stream = mine.createWriteStream();
  let hasTurned = false;
  function* source() {
    setTimeout(() => {
      hasTurned = true;
    });
    while (!hasTurned) yield 'line';
  }
  await pipeline(source, stream);
  expect(mine.size).toBeLessThan(2 ** 27);
});
