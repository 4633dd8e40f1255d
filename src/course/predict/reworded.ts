/** Saved predictions are keyed by the text of their question. These questions have kept their meaning in other words. */

/** From a released wording to that of today's handout. */
const REWORDED: ReadonlyMap<string, string> = new Map([
  [
    'Two threads take turns with a lock, ticket, and do one unit of work per acquisition. How long does a unit take, with everything around it?',
    "Two threads contend for a lock, ticket, and do one unit of work per acquisition. How long does a unit take, including the lock's overhead?",
  ],
  [
    'The knee is the batch with which coordination adds 10 % to the work. A step costs b and a unit a: at how many units is the knee?',
    'The knee is the batch size at which coordination adds 10 % to the work. A step costs b and a unit a: at how many units is the knee?',
  ],
  [
    'With striped, each thread adds to a cell of its own, and a reader sums the cells. How many are made there?',
    'With striped, each thread adds to a shard of its own, and a reader sums the shards. How many additions do two threads make then?',
  ],
  [
    'plain loads the count, adds 1 and stores it. Of 100 additions by two threads, how many are missing in the end?',
    'plain loads the count, adds 1 and stores it. Of 100 additions by two threads, how many are lost?',
  ],
  [
    'Two threads share one word. Rank fetch-add, cas-loop (load, then compare-exchange, until it succeeds), cas-backoff (the same, with a pause after a failure) and locked.',
    'Two threads share one word. Rank fetch-add, cas-loop (load, then compare-and-swap, until it succeeds), cas-backoff (the same, with backoff after a failure) and locked. The order differs between machines: what does it depend on?',
  ],
  [
    'What is the shortest distance at which an addition is as cheap as at 256 bytes?',
    'What is the shortest distance between the two words at which an addition is as cheap as at 256 bytes?',
  ],
  [
    'A function call takes about 4 ns. How long does it take until another core, which polls a word, has seen that this one changed it?',
    'A function call takes about 10 ns. How long does it take until another core, which polls a word, sees a write to that word?',
  ],
  [
    'A function call takes about 4 ns. How long does it take until another core, which polls a word, sees a write to that word?',
    'A function call takes about 10 ns. How long does it take until another core, which polls a word, sees a write to that word?',
  ],
  [
    'In JavaScript, a compare-and-swap takes about 30 ns. How long does one update take with raft, if the client and each replica have a thread?',
    'In JavaScript, an update by a load and a compare-and-swap takes tens of nanoseconds. How long does one update take with raft, if the client and each replica have a thread?',
  ],
  [
    'In JavaScript, a compare-and-swap takes about 100 ns. How long does one update take with raft, if the client and each replica have a thread?',
    'In JavaScript, an update by a load and a compare-and-swap takes tens of nanoseconds. How long does one update take with raft, if the client and each replica have a thread?',
  ],
  [
    'A program sends each item of an array to another thread and waits for the reply. How much work must an item be, so that at most a tenth of the time is lost: with a spinning thread, with Piscina, with a server in the same LAN?',
    'A program sends each item of an array to another thread and waits for the reply. How long must the work on an item take for the overhead to be at most 10 %: with a spinning thread, with Piscina, with a server in the same LAN?',
  ],
  [
    'Now the waiting thread sleeps, and must be woken. How many times as long does a turn take?',
    'Now the waiting thread sleeps, and must be woken. How many times as long does a handoff take?',
  ],
  [
    'Three ways to hand over: compare-and-swap on one word; load the word until it is your turn, then store; the same with a word for each writer, on two cache lines. Rank them.',
    'Rank three ways to hand off: compare-and-swap on one word; spin on a load of that word, then store; the same with a word for each writer, on two cache lines.',
  ],
  [
    'npm run topology shows which CPUs share a core, a cache, a node. Between which two is a handoff the fastest, and how many times as long does the slowest take?',
    'npm run topology shows which CPUs share a core, a cache or a NUMA node. Between which two is a handoff the fastest, and how many times as long does the slowest take?',
  ],
  [
    'Call the time of a load of an own line 1. What is it for a shared line, and for a modified one?',
    'Let a load from a cache line that this core owns cost 1. What is the cost for a shared line, and for a modified one?',
  ],
  [
    'Call the time of an atomic add to an own line 1. What is it for a shared line, and for a modified one?',
    'Let an atomic add to a cache line that this core owns cost 1. What is the cost for a shared line, and for a modified one?',
  ],
  [
    'So far, each operation had to wait for the result of the one before. Without that, how many times cheaper does a load of a modified line become? And an add?',
    'So far, each operation depended on the result of the previous one. Without that dependency, how many times cheaper does a load of a modified line become? And an add?',
  ],
  [
    'JavaScript takes longer than WebAssembly for an add. By what factor on an own line, and on a modified one?',
    'JavaScript takes longer than WebAssembly for an add. By what factor on a line that this core owns, and on a modified one?',
  ],
  [
    'In mp, one thread writes data and then sets a flag; the other reads the flag, then the data. Without atomics, how often is the flag set and the data old?',
    'In mp, one thread writes data and then sets a flag; the other reads the flag, then the data. Without atomics, how often is the flag set and the data stale?',
  ],
  [
    'The data of mp is plain, and only the flag is atomic. May a thread that sees the flag read old data?',
    'The data of mp is non-atomic, and only the flag is atomic. May a thread that sees the flag read stale data?',
  ],
  [
    'Take the fastest and the slowest of adaptive, futex and ticket. By what factor do they differ with nothing inside the lock, and with 20 µs?',
    'Take the fastest and the slowest of adaptive, futex and ticket. By what factor do they differ with an empty critical section, and with one of 20 µs?',
  ],
  [
    'A thread follows a chain through 64 MiB: each load gives the address of the next one, at a random place. How many nanoseconds does a load take?',
    'A thread chases pointers through 64 MiB: each load gives the address of the next one, at a random position. How many nanoseconds does a load take?',
  ],
  [
    'A thread reads the same amount of memory from beginning to end. How many cache lines arrive in the time of one load of question 1?',
    'A thread reads the same amount of memory sequentially. How many cache lines arrive in the time of one load of question 1?',
  ],
  [
    "With two nodes: how many times as long does a load from the other node's memory take?",
    "With two NUMA nodes: how many times as long does a load from the other node's memory take?",
  ],
  [
    'With two nodes: all threads want one lock, half of them on each node. How many times as fast as a FIFO queue (mcs) is a lock that stays on one node for up to 64 acquisitions (hmcs)?',
    'With two NUMA nodes: all threads contend for one lock, half of them on each node. How many times as fast as a FIFO queue (mcs) is a lock that stays on one node for up to 64 acquisitions (hmcs)?',
  ],
  [
    'Two threads add to a counter cell each, and share nothing. What is left of their speed on one CPU?',
    'Two threads each add to a counter of their own, and share nothing. What percentage of their throughput remains on one CPU?',
  ],
  [
    'One item goes to the other thread, and an answer comes back. How many times as long does that take on one CPU?',
    'One item goes to the other thread, and a response comes back. How many times as long does that round trip take on one CPU?',
  ],
  [
    'Two threads want one lock, with 200 ns of work inside and 200 ns outside. What is left of their speed on one CPU with ticket, which spins, and with futex, which parks?',
    'Two threads contend for one lock, with 200 ns of work inside the critical section and 200 ns outside. What percentage of their throughput remains on one CPU with ticket, which spins, and with futex, which parks?',
  ],
  [
    'The scheduler places the threads. Which of these four become slower than pinned to two cores: none, some, all?',
    "Now the operating system's scheduler places the threads. Which of these four cases become slower than with threads pinned to two cores: none, some, all?",
  ],
  [
    "Four rings, one item per call. spsc-padded is spsc-lamport with its two indices on separate cache lines; spsc-cached also remembers the other side's index; spsc-adaptive also publishes several items at once while its consumer is busy. Rank the four by cost per item.",
    "Three rings, one item per call. spsc-cached is spsc-lamport with its two indices on separate cache lines, and with a cached copy of the other side's index; spsc-adaptive also publishes several items at once while its consumer is busy. Rank the three by cost per item.",
  ],
  [
    'An item goes to the other thread, and an answer comes back. How many times as long does that take as one item of question 1, with spsc-cached?',
    'An item goes to the other thread, and a response comes back. How many times as long does that round trip take as one item of a stream, with spsc-cached?',
  ],
  [
    'A push finds the ring full. Should the thread retry after 1 pause or after 32? By what factor does it matter for spsc-cached?',
    'A push finds the ring full. Should the thread back off for 1 pause or for 32? By what factor does it matter for spsc-cached?',
  ],
  [
    'Three producers share a ring. How many times as fast as the ring under a mutex, mpmc-mutex, is the best one without?',
    'Three producers share a ring. How many times as fast as the ring under a mutex, mpmc-mutex, is the fastest ring that uses no lock?',
  ],
  [
    'Of 100 operations, 99 are reads. How many times as fast as under a mutex (under-futex) are they with seqlock?',
    'Of 100 operations, 99 are reads. How many times the throughput of a mutex (under-futex) does seqlock reach?',
  ],
  [
    'A reader-writer lock admits readers together. How many times as fast as under the mutex are the same operations with under-rw-ticket?',
    'A reader-writer lock admits several readers at once. How many times as fast as under the mutex are the same operations with under-rw-ticket?',
  ],
  [
    'No thread writes. One thread makes 100 reads in some time. How many do two threads make together, with seqlock and with under-rw-ticket?',
    'No thread writes. One thread makes 100 reads in a given time. How many do two threads make together, with seqlock and with under-rw-ticket?',
  ],
  [
    'Threads stay in the lock for 1 µs. How many times as often do two readers acquire rw-ticket as two writers? And with an empty section?',
    'The critical section takes 1 µs. How many times as often do two readers acquire rw-ticket as two writers? And with an empty critical section?',
  ],
  [
    'uncoordinated copies the words without any check. One thread writes every 200 ns. How many of 100 reads mix two writes?',
    'uncoordinated copies the words without any check. One thread writes every 200 ns. How many of 100 reads are torn, mixing two writes?',
  ],
  [
    'every-unit is no way to divide work: each thread computes the whole picture. With two threads, how many rows per second are computed, compared with one?',
    'every-unit does not divide the work: each thread computes the whole picture. With two threads, how many rows per second are computed, compared with one?',
  ],
  [
    'The same work is divided into 1, 10, 100, 1,000 or 10,000 units per worker, of random lengths. Which number is best for shared-index, and which for guided, which takes many units first and single ones at the end?',
    'The same work is divided into 1, 10, 100, 1,000 or 10,000 units per worker, of random lengths. Which number is best for shared-index, and which for guided, which claims large chunks first and single units at the end?',
  ],
  [
    'Which gains least from a second CPU: SHA-256 over many blocks, a histogram with bins for each thread, or merge sort? What is the most that merge sort could gain from 64 CPUs, for a million numbers?',
    'Which gains least from a second CPU: SHA-256 over many blocks, a histogram with bins for each thread, or merge sort? What is the highest speedup that merge sort could reach on 64 CPUs, for a million numbers?',
  ],
  [
    'One thread makes 100 pushes and pops on treiber in some time. How many do two threads make together?',
    'One thread makes 100 pushes and pops on treiber in a given time. How many do two threads make together?',
  ],
  [
    'treiber-backoff is the same stack, but a thread whose compare-exchange fails pauses before it retries. With two threads, is it faster or slower than treiber, and by what factor?',
    'treiber-backoff is the same stack, but a thread whose compare-and-swap fails backs off before it retries. With two threads, is it faster or slower than treiber, and by what factor?',
  ],
  [
    'Three queues: ms-queue is a linked list without a lock, mpmc-vyukov an array without a lock, mpmc-mutex an array under a lock. Rank them.',
    'Three queues: ms-queue is a lock-free linked list, mpmc-vyukov an array without a lock, mpmc-mutex an array under a lock. Rank them.',
  ],
  [
    'Now each server has a backup, which gets a copy of the request if there is no reply after 1.46 ms. By then 95 of 100 replies have come. The first reply counts. What is the p99 of a request to 4 servers without copies, and with them? How many more requests do the servers get?',
    'Now each server has a backup, which gets a copy of the request (a hedged request) if there is no reply after 1.46 ms. By then 95 of 100 replies have come. The first reply counts. What is the p99 of a request to 4 servers without copies, and with them? How many more requests do the servers get?',
  ],
  [
    'A thread has waited for 100 µs. How soon does it notice the advance: with pause, which spins; with park, which sleeps in Atomics.wait; with message-event, which receives a message in its event loop? Rank them, and give the factor between the first and the second.',
    'A thread has waited for 100 µs. How soon does it notice that the eventcount has advanced: with pause, which spins; with park, which sleeps in Atomics.wait; with message-event, which receives a message in its event loop? Rank them, and give the factor between the first and the second.',
  ],
  [
    'Now a second thread advances a count of its own with park-always-wake. By what factor does that slow the first one down?',
    'Now a second thread advances an eventcount of its own with park-always-wake. By what factor does that slow the first one down?',
  ],
  [
    'A spinning thread burns CPU time as long as it waits; a sleeping one burns some to fall asleep and to wake up. How long must a wait be for sleeping to take less than half?',
    'A spinning thread burns CPU time as long as it waits; a parked one uses some to park and to wake up. How long must a wait be for parking to use less than half the CPU time of spinning?',
  ],
  [
    'One thread dispatches the units: it passes their numbers to the other thread through a ring (ring-per-worker), or with postMessage (port-per-worker). How many times as cheap is the ring? How long must units be for two threads to beat one, with each of them, and with a thread pool?',
    'Both threads work, and one also dispatches: it passes unit numbers to the other through a ring (ring-per-worker), or with postMessage (port-per-worker). How many times as cheap is the ring? How long must units be for two threads to beat one, with each of them, and with a thread pool?',
  ],
  [
    'Two threads each add to a counter of their own, and share nothing. What fraction of their throughput remains on one CPU?',
    'Two threads each add to a counter of their own, and share nothing. What percentage of their throughput remains on one CPU?',
  ],
  [
    'Two threads contend for one lock, with 200 ns of work inside the critical section and 200 ns outside. What fraction of their throughput remains on one CPU with ticket, which spins, and with futex, which parks?',
    'Two threads contend for one lock, with 200 ns of work inside the critical section and 200 ns outside. What percentage of their throughput remains on one CPU with ticket, which spins, and with futex, which parks?',
  ],
  [
    'Now there are four threads per CPU. How many times slower than with two threads does ticket become, and how many times futex, whose waiting threads park?',
    'Now there are four threads per CPU. How many times slower than with one thread per CPU does ticket become, and how many times futex, whose waiting threads park?',
  ],
  [
    'Your units take 1 µs instead of 15 ns. How many of them should share a barrier?',
    'Your units take 1 µs each. How many of them should share a barrier?',
  ],
  [
    'One thread per CPU, in WebAssembly: which of the six barriers is the fastest, and which is the slowest? Count the messages that must follow one another: tournament and mcs-tree go up a tree and down again.',
    'One thread per CPU: count the messages that must follow one another. tournament and mcs-tree go up a tree and down again. By that count, which of the six barriers should be the fastest, and which the slowest?',
  ],
  [
    "Four rings, one item per call. spsc-padded is spsc-lamport with its two indices on separate cache lines; spsc-cached also caches the other side's index; spsc-adaptive also publishes several items at once while its consumer is busy. Rank the four by cost per item.",
    "Three rings, one item per call. spsc-cached is spsc-lamport with its two indices on separate cache lines, and with a cached copy of the other side's index; spsc-adaptive also publishes several items at once while its consumer is busy. Rank the three by cost per item.",
  ],
  [
    'Two threads share one word. Rank fetch-add, cas-loop (load, then compare-and-swap, until it succeeds), cas-backoff (the same, with backoff after a failure) and locked.',
    'Two threads share one word. Rank fetch-add, cas-loop (load, then compare-and-swap, until it succeeds), cas-backoff (the same, with backoff after a failure) and locked. The order differs between machines: what does it depend on?',
  ],
  [
    'Rank the four steps by cost: publish, flush, lock acquisition, barrier.',
    'Rank three of the steps by cost: barrier, publish, lock acquisition.',
  ],
  [
    'In JavaScript, an update by a load and a compare-and-swap takes about 100 ns. How long does one update take with raft, if the client and each replica have a thread?',
    'In JavaScript, an update by a load and a compare-and-swap takes tens of nanoseconds. How long does one update take with raft, if the client and each replica have a thread?',
  ],
  [
    'An item goes to the other thread, and a response comes back. How many times as long does that round trip take as one item of question 1, with spsc-cached?',
    'An item goes to the other thread, and a response comes back. How many times as long does that round trip take as one item of a stream, with spsc-cached?',
  ],
]);

export function earlierWordings(question: string): string[] {
  return [...REWORDED.keys()].filter((earlier) => REWORDED.get(earlier) === question);
}

export function currentWording(question: string): string {
  return REWORDED.get(question) ?? question;
}
