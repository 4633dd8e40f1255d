import { delivered, oneToOne, type Queue, twoProducers } from './_queues.ts';
import type { Scenarios } from './_table.ts';
import { table } from './_table.ts';

/** Messages in the smallest channel. */
const CAPACITY = 4;
const DELIVERED = { verify: delivered() };

export default {
  ...table<Queue>('channel', ({ channel }) => channel({ capacity: 64 }), oneToOne(CAPACITY), DELIVERED),
  ...table<Queue>(
    'channel with two producers',
    ({ channel }) => channel({ capacity: 64, producers: 2 }),
    twoProducers(CAPACITY),
    DELIVERED,
  ),
} satisfies Scenarios;
