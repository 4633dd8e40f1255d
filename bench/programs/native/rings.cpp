// Rings between one producer and one consumer: the loops of bench/ring/throughput.ts and bench/ring/batches.ts. Items
// are numbered, and the consumer checks that none is lost or out of order.
#include "trial.hpp"

#include <algorithm>
#include <cstring>
#include <memory>

#if __has_include(<boost/lockfree/spsc_queue.hpp>)
#define HAS_BOOST
#include <boost/lockfree/queue.hpp>
#include <boost/lockfree/spsc_queue.hpp>
#endif
#if __has_include(<readerwriterqueue/readerwriterqueue.h>)
#define HAS_READERWRITERQUEUE
#include <readerwriterqueue/readerwriterqueue.h>
#endif
#if __has_include(<concurrentqueue/concurrentqueue.h>)
#define HAS_CONCURRENTQUEUE
#include <concurrentqueue/concurrentqueue.h>
#endif
#if __has_include(<tbb/concurrent_queue.h>)
#define HAS_TBB
#include <tbb/concurrent_queue.h>
#endif
#if __has_include(<xenium/vyukov_bounded_queue.hpp>)
#define HAS_XENIUM
#include <xenium/vyukov_bounded_queue.hpp>
#endif
#if __has_include(<ck_ring.h>)
#define HAS_CK
#define false 0 // a C header that returns `false` for a null pointer
#include <ck_ring.h>
#undef false
#endif

constexpr int CAPACITY_SLOTS = 1024;
constexpr int BATCH = 256;
/** Items between two polls of the stop flag. */
constexpr int ITEMS_PER_POLL = 256;

/**
 * The algorithm of src/ringbuf/spsc-cached.ts. With `release` stores it is what C++ makes of it; with `seq_cst` stores
 * it shows what JavaScript's memory order, which has no weaker store, costs in C++. `tryPop` writes the item to memory, so
 * `pop` does as well.
 */
template <std::memory_order STORE> class SpscCached {
  alignas(LINE_BYTES) std::atomic<unsigned> head{0};
  unsigned tailSeen = 0;
  volatile int popped = 0;
  alignas(LINE_BYTES) std::atomic<unsigned> tail{0};
  unsigned headSeen = 0;
  alignas(LINE_BYTES) int slots[CAPACITY_SLOTS];

public:
  bool push(int value) {
    const unsigned at = tail.load(std::memory_order_relaxed);
    if (at - headSeen == CAPACITY_SLOTS) {
      headSeen = head.load(std::memory_order_acquire);
      if (at - headSeen == CAPACITY_SLOTS) return false;
    }
    slots[at % CAPACITY_SLOTS] = value;
    tail.store(at + 1, STORE);
    return true;
  }

  bool pop(int &value) {
    const unsigned at = head.load(std::memory_order_relaxed);
    if (at == tailSeen) {
      tailSeen = tail.load(std::memory_order_acquire);
      if (at == tailSeen) return false;
    }
    popped = slots[at % CAPACITY_SLOTS];
    head.store(at + 1, STORE);
    value = popped;
    return true;
  }

  int pushMany(const int *from, int count) {
    const unsigned at = tail.load(std::memory_order_relaxed);
    if (CAPACITY_SLOTS - int(at - headSeen) < count) headSeen = head.load(std::memory_order_acquire);
    const int n = std::min(count, CAPACITY_SLOTS - int(at - headSeen));
    if (n == 0) return 0;
    const int start = at % CAPACITY_SLOTS, first = std::min(n, CAPACITY_SLOTS - start);
    std::memcpy(slots + start, from, first * sizeof(int));
    std::memcpy(slots, from + first, (n - first) * sizeof(int));
    tail.store(at + n, STORE);
    return n;
  }

  int popMany(int *into, int count) {
    const unsigned at = head.load(std::memory_order_relaxed);
    if (int(tailSeen - at) < count) tailSeen = tail.load(std::memory_order_acquire);
    const int n = std::min(count, int(tailSeen - at));
    if (n == 0) return 0;
    const int start = at % CAPACITY_SLOTS, first = std::min(n, CAPACITY_SLOTS - start);
    std::memcpy(into, slots + start, first * sizeof(int));
    std::memcpy(into + first, slots, (n - first) * sizeof(int));
    head.store(at + n, STORE);
    return n;
  }
};

