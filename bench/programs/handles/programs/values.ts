/** Messages and additions in one thread, so that keeping their values exact takes most of the time. */
import assert from 'node:assert/strict';
import { channel, counter } from 'crosscore';
import { type Programs, timeWarm } from './_timing.ts';

const MESSAGES = 1000;
const ADDITIONS = 100_000;

function timeMessage(message: { id: number }): Promise<number> {
  const messages = channel<{ id: number }>();
  return timeWarm(MESSAGES, () => {
    for (let count = 0; count < MESSAGES; count++) {
      messages.send(message);
      assert.equal(messages.receive()?.id, message.id);
    }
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
const rows = { id: 7, rows: Array.from({ length: 100 }, (_, id) => ({ id, name: `item ${id}` })) };

export const programs: Programs = {
  'flat-message': () => timeMessage(flat),
  'nested-message': () => timeMessage(nested),
  'message-with-rows': () => timeMessage(rows),
  'add-one': () => timeAddition(1),
  'add-65536': () => timeAddition(2 ** 16),
};
