/** A channel as Node.js streams and as web streams. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { channel, open } from 'crosscore';

/** Longer than the channel, which splits it. */
const TEXT = 'Grüße\n'.repeat(2000);
/** @type {import('crosscore').StreamOptions} */
const BYTES = { objectMode: false };

if (isMainThread) {
  const chunks = channel({ capacity: 4096 });
  new Worker(new URL(import.meta.url), { workerData: chunks });
  assert.equal(await text(chunks.createReadStream(BYTES)), TEXT);

  const rows = channel();
  /** @type {import('crosscore').WebStreamOptions} */
  const keepOpen = { autoClose: false };
  await pipeline(Readable.from([{ id: 1 }]), rows.createWriteStream(keepOpen));
  assert.equal(rows.closed, false);
  const writer = rows.writableWebStream().getWriter();
  await writer.write({ id: 2 });
  await writer.close();
  assert.deepEqual(await Array.fromAsync(rows.readableWebStream()), [{ id: 1 }, { id: 2 }]);

  const broken = channel();
  const failing = async function* () {
    yield 'first';
    throw new Error('disk full');
  };
  await assert.rejects(pipeline(failing, broken.createWriteStream()), /disk full/);
  await assert.rejects(broken.createReadStream().toArray(), /disk full/);
} else {
  await pipeline(Readable.from([Buffer.from(TEXT)]), open(workerData).createWriteStream(BYTES));
}