/** Collects single items in a private buffer at each end, so that the ring publishes as seldom as spsc-batched. */
template <class Ring> class Buffered {
  static constexpr int BUFFER_ITEMS = 128;
  struct alignas(LINE_BYTES) Buffer {
    int begin = 0, end = 0;
    int items[BUFFER_ITEMS];
  };
  Ring ring;
  Buffer outgoing, incoming;

public:
  bool push(int value) {
    if (outgoing.end == BUFFER_ITEMS && !flush()) return false;
    outgoing.items[outgoing.end++] = value;
    return true;
  }

  /** Returns whether the ring has taken all buffered items. */
  bool flush() {
    outgoing.begin += ring.pushMany(outgoing.items + outgoing.begin, outgoing.end - outgoing.begin);
    if (outgoing.begin < outgoing.end) return false;
    outgoing.begin = outgoing.end = 0;
    return true;
  }

  bool pop(int &value) {
    if (incoming.begin == incoming.end) {
      incoming.begin = 0;
      incoming.end = ring.popMany(incoming.items, BUFFER_ITEMS);
      if (incoming.end == 0) return false;
    }
    value = incoming.items[incoming.begin++];
    return true;
  }
};

#ifdef HAS_BOOST
struct BoostSpsc {
  boost::lockfree::spsc_queue<int, boost::lockfree::capacity<CAPACITY_SLOTS>> queue;
  bool push(int value) { return queue.push(value); }
  bool pop(int &value) { return queue.pop(value); }
  int pushMany(const int *from, int count) { return int(queue.push(from, std::size_t(count))); }
  int popMany(int *into, int count) { return int(queue.pop(into, std::size_t(count))); }
};

struct BoostQueue {
  boost::lockfree::queue<int, boost::lockfree::capacity<CAPACITY_SLOTS>> queue;
  bool push(int value) { return queue.bounded_push(value); }
  bool pop(int &value) { return queue.pop(value); }
};
#endif

#ifdef HAS_READERWRITERQUEUE
struct ReaderWriterQueue {
  moodycamel::ReaderWriterQueue<int> queue{CAPACITY_SLOTS};
  bool push(int value) { return queue.try_enqueue(value); }
  bool pop(int &value) { return queue.try_dequeue(value); }
};
#endif

#ifdef HAS_CONCURRENTQUEUE
struct ConcurrentQueue {
  moodycamel::ConcurrentQueue<int> queue{CAPACITY_SLOTS, 1, 0};
  moodycamel::ProducerToken producer{queue};
  moodycamel::ConsumerToken consumer{queue};
  bool push(int value) { return queue.try_enqueue(producer, value); }
  bool pop(int &value) { return queue.try_dequeue(consumer, value); }
  int pushMany(const int *from, int count) { return queue.try_enqueue_bulk(producer, from, count) ? count : 0; }
  int popMany(int *into, int count) { return int(queue.try_dequeue_bulk(consumer, into, count)); }
};
#endif

#ifdef HAS_TBB
struct TbbBoundedQueue {
  tbb::concurrent_bounded_queue<int> queue;
  TbbBoundedQueue() { queue.set_capacity(CAPACITY_SLOTS); }
  bool push(int value) { return queue.try_push(value); }
  bool pop(int &value) { return queue.try_pop(value); }
};
#endif

#ifdef HAS_XENIUM
/** The weak calls are Vyukov's algorithm, as in mpmc-vyukov. */
struct XeniumVyukov {
  xenium::vyukov_bounded_queue<int> queue{CAPACITY_SLOTS};
  bool push(int value) { return queue.try_push_weak(value); }
  bool pop(int &value) { return queue.try_pop_weak(value); }
};
#endif

#ifdef HAS_CK
/** Holds pointers, and one item less than it has slots. */
struct CkRing {
  ck_ring_t ring;
  alignas(LINE_BYTES) ck_ring_buffer_t slots[CAPACITY_SLOTS];
  CkRing() { ck_ring_init(&ring, CAPACITY_SLOTS); }
  static void *pointerOf(int value) { return reinterpret_cast<void *>(std::intptr_t(value)); }
  static int valueOf(void *pointer) { return int(reinterpret_cast<std::intptr_t>(pointer)); }
};

struct CkSpsc : CkRing {
  bool push(int value) { return ck_ring_enqueue_spsc(&ring, slots, pointerOf(value)); }
  bool pop(int &value) {
    void *pointer;
    if (!ck_ring_dequeue_spsc(&ring, slots, &pointer)) return false;
    value = valueOf(pointer);
    return true;
  }
};

struct CkMpmc : CkRing {
  bool push(int value) { return ck_ring_enqueue_mpmc(&ring, slots, pointerOf(value)); }
  bool pop(int &value) {
    void *pointer;
    if (!ck_ring_dequeue_mpmc(&ring, slots, &pointer)) return false;
    value = valueOf(pointer);
    return true;
  }
};
#endif

