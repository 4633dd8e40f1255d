import { receiveMessageOnPort } from 'node:worker_threads';
import { backOff, postNumbers, receivedCount } from './_post.ts';
import { twoThreads } from './_two-threads.ts';

await twoThreads(receivedCount, postNumbers, ({ shared, port, count }) => {
  for (let i = 0; ; ) {
    const received = receiveMessageOnPort(port);
    if (received === undefined) {
      backOff(); // each poll takes the port's lock from the sender
      continue;
    }
    if (received.message !== i) throw new Error('An item is out of order.');
    Atomics.store(shared, 0, ++i); // [relaxed] pairs with postNumbers' load
    if (i % 4096 === 0) count(4096);
  }
});
