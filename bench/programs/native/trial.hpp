// One trial: pinned threads run a loop until the time is up, like a cell of src/lab/harness. A process runs one trial.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <thread>
#include <vector>

/** From the command line, with the names of the scenarios' parameters. */
struct Settings {
  std::vector<int> cpus{0, 1};
  int trialMs = 50;
  int threads = 2;
  /** Pauses after a failed attempt. */
  int pauses = 32;
  int insideNs = 0;
  int outsideNs = 0;
};
inline Settings settings;

/** What the program can measure: `ring/boost`, for example. */
struct Peer {
  std::string name;
  /** Runs one trial and returns nanoseconds per operation. */
  double (*measure)();
};

/** As src/atomics/layout.ts has it: two lines of 64 bytes, since CPUs also fetch a line's neighbour. */
constexpr std::size_t LINE_BYTES = 128;

/** The words by which threads start and stop, each on its own line. */
struct Control {
  alignas(LINE_BYTES) std::atomic<int> arrived{0};
  alignas(LINE_BYTES) std::atomic<bool> stop{false};
  alignas(LINE_BYTES) std::atomic<bool> producing{true};
};
inline Control control;

inline bool isStopped() { return control.stop.load(std::memory_order_acquire); }

std::int64_t nowNs();
void pinToCpu(int cpu);
void sleepUs(int us);
/** Ends the process with a message: a wrong result must not look like a fast one. */
[[noreturn]] void fail(const std::string &message);

/**
 * Runs `role(rank)` in each thread until the time is up; it returns the number of its operations. Returns nanoseconds
 * per operation: from the first thread's start to the last thread's end, over the operations of all.
 */
template <class Role> double runTrial(int threads, Role role) {
  std::vector<std::int64_t> startNs(threads), endNs(threads), operations(threads);
  std::vector<std::thread> pool;
  for (int rank = 0; rank < threads; rank++) {
    pool.emplace_back([&, rank] {
      pinToCpu(settings.cpus[rank % settings.cpus.size()]);
      control.arrived++;
      while (control.arrived < threads) std::this_thread::yield();
      startNs[rank] = nowNs();
      operations[rank] = role(rank);
      endNs[rank] = nowNs();
    });
  }
  while (control.arrived < threads) sleepUs(100);
  sleepUs(settings.trialMs * 1000);
  control.stop = true;
  for (std::thread &thread : pool) thread.join();

  std::int64_t first = startNs[0], last = endNs[0], total = 0;
  for (int rank = 0; rank < threads; rank++) {
    if (startNs[rank] < first) first = startNs[rank];
    if (endNs[rank] > last) last = endNs[rank];
    total += operations[rank];
  }
  if (total == 0) fail("no operation was completed");
  return double(last - first) / double(total);
}

/** A delay as long as that of src/atomics/pause.wasm.ts: 48 dependent loads. Neither side calibrates it. */
inline void delay() {
  static void *volatile self = const_cast<void **>(&self);
  void *at = self;
  for (int step = 0; step < 48; step++) at = *static_cast<void *volatile *>(at);
}

/** What src/atomics/backoff.ts does after a failed attempt: pauses, and after PAUSE_LIMIT of them a nap. */
class Backoff {
  int paused = 0;

public:
  void reset() { paused = 0; }
  void wait() {
    if (paused >= 3000) {
      sleepUs(10);
      paused = 0;
      return;
    }
    for (int i = 0; i < settings.pauses; i++) delay();
    paused += settings.pauses;
  }
};