/** Runs the producer and the consumer; each returns how many items it has moved. */
template <class Produce, class Consume> static double pass(Produce produce, Consume consume) {
  std::int64_t pushed = 0, popped = 0;
  const double ns = runTrial(2, [&](int rank) -> std::int64_t {
    if (rank == 1) return popped = consume();
    pushed = produce();
    control.producing.store(false, std::memory_order_release);
    return 0;
  });
  if (pushed != popped) fail(std::to_string(pushed) + " items were pushed, but " + std::to_string(popped) + " popped");
  return ns;
}

/** Calls `pop` until the producer is done and nothing is left. `pop` returns whether it found something. */
template <class Pop> static void drain(Pop pop) {
  Backoff backoff;
  for (bool isLast = false;;) {
    if (pop()) {
      backoff.reset();
      isLast = false;
    } else if (isLast) {
      return;
    } else if (!control.producing.load(std::memory_order_acquire)) {
      isLast = true; // items may have come since the failed attempt
    } else {
      backoff.wait();
    }
  }
}

template <class Ring> static double single() {
  const auto ring = std::make_unique<Ring>();
  return pass(
      [&] {
        Backoff backoff;
        int next = 0;
        for (bool stop = false; !stop;) {
          if (ring->push(next)) {
            next++;
            backoff.reset();
            if (next % ITEMS_PER_POLL == 0) stop = isStopped();
          } else {
            backoff.wait();
            stop = isStopped();
          }
        }
        if constexpr (requires { ring->flush(); })
          while (!ring->flush()) backoff.wait();
        return next;
      },
      [&] {
        int expected = 0, errors = 0;
        drain([&] {
          int value = 0;
          if (!ring->pop(value)) return false;
          errors += value != expected;
          expected = value + 1;
          return true;
        });
        if (errors > 0) fail(std::to_string(errors) + " items were out of order");
        return expected;
      });
}

/** The loops that make and check items take much of the time, so they are unrolled. */
template <class Ring> static double batches() {
  const auto ring = std::make_unique<Ring>();
  return pass(
      [&] {
        Backoff backoff;
        int items[BATCH];
        int next = 0, pushed = 0; // the first item of the batch, and how many of it have been pushed
        const auto make = [&] {
#pragma GCC unroll 8
          for (int i = 0; i < BATCH; i++) items[i] = next + i;
        };
        make();
        for (bool stop = false; !stop;) {
          const int n = ring->pushMany(items + pushed, BATCH - pushed);
          pushed += n;
          if (n == 0) {
            backoff.wait();
            stop = isStopped();
            continue;
          }
          backoff.reset();
          if (pushed < BATCH) continue;
          next += BATCH;
          pushed = 0;
          make();
          stop = isStopped();
        }
        return next + pushed;
      },
      [&] {
        int items[BATCH];
        int expected = 0, errors = 0;
        drain([&] {
          const int n = ring->popMany(items, BATCH);
          int differences = 0;
#pragma GCC unroll 8
          for (int i = 0; i < n; i++) differences |= items[i] ^ (expected + i);
          errors += differences != 0;
          expected += n;
          return n > 0;
        });
        if (errors > 0) fail(std::to_string(errors) + " batches had items out of order");
        return expected;
      });
}

std::vector<Peer> rings() {
  using Release = SpscCached<std::memory_order_release>;
  using SeqCst = SpscCached<std::memory_order_seq_cst>;
  return {
      {"spsc-release/spsc-cached in C++", single<Release>},
      {"spsc-seq-cst/spsc-cached in C++", single<SeqCst>},
      {"batches/spsc-cached in C++", batches<Release>},
#ifdef HAS_BOOST
      {"spsc/boost spsc_queue", single<BoostSpsc>},
      {"spsc/buffered boost spsc_queue", single<Buffered<BoostSpsc>>},
      {"batches/boost spsc_queue", batches<BoostSpsc>},
      {"mpmc/boost queue", single<BoostQueue>},
#endif
#ifdef HAS_READERWRITERQUEUE
      {"spsc/moodycamel ReaderWriterQueue", single<ReaderWriterQueue>},
#endif
#ifdef HAS_CONCURRENTQUEUE
      {"batches/moodycamel ConcurrentQueue", batches<ConcurrentQueue>},
      {"mpmc/moodycamel ConcurrentQueue", single<ConcurrentQueue>},
#endif
#ifdef HAS_TBB
      {"mpmc/tbb concurrent_bounded_queue", single<TbbBoundedQueue>},
#endif
#ifdef HAS_XENIUM
      {"mpmc/xenium vyukov_bounded_queue", single<XeniumVyukov>},
#endif
#ifdef HAS_CK
      {"spsc/ck_ring", single<CkSpsc>},
      {"mpmc/ck_ring", single<CkMpmc>},
#endif
  };
}
