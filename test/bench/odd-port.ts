/** A port that changes single objects, works for a known time on single numbers, and reverses batches. */
import { posted } from '../../bench/messages/posted.ts';
import port from '../../bench/peers/post-message.ts';
import type { RingSpec } from '../../src/contract.ts';
import { openThreadClock } from '../../src/machine/threads/thread-cpu-time.ts';

export const SEND_CPU_NS = 200e3;

const cpuNs = openThreadClock();
const clockNs = (): number => cpuNs() ?? 1e6 * performance.now();

export default {
  ...port,
  name: 'odd-port',
  messages: {
    ...posted,
    openSender(connection, shape) {
      const { send, sendMany } = posted.openSender(connection, shape);
      return {
        send(message) {
          if (typeof message === 'object') return send({ ...message, level: 'warn' });
          for (const endNs = clockNs() + SEND_CPU_NS; clockNs() < endNs; );
          send(message);
        },
        sendMany: (batch) => sendMany(batch.toReversed()),
      };
    },
  },
} satisfies RingSpec;
