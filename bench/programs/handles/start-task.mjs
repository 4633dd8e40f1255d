/** Returns once it runs on two threads, so that both must have started. */
export default function meet(arrivals) {
  Atomics.add(arrivals, 0, 1); // [relaxed] pairs with the other thread's wait
  Atomics.notify(arrivals, 0); // pairs with the wait below
  Atomics.wait(arrivals, 0, 1); // pairs with the other thread's notify
}
