/** A round trip needs two instances of a queue. An adapter that keeps its queue in a variable of its module has only one. */
import type { Adapter, Methods, Shape } from './adapter.ts';

const OPTIONS = { threads: 2, capacity: 16, permits: 1 };
const FIRST_ITEM = 1;
const SECOND_ITEM = 2;

/** Returns whether an item that was pushed into one instance comes out of another. */
export async function sharesState(adapter: Adapter, { methods }: Shape): Promise<boolean> {
  const [first, second] = [openEnds(adapter), openEnds(adapter)];
  const push = methods.includes('tryPush') ? 'tryPush' : 'push';
  const pop = methods.includes('tryPop') ? 'tryPop' : 'pop';
  await first.producer[push](FIRST_ITEM);
  await first.producer.flush?.();
  // Without an item of its own, a correct queue would block in `pop`.
  await second.producer[push](SECOND_ITEM);
  await second.producer.flush?.();
  return (await second.consumer[pop]()) === FIRST_ITEM;
}

function openEnds(adapter: Adapter): Record<'producer' | 'consumer', Methods> {
  const shared = structuredClone(adapter.create(OPTIONS));
  return {
    producer: adapter.open(shared, { ...OPTIONS, thread: 0, role: 'producer' }) as Methods,
    consumer: adapter.open(shared, { ...OPTIONS, thread: 1, role: 'consumer' }) as Methods,
  };
}
