// All threads add to one counter: the loop of bench/counter/add.ts.
#include "trial.hpp"

#include <memory>

/** Additions between two polls of the stop flag. */
constexpr int ADDITIONS_PER_POLL = 256;

static double fetchAdd() {
  struct alignas(LINE_BYTES) Counter {
    std::atomic<int> value{0};
  };
  const auto counter = std::make_unique<Counter>();
  std::atomic<int> expected{0};
  const double ns = runTrial(settings.threads, [&](int) {
    int added = 0;
    for (bool stop = false; !stop;) {
      counter->value.fetch_add(1, std::memory_order_relaxed);
      if (++added % ADDITIONS_PER_POLL == 0) stop = isStopped();
    }
    expected += added;
    return added;
  });
  if (counter->value != expected) fail("additions were lost");
  return ns;
}

std::vector<Peer> counters() { return {{"counter/std::atomic fetch_add", fetchAdd}}; }
