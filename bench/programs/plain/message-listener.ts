import { postNumbers, receivedCount } from './_post.ts';
import { twoThreads } from './_two-threads.ts';

await twoThreads(receivedCount, postNumbers, ({ shared, port, count }) => {
  let i = 0;
  port.on('message', (number: number) => {
    if (number !== i) throw new Error('An item is out of order.');
    Atomics.store(shared, 0, ++i); // [relaxed] pairs with postNumbers' load
    if (i % 4096 === 0) count(4096);
  });
});
