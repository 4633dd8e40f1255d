/** Messages and additions in one thread, so that keeping their values exact takes most of the time. */
import assert from 'node:assert/strict';
import { channel, counter } from 'crosscore';
import { type Programs, SCALE, timeWarm } from './_timing.ts';

const MESSAGES = 100;
const ADDITIONS = 100_000;

function timeMessage<Message extends { id: number }>(message: Message): Promise<number> {
  const messages = channel<Message>({ capacity: 2 ** 20 * SCALE });
  return timeWarm(MESSAGES, () => {
    for (let count = 0; count < MESSAGES; count++) {
      messages.send(message);
      assert.equal(messages.receive()?.id, message.id);
    }
  });
}

function timeBatch(message: object): Promise<number> {
  const messages = channel();
  const batch = Array.from({ length: MESSAGES }, () => structuredClone(message));
  return timeWarm(MESSAGES, () => {
    messages.sendMany(batch);
    assert.equal(messages.receiveMany().length, MESSAGES);
  });
}

function timeAddition(amount: number): Promise<number> {
  const total = counter();
  return timeWarm(ADDITIONS, () => {
    for (let count = 0; count < ADDITIONS; count++) total.add(amount);
  });
}

const flat = { id: 7, level: 'info', path: '/index.html', ms: 1.5 };
const nested = { id: 7, user: { name: 'Ada', roles: ['admin', 'editor'] }, position: { x: 0.5, y: 1.5 } };
const rows = { id: 7, rows: Array.from({ length: 100 * SCALE }, (_, id) => ({ id, name: `item ${id}` })) };

export const programs: Programs = {
  'flat-message': () => timeMessage(flat),
  'nested-message': () => timeMessage(nested),
  'message-with-rows': () => timeMessage(rows),
  'message-with-buffer': () => timeMessage({ id: 7, bytes: new Uint8Array(2 ** 16 * SCALE) }),
  'message-with-long-string': () => timeMessage({ id: 7, text: Buffer.alloc(2 ** 16 * SCALE, 'lorem ').toString() }),
  'message-with-error': () =>
    timeMessage({ id: 7, error: Object.assign(new Error('no such file'), { code: 'ENOENT' }) }),
  'message-with-date': () => timeMessage({ ...flat, at: new Date(0) }),
  'message-with-undefined': () => timeMessage({ ...flat, note: undefined }),
  'message-with-small-buffer': () => timeMessage({ id: 7, key: Buffer.from('0123456789abcdef') }),
  'message-with-map': () => timeMessage({ id: 7, rows: new Map(rows.rows.entries()) }),
  'batch-with-dates': () => timeBatch({ ...flat, at: new Date(0) }),
  'add-one': () => timeAddition(1),
  'add-65536': () => timeAddition(2 ** 16),
};
