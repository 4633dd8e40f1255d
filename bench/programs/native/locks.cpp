// Threads that acquire one lock repeatedly: the loop of bench/lock/contended.ts. A plain counter proves mutual
// exclusion.
#include "trial.hpp"

#include <algorithm>
#include <memory>
#include <pthread.h>
#include <utility>

#if __has_include(<tbb/spin_mutex.h>)
#define HAS_TBB
#include <tbb/spin_mutex.h>
#endif
#if __has_include(<oneapi/tbb/mutex.h>)
#define HAS_TBB_MUTEX
#include <oneapi/tbb/mutex.h>
#endif
#if __has_include(<nsync_mu.h>)
#define HAS_NSYNC
#include <nsync_mu.h>
#endif
#if __has_include(<spinlock/fas.h>)
#define HAS_CK
#include <spinlock/fas.h>
#endif

/** Acquisitions between two polls of the stop flag, and handoffs in the inner loop: each may take a time slice. */
constexpr int ACQUISITIONS_PER_POLL = 16;

/** Acquisitions per sample, by the rule of src/lab/harness/sampling.ts. */
static int sampleInterval(double nsPerAcquisition) {
  constexpr double MAX_SAMPLES_PER_MS = 30;
  for (const int prime : {61, 127, 251, 509, 1021, 2039})
    if (prime * nsPerAcquisition >= 1e6 / MAX_SAMPLES_PER_MS) return prime;
  return 4093;
}

/** `steps` dependent multiplications, as in src/atomics/work.ts. */
static std::uint32_t work(int steps, std::uint32_t seed) {
  std::uint32_t x = seed;
  for (int i = 0; i < steps; i++) x = x * 1664525 + 1013904223;
  return x;
}

/** Steps that take `ns` nanoseconds on this CPU now: the shortest of several runs. */
static int stepsFor(int ns) {
  constexpr int PROBE_STEPS = 8192;
  if (ns == 0) return 0;
  std::int64_t shortestNs = INT64_MAX;
  for (int probe = 0; probe < 4; probe++) {
    const std::int64_t startNs = nowNs();
    volatile std::uint32_t result = work(PROBE_STEPS, std::uint32_t(startNs));
    (void)result;
    shortestNs = std::min(shortestNs, nowNs() - startNs);
  }
  return int(std::int64_t(ns) * PROBE_STEPS / shortestNs);
}

struct Pthread {
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  void lock() { pthread_mutex_lock(&mutex); }
  void unlock() { pthread_mutex_unlock(&mutex); }
};

#ifdef PTHREAD_ADAPTIVE_MUTEX_INITIALIZER_NP
/** Spins before it parks, as our mutexes do; the default pthread mutex parks at once. */
struct AdaptivePthread : Pthread {
  AdaptivePthread() : Pthread{PTHREAD_ADAPTIVE_MUTEX_INITIALIZER_NP} {}
};
#endif

#ifdef HAS_NSYNC
struct Nsync {
  nsync::nsync_mu mutex;
  Nsync() { nsync::nsync_mu_init(&mutex); }
  void lock() { nsync::nsync_mu_lock(&mutex); }
  void unlock() { nsync::nsync_mu_unlock(&mutex); }
};
#endif

#ifdef HAS_CK
struct CkFas {
  ck_spinlock_fas_t spinlock = CK_SPINLOCK_FAS_INITIALIZER;
  void lock() { ck_spinlock_fas_lock_eb(&spinlock); }
  void unlock() { ck_spinlock_fas_unlock(&spinlock); }
};
#endif

template <class Lock> static double contendedTrial(int interval) {
  struct Shared {
    alignas(LINE_BYTES) Lock lock;
    alignas(LINE_BYTES) int acquisitions = 0;
  };
  const auto shared = std::make_unique<Shared>();
  std::atomic<int> expected{0};
  const double ns = runTrial(settings.threads, [&](int rank) {
    const int inside = stepsFor(settings.insideNs), outside = stepsFor(settings.outsideNs);
    [[maybe_unused]] volatile std::uint32_t result; // keeps the work on its side of lock and unlock
    [[maybe_unused]] volatile std::int64_t sampleNs = 0;
    std::uint32_t x = rank;
    volatile int byOthers = 0, handoffs = 0; // in memory, as in the scenario
    int times = 0, untimed = interval;
    const auto countHandoff = [&](int seen) {
      if (seen - times == byOthers) return false;
      byOthers = seen - times;
      handoffs = handoffs + 1;
      return true;
    };
    for (bool stop = false; !stop;) {
      const bool isTimed = --untimed == 0;
      const std::int64_t askedNs = isTimed ? nowNs() : 0;
      shared->lock.lock();
      if (isTimed) {
        sampleNs = nowNs() - askedNs;
        untimed = interval;
      }
      const int before = shared->acquisitions;
      if (inside != 0) result = x = work(inside, x);
      shared->acquisitions = before + 1;
      shared->lock.unlock();
      countHandoff(before);
      times++;
      if (outside != 0) result = x = work(outside, x);

      const int length = inside == 0 && outside == 0 ? std::min(interval / 4, untimed - 1) : 0;
      for (const int end = times + length; times != end;) {
        shared->lock.lock();
        const int seen = shared->acquisitions++;
        shared->lock.unlock();
        const bool isHandoff = countHandoff(seen);
        times++;
        if (isHandoff && handoffs % ACQUISITIONS_PER_POLL == 0 && isStopped()) break;
      }
      untimed -= length;
      if (length > 0 || times % ACQUISITIONS_PER_POLL == 0) stop = isStopped();
    }
    expected += times;
    return times;
  });
  if (shared->acquisitions != expected) fail("two threads held the lock at once");
  return ns;
}

/** A short trial first finds the speed that the sampling interval follows. */
template <class Lock> static double contended() {
  constexpr int WARMUP_MS = 5;
  const int trialMs = std::exchange(settings.trialMs, WARMUP_MS);
  const double warmupNs = contendedTrial<Lock>(61);
  settings.trialMs = trialMs;
  control.arrived = 0;
  control.stop = false;
  return contendedTrial<Lock>(sampleInterval(warmupNs));
}

std::vector<Peer> locks() {
  return {
      {"mutex/pthread_mutex", contended<Pthread>},
#ifdef PTHREAD_ADAPTIVE_MUTEX_INITIALIZER_NP
      {"mutex/adaptive pthread_mutex", contended<AdaptivePthread>},
#endif
#ifdef HAS_TBB_MUTEX
      {"mutex/tbb mutex", contended<tbb::mutex>},
#endif
#ifdef HAS_NSYNC
      {"mutex/nsync_mu", contended<Nsync>},
#endif
#ifdef HAS_TBB
      {"spin-lock/tbb spin_mutex", contended<tbb::spin_mutex>},
#endif
#ifdef HAS_CK
      {"spin-lock/ck_spinlock_fas", contended<CkFas>},
#endif
  };
}
