/** A port that works for a known time in each send. */
import { posted } from '../../bench/messages/posted.ts';
import port from '../../bench/peers/post-message.ts';
import type { RingSpec } from '../../src/contract.ts';
import { openThreadClock } from '../../src/machine/threads/thread-cpu-time.ts';

export const SEND_CPU_NS = 200e3;

const cpuNs = openThreadClock();
const clockNs = (): number => cpuNs() ?? 1e6 * performance.now();

export default {
  ...port,
  name: 'working-port',
  messages: {
    ...posted,
    openSender(connection, shape) {
      const { send, sendMany } = posted.openSender(connection, shape);
      return {
        send(message) {
          for (const endNs = clockNs() + SEND_CPU_NS; clockNs() < endNs; );
          send(message);
        },
        sendMany,
      };
    },
  },
} satisfies RingSpec;
