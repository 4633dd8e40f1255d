/** The messages of the ring lab's second table. A test checks that `sampleShape` finds these shapes. */
import type { MessageShape } from '../../src/contract.ts';

export interface Example {
  message(index: number): unknown;
  readonly shape: MessageShape;
}

const START_MS = 1.8e12;
const BUFFER_BYTES = 2 ** 16;
const SMALL = { count: 10_000, channelBytes: 2 ** 20, buffers: [], hasBuffer: false };
const NO_BUFFER = { transfer: 'it has no buffer' };

export const EXAMPLES = {
  integers: {
    message: (i) => i,
    shape: { ...SMALL, meanBytes: 5, obstacles: { ...NO_BUFFER, declaredChannel: 'it is a number' } },
  },
  'small-records': {
    message: (i) => ({ id: i, time: START_MS + i, price: 100.25 + i / 8, size: 1 + (i % 500), venue: i % 12 }),
    shape: {
      ...SMALL,
      meanBytes: 61,
      fields: { id: 'f64', time: 'f64', price: 'f64', size: 'f64', venue: 'f64' },
      obstacles: NO_BUFFER,
    },
  },
  'log-records': {
    message: (i) => ({
      time: START_MS + i,
      level: 'info',
      text: 'request completed',
      request: { method: 'GET', url: `/orders/${i}/items`, status: 200 },
      ...(i % 3 > 0 && { userId: i }),
    }),
    shape: {
      ...SMALL,
      meanBytes: 126,
      obstacles: { ...NO_BUFFER, declaredChannel: '`request` is an object', ring: '`request` is an object' },
    },
  },
  buffers: {
    message: (i) => new Uint8Array(BUFFER_BYTES).fill(i),
    shape: {
      count: 16,
      meanBytes: BUFFER_BYTES,
      channelBytes: 2 ** 20,
      arrayType: 'Uint8Array',
      blockLength: BUFFER_BYTES,
      buffers: [{ path: [], isTypedArray: true }],
      hasBuffer: true,
      obstacles: { declaredChannel: 'it is a Uint8Array' },
    },
  },
} as const satisfies Record<string, Example>;

export type ExampleName = keyof typeof EXAMPLES;
