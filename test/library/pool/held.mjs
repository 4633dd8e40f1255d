/** Counts itself in `begun`, waits for `gate`, and counts itself in `finished`. A number is returned as it is. */
export default async function held(item) {
  if (typeof item === 'number') return item;
  if (item.throws) throw new Error(item.throws);
  Atomics.add(item.begun, 0, 1); // [relaxed] pairs with the test's load
  Atomics.notify(item.begun, 0);
  if (item.awaitsForever) await new Promise(() => {});
  Atomics.wait(item.gate, 0, 0); // pairs with the test's store and notify
  Atomics.add(item.finished, 0, 1); // [relaxed] pairs with the test's load
  return 'finished';
}
